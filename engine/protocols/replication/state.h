#pragma once

#include "engine/kv/backoff.h"
#include "engine/kv/store.h"
#include "engine/protocols/replication/entry.h"
#include "engine/protocols/replication/hash_ring.h"
#include "engine/protocols/replication/versions.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

/// The types that make up a node's state.
namespace lightcone::protocols::replication {

/// A node's current role.
enum class Role : std::uint8_t {
    Monitor, ///< decides which nodes serve together, and keeps no data
    Primary, ///< orders the writes
    Backup, ///< is in the view and can take over
    Head, ///< writes enter the chain here
    Middle,
    Tail, ///< commits writes and serves reads
    Joining, ///< is not in the view: catches up until it is admitted
    Fenced, ///< is in the view, but its lease has ended: must not serve
    Replica, ///< a node of a quorum store
};
BOOST_DESCRIBE_ENUM(Role, Monitor, Primary, Backup, Head, Middle, Tail, Joining, Fenced, Replica)

constexpr auto tones(describe::Tag<Role>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{
        EnumeratorTone{"Monitor", Tone::Neutral}, EnumeratorTone{"Primary", Tone::Strong},
        EnumeratorTone{"Backup", Tone::Calm},     EnumeratorTone{"Head", Tone::Strong},
        EnumeratorTone{"Middle", Tone::Calm},     EnumeratorTone{"Tail", Tone::Good},
        EnumeratorTone{"Joining", Tone::Busy},    EnumeratorTone{"Fenced", Tone::Bad},
        EnumeratorTone{"Replica", Tone::Calm}};
}

/// The store after applying the writes up to `last`, and the first index of each view.
struct Snapshot
{
    Index last = 0;
    ViewStarts starts{};
    kv::Store store{};
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (last, starts, store))
using SnapshotPtr = std::shared_ptr<const Snapshot>;

/// The received part of another node's snapshot.
struct PartialSnapshot
{
    Index last = 0;
    ViewStarts starts{};
    std::string data{};
};
BOOST_DESCRIBE_STRUCT(PartialSnapshot, (), (last, starts, data))

/// A snapshot prepared for transfer, which is kept while followers request its pieces.
struct SnapshotImage
{
    Index last = 0;
    ViewStarts starts{};
    std::string data{}; ///< see kv::smallImageOf
    kv::Store store{}; ///< set only if the store is too large for `data`
};
BOOST_DESCRIBE_STRUCT(SnapshotImage, (), (last, starts, data, store))
using SnapshotImagePtr = std::shared_ptr<const SnapshotImage>;

/// What a node knows about a follower.
struct Follower
{
    Index next = 1; ///< the next index to send
    Index match = 0; ///< the follower has the log up to here on disk
    std::optional<Instant> heardAt{}; ///< when the follower last responded in this view
    Instant echo{}; ///< the newest time that the follower has reported, on its own clock
    Index resentFrom = 0; ///< the index at which the last resend began
    Instant resentAt{}; ///< time of the last resend; initially, when shipping began
};
BOOST_DESCRIBE_STRUCT(Follower, (), (next, match, heardAt, echo, resentFrom, resentAt))

/// A client's write that is in the log and awaits its response.
struct PendingWrite
{
    RequestId request{};
    Index index = 0;
};
BOOST_DESCRIBE_STRUCT(PendingWrite, (), (request, index))

/// A read that waits for the tail's response (CRAQ).
struct PendingRead
{
    RequestId request{};
    std::string key{};
};
BOOST_DESCRIBE_STRUCT(PendingRead, (), (request, key))

/// A read that a backup served from its own state. Writes that arrive later show whether the read
/// was stale.
struct PastRead
{
    NodeId client{};
    std::string key{};
    Index applied = 0; ///< the applied index at the time of the read
    Instant at{};
    Token written{}; ///< the session's tokens that the read had to respect
    Token seen{};
};
BOOST_DESCRIBE_STRUCT(PastRead, (), (client, key, applied, at, written, seen))

/// The last report that the monitor has received from a node.
struct Report
{
    Epoch epoch = 0;
    Index last = 0;
    Epoch lastEpoch = 0;
    Instant heardAt{};
    std::optional<Instant> servedAt{}; ///< when the node last reported that it serves
};
BOOST_DESCRIBE_STRUCT(Report, (), (epoch, last, lastEpoch, heardAt, servedAt))

/// A view change that the monitor has begun. Meanwhile, only the nodes in `asked` get leases.
struct Sealing
{
    Epoch epoch = 0; ///< the next view's epoch; 0: waiting for the other members' leases to expire
    NodeSet asked{};
    PerNode<Token> answers{}; ///< the ends of the sealed logs
    Instant deadline{};
};
BOOST_DESCRIBE_STRUCT(Sealing, (), (epoch, asked, answers, deadline))

/// The state of the monitor.
struct Watch
{
    PerNode<Report> reports{};
    PerNode<Instant> leasedAt{}; ///< when a node may last have been granted a lease
    std::optional<Sealing> sealing{};
    PerNode<Token> candidates{}; ///< the log ends of the candidates in the last failover
    Instant upAt{}; ///< when the service was last known to be available
    std::uint32_t failovers = 0;
    Duration unavailable{}; ///< total outage time, including the current outage
    Duration recovery{}; ///< the duration of the newest outage: the RTO
    LostRanges lost{}; ///< discarded writes that may have been acknowledged
    std::uint64_t lostEntries = 0; ///< the number of writes in `lost`: an upper bound of the RPO
};
BOOST_DESCRIBE_STRUCT(Watch, (),
                      (reports, leasedAt, sealing, candidates, upAt, failovers, unavailable,
                       recovery, lost, lostEntries))

enum class Phase : std::uint8_t {
    Reading, ///< collects versions, for a read or in preparation for a write
    Writing, ///< collects acknowledgements
};
BOOST_DESCRIBE_ENUM(Phase, Reading, Writing)

/// A read or write that this node coordinates. The record is kept until all nodes that were asked
/// have responded, or the operation times out.
struct Coordination
{
    RequestId request{};
    std::string key{};
    bool isRead = true;
    Phase phase = Phase::Reading;
    std::optional<std::string> value{}; ///< the value to write; nullopt: a delete
    Clock context{}; ///< the versions that a write replaces
    /// True if a write first reads, and replaces the versions that it finds.
    bool looksFirst = false;
    Siblings versions{}; ///< the versions that a read has collected, or the version being written
    PerNode<Siblings> found{}; ///< each node's response to the read phase
    NodeSet asked{};
    NodeSet acks{};
    std::optional<Siblings> answered{}; ///< the versions in the reply, once it has been sent
    Instant begunAt{};
};
BOOST_DESCRIBE_STRUCT(Coordination, (),
                      (request, key, isRead, phase, value, context, looksFirst, versions, found,
                       asked, acks, answered, begunAt))

/// What a node of a quorum store remembers about a client, to detect duplicate and late requests.
struct Caller
{
    std::uint32_t sequence = 0; ///< the sequence number of the client's newest request
    Version written{}; ///< the client's newest write
};
BOOST_DESCRIBE_STRUCT(Caller, (), (sequence, written))

/// The owner and the key of a hint.
struct HintKey
{
    NodeId owner{};
    std::string key{};
    friend auto operator<=>(const HintKey&, const HintKey&) = default;
};
BOOST_DESCRIBE_STRUCT(HintKey, (), (owner, key))
using Hints = kv::SharedMap<HintKey, Siblings>;

/// A coordinator's message that waits for space in a peer's window.
struct DeferredAsk
{
    std::uint64_t operation = 0;
    Phase phase = Phase::Reading;
    NodeId owner{}; ///< the replica for which the peer is a fallback
};
BOOST_DESCRIBE_STRUCT(DeferredAsk, (), (operation, phase, owner))

struct MerkleLeaf
{
    std::uint32_t range = 0;
    std::uint64_t place = 0;
    friend bool operator==(const MerkleLeaf&, const MerkleLeaf&) = default;
};
BOOST_DESCRIBE_STRUCT(MerkleLeaf, (), (range, place))

/// Flow control for one slow replica of a quorum store: the messages in flight, and the deferred
/// work.
struct PacedPeer
{
    kv::Feed feed{}; ///< its positions are the sequence numbers of messages
    std::uint64_t sent = 0; ///< the position of the last message sent
    /// For each message in flight, the tag that identifies its response.
    std::vector<std::uint64_t> tags{};
    kv::Backoff probes{};
    std::vector<DeferredAsk> asks{}; ///< oldest first
    std::vector<MerkleLeaf> leaves{}; ///< differing leaves that wait to be sent
    /// Key of the next hint to send; nullopt: no pass in progress.
    std::optional<std::string> nextHint{};
    std::uint64_t lastHint = 0; ///< the position of the last hint sent
    Instant fullAt{}; ///< when pacing began, or the window was last found full
};
BOOST_DESCRIBE_STRUCT(PacedPeer, (),
                      (feed, sent, tags, probes, asks, leaves, nextHint, lastHint, fullAt))

constexpr auto facets(describe::Tag<Watch>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"failovers", Facet::Level},
                      FieldFacet{"unavailable", Facet::Level}, FieldFacet{"recovery", Facet::Level},
                      FieldFacet{"lostEntries", Facet::Level}};
}
constexpr auto facets(describe::Tag<PartialSnapshot>)
{
    return std::array{describe::FieldFacet{"data", describe::Facet::Detail}};
}
constexpr auto facets(describe::Tag<Follower>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"echo", Facet::Detail}, FieldFacet{"resentFrom", Facet::Detail},
                      FieldFacet{"resentAt", Facet::Detail}};
}

} // namespace lightcone::protocols::replication
