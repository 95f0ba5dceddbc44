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

/// Times that are closer than this do not change the order of inputs.
constexpr Duration clearlyEarlier = std::chrono::milliseconds(100);

struct MergeSettings
{
    /// How long it waits for the first connection to a node.
    Duration silence = std::chrono::milliseconds(1500);

    /// How long an input may wait for other nodes when the clocks disagree, and for news of a
    /// node whose connection has closed.
    Duration hold = std::chrono::milliseconds(500);

    /// How long all inputs wait for the earlier inputs of a node: at the beginning, and when the
    /// node has restarted.
    Duration catchUp = std::chrono::seconds(3);

    /// How long the last messages of an ended process may take until their receivers report them.
    Duration lastMessages = std::chrono::milliseconds(200);
};

/// Merges the input logs of many nodes into one order: by hybrid time, and a message's arrival
/// never before its sending. It goes on without a node that is silent or disconnected, and merges
/// that time again when the node returns. It reads no clock: the caller passes the explorer's time,
/// which never decreases.
class InputMerge
{
public:
    InputMerge(const std::vector<NodeId>& members, Duration now, MergeSettings settings = {});

    /// A member that the cluster has got since. Nothing waits for it until it is connected.
    void addMember(NodeId, Duration now);

    // Input of a node
    void addCheckpoint(NodeId, cluster::Checkpoint, Duration now);
    void addEntries(NodeId, std::vector<cluster::Entry>, Duration now);
    void addHint(NodeId, const NodeHint&, Duration now);
    void addGap(NodeId, std::string why, Duration now);

    /// offset: how far the machine's clock is ahead of the explorer's, if that has changed.
    void addWatermark(NodeId, const cluster::Watermark&, Duration now,
                      std::optional<Duration> offset);

    /// Part of a longer message has arrived.
    void recordActivity(NodeId, Duration now);

    // The state of its connection
    void onConnected(NodeId, Duration now, bool recordsStandstills = false);
    void onDisconnected(NodeId, std::string why, Duration now);
    void stopWaitingFor(NodeId); ///< the others do not wait for its first connection

    /// Whether nothing arrives from the node, although its connection has not failed.
    void setSilent(NodeId, bool isSilent, Duration now);

    /// The node's process has ended.
    void onProcessEnded(NodeId, std::string why, Duration now);

    /// Acts of the explorer come before all waiting inputs.
    void add(UserActed);
    void add(RequestTimedOut);

    /// Call this before next(). If inputs have come late, it returns their earliest time. The
    /// caller must then rewind the run to before that time, and pass the undone inputs to
    /// takeBack().
    [[nodiscard]] std::optional<Instant> lateSince(const ClusterMirror&, Duration now);
    void requeue(std::deque<Input> undone, const ClusterMirror& rewound, Duration now);

    /// Whether the run has not reached again the time from which it was rewound.
    [[nodiscard]] bool isRebuilding() const { return m_rebuildsUntil.has_value(); }

    /// Whether the newest checkpoint that next() has returned was in the run before.
    [[nodiscard]] bool repeatsJoin() const { return m_repeatsJoin; }

    /// The next input, never earlier than the world; nothing while it is not yet certain.
    [[nodiscard]] std::optional<Input> next(const ClusterMirror&, Duration now);

    /// The time before which no more inputs are expected. It goes on while the nodes are idle.
    [[nodiscard]] Instant quietUntil(const ClusterMirror&, Duration now) const;

    [[nodiscard]] std::size_t pendingCount() const;

    /// Whether all inputs from before the connections have been taken.
    [[nodiscard]] bool hasCaughtUp() const;

    /// About how long ago the oldest waiting input happened.
    [[nodiscard]] Duration backlogAge(Duration now) const;

private:
    struct PendingInput
    {
        cluster::HybridTime time{};
        Duration came{};
        bool past = false;
        decltype(Input::what) what{};
        NodeClock::EntryTime reading{};
        bool placed = false; ///< for the boot, end or absence of a process: its time is final
        Duration delay{}; ///< how much longer it was under way than the quickest entry
        std::optional<Instant> at{}; ///< in the run's time, once that is fixed
        std::optional<Instant> latest{}; ///< for the end of a process
        std::optional<Duration> offset{}; ///< of an input that was taken back
    };

    struct NodeLog
    {
        NodeId node{};
        bool expected = true; ///< it has not connected yet; wait for it briefly
        bool open = false;
        bool lost = false; ///< its connection has closed
        bool silent = false; ///< it sends nothing
        bool live = false; ///< all inputs from before the connection have arrived
        cluster::HybridTime known{}; ///< all inputs up to this time have arrived
        Duration lastHeard{};
        std::deque<PendingInput> items{};
        std::optional<Duration> offset{}; ///< not yet passed on
        Duration ahead{}; ///< its machine's clock minus the explorer's
        std::optional<Duration> hybridAhead{}; ///< the same for its hybrid time
        NodeClock clock{};
        Duration quickest = Duration::max(); ///< of arrivals minus the node's monotonic times
        Duration entriesReceivedAt{};
        Duration lagsUntil = Duration::min(); ///< its watermarks are late, as its entries were
        Duration lag{}; ///< the delay of its newest entry
        bool yielded = false; ///< inputs with later hybrid times went before its next one
        NodeClock::EntryTime newest{};
        std::uint64_t incarnation = 0; ///< of its newest checkpoint
        std::uint64_t awaited = 0; ///< the newest incarnation that nothing waits for any more

        NodeClock::EntryTime reached{}; ///< `known` on the cluster's clock
        bool recordsStandstills = false;
        bool hasEnded = false;
        bool hasGap = false; ///< its next entry does not continue those before the absence
        bool resumes = false; ///< it has returned, but has not told a time yet
        std::optional<std::string> whyAbsent{};
        std::optional<Duration> returnedAt{}; ///< until it is known whether its inputs are late
        std::optional<Duration> fillsUntil{}; ///< its inputs from before this return are arriving
        std::optional<Instant> absentAt{}; ///< where the run says that it is not heard
        Instant takenAt = Instant::min(); ///< of its newest entry in the run

        [[nodiscard]] bool isHeard() const { return open && !silent; }

        /// The explorer's time at which the node sent what has arrived last.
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

    // Absences and what comes after them: late_inputs.cpp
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
    std::deque<Input> m_ownAgain; ///< inputs of the explorer that were taken back
    Instant m_lateSince{};
    std::optional<Instant> m_rebuildsUntil;
    std::optional<std::int64_t> m_began; ///< for the next input
    bool m_repeatsJoin = false;
    Duration m_awaitsUpdateUntil = Duration::min(); ///< of a node that has just been lost
    RunClock m_clock;
    Duration m_created; ///< or when a part of a checkpoint came last
    bool m_begun = false;
    bool m_dated = false; ///< an input has had the time of day
    Duration m_fastest{}; ///< how far the cluster's fastest clock is ahead of the explorer's
    Duration m_heldUntil{}; ///< when all inputs last waited
    cluster::HybridTime m_latest{}; ///< of the inputs so far
};

} // namespace lightcone::real::cluster::mirror
