#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/real/cluster/mirror/input.h"
#include "engine/real/cluster/mirror/run_clock.h"
#include "engine/real/cluster/wire/control.h"
#include "engine/real/cluster/wire/inputs.h"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// Clock readings that differ by less than this do not change the order of inputs.
constexpr Duration clearlyEarlier = std::chrono::milliseconds(100);

struct MergeSettings
{
    /// How long the merge waits for the first connection to a node.
    Duration silence = std::chrono::milliseconds(1500);

    /// How long an input may wait for other nodes when the clocks disagree. Also how long the merge
    /// waits for an update about a node whose connection has closed.
    Duration hold = std::chrono::milliseconds(500);

    /// How long all inputs wait for a node's earlier inputs to arrive, at the start of the run and
    /// after the node has restarted.
    Duration catchUp = std::chrono::seconds(3);

    /// How long the merge waits for receivers to report the last messages of a process that has
    /// ended.
    Duration lastMessages = std::chrono::milliseconds(200);
};

/// Merges the input logs of many nodes into one order. Inputs are ordered by hybrid time, and a
/// message never arrives before it was sent. The merge continues without a node that is silent or
/// disconnected, and merges that interval again when the node returns. The class reads no clock:
/// the caller passes the explorer's time, which never decreases.
class InputMerge
{
public:
    InputMerge(const std::vector<NodeId>& members, Duration now, MergeSettings settings = {});

    /// Adds a member that has joined the cluster since the merge began. The merge does not wait for
    /// the member until it is connected.
    void addMember(NodeId, Duration now);

    // Input from a node
    void addCheckpoint(NodeId, cluster::Checkpoint, Duration now);
    void addEntries(NodeId, std::vector<cluster::Entry>, Duration now);
    void addHint(NodeId, const NodeHint&, Duration now);
    void addGap(NodeId, std::string why, Duration now);

    /// Adds a node's watermark. `offset` is how far the machine's clock is ahead of the explorer's,
    /// and is set only if that has changed.
    void addWatermark(NodeId, const cluster::Watermark&, Duration now,
                      std::optional<Duration> offset);

    /// Call this when part of a longer message has arrived from the node.
    void recordActivity(NodeId, Duration now);

    // The state of a node's connection
    void onConnected(NodeId, Duration now);
    void onDisconnected(NodeId, std::string why, Duration now);
    void stopWaitingFor(NodeId); ///< stops waiting for the node's first connection

    /// Sets whether the node is silent: nothing arrives from it, although its connection has not
    /// failed.
    void setSilent(NodeId, bool isSilent, Duration now);

    void onProcessEnded(NodeId, std::string why, Duration now);

    /// Adds an input of the explorer itself, which goes before all pending inputs of the nodes.
    void add(UserActed);
    void add(RequestTimedOut);

    /// Returns the time of the earliest input that has arrived late, if any. The caller must then
    /// rewind the run to before that time, and pass the undone inputs to requeue(). Call this
    /// before next().
    [[nodiscard]] std::optional<Instant> lateSince(const ClusterMirror&, Duration now);
    void requeue(std::deque<Input> undone, const ClusterMirror& rewound, Duration now);

    /// Returns true until a rewound run has again reached the time from which it was rewound.
    [[nodiscard]] bool isRebuilding() const { return m_rebuildsUntil.has_value(); }

    /// Returns true if the newest checkpoint from next() had already been in the run before a
    /// rewind.
    [[nodiscard]] bool repeatsJoin() const { return m_repeatsJoin; }

    /// Returns the next input, which is never earlier than the mirror's time. Returns nullopt while
    /// the next input is not yet certain.
    [[nodiscard]] std::optional<Input> next(const ClusterMirror&, Duration now);

    /// Returns the time before which no more inputs are expected. This time advances while the
    /// nodes are idle.
    [[nodiscard]] Instant quietUntil(const ClusterMirror&, Duration now) const;

    /// Converts a reading of the explorer's clock into the time of the inputs.
    [[nodiscard]] Instant inputTimeOf(Duration now) const { return m_clock.now(now); }

    [[nodiscard]] std::size_t pendingCount() const;

    /// Returns true once all inputs from before the explorer connected have been consumed.
    [[nodiscard]] bool hasCaughtUp() const;

    /// Returns roughly how long ago the oldest pending input happened.
    [[nodiscard]] Duration backlogAge(Duration now) const;

private:
    struct PendingInput
    {
        cluster::HybridTime time{};
        Duration came{};
        bool past = false;
        decltype(Input::what) what{};
        NodeClock::EntryTime reading{};
        bool placed = false; ///< for a process's boot, end or absence, true once the time is final
        Duration delay{}; ///< how much longer the entry was in flight than the fastest entry
        std::optional<Instant> at{}; ///< the input's time in the run, once that is fixed
        std::optional<Instant> latest{}; ///< for the end of a process, the latest possible time
        std::optional<Duration> offset{}; ///< the Input::offset of a requeued input
    };

    struct NodeLog
    {
        NodeId node{};
        bool expected = true; ///< true until the node first connects; the merge waits briefly
        bool open = false;
        bool lost = false; ///< true if the node's connection has closed
        bool silent = false; ///< true if the node sends nothing
        bool live = false; ///< true once all inputs from before the connection have arrived
        cluster::HybridTime known{}; ///< all inputs up to this time have arrived
        Duration lastHeard{};
        std::deque<PendingInput> items{};
        std::optional<Duration> offset{}; ///< a clock offset that no Input has carried yet
        Duration ahead{}; ///< the clock of the node's machine minus the explorer's clock
        /// The node's hybrid time minus the explorer's clock.
        std::optional<Duration> hybridAhead{};
        NodeClock clock{};
        /// The minimum of arrival time minus the node's monotonic time, over the node's entries.
        Duration quickest = Duration::max();
        Duration entriesReceivedAt{};
        /// Until this time, the node's watermarks are assumed to be as late as its entries were.
        Duration lagsUntil = Duration::min();
        Duration lag{}; ///< the delay of the node's newest entry
        /// True if inputs with later hybrid times overtook the node's next input.
        bool yielded = false;
        NodeClock::EntryTime newest{};
        std::uint64_t incarnation = 0; ///< of the node's newest checkpoint
        std::uint64_t awaited = 0; ///< the newest incarnation that the merge no longer waits for

        NodeClock::EntryTime reached{}; ///< `known` on the cluster's clock
        bool hasEnded = false;
        /// True if the next entry does not continue the entries before the absence.
        bool hasGap = false;
        bool resumes = false; ///< true if the node has returned but has not reported a time yet
        std::optional<std::string> whyAbsent{};
        /// When the node returned. Set until it is known whether the node's inputs are late.
        std::optional<Duration> returnedAt{};
        /// When the node returned. Set while the node's inputs from before that time are still
        /// arriving.
        std::optional<Duration> fillsUntil{};
        /// The time at which the run shows the node as unreachable.
        std::optional<Instant> absentAt{};
        Instant takenAt = Instant::min(); ///< the time of the node's newest entry in the run

        [[nodiscard]] bool isHeard() const { return open && !silent; }

        /// Returns when the node sent the data that arrived last, in the explorer's time.
        [[nodiscard]] Duration heardUntil() const
        {
            return lastHeard < lagsUntil ? lastHeard - lag : lastHeard;
        }
    };

    NodeLog* find(NodeId);
    void push(NodeLog&, const cluster::HybridTime&, Duration now, decltype(Input::what));
    void appendObserverInput(NodeLog&, Duration now, decltype(Input::what));
    [[nodiscard]] bool isDue(const PendingInput&, Duration now) const;
    [[nodiscard]] static bool isArrival(const PendingInput&);
    [[nodiscard]] std::vector<NodeId> incompleteNodesAt(const cluster::HybridTime&,
                                                        const ClusterMirror&) const;
    [[nodiscard]] bool awaitsSend(const PendingInput&, const ClusterMirror&, Duration now) const;
    [[nodiscard]] bool mayBegin(Duration now);
    void assignAbsenceTime(NodeLog&);
    void assignBootTime(NodeLog&);
    [[nodiscard]] bool awaitsRestart(const PendingInput&, Duration now);
    [[nodiscard]] NodeLog& earliestByClock(NodeLog& byHybridTime, const ClusterMirror&);
    [[nodiscard]] std::int64_t timeOfNext(const NodeLog&) const;
    [[nodiscard]] Duration clockLagOf(const NodeLog&, const PendingInput&) const;
    [[nodiscard]] Instant instantOf(const NodeLog&, const PendingInput&);
    [[nodiscard]] Instant instantReached(const NodeLog&);
    [[nodiscard]] std::optional<Input> selectNext(const ClusterMirror&, Duration now);
    [[nodiscard]] Input popOwn(Duration now);
    [[nodiscard]] Input pop(NodeLog&, const ClusterMirror&);
    [[nodiscard]] static const cluster::MessageName* messageOf(const PendingInput&);
    [[nodiscard]] bool hasReturningNodes() const;

    // Unreachable nodes and their return: late_inputs.cpp
    void markUnreachable(NodeLog&, std::string why, Duration now);
    void expectReturn(NodeLog&, Duration now);
    void resume(NodeLog&, const cluster::HybridTime&, const NodeClock::EntryTime&, Duration now);
    void finishBackfill(NodeLog&, Duration now);
    [[nodiscard]] bool isReady(const NodeLog&, const ClusterMirror&, Duration now);
    [[nodiscard]] std::optional<Instant> lateSince(const NodeLog&, const ClusterMirror&);
    void dropFilledAbsences(NodeLog&);
    [[nodiscard]] bool assignEndTime(NodeLog&, const ClusterMirror&, Duration now);
    void moveBehindSignsOfLife(const NodeLog&, PendingInput& end, const ClusterMirror&);
    [[nodiscard]] std::optional<Input> selectNextInRebuild(const ClusterMirror&);

    MergeSettings m_settings;
    std::vector<NodeLog> m_logs;
    std::deque<decltype(Input::what)> m_own;
    std::deque<Input> m_ownAgain; ///< the explorer's own inputs that were requeued
    Instant m_lateSince{};
    std::optional<Instant> m_rebuildsUntil;
    std::optional<std::int64_t> m_began; ///< Input::began for the next input
    bool m_repeatsJoin = false;
    /// How long to wait for an update about a node whose connection has just been lost.
    Duration m_awaitsUpdateUntil = Duration::min();
    RunClock m_clock;
    Duration m_created; ///< When the merge was created, or when part of a checkpoint last arrived.
    bool m_begun = false;
    bool m_dated = false; ///< true once an input has carried Input::began
    Duration m_fastest{}; ///< how far the cluster's fastest clock is ahead of the explorer's
    Duration m_heldUntil{}; ///< the last time at which all inputs were held back
    cluster::HybridTime m_latest{}; ///< the latest time of any input so far
};

} // namespace lightcone::real::cluster::mirror
