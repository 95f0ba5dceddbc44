#include "engine/real/systems/redis/decoder.h"

#include "engine/real/systems/redis/launch.h"
#include "engine/real/systems/redis/replication_reader.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <array>
#include <deque>
#include <utility>

namespace lightcone::real::systems::redis {

namespace {

// A Sentinel itself never has more than 100 commands pending on a connection.
constexpr std::size_t maxOpenCommands = 4096;
constexpr RespLimits limitsOfMembers{.text = 65'536, .texts = 131'072, .elements = 64};

/// Describes the reply that a pending command expects.
struct ExpectedReply
{
    enum class Kind : std::uint8_t { Plain, Pong, Info, Sync, Opinion, Vote, Obeyed };

    Kind kind = Kind::Plain;
    NodeId primary{}; ///< the primary that the command named
    std::uint64_t number = 0; ///< the offset of a Sync, the epoch of a Vote
};

class ConnectionDecoder final : public Decoder
{
public:
    ConnectionDecoder(const ClusterLayout& layout, NodeId dialler, NodeId listener)
        : m_layout(layout)
        , m_dialler(dialler)
        , m_amongSentinels(layout.siteOf(listener).member.role == sentinelRole)
        , m_chatter(parametersOf(layout).chatter)
    {
    }

    void read(StreamDirection direction, BytesView bytes, std::vector<Frame>& frames) override
    {
        auto begin = bytes;
        const auto cut = [&](node::PayloadPtr message) {
            frames.push_back(
                {Bytes(begin.substr(0, begin.size() - bytes.size())), std::move(message)});
            begin = bytes;
        };
        while (!bytes.empty() && !isLost(direction)) {
            const auto before = bytes;
            if (auto message = next(direction, bytes)) {
                cut(node::makePayloadOf<Message>(std::move(*message)));
            } else if (isLost(direction)) {
                bytes = before;
            }
        }
        if (begin.size() > bytes.size()) {
            cut(nullptr);
        }
        if (!bytes.empty()) {
            frames.push_back({Bytes(bytes), nullptr, false});
        }
    }

private:
    /// Returns true if decoding has failed in this direction. The failure is permanent, because
    /// RESP has no markers at which a reader could resynchronise.
    [[nodiscard]] bool isLost(StreamDirection direction) const
    {
        if (direction == StreamDirection::FromDialler) {
            return m_commands.hasFailed();
        }
        return m_answersAreLost || m_answers.hasFailed() || (m_stream && m_stream->hasFailed());
    }

    std::optional<Message> next(StreamDirection direction, BytesView& bytes)
    {
        if (direction == StreamDirection::ToDialler && m_stream) {
            return m_stream->read(bytes);
        }
        auto& reader = direction == StreamDirection::FromDialler ? m_commands : m_answers;
        if (!reader.hasPartialValue() && bytes.front() == '\n') { // a keep-alive during a sync
            bytes.remove_prefix(1);
            return std::nullopt;
        }
        const auto value = reader.read(bytes);
        if (!value) {
            return std::nullopt;
        }
        return direction == StreamDirection::FromDialler ? command(*value) : answer(*value);
    }

    std::optional<Message> command(const RespValue& words)
    {
        const auto name = commandNameOf(words);
        if (name == "REPLCONF" && words[1].is("ACK")) { // Redis does not reply to an ACK.
            const auto offset = countIn(words[2].text);
            const auto written = m_stream ? m_stream->lastWrite() : 0;
            const auto before = std::exchange(m_acknowledged, offset);
            return Ack{offset, before < written && before < offset};
        }
        ExpectedReply awaited;
        auto message = name == "SENTINEL" ? question(words, awaited) : order(name, words, awaited);
        if (m_awaited.size() < maxOpenCommands) {
            m_awaited.push_back(awaited);
        } else {
            m_answersAreLost = true;
        }
        return message;
    }

    std::optional<Message> order(const std::string& name, const RespValue& words,
                                 ExpectedReply& awaited)
    {
        using Is = ExpectedReply::Kind;
        if (name == "PING") {
            const bool shown = m_chatter || !m_amongSentinels;
            awaited.kind = shown ? Is::Pong : Is::Plain;
            return shown ? std::optional<Message>(Ping{}) : std::nullopt;
        }
        if (name == "INFO") {
            awaited.kind = Is::Info;
            return AskInfo{};
        }
        if (name == "AUTH") {
            return Login{};
        }
        if (name == "PUBLISH" && words[1].text == "__sentinel__:hello") {
            return hello(words[2].text);
        }
        if (name == "REPLCONF") {
            const bool known =
                words[1].is("listening-port") || words[1].is("ip-address") || words[1].is("capa");
            return Handshake{known ? words[1].text : "?"};
        }
        // PSYNC's offset is the first byte that the replica lacks, hence the -1.
        if (name == "PSYNC") {
            awaited = {Is::Sync, {}, std::max<std::uint64_t>(countIn(words[2].text), 1) - 1};
            return AskSync{shortReplicationId(words[1].text), awaited.number};
        }
        if (name == "MULTI" || name == "SLAVEOF" || name == "REPLICAOF" || name == "EXEC") {
            return change(name, words, awaited);
        }
        const bool isHousekeeping = name == "CLIENT" || name == "SUBSCRIBE" || m_inTransaction;
        return isHousekeeping && !m_chatter ? std::nullopt : std::optional<Message>(Command{name});
    }

    /// Decodes a role change (REPLICAOF or SLAVEOF). Inside MULTI, the message is emitted at EXEC.
    std::optional<Message> change(const std::string& name, const RespValue& words,
                                  ExpectedReply& awaited)
    {
        if (name == "MULTI" || name == "EXEC") {
            m_inTransaction = name == "MULTI";
        } else if (words[1].is("NO")) {
            m_change = Promote{};
        } else {
            m_change = Follow{memberAtPort(m_layout, words[2].text)};
        }
        if (m_inTransaction || !m_change) {
            return std::nullopt;
        }
        awaited = {
            ExpectedReply::Kind::Obeyed, {}, std::holds_alternative<Promote>(*m_change) ? 1U : 0U};
        return std::exchange(m_change, std::nullopt);
    }

    std::optional<Message> question(const RespValue& words, ExpectedReply& awaited) const
    {
        if (!words[1].is("is-master-down-by-addr")) {
            return Command{"SENTINEL"};
        }
        const bool wantsVote = words[5].text != "*";
        awaited = {wantsVote ? ExpectedReply::Kind::Vote : ExpectedReply::Kind::Opinion,
                   memberAtPort(m_layout, words[3].text), countIn(words[4].text)};
        if (wantsVote) {
            return RequestVote{awaited.primary, awaited.number};
        }
        return AskDown{awaited.primary, awaited.number};
    }

    /// Decodes a Sentinel's hello, which has the format "ip,port,run id,epoch,group,primary's
    /// ip,primary's port,primary's epoch".
    std::optional<Message> hello(std::string_view text)
    {
        std::array<std::string_view, 8> parts;
        for (auto& part : parts) {
            part = takeUntil(text, ',');
        }
        Hello message{memberAtPort(m_layout, parts[1]), countIn(parts[3]),
                      memberAtPort(m_layout, parts[6]), countIn(parts[7])};
        const bool isNewer = message.primaryEpoch > m_primaryEpoch;
        m_primaryEpoch = std::max(m_primaryEpoch, message.primaryEpoch);
        message.news = isNewer && m_amongSentinels;
        const bool shown = m_chatter || m_amongSentinels || isNewer;
        return shown ? std::optional<Message>(message) : std::nullopt;
    }

    std::optional<Message> answer(const RespValue& value)
    {
        using Is = ExpectedReply::Kind;
        if (value[0].text == "message" && value[1].text == "__sentinel__:hello") {
            return hello(value[2].text);
        }
        ExpectedReply awaited;
        if (!m_awaited.empty()) {
            awaited = m_awaited.front();
            m_awaited.pop_front();
        }
        // The reply to EXEC is a list, whose first element is the reply to REPLICAOF.
        const auto& outcome =
            awaited.kind == Is::Obeyed && !value.elements.empty() ? value[0] : value;
        // A replica pings before it logs in, and takes NOAUTH as the sign of life.
        const bool isSignOfLife = awaited.kind == Is::Pong && outcome.text.starts_with("NOAUTH");
        if (outcome.kind == RespValue::Kind::Error && !isSignOfLife) {
            return Refused{errorCodeOf(outcome.text)};
        }
        const auto epoch = static_cast<std::uint64_t>(std::max<std::int64_t>(value[2].number, 0));
        const auto choice = sentinelWithId(m_layout, awaited.kind == Is::Vote ? value[1].text : "");
        switch (awaited.kind) {
        case Is::Pong:
            return Pong{};
        case Is::Info:
            return Info{infoValue(value.text, "role") == "master",
                        memberAtPort(m_layout, infoValue(value.text, "master_port")),
                        countIn(infoValue(value.text, "master_repl_offset"))};
        case Is::Sync:
            return sync(value.text, awaited.number);
        case Is::Opinion:
            return Opinion{awaited.primary, value[0].number == 1};
        case Is::Vote:
            return Vote{epoch, choice && choice == m_dialler && epoch == awaited.number, choice,
                        value[0].number == 1};
        case Is::Obeyed:
            return Obeyed{awaited.number == 1};
        case Is::Plain:
            break;
        }
        return std::nullopt;
    }

    /// Decodes the reply to PSYNC, which is "FULLRESYNC id offset" or "CONTINUE id".
    std::optional<Message> sync(std::string_view text, std::uint64_t offset)
    {
        const auto word = takeUntil(text, ' ');
        auto history = shortReplicationId(takeUntil(text, ' '));
        if (word == "CONTINUE") {
            m_stream.emplace(offset, false, m_chatter);
            return PartialSync{std::move(history), offset};
        }
        if (word == "FULLRESYNC" && trace::parsedNumber<std::int64_t>(text)) {
            m_stream.emplace(countIn(text), true, m_chatter);
            return FullSync{std::move(history), countIn(text)};
        }
        m_answersAreLost = true;
        return std::nullopt;
    }

    const ClusterLayout& m_layout;
    NodeId m_dialler;
    bool m_amongSentinels;
    bool m_chatter;
    RespReader m_commands{limitsOfMembers};
    RespReader m_answers{limitsOfMembers};
    std::deque<ExpectedReply> m_awaited;
    bool m_answersAreLost = false;
    bool m_inTransaction = false;
    std::optional<Message> m_change; ///< the role change that waits for EXEC
    std::optional<ReplicationReader> m_stream;
    std::uint64_t m_acknowledged = 0;
    std::uint64_t m_primaryEpoch = 0; ///< the highest primary epoch seen in a hello
};

bool shipsRequest(const Ship& ship, const Request& request)
{
    const auto entry = entryOf(request);
    return entry && std::ranges::find(ship.entries, *entry) != ship.entries.end();
}

/// Returns true if `text` is a kind of reply that the command `asked` can get.
bool isAnswerTo(const Message& asked, const Message& text)
{
    return (isAnyOf<Ping>(asked) && isAnyOf<Pong>(text))
        || (isAnyOf<AskInfo>(asked) && isAnyOf<Info>(text))
        || (isAnyOf<AskDown>(asked) && isAnyOf<Opinion>(text))
        || (isAnyOf<RequestVote>(asked) && isAnyOf<Vote>(text))
        || (isAnyOf<Promote, Follow>(asked) && isAnyOf<Obeyed>(text))
        || (isAnyOf<AskSync>(asked) && isAnyOf<FullSync, PartialSync, Snapshot>(text))
        || (isAnyOf<Ping, Login, Handshake, AskSync, Promote, Follow>(asked)
            && isAnyOf<Refused>(text));
}

} // namespace

std::unique_ptr<Decoder> makeDecoder(const ClusterLayout& layout, NodeId dialler, NodeId listener)
{
    return std::make_unique<ConnectionDecoder>(layout, dialler, listener);
}

bool mayCauseMessage(const node::Payload& received, const node::Payload& sent, bool back)
{
    const auto* after = node::payloadIf<Message>(&sent);
    const auto* before = node::payloadIf<Message>(&received);
    if (after == nullptr) {
        return false;
    }
    if (before == nullptr) {
        const auto* request = node::payloadIf<Request>(&received);
        const auto* ship = std::get_if<Ship>(after);
        return request != nullptr && ship != nullptr && shipsRequest(*ship, *request);
    }
    if (const auto* ship = std::get_if<Ship>(before)) {
        const auto* ack = std::get_if<Ack>(after);
        return back && ack != nullptr && ack->news && !ship->entries.empty()
            && ship->offset <= ack->offset;
    }
    if (const auto* opinion = std::get_if<Opinion>(before)) {
        const auto* candidate = std::get_if<RequestVote>(after);
        return opinion->down && candidate != nullptr && candidate->primary == opinion->primary;
    }
    if (const auto* vote = std::get_if<Vote>(before)) {
        return vote->granted && isAnyOf<Promote>(*after);
    }
    if (const auto* obeyed = std::get_if<Obeyed>(before)) {
        const auto* hello = std::get_if<Hello>(after);
        return obeyed->isPrimary && (isAnyOf<Follow>(*after) || (hello != nullptr && hello->news));
    }
    return back ? isAnswerTo(*before, *after)
                : isAnyOf<Follow>(*before) && isAnyOf<AskSync>(*after);
}

} // namespace lightcone::real::systems::redis
