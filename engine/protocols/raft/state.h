#pragma once

#include "engine/core/time.h"
#include "engine/kv/operation.h"
#include "engine/kv/store.h"
#include "engine/protocols/raft/command.h"

#include <boost/container/flat_map.hpp>
#include <boost/container/small_vector.hpp>
#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

/// The types that make up a node's state.
namespace lightcone::protocols::raft {

template <class T>
using PerNode = boost::container::flat_map<NodeId, T>;

enum class Role : std::uint8_t {
    Follower,
    PreCandidate, ///< asks whether an election could succeed (§9.6)
    Candidate,
    Leader,
    Learner, ///< receives the log without a vote
};
BOOST_DESCRIBE_ENUM(Role, Follower, PreCandidate, Candidate, Leader, Learner)

constexpr auto tones(describe::Tag<Role>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{
        EnumeratorTone{"Follower", Tone::Calm}, EnumeratorTone{"PreCandidate", Tone::Busy},
        EnumeratorTone{"Candidate", Tone::Busy}, EnumeratorTone{"Leader", Tone::Strong},
        EnumeratorTone{"Learner", Tone::Neutral}};
}

/// The state machine and the configuration as of one index of the log (§5).
struct Snapshot
{
    Index lastIndex = 0;
    Term lastTerm = 0;
    Configuration configuration{};
    kv::Store store{};
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (lastIndex, lastTerm, configuration, store))
using SnapshotPtr = std::shared_ptr<const Snapshot>;

/// The received part of a leader's snapshot.
struct PartialSnapshot
{
    Index lastIndex = 0;
    Term lastTerm = 0;
    std::string data{};
};
BOOST_DESCRIBE_STRUCT(PartialSnapshot, (), (lastIndex, lastTerm, data))
constexpr auto facets(describe::Tag<PartialSnapshot>)
{
    return std::array{describe::FieldFacet{"data", describe::Facet::Detail}};
}

/// A configuration with the index of its log entry. The initial configuration has index 0.
struct PlacedConfiguration
{
    Index index = 0;
    Configuration configuration{};
};
BOOST_DESCRIBE_STRUCT(PlacedConfiguration, (), (index, configuration))

/// How a leader sends entries to one follower.
enum class Flow : std::uint8_t {
    Probe, ///< searches for the point where the logs differ, one message at a time
    Replicate, ///< the logs match: pipelines messages, up to the window
    Snapshot, ///< the follower needs discarded entries: sends the snapshot in chunks
};
BOOST_DESCRIBE_ENUM(Flow, Probe, Replicate, Snapshot)

struct Progress
{
    Flow flow = Flow::Probe;
    bool waiting = false; ///< Probe: true while waiting for a response or the next heartbeat
    /// Replicate: the last index of each unacknowledged message.
    boost::container::small_vector<Index, 8> inFlight{};
    Instant heardAt{}; ///< when the follower last responded in this term
    std::uint64_t round = 0; ///< the newest heartbeat round that the follower has acknowledged
    Index snapshotIndex = 0; ///< Snapshot: the last index of the snapshot that is being sent
    std::uint64_t snapshotOffset = 0;
    std::shared_ptr<const std::string> snapshotData{}; ///< see kv::smallImageOf
};
BOOST_DESCRIBE_STRUCT(Progress, (),
                      (flow, waiting, inFlight, heardAt, round, snapshotIndex, snapshotOffset,
                       snapshotData))
constexpr auto facets(describe::Tag<Progress>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"heardAt", Facet::Detail}, FieldFacet{"round", Facet::Detail},
                      FieldFacet{"snapshotData", Facet::Detail}};
}

/// A read that waits until leadership has been confirmed after it arrived (§6.4).
struct PendingRead
{
    RequestId request{};
    std::string key{};
    Index readIndex = 0;
    std::uint64_t round = 0; ///< the heartbeat round that confirms leadership for this read
};
BOOST_DESCRIBE_STRUCT(PendingRead, (), (request, key, readIndex, round))

/// A heartbeat round that a majority has not acknowledged yet.
struct Round
{
    std::uint64_t number = 0;
    Instant begun{};
};
BOOST_DESCRIBE_STRUCT(Round, (), (number, begun))

/// The progress of a new server that is catching up. Each round replicates the entries that the
/// leader had when the round began. The server has caught up when a round takes less than an
/// election timeout (§4.2.1).
struct CatchUp
{
    std::uint32_t round = 1;
    Index until = 0;
    Instant begun{};
    bool done = false;
};
BOOST_DESCRIBE_STRUCT(CatchUp, (), (round, until, begun, done))

/// A change of members that this leader executes.
struct MemberChange
{
    RequestId request{}; ///< empty if an earlier leader began the change
    NodeSet voters{}; ///< the new voters
    PerNode<CatchUp> catchUp{};
};
BOOST_DESCRIBE_STRUCT(MemberChange, (), (request, voters, catchUp))

/// A leadership transfer (§3.10).
struct Transfer
{
    RequestId request{};
    NodeId to{};
    bool told = false; ///< true if TimeoutNow was sent
};
BOOST_DESCRIBE_STRUCT(Transfer, (), (request, to, told))

} // namespace lightcone::protocols::raft
