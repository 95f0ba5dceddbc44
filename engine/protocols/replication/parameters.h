#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/kv/feed.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::protocols::replication {

/// How copies are kept alike.
enum class Strategy : std::uint8_t {
    PrimaryBackup, ///< one node orders the writes and ships them to the others
    Chain, ///< writes go from the head to the tail, which answers reads
    Quorum, ///< W of N nodes store a write, R of N answer a read, and versions show which value is
            ///< newer
};
BOOST_DESCRIBE_ENUM(Strategy, PrimaryBackup, Chain, Quorum)

/// When a primary acknowledges a write.
enum class Acknowledge : std::uint8_t {
    Sync, ///< when all backups of its view have it on disk
    SemiSync, ///< when k backups have it
    Async, ///< when the primary has it; the backups get it later
};
BOOST_DESCRIBE_ENUM(Acknowledge, Sync, SemiSync, Async)

/// Who answers reads.
enum class Reads : std::uint8_t {
    Single, ///< the primary, or the tail
    Any, ///< backups too, within the staleness bound and the session's guarantees; on a chain this
         ///< is CRAQ
};
BOOST_DESCRIBE_ENUM(Reads, Single, Any)

/// What a session may rely on when any node answers reads (Terry et al. 1994).
enum class Guarantees : std::uint8_t { None, ReadYourWrites, MonotonicReads, Both };
BOOST_DESCRIBE_ENUM(Guarantees, None, ReadYourWrites, MonotonicReads, Both)

/// How a quorum store decides which of two versions is newer.
enum class Versioning : std::uint8_t {
    VectorClock, ///< by the versions that the writers had seen; concurrent versions all stay
    LastWriterWins, ///< by a timestamp; one stays
};
BOOST_DESCRIBE_ENUM(Versioning, VectorClock, LastWriterWins)

/// Mistakes that people really make with replication.
enum class Mistake : std::uint8_t {
    None,
    NoFencing,
    AcknowledgesOnReceipt,
    PromotesLaggard,
    WeakQuorums,
    TrustsClocks,
    TrustsOldHeartbeats,
};
BOOST_DESCRIBE_ENUM(Mistake, None, NoFencing, AcknowledgesOnReceipt, PromotesLaggard, WeakQuorums,
                    TrustsClocks, TrustsOldHeartbeats)

struct Parameters
{
    Strategy strategy = Strategy::PrimaryBackup;
    std::uint32_t nodes = 3;
    Acknowledge acknowledge = Acknowledge::Sync;
    std::uint32_t k = 1;
    bool fallBack = false;
    Reads reads = Reads::Single;
    Guarantees guarantees = Guarantees::Both;
    Duration maxStaleness{};
    Duration heartbeat = std::chrono::milliseconds(50);
    Duration suspectAfter = std::chrono::milliseconds(250);
    Duration lease = std::chrono::milliseconds(200);
    double leaseDriftBound = 1.1;
    Duration dropAfter = std::chrono::milliseconds(600);
    std::uint32_t window = 256;
    std::uint32_t maxBatch = 64;
    std::uint32_t snapshotThreshold = 1000;
    std::uint32_t snapshotChunk = 4096;
    std::uint32_t n = 3;
    std::uint32_t r = 2;
    std::uint32_t w = 2;
    Versioning versions = Versioning::VectorClock;
    bool sloppy = false;
    bool readRepair = true;
    Duration hintAfter = std::chrono::milliseconds(50);
    Duration handoff = std::chrono::milliseconds(100);
    Duration antiEntropy = std::chrono::milliseconds(500);
    std::uint32_t merkleDepth = 4;
    Duration giveUpAfter = std::chrono::milliseconds(400);
    Mistake mistake = Mistake::None;
    std::uint32_t catchUpWindow = kv::FeedLimits::usualWindow;
    std::uint32_t catchUpLog = kv::FeedLimits::usualLog;
    bool admitsUnderLoad = true;
    bool repeatsSeal = true;
    bool countsUnacknowledged = false;
    bool dropsDeaf = true;
    bool avoidsDeadViews = true;
    bool retiresOldDisk = true;
    std::string release{};
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (strategy, nodes, acknowledge, k, reads, guarantees, maxStaleness, heartbeat,
                       suspectAfter, lease, leaseDriftBound, window, maxBatch, snapshotThreshold,
                       snapshotChunk, n, r, w, versions, sloppy, readRepair, hintAfter, handoff,
                       antiEntropy, merkleDepth, giveUpAfter, mistake, fallBack, dropAfter,
                       catchUpWindow, catchUpLog, admitsUnderLoad, repeatsSeal,
                       countsUnacknowledged, dropsDeaf, avoidsDeadViews, retiresOldDisk, release))

/// Returns one sentence about the first parameter that is out of range.
Result<void> validate(const Parameters&);

inline NodeId monitorOf(const Parameters& parameters)
{
    return NodeId(parameters.nodes + 1);
}

/// All nodes but the monitor.
std::vector<NodeId> replicasOf(const Parameters&);

/// Whether a primary waits for k backups.
bool isSemiSync(const Parameters&);

/// How long a lease can last on the monitor's clock.
Duration longestLease(const Parameters&);

/// How long a node waits for a member before it tells the monitor: dropAfter, but longer than the
/// monitor needs to remove a node that has failed.
Duration stallTime(const Parameters&);

/// How many answers a read waits for: r, or fewer with a mistake.
std::uint32_t readQuorum(const Parameters&);

/// Whether a read must see every write acknowledged before it: R + W > N, and only the N nodes of a
/// key answer.
bool hasStrictQuorums(const Parameters&);

} // namespace lightcone::protocols::replication
