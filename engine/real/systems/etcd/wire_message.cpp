#include "engine/real/systems/etcd/wire_message.h"

#include "engine/real/systems/etcd/raftpb.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::systems::etcd {
namespace {

/// Returns true if the message carries the command, as a proposal or as a log entry.
bool passesOn(const Message& sent, const Command& command)
{
    if (const auto* propose = std::get_if<Propose>(&sent)) {
        return std::ranges::contains(propose->commands, command);
    }
    const auto* append = std::get_if<AppendEntries>(&sent);
    return append != nullptr && std::ranges::contains(append->entries, command, &Entry::command);
}

bool confirmsARead(const Message& sent)
{
    const auto* beat = std::get_if<Heartbeat>(&sent);
    return beat != nullptr && beat->confirmsRead;
}

/// Decides whether the visited message or request, which a member received, can have caused `sent`.
struct MayCauseVisitor
{
    const Message& sent;
    bool back;

    template <class T>
    [[nodiscard]] const T* as() const
    {
        return std::get_if<T>(&sent);
    }

    /// Returns true if `sent` is the rejection with which a member in a later term replies.
    [[nodiscard]] bool rebuffs(Term term) const
    {
        const auto* answer = as<Appended>();
        return back && answer != nullptr && answer->index == 0 && answer->term > term;
    }

    bool operator()(const RequestPreVote&) const { return back && as<PreVote>() != nullptr; }
    bool operator()(const RequestVote&) const { return back && as<Vote>() != nullptr; }
    bool operator()(const PreVote& vote) const
    {
        const auto* request = as<RequestVote>();
        return vote.granted && request != nullptr && request->term == vote.term;
    }
    bool operator()(const Vote& vote) const
    {
        const auto* append = as<AppendEntries>();
        return vote.granted && append != nullptr && append->term == vote.term
            && append->prevLogTerm < vote.term;
    }
    bool operator()(const AppendEntries& append) const
    {
        const auto* answer = as<Appended>();
        const auto end = append.prevLogIndex + append.entries.size();
        return rebuffs(append.term)
            || (back && answer != nullptr
                && answer->index == (answer->success ? end : append.prevLogIndex));
    }
    bool operator()(const Appended& answer) const
    {
        const auto* append = as<AppendEntries>();
        if (append == nullptr || append->term != answer.term) {
            return back && !answer.success && as<InstallSnapshot>() != nullptr;
        }
        return answer.success ? append->entries.empty() && append->leaderCommit == answer.index
                              : back && append->prevLogIndex < answer.index;
    }
    bool operator()(const Heartbeat& beat) const
    {
        const auto* answer = as<HeartbeatReply>();
        return rebuffs(beat.term)
            || (back && answer != nullptr && answer->confirmsRead == beat.confirmsRead);
    }
    bool operator()(const HeartbeatReply& answer) const
    {
        return answer.confirmsRead && as<ReadIndexReply>() != nullptr;
    }
    bool operator()(const InstallSnapshot& snapshot) const
    {
        const auto* answer = as<Appended>();
        return back && answer != nullptr && answer->index == snapshot.lastIndex;
    }
    bool operator()(const TimeoutNow&) const
    {
        const auto* request = as<RequestVote>();
        return request != nullptr && request->transfer;
    }
    bool operator()(const Propose& propose) const
    {
        return std::ranges::any_of(propose.commands,
                                   [this](const Command& each) { return passesOn(sent, each); });
    }
    bool operator()(const ReadIndex&) const { return confirmsARead(sent); }
    bool operator()(const kv::Get&) const { return confirmsARead(sent) || as<ReadIndex>(); }
    bool operator()(const kv::Put& put) const { return passesOn(sent, put); }
    bool operator()(const kv::Cas& cas) const { return passesOn(sent, cas); }
    bool operator()(const kv::Delete& removal) const { return passesOn(sent, removal); }
    bool operator()(const GetSerializable&) const { return false; }
    bool operator()(const ReadIndexReply&) const { return false; }
    bool operator()(const OtherMessage&) const { return false; }
};

/// Converts a command to a LoggedWrite. A request's key and value are truncated like those of a
/// decoded log entry, so that a request and its entry compare equal.
struct WriteOfCommand
{
    bool isRequest = false;

    [[nodiscard]] std::string shown(const std::string& text) const
    {
        return isRequest ? truncatedText(text) : text;
    }

    std::optional<LoggedWrite> operator()(const kv::Put& put) const
    {
        return LoggedWrite{shown(put.key), "put " + shown(put.value)};
    }
    std::optional<LoggedWrite> operator()(const kv::Delete& removal) const
    {
        return LoggedWrite{shown(removal.key), "delete"};
    }
    std::optional<LoggedWrite> operator()(const kv::Cas& cas) const
    {
        return LoggedWrite{shown(cas.key),
                           "cas " + shown(cas.desired)
                               + (cas.expected ? " " + shown(*cas.expected) : "")};
    }
    std::optional<LoggedWrite> operator()(const Chore& chore) const
    {
        return mayChangeKeys(chore) ? std::optional(LoggedWrite{{}, chore.what}) : std::nullopt;
    }
    template <class Other>
    std::optional<LoggedWrite> operator()(const Other&) const
    {
        return std::nullopt;
    }
};

} // namespace

WireMessage::WireMessage(Message message, std::uint64_t stream)
    : m_message(std::move(message))
    , m_stream(stream)
{
}

const describe::ShapePtr& WireMessage::shape() const
{
    return describe::shapeOf<Message>();
}

std::string_view WireMessage::name() const
{
    return shape()->fields[m_message.index()].name;
}

std::uint16_t WireMessage::tag() const
{
    return static_cast<std::uint16_t>(m_message.index());
}

describe::Value WireMessage::describe() const
{
    return describe::toValue(m_message);
}

void WireMessage::encode(Bytes& out) const
{
    ByteWriter writer(out);
    describe::encode(m_message, writer);
}

node::PayloadPtr wireMessage(Message message, std::uint64_t stream)
{
    return {new WireMessage(std::move(message), stream)};
}

const WireMessage* wireMessageIn(const node::Payload* payload)
{
    const bool is = payload != nullptr && typeid(*payload) == typeid(WireMessage);
    return is ? static_cast<const WireMessage*>(payload) : nullptr;
}

std::vector<LoggedWrite> writesInPayload(const node::Payload& payload)
{
    std::vector<LoggedWrite> writes;
    const auto* wire = wireMessageIn(&payload);
    if (const auto* append =
            wire != nullptr ? std::get_if<AppendEntries>(&wire->message()) : nullptr) {
        auto index = append->prevLogIndex;
        for (const auto& entry : append->entries) {
            ++index;
            if (auto write = std::visit(WriteOfCommand{}, entry.command)) {
                write->position = {entry.term, index};
                writes.push_back(std::move(*write));
            }
        }
    } else if (const auto* request = node::payloadIf<Request>(&payload)) {
        if (auto write = std::visit(WriteOfCommand{true}, *request)) {
            writes.push_back(std::move(*write));
        }
    }
    return writes;
}

bool mayCauseMessage(const node::Payload& received, const node::Payload& sent, bool back)
{
    const auto* later = wireMessageIn(&sent);
    if (later == nullptr) {
        return false;
    }
    const MayCauseVisitor follows{later->message(), back};
    if (const auto* earlier = wireMessageIn(&received)) {
        return std::visit(follows, earlier->message());
    }
    const auto* request = node::payloadIf<Request>(&received);
    return request != nullptr && std::visit(follows, *request);
}

} // namespace lightcone::real::systems::etcd
