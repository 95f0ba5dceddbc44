#include "engine/real/systems/etcd/raftpb.h"

#include "engine/describe/utf8.h"
#include "engine/real/systems/etcd/protobuf.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::real::systems::etcd {
namespace {

constexpr std::string_view transactionChore = "transaction";
constexpr std::string_view rangeDeletionChore = "delete a range";
// etcd also logs this when a lease expires.
constexpr std::string_view leaseRevocationChore = "revoke lease";

/// Returns the last field with this tag, or a field with tag 0 if there is none.
ProtoField protoField(BytesView message, std::uint64_t tag)
{
    ProtoField found;
    readProto(message, [&](const ProtoField& field) { found = field.tag == tag ? field : found; });
    return found;
}

std::string textField(BytesView message, std::uint64_t tag)
{
    return truncatedText(protoField(message, tag).bytes);
}

/// Converts a TxnRequest to a command. It counts as a compare-and-swap if it compares one key with
/// a value or tests its absence, puts that key on success, and only reads on failure.
Command transactionOf(BytesView request)
{
    constexpr std::uint64_t byValue = 3;
    std::array<int, 3> counts{};
    bool writesOtherwise = false;
    readProto(request, [&](const ProtoField& field) {
        writesOtherwise =
            writesOtherwise || (field.tag == 3 && !protoField(field.bytes, 1).hasBytes);
        ++counts.at(field.tag < counts.size() ? field.tag : 0);
    });
    const auto compare = protoField(request, 1).bytes;
    const auto put = protoField(protoField(request, 2).bytes, 2);
    const auto target = protoField(compare, 2).number;
    const bool isSimple = counts[1] == 1 && counts[2] == 1 && put.hasBytes && !writesOtherwise
        && protoField(compare, 1).number == 0 && protoField(compare, 64).bytes.empty()
        && protoField(compare, 3).bytes == protoField(put.bytes, 1).bytes;
    const bool ifAbsent = target < byValue && protoField(compare, 4 + target).number == 0;
    if (!isSimple || (target != byValue && !ifAbsent)) {
        return Chore{std::string(transactionChore)};
    }
    return kv::Cas{textField(compare, 3),
                   ifAbsent ? std::nullopt : std::optional(textField(compare, 7)),
                   textField(put.bytes, 2)};
}

/// Labels a request to etcd's v2 store, through which members publish their names and the cluster
/// version.
Command oldRequestOf(BytesView request)
{
    const auto path = protoField(request, 3).bytes;
    return Chore{path.ends_with("/attributes") ? "hello"
                     : path == "/0/version"    ? "version"
                                               : "v2 request"};
}

std::string_view choreOf(std::uint64_t tag)
{
    constexpr std::array<std::pair<std::uint64_t, std::string_view>, 8> names{{
        {7, "compact"},
        {8, "grant lease"},
        {9, leaseRevocationChore},
        {10, "alarm"},
        {11, "keep lease"},
        {1300, "version"},
        {1301, "hello"},
        {1302, "downgrade"},
    }};
    const auto* found =
        std::ranges::find_if(names, [tag](const auto& each) { return each.first == tag; });
    if (found != names.end()) {
        return found->second;
    }
    return tag >= 1000 && tag < 1300 ? "users" : "unknown";
}

/// Decodes an InternalRaftRequest or a v2 Request. A v2 Request is recognised by the method name,
/// such as "PUT", in its second field.
Command requestOf(BytesView data)
{
    constexpr std::uint64_t header = 100;
    constexpr std::array<std::string_view, 6> methods{"PUT", "POST", "DELETE",
                                                      "GET", "QGET", "SYNC"};
    ProtoField request;
    const bool readable = readProto(data, [&](const ProtoField& field) {
        if (request.tag == 0 && field.hasBytes && field.tag != header) {
            request = field;
        }
    });
    const auto body = request.bytes;
    switch (readable ? request.tag : 0) {
    case 2:
        return oldRequestOf(std::ranges::contains(methods, body) ? data : body);
    case 3:
        return protoField(body, 2).bytes.empty() ? Command(kv::Get{textField(body, 1)})
                                                 : Chore{"read a range"};
    case 4:
        return kv::Put{textField(body, 1), textField(body, 2)};
    case 5:
        return protoField(body, 2).bytes.empty() ? Command(kv::Delete{textField(body, 1)})
                                                 : Chore{std::string(rangeDeletionChore)};
    case 6:
        return transactionOf(body);
    default:
        return Chore{std::string(choreOf(readable ? request.tag : 0))};
    }
}

Command memberChangeOf(BytesView data)
{
    constexpr std::array<std::string_view, 4> kinds{"add member", "remove member", "move member",
                                                    "add learner"};
    const auto kind = protoField(data, 2).number;
    return Chore{std::string(kind < kinds.size() ? kinds.at(kind) : "members")};
}

InstallSnapshot snapshotOf(const RaftPb& message)
{
    const auto metadata = protoField(message.snapshot, 2).bytes;
    return {message.term, protoField(metadata, 2).number, protoField(metadata, 3).number};
}

} // namespace

std::string truncatedText(BytesView bytes)
{
    if (bytes.size() <= longestShownText) {
        return std::string(bytes);
    }
    return std::string(describe::utf8Prefix(bytes, longestShownText)) + "…";
}

bool mayChangeKeys(const Chore& chore)
{
    return chore.what == transactionChore || chore.what == rangeDeletionChore
        || chore.what == leaseRevocationChore;
}

Index RaftPb::lastIndex() const
{
    return entries.empty() ? index : protoField(entries.back(), 3).number;
}

std::optional<RaftPb> readRaftPb(BytesView bytes)
{
    RaftPb message;
    std::uint64_t reject = 0;
    const std::array<std::uint64_t*, 12> numbers{
        nullptr,         &message.type,    &message.to,    &message.from,
        &message.term,   &message.logTerm, &message.index, nullptr,
        &message.commit, nullptr,          &reject,        &message.rejectHint};
    bool fits = true;
    const bool readable = readProto(bytes, [&](const ProtoField& field) {
        if (auto* number = field.tag < numbers.size() ? numbers.at(field.tag) : nullptr) {
            *number = field.number;
            fits = fits && !field.hasBytes;
        } else if (field.tag == 7) {
            fits = fits && field.hasBytes && message.entries.size() < maxEntries;
            if (fits) {
                message.entries.push_back(field.bytes);
            }
        } else if (field.tag == 9) {
            message.snapshot = field.bytes;
        } else if (field.tag == 12) {
            message.context = field.bytes;
        }
    });
    message.reject = reject != 0;
    return readable && fits ? std::optional(std::move(message)) : std::nullopt;
}

Bytes bytesOf(const RaftPb& message)
{
    Bytes out;
    writeProto(out, 1, message.type);
    writeProto(out, 2, message.to);
    writeProto(out, 3, message.from);
    writeProto(out, 4, message.term);
    writeProto(out, 5, message.logTerm);
    writeProto(out, 6, message.index);
    for (const auto entry : message.entries) {
        writeProto(out, 7, entry);
    }
    writeProto(out, 8, message.commit);
    if (!message.snapshot.empty()) {
        writeProto(out, 9, message.snapshot);
    }
    writeProto(out, 10, std::uint64_t{message.reject ? 1U : 0U});
    writeProto(out, 11, message.rejectHint);
    if (!message.context.empty()) {
        writeProto(out, 12, message.context);
    }
    return out;
}

Entry entryOf(BytesView bytes)
{
    std::uint64_t type = 0;
    Entry entry;
    BytesView data;
    const bool readable = readProto(bytes, [&](const ProtoField& field) {
        type = field.tag == 1 ? field.number : type;
        entry.term = field.tag == 2 ? field.number : entry.term;
        data = field.tag == 4 ? field.bytes : data;
    });
    if (!readable) {
        entry.command = Chore{"unknown"};
    } else if (type != 0) {
        entry.command = type == 1 ? memberChangeOf(data) : Chore{"members"};
    } else if (!data.empty()) {
        entry.command = requestOf(data);
    }
    return entry;
}

Message messageOf(const RaftPb& message)
{
    const auto term = message.term;
    switch (message.type) {
    case RaftPb::Prop: {
        Propose propose;
        for (const auto entry : message.entries) {
            propose.commands.push_back(entryOf(entry).command);
        }
        return propose;
    }
    case RaftPb::App: {
        AppendEntries append{term, message.index, message.logTerm, {}, message.commit};
        append.entries.reserve(message.entries.size());
        for (const auto entry : message.entries) {
            append.entries.push_back(entryOf(entry));
        }
        return append;
    }
    case RaftPb::AppResp:
        return Appended{term, !message.reject, message.index, message.rejectHint};
    case RaftPb::VoteReq:
        return RequestVote{term, message.index, message.logTerm,
                           message.context == "CampaignTransfer"};
    case RaftPb::VoteResp:
        return Vote{term, !message.reject};
    case RaftPb::Snap:
        return snapshotOf(message);
    case RaftPb::Beat:
        return Heartbeat{term, message.commit, !message.context.empty()};
    case RaftPb::BeatResp:
        return HeartbeatReply{term, !message.context.empty()};
    case RaftPb::TakeOver:
        return TimeoutNow{term};
    case RaftPb::ReadReq:
        return ReadIndex{};
    case RaftPb::ReadResp:
        return ReadIndexReply{term, message.index};
    case RaftPb::PreVoteReq:
        return RequestPreVote{term, message.index, message.logTerm};
    case RaftPb::PreVoteResp:
        return PreVote{term, !message.reject};
    default:
        return OtherMessage{message.type};
    }
}

} // namespace lightcone::real::systems::etcd
