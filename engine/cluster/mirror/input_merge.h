#pragma once

#include "engine/cluster/mirror/input.h"
#include "engine/cluster/mirror/run_clock.h"
#include "engine/cluster/mirror/world.h"
#include "engine/cluster/wire/control.h"
#include "engine/cluster/wire/inputs.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::mirror {

struct MergeSettings
{
    /// How long it waits for a node that sends nothing, not even watermarks.
    Duration silence = std::chrono::milliseconds(1500);

    /// How long an input may wait for other nodes when the clocks disagree.
    Duration hold = std::chrono::milliseconds(500);

    /// How long all inputs wait for the earlier inputs of a node: at the beginning, and when the
    /// node has restarted.
    Duration catchUp = std::chrono::seconds(3);

    /// How long the last messages of an ended process may take until their receivers report them.
    Duration lastMessages = std::chrono::milliseconds(200);
};

/// Merges the input logs of many nodes into one order: by hybrid time, and a message's arrival
/// never before its sending. It waits only a limited time for a silent node. It reads no clock: the
/// caller passes the explorer's time, which never decreases.
class InputMerge
{
public:
    InputMerge(const std::vector<NodeId>& members, Duration now, MergeSettings settings = {});

    /// A member that the cluster has got since. Nothing waits for it until it is connected.
    void addMember(NodeId, Duration now);

    // Input of a node
    void joined(NodeId, cluster::Checkpoint, Duration now);
    void told(NodeId, std::vector<cluster::Entry>, Duration now);
    void hint(NodeId, const Hint&, Duration now);
    void missed(NodeId, std::string why, Duration now);

    /// offset: how far the machine's clock is ahead of the explorer's, if that has changed.
    void watermark(NodeId, const cluster::Watermark&, Duration now, std::optional<Duration> offset);

    /// Part of a longer message has arrived.
    void touch(NodeId, Duration now);

    // The state of its connection
    void opened(NodeId, Duration now);
    void closed(NodeId, std::string why, Duration now);
    void excuse(NodeId); ///< the others do not wait for its first connection

    /// Whether nothing arrives from the node, although its connection has not failed.
    void setSilent(NodeId, bool isSilent, Duration now);

    /// The node's process has ended.
    void gone(NodeId, std::string why, Duration now);

    /// Acts of the explorer come before all waiting inputs.
    void add(UserActed);
    void add(RequestTimedOut);

    /// The next input; nothing while it is not yet certain.
    [[nodiscard]] std::optional<Input> next(const World&, Duration now);

    /// The time before which no more inputs are expected. It goes on while the nodes are idle.
    [[nodiscard]] Instant quietUntil(const World&, Duration now) const;

    [[nodiscard]] std::size_t waiting() const { return m_waiting; }

    /// Whether all inputs from before the connections have been taken.
    [[nodiscard]] bool hasCaughtUp() const;

    /// About how long ago the oldest waiting input happened.
    [[nodiscard]] Duration behind(Duration now) const;

private:
    struct Item
    {
        cluster::HybridTime time{};
        Duration came{};
        bool past = false;
        decltype(Input::what) what{};
        NodeClock::Reading reading{};
        bool placed = false; ///< for the boot, end or absence of a process: its time is final
        Duration delay{}; ///< how much longer it was under way than the quickest entry
    };

    struct NodeLog
    {
        NodeId node{};
        bool expected = true; ///< it has not connected yet; wait for it briefly
        bool open = false;
        bool lost = false; ///< the trace says that it is unreachable
        bool silent = false; ///< the trace says that it sends nothing
        bool live = false; ///< all inputs from before the connection have arrived
        cluster::HybridTime known{}; ///< all inputs up to this time have arrived
        Duration lastHeard{};
        std::deque<Item> items{};
        std::optional<Duration> offset{}; ///< not yet passed on
        Duration ahead{}; ///< its machine's clock minus the explorer's
        std::optional<Duration> hybridAhead{}; ///< the same for its hybrid time
        NodeClock clock{};
        Duration quickest = Duration::max(); ///< of arrivals minus the node's monotonic times
        Duration toldAt{};
        Duration lagsUntil = Duration::min(); ///< its watermarks are late, as its entries were
        bool yielded = false; ///< inputs with later hybrid times went before its next one
        NodeClock::Reading newest{};
        std::uint64_t incarnation = 0; ///< of its newest checkpoint
        std::uint64_t awaited = 0; ///< the newest incarnation that nothing waits for any more
    };

    NodeLog* find(NodeId);
    void push(NodeLog&, const cluster::HybridTime&, Duration now, decltype(Input::what));
    [[nodiscard]] cluster::HybridTime horizon(Duration now) const;
    [[nodiscard]] static bool isArrival(const Item&);
    [[nodiscard]] std::vector<NodeId> untoldAt(const cluster::HybridTime&) const;
    [[nodiscard]] bool waits(const Item&, const World&, Duration now) const;
    [[nodiscard]] bool mayBegin(Duration now);
    [[nodiscard]] bool placeEnd(NodeLog&, const World&, Duration now);
    void placeAbsence(NodeLog&);
    void placeBoot(NodeLog&);
    [[nodiscard]] bool awaitsRestart(const Item&, Duration now);
    [[nodiscard]] NodeLog& earliestByClock(NodeLog& byHybridTime, const World&);
    [[nodiscard]] std::int64_t timeOfNext(const NodeLog&) const;
    [[nodiscard]] Input pop(NodeLog&);
    [[nodiscard]] static const cluster::MessageName* messageOf(const Item&);

    MergeSettings m_settings;
    std::vector<NodeLog> m_logs;
    std::deque<decltype(Input::what)> m_own;
    std::size_t m_waiting = 0;
    RunClock m_clock;
    Duration m_created; ///< or when a part of a checkpoint came last
    bool m_begun = false;
    bool m_dated = false; ///< an input has had the time of day
    Duration m_fastest{}; ///< how far the cluster's fastest clock is ahead of the explorer's
    Duration m_heldUntil{}; ///< when all inputs last waited
    cluster::HybridTime m_latest{}; ///< of the inputs so far
};

} // namespace lightcone::mirror
