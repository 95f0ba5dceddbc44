#pragma once

#include "engine/core/ids.h"
#include "engine/node/effects.h"
#include "engine/node/node.h"
#include "engine/sim/copy_on_write.h"
#include "engine/sim/packet.h"
#include "engine/sim/recovery_state.h"

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace lightcone::sim {

class DiskBackups;
class MemberView;
class RecoveryPort;

/// Members that return with an empty disk or with an older copy of their disk. From a replacement
/// until it has caught up, a member is rejoining: its protocol's node::Rescue decides when it
/// boots, and filters its messages and timers, as on a real node. Backups guards against older
/// copies.
class DiskRecovery
{
public:
    /// False until a disk is saved or replaced. Until then the hooks below do nothing, so hot paths
    /// skip them.
    [[nodiscard]] bool isActive() const { return m_backups || !m_members.empty(); }

    /// The saved disks, and the guard against them. nullptr until a disk is saved.
    [[nodiscard]] const DiskBackups* backups() const;

    /// False for the slot of a client.
    [[nodiscard]] bool isRejoining(Slot slot) const
    {
        return slot < m_members.size() && m_members[slot].rejoin;
    }

    /// Whether the process of a rejoining member runs, and its node has not booted yet.
    [[nodiscard]] bool waitsToBoot(Slot) const;

    /// The order number of a rejoining member's boot, if that is on the agenda.
    [[nodiscard]] std::optional<std::uint64_t> scheduledBoot(Slot) const;

    /// See node::Observation::replaced. Includes all rejoining members.
    [[nodiscard]] std::span<const NodeId> replaced() const { return m_replaced; }

    // Actions.

    /// A member that runs is stopped, and started again on the empty disk.
    void replaceDisk(const RecoveryPort&, Slot, EventId act);
    void saveDisk(const RecoveryPort&, Slot, EventId act);

    /// Requires a saved copy. Returns whether the member ran; the caller then starts it again.
    [[nodiscard]] bool restoreDisk(const RecoveryPort&, Slot, EventId act);

    /// Starts the process of a rejoining member. Its node boots as soon as the rules allow that.
    void startRejoin(const RecoveryPort&, Slot, EventId cause);

    /// Stops the process of a member that waits to boot.
    void cancelBoot(const RecoveryPort&, Slot, EventId act);

    // Hooks for all members.

    /// These three surround each step and each act of the world.
    void beforeStepOrAct(const MemberView&);
    void afterStep(const RecoveryPort&);
    void afterAct(const RecoveryPort&);

    /// Precedes a boot. False if a peer refuses the member's disk; the member then stays crashed.
    [[nodiscard]] bool admitBoot(const RecoveryPort&, Slot);
    void onBooted(Slot);
    void onStopped(Slot);

    /// Precedes each step of a member's node.
    void beforeNodeStep(Slot, NodeId);

    /// Precedes the end of a sync.
    void beforeSync(const MemberView&, Slot);

    /// Whether a message between members may arrive. Its sender or receiver may get stopped.
    [[nodiscard]] bool admitMessage(const RecoveryPort&, const Packet&);

    /// Gives the receiver the notices that travel ahead of an admitted message. Returns whether the
    /// receiver has made a step to forget a vote. The message then arrives next.
    [[nodiscard]] bool deliverNotices(const RecoveryPort&, const Packet&,
                                      std::uint32_t packetIndex);

    // Hooks that require a rejoining member.

    [[nodiscard]] EventId bootCauseOf(Slot member) const { return m_members[member].rejoin->cause; }
    [[nodiscard]] bool maySend(const Packet&) const;

    /// Shows the rules a message that the node has handled, and the effects of that step.
    void afterMessage(Slot, const node::Node&, NodeId from, const node::Payload&,
                      const node::Effects&);

    /// Returns whether the rules hold the timer back. It is then armed again.
    [[nodiscard]] bool holdTimer(const RecoveryPort&, Slot, node::TimerId, EventId cause) const;

    // For Site, which takes a member out of its world.

    [[nodiscard]] RecoveryState stateOf(Slot) const;

    /// Overwrites a member's state with one that stateOf() has returned earlier in this run.
    void restoreState(Slot, const RecoveryState&);

private:
    bool stopForSwap(const RecoveryPort&, Slot, EventId act) const;
    void addReplaced(NodeId);
    void pollPeers(const MemberView&, Slot);
    void passNotices(Slot from, Slot to, EventId sent, EventId lastEvent);
    bool prepareDiskForBoot(const RecoveryPort&, Slot);
    void advanceRejoins(const RecoveryPort&);
    void watchCatchUp(const RecoveryPort&, Slot);

    std::vector<RecoveryState> m_members; ///< by slot; empty until a disk is replaced
    std::vector<NodeId> m_replaced;
    CopyOnWrite<DiskBackups> m_backups;
};

} // namespace lightcone::sim
