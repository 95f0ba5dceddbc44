#pragma once

#include "engine/kv/operation.h"
#include "engine/protocols/raft/command.h"
#include "engine/protocols/raft/state.h"

#include <boost/describe/class.hpp>
#include <boost/mp11/algorithm.hpp>

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <variant>

/// The messages between nodes, the requests of clients, and the writes to disk. The sender's id
/// comes with the message, so candidateId and leaderId of the paper's figure 2 are not repeated.
namespace lightcone::protocols::raft {

/// Asks whether the receiver would vote for the sender in `term`. Changes nothing at the receiver
/// (§9.6).
struct RequestPreVote
{
    /// The term that the sender would begin, or a later term, so that responses to an earlier
    /// RequestPreVote do not count.
    Term term = 0;
    Index lastLogIndex = 0;
    Term lastLogTerm = 0;
};
BOOST_DESCRIBE_STRUCT(RequestPreVote, (), (term, lastLogIndex, lastLogTerm))

struct PreVote
{
    Term term = 0; ///< the requested term if granted, otherwise the voter's current term
    bool granted = false;
};
BOOST_DESCRIBE_STRUCT(PreVote, (), (term, granted))

struct RequestVote
{
    Term term = 0;
    Index lastLogIndex = 0;
    Term lastLogTerm = 0;
    bool transfer = false; ///< true if the leader asked for this election (§4.2.3)
};
BOOST_DESCRIBE_STRUCT(RequestVote, (), (term, lastLogIndex, lastLogTerm, transfer))

struct Vote
{
    Term term = 0;
    bool granted = false;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (term, granted))

/// Replicates the leader's entries. A message without entries is a heartbeat.
struct AppendEntries
{
    Term term = 0;
    Index prevLogIndex = 0;
    Term prevLogTerm = 0;
    Entries entries{};
    Index leaderCommit = 0;
    std::uint64_t round = 0; ///< the leader's heartbeat round; the follower returns it, which
                             ///< confirms leadership (§6.4)
};
BOOST_DESCRIBE_STRUCT(AppendEntries, (),
                      (term, prevLogIndex, prevLogTerm, entries, leaderCommit, round))

struct Appended
{
    Term term = 0;
    bool success = false;
    /// On success, the last index at which the logs match; otherwise the prevLogIndex that did not
    /// match.
    Index index = 0;
    Term conflictTerm = 0; ///< the term of the follower's entry at index; 0 if its log is shorter
    /// The first index of conflictTerm, or the index after the end of the follower's log (§5.3).
    Index conflictIndex = 0;
    std::uint64_t round = 0;
};
BOOST_DESCRIBE_STRUCT(Appended, (), (term, success, index, conflictTerm, conflictIndex, round))

/// One chunk of a snapshot (figure 5.3).
struct InstallSnapshot
{
    Term term = 0;
    Index lastIndex = 0; ///< the last entry that the snapshot covers
    Term lastTerm = 0;
    Configuration configuration{};
    std::uint64_t offset = 0; ///< the position of `data` in the snapshot, in characters
    std::string data{}; ///< the encoded state machine, two hexadecimal digits a byte
    bool done = false;
    std::uint64_t round = 0;
};
BOOST_DESCRIBE_STRUCT(InstallSnapshot, (),
                      (term, lastIndex, lastTerm, configuration, offset, data, done, round))

/// The response to InstallSnapshot. `offset` names the chunk that the follower needs next, so that
/// an interrupted transfer can continue.
struct SnapshotStored
{
    Term term = 0;
    Index lastIndex = 0;
    std::uint64_t offset = 0;
    bool done = false; ///< true if the follower's log reaches lastIndex
    std::uint64_t round = 0;
};
BOOST_DESCRIBE_STRUCT(SnapshotStored, (), (term, lastIndex, offset, done, round))

/// The leader asks its successor to begin an election at once (§3.10).
struct TimeoutNow
{
    Term term = 0;
};
BOOST_DESCRIBE_STRUCT(TimeoutNow, (), (term))

/// A message that a node sends to itself. A leader uses it to send the entries that arrived in the
/// meantime as one batch (§10.2.2). A follower uses it to execute committed commands after it has
/// responded.
struct Replicate
{
};
BOOST_DESCRIBE_STRUCT(Replicate, (), ())

using Message = std::variant<RequestPreVote, PreVote, RequestVote, Vote, AppendEntries, Appended,
                             InstallSnapshot, SnapshotStored, TimeoutNow, Replicate>;

/// Adds one voter: as a learner until its log has caught up, then through joint consensus.
struct AddServer
{
    NodeId server;
};
BOOST_DESCRIBE_STRUCT(AddServer, (), (server))

struct RemoveServer
{
    NodeId server;
};
BOOST_DESCRIBE_STRUCT(RemoveServer, (), (server))

/// Replaces all voters at once.
struct ChangeMembers
{
    NodeSet voters;
};
BOOST_DESCRIBE_STRUCT(ChangeMembers, (), (voters))

struct TransferLeadership
{
    NodeId to;
};
BOOST_DESCRIBE_STRUCT(TransferLeadership, (), (to))

/// Makes the receiver act as if its election timer had expired.
struct Campaign
{
};
BOOST_DESCRIBE_STRUCT(Campaign, (), ())

using Request = std::variant<kv::Put, kv::Get, kv::Delete, kv::Cas, AddServer, RemoveServer,
                             ChangeMembers, TransferLeadership, Campaign>;

struct MembersChanged
{
    NodeSet voters;
};
BOOST_DESCRIBE_STRUCT(MembersChanged, (), (voters))

struct LeadershipTransferred
{
    NodeId leader;
};
BOOST_DESCRIBE_STRUCT(LeadershipTransferred, (), (leader))

struct CampaignBegun
{
    Term term = 0;
};
BOOST_DESCRIBE_STRUCT(CampaignBegun, (), (term))

using Reply = std::variant<kv::Result, MembersChanged, LeadershipTransferred, CampaignBegun>;

struct SetHardState
{
    Term term = 0;
    NodeId votedFor{};
};
BOOST_DESCRIBE_STRUCT(SetHardState, (), (term, votedFor))

struct Append
{
    Index index = 0; ///< the index of the first entry
    Entries entries{};
};
BOOST_DESCRIBE_STRUCT(Append, (), (index, entries))

/// Removes the entries from an index on.
struct Truncate
{
    Index from = 0;
};
BOOST_DESCRIBE_STRUCT(Truncate, (), (from))

/// Saves the node's own snapshot, and discards the entries up to keepAfter.
struct SaveSnapshot
{
    SnapshotPtr snapshot{};
    Index keepAfter = 0;
};
BOOST_DESCRIBE_STRUCT(SaveSnapshot, (), (snapshot, keepAfter))

/// Stores a chunk of a leader's snapshot. Offset 0 begins a new snapshot.
struct SnapshotChunk
{
    Index lastIndex = 0;
    Term lastTerm = 0;
    std::uint64_t offset = 0;
    std::string data{};
};
BOOST_DESCRIBE_STRUCT(SnapshotChunk, (), (lastIndex, lastTerm, offset, data))

/// Makes the received chunks the node's snapshot, after the last chunk has arrived.
struct AdoptSnapshot
{
    Index lastIndex = 0;
    Term lastTerm = 0;
    Configuration configuration{};
};
BOOST_DESCRIBE_STRUCT(AdoptSnapshot, (), (lastIndex, lastTerm, configuration))

using Write =
    std::variant<SetHardState, Append, Truncate, SaveSnapshot, SnapshotChunk, AdoptSnapshot>;

using describe::Facet;
using describe::FieldFacet;
using describe::Tag;
using describe::Tone;

/// Selects the faster, compiled codec for the types that every request to a real cluster passes
/// through.
template <class T>
constexpr bool hasCompiledCodec(Tag<T>)
{
    using Types = boost::mp11::mp_list<Message, Request, Reply, Write>;
    return boost::mp11::mp_contains<Types, T>::value;
}

constexpr Tone tone(Tag<RequestPreVote>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<PreVote>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<RequestVote>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Vote>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<AppendEntries>)
{
    return Tone::Neutral;
}
constexpr Tone tone(Tag<Appended>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<InstallSnapshot>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<SnapshotStored>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<TimeoutNow>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Replicate>)
{
    return Tone::Calm;
}

constexpr auto facets(Tag<RequestPreVote>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"lastLogIndex", Facet::Detail},
                      FieldFacet{"lastLogTerm", Facet::Detail}};
}
constexpr auto facets(Tag<PreVote>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}};
}
constexpr auto facets(Tag<RequestVote>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"lastLogIndex", Facet::Detail},
                      FieldFacet{"lastLogTerm", Facet::Detail},
                      FieldFacet{"transfer", Facet::Detail}};
}
constexpr auto facets(Tag<Vote>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}};
}
constexpr auto facets(Tag<AppendEntries>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"prevLogIndex", Facet::Detail},
                      FieldFacet{"prevLogTerm", Facet::Detail},
                      FieldFacet{"leaderCommit", Facet::Committed},
                      FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<Appended>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"conflictTerm", Facet::Detail},
                      FieldFacet{"conflictIndex", Facet::Detail},
                      FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<InstallSnapshot>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"configuration", Facet::Detail},
                      FieldFacet{"data", Facet::Detail}, FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<SnapshotStored>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<TimeoutNow>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}};
}
constexpr auto facets(Tag<SetHardState>)
{
    return std::array{FieldFacet{"term", Facet::Epoch}, FieldFacet{"votedFor", Facet::Peer}};
}
constexpr auto facets(Tag<SnapshotChunk>)
{
    return std::array{FieldFacet{"data", Facet::Detail}};
}

} // namespace lightcone::protocols::raft
