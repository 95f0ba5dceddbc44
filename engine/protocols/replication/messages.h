#pragma once

#include "engine/protocols/replication/state.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

/// The messages between nodes, the requests of clients, and the writes to disk.
namespace lightcone::protocols::replication {

/// A node's report to the monitor: it is alive, how far its log goes, and what it had to discard.
struct Alive
{
    Epoch epoch = 0;
    Instant at{}; ///< its own clock
    Index last = 0;
    Epoch lastEpoch = 0;
    bool serves = false;
    LostRanges lost{};
};
BOOST_DESCRIBE_STRUCT(Alive, (), (epoch, at, last, lastEpoch, serves, lost))

/// The monitor's answer: the current view. A member may rely on its membership until its lease
/// ends. The lease began when the member asked.
///
/// Sent to the monitor, it says that writes are stalled, and which members should keep their
/// leases. If it names only nodes outside the view, the members have lost data that those have.
struct Lease
{
    View view{};
    std::optional<Instant> at{}; ///< the node's own time, as it was reported; none: no lease
};
BOOST_DESCRIBE_STRUCT(Lease, (), (view, at))

/// Asks the monitor to admit a node that has caught up.
struct Admit
{
    Epoch epoch = 0;
    NodeId node{};
};
BOOST_DESCRIBE_STRUCT(Admit, (), (epoch, node))

/// The monitor asks a backup to reject everything from views before that one.
struct Seal
{
    Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(Seal, (), (epoch))

struct Sealed
{
    Epoch epoch = 0;
    Token last{}; ///< the end of its log
};
BOOST_DESCRIBE_STRUCT(Sealed, (), (epoch, last))

/// Writes in order, from a primary to its backups or down the chain; also a heartbeat.
struct Ship
{
    View view{};
    Index after = 0; ///< the index of the entry before the first one
    Epoch afterEpoch = 0;
    Log entries{};
    Index last = 0; ///< where the sender's log ends
    Index commit = 0; ///< writes up to here are committed
    Instant at{}; ///< the sender's clock
    Instant echo{}; ///< the receiver's own time, as it last reported it
};
BOOST_DESCRIBE_STRUCT(Ship, (), (view, after, afterEpoch, entries, last, commit, at, echo))

/// The log up to there is on this node's disk. Up the chain it also means that these writes are
/// committed.
struct Ack
{
    Epoch epoch = 0;
    Index match = 0;
    Index commit = 0;
    Instant at{}; ///< its own clock
};
BOOST_DESCRIBE_STRUCT(Ack, (), (epoch, match, commit, at))

/// The shipped entries do not continue this node's log: there is a gap, or the logs differ.
struct Missing
{
    Epoch epoch = 0;
    Index from = 0; ///< the first missing entry; 0: everything, as a snapshot
    Epoch before = 0; ///< the view of the entry before that
    Index snapshot = 0; ///< the snapshot that is being received; 0: none
    std::uint64_t offset = 0; ///< how much of it has arrived
    Instant at{};
};
BOOST_DESCRIBE_STRUCT(Missing, (), (epoch, from, before, snapshot, offset, at))

/// One piece of a snapshot.
struct Piece
{
    View view{};
    Index last = 0;
    ViewStarts starts{};
    std::uint64_t offset = 0;
    std::string data{};
    bool done = false;
};
BOOST_DESCRIBE_STRUCT(Piece, (), (view, last, starts, offset, data, done))

/// The shipped entries belong to a view that has ended.
struct Outdated
{
    Epoch epoch = 0; ///< the current view, as far as this node knows
};
BOOST_DESCRIBE_STRUCT(Outdated, (), (epoch))

/// Asks the tail which writes are committed: a version query (CRAQ §2.3).
struct AskTail
{
    Epoch epoch = 0;
    RequestId request{};
};
BOOST_DESCRIBE_STRUCT(AskTail, (), (epoch, request))

struct TailSays
{
    Epoch epoch = 0;
    RequestId request{};
    Index commit = 0;
};
BOOST_DESCRIBE_STRUCT(TailSays, (), (epoch, request, commit))

/// Asks a replica to keep versions of a key, or to hold them for `owner` if that is set.
struct StoreVersions
{
    std::uint64_t operation = 0; ///< 0: a repair, which needs no answer
    std::string key{};
    Siblings versions{};
    NodeId owner{}; ///< the node that the hint is for
};
BOOST_DESCRIBE_STRUCT(StoreVersions, (), (operation, key, versions, owner))

struct Stored
{
    std::uint64_t operation = 0;
};
BOOST_DESCRIBE_STRUCT(Stored, (), (operation))

struct Fetch
{
    std::uint64_t operation = 0;
    std::string key{};
};
BOOST_DESCRIBE_STRUCT(Fetch, (), (operation, key))

/// A Fetch whose answer only shows that the link has carried all before it. Operations have random
/// numbers of 64 bits.
inline Fetch probeOf(std::uint64_t position)
{
    return {position & UINT32_MAX, {}};
}
inline bool isProbe(const Fetch& fetch)
{
    return fetch.key.empty() && fetch.operation <= UINT32_MAX;
}

struct Fetched
{
    std::uint64_t operation = 0;
    Siblings versions{};
};
BOOST_DESCRIBE_STRUCT(Fetched, (), (operation, versions))

/// Delivers hinted versions to their owner.
struct HandOff
{
    std::string key{};
    Siblings versions{};
};
BOOST_DESCRIBE_STRUCT(HandOff, (), (key, versions))

struct HandedOff
{
    std::string key{};
    Clock received{};
};
BOOST_DESCRIBE_STRUCT(HandedOff, (), (key, received))

/// The hash of one node of a Merkle tree. If the receiver's hash differs, it continues with the
/// children.
struct Compare
{
    std::uint32_t range = 0;
    std::uint64_t place = 0;
    std::uint64_t hash = 0;
};
BOOST_DESCRIBE_STRUCT(Compare, (), (range, place, hash))

/// The keys of a leaf whose hashes differ: all of them, or a part of a large leaf.
struct Exchange
{
    std::uint32_t range = 0;
    std::uint64_t place = 0;
    Versions keys{};
    bool reply = false; ///< the receiver answers with the versions that only it has
};
BOOST_DESCRIBE_STRUCT(Exchange, (), (range, place, keys, reply))

using Message = std::variant<Alive, Lease, Admit, Seal, Sealed, Ship, Ack, Missing, Piece, Outdated,
                             AskTail, TailSays, StoreVersions, Stored, Fetch, Fetched, HandOff,
                             HandedOff, Compare, Exchange>;

/// A read with the token of the session's last write and read (reads=any).
struct GetAfter
{
    std::string key;
    Token written{};
    Token seen{};
};
BOOST_DESCRIBE_STRUCT(GetAfter, (), (key, written, seen))

/// A write with the version that its client had read (strategy=quorum).
struct PutOver
{
    std::string key;
    std::string value;
    Clock context{};
};
BOOST_DESCRIBE_STRUCT(PutOver, (), (key, value, context))

/// A delete with the version that its client had read.
struct DeleteOver
{
    std::string key;
    Clock context{};
};
BOOST_DESCRIBE_STRUCT(DeleteOver, (), (key, context))

using Request = std::variant<kv::Put, kv::Get, kv::Delete, kv::Cas, GetAfter, PutOver, DeleteOver>;

/// A reply with reads=any: the state that it was read from, which the session remembers.
struct Sight
{
    kv::Outcome outcome = kv::Outcome::Done;
    std::optional<std::string> value{};
    Token token{};
    Duration behind{}; ///< the maximum staleness: every write committed before that is included
    bool sessionLost = false; ///< the node no longer has what the session had seen or written
};
BOOST_DESCRIBE_STRUCT(Sight, (), (outcome, value, token, behind, sessionLost))

/// A reply of a quorum store. Several values mean concurrent writes.
struct Found
{
    kv::Outcome outcome = kv::Outcome::Done;
    std::optional<std::string> value{}; ///< the value, if there is exactly one
    std::vector<std::string> values{};
    Clock context{}; ///< the client sends it with its next write of the key
    std::optional<Dot> written{}; ///< the identity of the write
};
BOOST_DESCRIBE_STRUCT(Found, (), (outcome, value, values, context, written))

using Reply = std::variant<kv::Result, Sight, Found>;

/// The session guarantees of a client: the tokens of its replies (Terry et al. 1994, §4).
struct Session
{
    Token written{};
    Token seen{};

    void hear(const Request&, const Reply&);
    /// Adds the session's tokens to a get; other requests stay unchanged.
    [[nodiscard]] Request ask(const Request&) const;
};
BOOST_DESCRIBE_STRUCT(Session, (), (written, seen))

/// Replaces the log from `first` on with these entries.
struct Append
{
    Index first = 0;
    Log entries{};
};
BOOST_DESCRIBE_STRUCT(Append, (), (first, entries))

/// A view that the monitor has decided, or that a node has adopted. A quorum store has no views:
/// there the epoch is 0, and the only member is the node's new name as a writer.
struct TakeView
{
    View view{};
};
BOOST_DESCRIBE_STRUCT(TakeView, (), (view))

/// Rejects everything from views before that one.
struct Promise
{
    Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(Promise, (), (epoch))

/// A node that is being admitted: writes are no longer acknowledged without it. If it is the
/// monitor, the stored view is only a proposal, which needs the monitor's decision.
struct Require
{
    Epoch epoch = 0;
    NodeId node{};
};
BOOST_DESCRIBE_STRUCT(Require, (), (epoch, node))

/// Discards the entries from `first` on. Clients may have been told about those in `lost`.
struct Discard
{
    Index first = 0;
    LostRanges lost{};
};
BOOST_DESCRIBE_STRUCT(Discard, (), (first, lost))

/// A snapshot of the node's own log; entries up to keepAfter are no longer needed.
struct SaveSnapshot
{
    SnapshotPtr snapshot{};
    Index keepAfter = 0;
};
BOOST_DESCRIBE_STRUCT(SaveSnapshot, (), (snapshot, keepAfter))

/// Replaces everything with another node's snapshot.
struct Rebuild
{
    SnapshotPtr snapshot{};
    LostRanges lost{};
};
BOOST_DESCRIBE_STRUCT(Rebuild, (), (snapshot, lost))

/// The current versions of a key.
struct Keep
{
    std::string key{};
    Siblings versions{};
};
BOOST_DESCRIBE_STRUCT(Keep, (), (key, versions))

/// The current versions of a key that are held for another node; empty: delivered.
struct Hold
{
    HintKey hint{};
    Siblings versions{};
};
BOOST_DESCRIBE_STRUCT(Hold, (), (hint, versions))

/// The coordinator has used this number.
struct Issue
{
    std::string key{};
    std::uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Issue, (), (key, number))

using Write = std::variant<Append, TakeView, Promise, Require, Discard, SaveSnapshot, Rebuild, Keep,
                           Hold, Issue>;

} // namespace lightcone::protocols::replication
