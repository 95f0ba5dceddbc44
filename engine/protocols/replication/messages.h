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

/// A node's periodic report to the monitor: where its log ends, whether it serves, and which writes
/// it had to discard.
struct Alive
{
    Epoch epoch = 0;
    Instant at{}; ///< the sender's clock
    Index last = 0;
    Epoch lastEpoch = 0;
    bool serves = false;
    LostRanges lost{};
};
BOOST_DESCRIBE_STRUCT(Alive, (), (epoch, at, last, lastEpoch, serves, lost))

/// The monitor's response to Alive, with the current view. A member may rely on its membership
/// until its lease ends. The lease counts from the moment at which the member sent Alive.
///
/// A replica sends this message to the monitor to report that writes are stalled; `view` then lists
/// the members that should keep their leases. If `view` lists only non-members, the members have
/// lost data that the listed nodes still have.
struct Lease
{
    View view{};
    std::optional<Instant> at{}; ///< Alive::at, echoed; grants a lease to a member of `view`
};
BOOST_DESCRIBE_STRUCT(Lease, (), (view, at))

/// Asks the monitor to admit a node that has caught up.
struct Admit
{
    Epoch epoch = 0;
    NodeId node{};
};
BOOST_DESCRIBE_STRUCT(Admit, (), (epoch, node))

/// The monitor asks a backup to reject all messages from views before `epoch`.
struct Seal
{
    Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(Seal, (), (epoch))

struct Sealed
{
    Epoch epoch = 0;
    Token last{}; ///< the end of the backup's log
};
BOOST_DESCRIBE_STRUCT(Sealed, (), (epoch, last))

/// Carries log entries from a primary to a backup, or down the chain. Without entries it is a
/// heartbeat.
struct Ship
{
    View view{};
    Index after = 0; ///< the index that precedes the first entry
    Epoch afterEpoch = 0;
    Log entries{};
    Index last = 0; ///< where the sender's log ends
    Index commit = 0; ///< writes up to here are committed
    Instant at{}; ///< the sender's clock
    Instant echo{}; ///< the receiver's clock, as the receiver last reported it
};
BOOST_DESCRIBE_STRUCT(Ship, (), (view, after, afterEpoch, entries, last, commit, at, echo))

/// Confirms that the sender's disk has the log up to `match`. In a chain, `commit` also tells the
/// predecessor which writes are committed.
struct Ack
{
    Epoch epoch = 0;
    Index match = 0;
    Index commit = 0;
    Instant at{}; ///< the sender's clock
};
BOOST_DESCRIBE_STRUCT(Ack, (), (epoch, match, commit, at))

/// Rejects a Ship whose entries do not continue the receiver's log, because of a gap or because the
/// logs have diverged.
struct Missing
{
    Epoch epoch = 0;
    Index from = 0; ///< the first missing index; 0 requests a snapshot
    Epoch before = 0; ///< the view of the entry before `from`
    Index snapshot = 0; ///< last index of the snapshot being received; 0: none
    std::uint64_t offset = 0; ///< bytes of that snapshot received so far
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

/// Rejects a Ship or Piece that belongs to a view that has ended.
struct Outdated
{
    Epoch epoch = 0; ///< the newest view that the sender knows of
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

/// Asks a replica to store versions of a key. If `owner` is set, the receiver holds them as a hint
/// for that node.
struct StoreVersions
{
    std::uint64_t operation = 0; ///< 0: read repair, which needs no response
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

/// Returns a probe: a Fetch without a key, whose response shows that all earlier messages have left
/// the link. A probe's number has 32 bits, whereas operations have random 64-bit numbers.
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

/// The keys and versions of a Merkle leaf that differs between two replicas. A large leaf is split
/// into several messages.
struct Exchange
{
    std::uint32_t range = 0;
    std::uint64_t place = 0;
    Versions keys{};
    bool reply = false; ///< true if the receiver should respond with the versions that only it has
};
BOOST_DESCRIBE_STRUCT(Exchange, (), (range, place, keys, reply))

using Message = std::variant<Alive, Lease, Admit, Seal, Sealed, Ship, Ack, Missing, Piece, Outdated,
                             AskTail, TailSays, StoreVersions, Stored, Fetch, Fetched, HandOff,
                             HandedOff, Compare, Exchange>;

/// A read that carries the tokens of the session's last write and last read (reads=any).
struct GetAfter
{
    std::string key;
    Token written{};
    Token seen{};
};
BOOST_DESCRIBE_STRUCT(GetAfter, (), (key, written, seen))

/// A write that replaces the versions that its client has read (strategy=quorum).
struct PutOver
{
    std::string key;
    std::string value;
    Clock context{};
};
BOOST_DESCRIBE_STRUCT(PutOver, (), (key, value, context))

/// A delete that replaces the versions that its client has read.
struct DeleteOver
{
    std::string key;
    Clock context{};
};
BOOST_DESCRIBE_STRUCT(DeleteOver, (), (key, context))

using Request = std::variant<kv::Put, kv::Get, kv::Delete, kv::Cas, GetAfter, PutOver, DeleteOver>;

/// A reply with reads=any. Its token identifies the state that the node responded from; the
/// client's session remembers the token.
struct Sight
{
    kv::Outcome outcome = kv::Outcome::Done;
    std::optional<std::string> value{};
    Token token{};
    /// Staleness bound: the reply includes all writes committed longer ago than this.
    Duration behind{};
    /// True if the node no longer has what the session had read or written.
    bool sessionLost = false;
};
BOOST_DESCRIBE_STRUCT(Sight, (), (outcome, value, token, behind, sessionLost))

/// A reply of a quorum store. Several values mean concurrent writes.
struct Found
{
    kv::Outcome outcome = kv::Outcome::Done;
    std::optional<std::string> value{}; ///< the value, if there is exactly one
    std::vector<std::string> values{};
    Clock context{}; ///< the client sends it with its next write of the key
    std::optional<Dot> written{}; ///< identifies the new version, in the reply to a write
};
BOOST_DESCRIBE_STRUCT(Found, (), (outcome, value, values, context, written))

using Reply = std::variant<kv::Result, Sight, Found>;

/// A client's state for session guarantees: the newest tokens from the replies to its writes and
/// reads (Terry et al. 1994, §4).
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

/// Records a view that the monitor has decided, or that a node has adopted. A quorum store has no
/// views, and uses this record to rename a writer: the epoch is 0, and the only member is the
/// node's new writer name.
struct TakeView
{
    View view{};
};
BOOST_DESCRIBE_STRUCT(TakeView, (), (view))

/// Records the promise to reject all messages from views before `epoch`.
struct Promise
{
    Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(Promise, (), (epoch))

/// Records that `node` is being admitted, so that no write is acknowledged without it. If `node` is
/// the monitor, the stored view is only a proposal that awaits the monitor's decision.
struct Require
{
    Epoch epoch = 0;
    NodeId node{};
};
BOOST_DESCRIBE_STRUCT(Require, (), (epoch, node))

/// Discards the entries from `first` on. The writes in `lost` may have been acknowledged.
struct Discard
{
    Index first = 0;
    LostRanges lost{};
};
BOOST_DESCRIBE_STRUCT(Discard, (), (first, lost))

/// Saves a snapshot of the node's own state, and discards the entries up to keepAfter.
struct SaveSnapshot
{
    SnapshotPtr snapshot{};
    Index keepAfter = 0;
};
BOOST_DESCRIBE_STRUCT(SaveSnapshot, (), (snapshot, keepAfter))

/// Replaces the log and the snapshot with another node's snapshot.
struct Rebuild
{
    SnapshotPtr snapshot{};
    LostRanges lost{};
};
BOOST_DESCRIBE_STRUCT(Rebuild, (), (snapshot, lost))

/// Stores the current versions of a key.
struct Keep
{
    std::string key{};
    Siblings versions{};
};
BOOST_DESCRIBE_STRUCT(Keep, (), (key, versions))

/// Stores the versions of a key that are held as a hint for another node. An empty list removes the
/// delivered hint.
struct Hold
{
    HintKey hint{};
    Siblings versions{};
};
BOOST_DESCRIBE_STRUCT(Hold, (), (hint, versions))

/// Records that the coordinator has used `number` in a dot of the key.
struct Issue
{
    std::string key{};
    std::uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Issue, (), (key, number))

using Write = std::variant<Append, TakeView, Promise, Require, Discard, SaveSnapshot, Rebuild, Keep,
                           Hold, Issue>;

} // namespace lightcone::protocols::replication
