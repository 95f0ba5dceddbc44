#pragma once

#include "engine/core/ids.h"
#include "engine/describe/facet.h"
#include "engine/kv/operation.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

/// The messages between etcd members. Where Lightcone's Raft has the same message, the names and
/// fields are the same, so one query works for both. The comments give etcd's own names.
namespace lightcone::real::systems::etcd {

using Term = std::uint64_t;
using Index = std::uint64_t;

/// The empty entry of a new leader.
struct NoOp
{
    friend bool operator==(const NoOp&, const NoOp&) = default;
};
BOOST_DESCRIBE_STRUCT(NoOp, (), ())

/// A log entry that is not a simple operation on one key: "add member", "lease grant".
struct Chore
{
    std::string what;
    friend bool operator==(const Chore&, const Chore&) = default;
};
BOOST_DESCRIBE_STRUCT(Chore, (), (what))

using Command = std::variant<NoOp, kv::Put, kv::Get, kv::Delete, kv::Cas, Chore>;

struct Entry
{
    Term term = 0;
    Command command{};
    friend bool operator==(const Entry&, const Entry&) = default;
};
BOOST_DESCRIBE_STRUCT(Entry, (), (term, command))

/// MsgPreVote
struct RequestPreVote
{
    Term term = 0; ///< the term that the sender would begin
    Index lastLogIndex = 0;
    Term lastLogTerm = 0;
};
BOOST_DESCRIBE_STRUCT(RequestPreVote, (), (term, lastLogIndex, lastLogTerm))

/// MsgPreVoteResp
struct PreVote
{
    Term term = 0; ///< the requested term if granted, otherwise the voter's own term
    bool granted = false;
};
BOOST_DESCRIBE_STRUCT(PreVote, (), (term, granted))

/// MsgVote
struct RequestVote
{
    Term term = 0;
    Index lastLogIndex = 0;
    Term lastLogTerm = 0;
    bool transfer = false; ///< true if the leader asked for this election
};
BOOST_DESCRIBE_STRUCT(RequestVote, (), (term, lastLogIndex, lastLogTerm, transfer))

/// MsgVoteResp
struct Vote
{
    Term term = 0;
    bool granted = false;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (term, granted))

/// MsgApp. Without entries, the message announces a new commit index or probes the follower's log.
struct AppendEntries
{
    Term term = 0;
    Index prevLogIndex = 0;
    Term prevLogTerm = 0;
    std::vector<Entry> entries{};
    Index leaderCommit = 0;
};
BOOST_DESCRIBE_STRUCT(AppendEntries, (), (term, prevLogIndex, prevLogTerm, entries, leaderCommit))

/// MsgAppResp. A success at index 0 only informs the leader of an earlier term about the current
/// term.
struct Appended
{
    Term term = 0;
    bool success = false;
    Index index = 0; ///< on success, the logs match up to here; otherwise the rejected prevLogIndex
    Index hint = 0; ///< on failure, where the leader should try next
};
BOOST_DESCRIBE_STRUCT(Appended, (), (term, success, index, hint))

/// MsgHeartbeat
struct Heartbeat
{
    Term term = 0;
    Index leaderCommit = 0; ///< capped at the last index that this follower is known to have
    bool confirmsRead = false;
};
BOOST_DESCRIBE_STRUCT(Heartbeat, (), (term, leaderCommit, confirmsRead))

/// MsgHeartbeatResp
struct HeartbeatReply
{
    Term term = 0;
    bool confirmsRead = false;
};
BOOST_DESCRIBE_STRUCT(HeartbeatReply, (), (term, confirmsRead))

/// MsgSnap. The database follows the message on the same connection.
struct InstallSnapshot
{
    Term term = 0;
    Index lastIndex = 0;
    Term lastTerm = 0;
};
BOOST_DESCRIBE_STRUCT(InstallSnapshot, (), (term, lastIndex, lastTerm))

/// MsgTimeoutNow
struct TimeoutNow
{
    Term term = 0;
};
BOOST_DESCRIBE_STRUCT(TimeoutNow, (), (term))

/// MsgProp: a follower forwards writes to its leader. The message has no term.
struct Propose
{
    std::vector<Command> commands{};
};
BOOST_DESCRIBE_STRUCT(Propose, (), (commands))

/// MsgReadIndex: a follower asks its leader which index it must apply before it serves a read. The
/// message has no term.
struct ReadIndex
{
};
BOOST_DESCRIBE_STRUCT(ReadIndex, (), ())

/// MsgReadIndexResp
struct ReadIndexReply
{
    Term term = 0;
    Index index = 0;
};
BOOST_DESCRIBE_STRUCT(ReadIndexReply, (), (term, index))

/// Any other type of raftpb.Message.
struct OtherMessage
{
    std::uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(OtherMessage, (), (number))

using Message = std::variant<RequestPreVote, PreVote, RequestVote, Vote, AppendEntries, Appended,
                             Heartbeat, HeartbeatReply, InstallSnapshot, TimeoutNow, Propose,
                             ReadIndex, ReadIndexReply, OtherMessage>;

/// A read that the member serves from its own replica, without asking its leader.
struct GetSerializable
{
    std::string key;
};
BOOST_DESCRIBE_STRUCT(GetSerializable, (), (key))

using Request = std::variant<kv::Put, kv::Get, kv::Delete, kv::Cas, GetSerializable>;
using Reply = std::variant<kv::Result>;

constexpr auto facets(describe::Tag<GetSerializable>)
{
    return std::array{describe::FieldFacet{"key", describe::Facet::Key}};
}
constexpr auto help(describe::Tag<GetSerializable>)
{
    return describe::CommandHelp{"Reads a key from the member's local replica, which may be stale.",
                                 "getSerializable x", true};
}

template <class T, class... Types>
concept OneOfMessages = (std::is_same_v<T, Types> || ...);

template <OneOfMessages<RequestPreVote, PreVote, InstallSnapshot> T>
constexpr describe::Tone tone(describe::Tag<T>)
{
    return describe::Tone::Busy;
}
template <OneOfMessages<Appended, HeartbeatReply, ReadIndexReply> T>
constexpr describe::Tone tone(describe::Tag<T>)
{
    return describe::Tone::Calm;
}
constexpr describe::Tone tone(describe::Tag<RequestVote>)
{
    return describe::Tone::Strong;
}
constexpr describe::Tone tone(describe::Tag<Vote>)
{
    return describe::Tone::Good;
}
constexpr describe::Tone tone(describe::Tag<TimeoutNow>)
{
    return describe::Tone::Bad;
}

template <OneOfMessages<Entry, PreVote, Vote, Appended, HeartbeatReply, InstallSnapshot, TimeoutNow,
                        ReadIndexReply>
              T>
constexpr auto facets(describe::Tag<T>)
{
    return std::array{describe::FieldFacet{"term", describe::Facet::Epoch}};
}
template <OneOfMessages<RequestPreVote, RequestVote> T>
constexpr auto facets(describe::Tag<T>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"lastLogIndex", Facet::Detail},
                      FieldFacet{"lastLogTerm", Facet::Detail}};
}
constexpr auto facets(describe::Tag<AppendEntries>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"prevLogIndex", Facet::Detail},
                      FieldFacet{"prevLogTerm", Facet::Detail},
                      FieldFacet{"leaderCommit", Facet::Committed}};
}
constexpr auto facets(describe::Tag<Heartbeat>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"leaderCommit", Facet::Detail}};
}

} // namespace lightcone::real::systems::etcd
