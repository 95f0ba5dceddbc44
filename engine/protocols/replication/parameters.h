#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/kv/feed.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <chrono>
#include <cstdint>
#include <vector>

namespace lightcone::protocols::replication {

/// The replication scheme.
enum class Strategy : std::uint8_t {
    PrimaryBackup, ///< one node orders the writes and ships them to the others
    Chain, ///< writes go from the head to the tail, which serves reads
    /// W of N nodes store a write, R of N serve a read, and versions show which value is newer.
    Quorum,
};
BOOST_DESCRIBE_ENUM(Strategy, PrimaryBackup, Chain, Quorum)

/// When a primary acknowledges a write.
enum class Acknowledge : std::uint8_t {
    Sync, ///< when all backups in the view have the write on disk
    SemiSync, ///< when k backups have the write
    Async, ///< when the primary has the write; the backups get it later
};
BOOST_DESCRIBE_ENUM(Acknowledge, Sync, SemiSync, Async)

/// Which nodes serve reads.
enum class Reads : std::uint8_t {
    Single, ///< the primary, or the tail
    Any, ///< backups too, within the staleness bound and the session's guarantees; on a chain this
         ///< is CRAQ
};
BOOST_DESCRIBE_ENUM(Reads, Single, Any)

/// The session guarantees that apply when any node serves reads (Terry et al. 1994).
enum class Guarantees : std::uint8_t { None, ReadYourWrites, MonotonicReads, Both };
BOOST_DESCRIBE_ENUM(Guarantees, None, ReadYourWrites, MonotonicReads, Both)

/// How a quorum store decides which of two versions is newer.
enum class Versioning : std::uint8_t {
    VectorClock, ///< by the versions that each writer had seen; concurrent versions are all kept
    LastWriterWins, ///< by timestamp; only one version is kept
};
BOOST_DESCRIBE_ENUM(Versioning, VectorClock, LastWriterWins)

/// Injected bugs. Each is a mistake that occurs in real replication systems.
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
    std::uint32_t minCopies = 0; ///< 0: see minCopiesOf()
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (strategy, nodes, acknowledge, k, reads, guarantees, maxStaleness, heartbeat,
                       suspectAfter, lease, leaseDriftBound, window, maxBatch, snapshotThreshold,
                       snapshotChunk, n, r, w, versions, sloppy, readRepair, hintAfter, handoff,
                       antiEntropy, merkleDepth, giveUpAfter, mistake, fallBack, dropAfter,
                       catchUpWindow, catchUpLog, minCopies))

/// Returns an error that describes the first parameter that is out of range.
Result<void> validate(const Parameters&);

inline NodeId monitorOf(const Parameters& parameters)
{
    return NodeId(parameters.nodes + 1);
}

/// Returns all nodes except the monitor.
std::vector<NodeId> replicasOf(const Parameters&);

/// Returns true if a primary waits for k backups.
bool isSemiSync(const Parameters&);

/// Returns true if a write is committed only when all members of the view have it: with a
/// synchronous primary, and in a chain.
bool isSynchronous(const Parameters&);

/// Returns how many disks must have a write before a primary or a chain acknowledges it, however
/// many nodes have failed. While the view has fewer members, writes wait.
std::uint32_t minCopiesOf(const Parameters&);

/// Returns the max time that a lease can last, measured on the monitor's clock.
Duration longestLease(const Parameters&);

/// Returns how long a node waits for a member before it reports a stall to the monitor. This is
/// dropAfter, but always longer than the monitor needs to remove a failed node.
Duration stallTime(const Parameters&);

/// Returns how many responses a read waits for: r, or fewer with an injected bug.
std::uint32_t readQuorum(const Parameters&);

/// Returns true if a read must see every write that was acknowledged before it: R + W > N, and only
/// the key's N replicas count towards a quorum.
bool hasStrictQuorums(const Parameters&);

} // namespace lightcone::protocols::replication
