#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/kv/feed.h"
#include "engine/protocols/paxos/command.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace lightcone::protocols::paxos {

/// How many values there are to agree on.
enum class Mode : std::uint8_t {
    /// One value: the algorithm of Paxos Made Simple §2, the synod of The Part-Time Parliament.
    Single,
    Multi, ///< a log of values: the state machine of §3, the parliament
};
BOOST_DESCRIBE_ENUM(Mode, Single, Multi)

/// Which sets of acceptors are quorums.
enum class QuorumKind : std::uint8_t {
    Counted, ///< any q1 acceptors in phase 1, any q2 in phase 2
    Grid, ///< the acceptors form a grid: a whole row in phase 1, a whole column in phase 2
};
BOOST_DESCRIBE_ENUM(QuorumKind, Counted, Grid)

/// How nodes learn that a value was chosen (Paxos Made Simple §2.3).
enum class Learning : std::uint8_t {
    Distinguished, ///< acceptors notify the proposer, which notifies the learners
    Everyone, ///< acceptors notify every learner
};
BOOST_DESCRIBE_ENUM(Learning, Distinguished, Everyone)

/// How a leader ensures that a read sees every write acknowledged before it.
enum class ReadMode : std::uint8_t {
    Log, ///< sends the read through the log like a write
    Lease, ///< reads locally while no other node can lead; otherwise uses the log
};
BOOST_DESCRIBE_ENUM(ReadMode, Log, Lease)

/// The bugs that can be injected. Each of them is a mistake that people really make with Paxos.
enum class Mistake : std::uint8_t {
    None,
    ForgetsPromise,
    IgnoresAccepted,
    SharedBallots,
    DisjointQuorums,
    SkipsOpenSlots,
    AcceptsBeforeDurable,
    StaleReads,
    CountsLostVotes,
};
BOOST_DESCRIBE_ENUM(Mistake, None, ForgetsPromise, IgnoresAccepted, SharedBallots, DisjointQuorums,
                    SkipsOpenSlots, AcceptsBeforeDurable, StaleReads, CountsLostVotes)

struct Parameters
{
    Mode mode = Mode::Multi;
    std::uint32_t nodes = 5;
    std::string proposers{};
    std::string acceptors{};
    std::string learners{};
    QuorumKind quorums = QuorumKind::Counted;
    std::uint32_t q1 = 0;
    std::uint32_t q2 = 0;
    std::uint32_t columns = 0;
    Learning learning = Learning::Distinguished;
    Duration electionTimeoutLow = std::chrono::milliseconds(150);
    Duration electionTimeoutHigh = std::chrono::milliseconds(300);
    Duration heartbeat = std::chrono::milliseconds(50);
    Duration retry = std::chrono::milliseconds(60);
    Duration backOff = std::chrono::milliseconds(20);
    Duration mostBackOff = std::chrono::milliseconds(640);
    Duration catchUp = std::chrono::milliseconds(200);
    ReadMode reads = ReadMode::Log;
    double leaseDriftBound = 1.1;
    std::uint32_t window = 16;
    std::uint32_t maxBatch = 64;
    std::uint32_t snapshotThreshold = 1000;
    std::uint32_t snapshotChunk = 4096;
    Mistake mistake = Mistake::None;
    std::uint32_t catchUpWindow = kv::FeedLimits::usualWindow;
    std::uint32_t catchUpLog = kv::FeedLimits::usualLog;
    bool preVote = true;
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (mode, nodes, proposers, acceptors, learners, quorums, q1, q2, columns,
                       learning, electionTimeoutLow, electionTimeoutHigh, heartbeat, retry, backOff,
                       mostBackOff, catchUp, reads, leaseDriftBound, window, maxBatch,
                       snapshotThreshold, snapshotChunk, mistake, catchUpWindow, catchUpLog,
                       preVote))

/// Parses a list of nodes such as "n1 n3 n4". An empty list means all nodes. The error names the
/// parameter and the unknown word.
Result<NodeSet> parseNodes(std::string_view parameter, std::string_view text, std::uint32_t nodes);

/// Fails with a one-sentence error about the first parameter that is out of range.
Result<void> validate(const Parameters&);

} // namespace lightcone::protocols::paxos
