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

/// The parts that a node's state is made of.
namespace lightcone::protocols::replication {

/// What a node is doing.
enum class Role : std::uint8_t {
    Monitor, ///< decides which nodes serve together, and keeps no data
    Primary, ///< orders the writes
    Backup, ///< is in the view and can take over
    Head, ///< writes enter the chain here
    Middle,
    Tail, ///< writes are committed and reads are answered here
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

/// The store after the writes up to one index, and the index at which each view's writes began.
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

/// A snapshot in encoded form, kept while nodes ask for it.
struct SnapshotImage
{
    Index last = 0;
    ViewStarts starts{};
    std::string data{}; ///< see kv::smallImageOf
    kv::Store store{}; ///< only if it is too large for `data`
};
BOOST_DESCRIBE_STRUCT(SnapshotImage, (), (last, starts, data, store))
using SnapshotImagePtr = std::shared_ptr<const SnapshotImage>;

/// What a node knows about a follower.
struct Follower
{
    Index next = 1; ///< what is sent next
    Index match = 0; ///< the follower has the log up to here on disk
    std::optional<Instant> heardAt{}; ///< when it last answered in this view
    Instant echo{}; ///< the newest time that it has reported
    Index resentFrom = 0; ///< the entry that was last sent again
    Instant resentAt{}; ///< when; at first, when shipping to it began
};
BOOST_DESCRIBE_STRUCT(Follower, (), (next, match, heardAt, echo, resentFrom, resentAt))

/// A client's write that is in the log and has no answer yet.
struct PendingWrite
{
    RequestId request{};
    Index index = 0;
};
BOOST_DESCRIBE_STRUCT(PendingWrite, (), (request, index))

/// A read that waits for the tail's answer (CRAQ).
struct PendingRead
{
    RequestId request{};
    std::string key{};
};
BOOST_DESCRIBE_STRUCT(PendingRead, (), (request, key))

/// A read that a node answered from its own state, judged when the node knows more.
struct PastRead
{
    NodeId client{};
    std::string key{};
    Index applied = 0; ///< the writes that the answer was based on
    Instant at{};
    Token written{}; ///< the writes that its session relied on
    Token seen{};
};
BOOST_DESCRIBE_STRUCT(PastRead, (), (client, key, applied, at, written, seen))

/// The monitor: the last report of a node.
struct Report
{
    Epoch epoch = 0;
    Index last = 0;
    Epoch lastEpoch = 0;
    Instant heardAt{};
    std::optional<Instant> servedAt{}; ///< when it last reported that it serves
};
BOOST_DESCRIBE_STRUCT(Report, (), (epoch, last, lastEpoch, heardAt, servedAt))

/// The monitor: a change of the view that is in progress. Only the nodes in `asked` get leases.
struct Sealing
{
    Epoch epoch = 0; ///< the epoch of the next view; 0: it waits for the leases of the others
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
    PerNode<Token> candidates{}; ///< the candidates for the newest primary
    Instant upAt{}; ///< when the service was last known to be available
    std::uint32_t failovers = 0;
    Duration unavailable{}; ///< the time without service, over all outages and the present one
    Duration recovery{}; ///< the duration of the newest outage: the RTO
    LostRanges lost{}; ///< discarded writes that may have been acknowledged
    std::uint64_t lostEntries = 0; ///< their number: an upper bound of the RPO
};
BOOST_DESCRIBE_STRUCT(Watch, (),
                      (reports, leasedAt, sealing, candidates, upAt, failovers, unavailable,
                       recovery, lost, lostEntries))

enum class Phase : std::uint8_t {
    Reading, ///< collects versions, for a read or before it chooses a timestamp
    Writing, ///< collects acknowledgements
};
BOOST_DESCRIBE_ENUM(Phase, Reading, Writing)

/// A read or write that this node coordinates. It stays until all nodes have answered or it times
/// out.
struct Coordination
{
    RequestId request{};
    std::string key{};
    bool isRead = true;
    Phase phase = Phase::Reading;
    std::optional<std::string> value{}; ///< a write: the value; none: deletes
    Clock context{}; ///< a write: the versions that it replaces
    bool looksFirst = false; ///< a write that replaces the versions that it finds
    Siblings versions{}; ///< the versions that a read has collected, or the version being written
    PerNode<Siblings> found{}; ///< each node's answer to a read
    NodeSet asked{};
    NodeSet acks{};
    std::optional<Siblings> answered{}; ///< the reply to the client
    Instant begunAt{};
};
BOOST_DESCRIBE_STRUCT(Coordination, (),
                      (request, key, isRead, phase, value, context, looksFirst, versions, found,
                       asked, acks, answered, begunAt))

/// What a node of a quorum store knows about a client. Its requests may arrive twice or late.
struct Caller
{
    std::uint32_t sequence = 0; ///< its newest operation
    Version written{}; ///< its newest write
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

/// A coordinator's message that waits for room.
struct DeferredAsk
{
    std::uint64_t operation = 0;
    Phase phase = Phase::Reading;
    NodeId owner{}; ///< the replica for which the peer stands in
};
BOOST_DESCRIBE_STRUCT(DeferredAsk, (), (operation, phase, owner))

struct MerkleLeaf
{
    std::uint32_t range = 0;
    std::uint64_t place = 0;
    friend bool operator==(const MerkleLeaf&, const MerkleLeaf&) = default;
};
BOOST_DESCRIBE_STRUCT(MerkleLeaf, (), (range, place))

/// What is under way to a slow replica of a quorum store, and what waits.
struct PacedPeer
{
    kv::Feed feed{}; ///< its positions number the messages
    std::uint64_t sent = 0; ///< the position of the last one
    std::vector<std::uint64_t> tags{}; ///< by which the answer to each unanswered one is known
    kv::Backoff probes{};
    std::vector<DeferredAsk> asks{}; ///< oldest first
    std::vector<MerkleLeaf> leaves{}; ///< that differ
    std::optional<std::string> nextHint{}; ///< a key; none: no hints are being offered
    std::uint64_t lastHint = 0; ///< a position
    Instant fullAt{}; ///< when the pacing began, or a message last found no room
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
