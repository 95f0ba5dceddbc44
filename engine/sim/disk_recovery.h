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

/// Handles members that return with an empty disk or with an older copy of their disk. A member is
/// *rejoining* from the replacement of its disk until it has caught up. Meanwhile, as on a real
/// node, the protocol's node::Rescue decides when the member boots, and filters its messages and
/// timers. DiskBackups guards against older copies.
class DiskRecovery
{
public:
    /// Returns false until a disk is saved or replaced. Until then the hooks below do nothing, so
    /// hot paths skip them.
    [[nodiscard]] bool isActive() const { return m_backups || !m_members.empty(); }

    /// Returns the saved disks and their guards, or nullptr until a disk is saved.
    [[nodiscard]] const DiskBackups* backups() const;

    /// Returns true if the slot is a rejoining member. Also accepts the slot of a client.
    [[nodiscard]] bool isRejoining(Slot slot) const
    {
        return slot < m_members.size() && m_members[slot].rejoin;
    }

    /// Returns true if the member is rejoining and its process runs, but its node has not booted
    /// yet.
    [[nodiscard]] bool waitsToBoot(Slot) const;

    /// Returns the order number of a rejoining member's boot, or nullopt if the boot is not in the
    /// event queue.
    [[nodiscard]] std::optional<std::uint64_t> scheduledBoot(Slot) const;

    /// See node::Observation::replaced. Includes all rejoining members.
    [[nodiscard]] std::span<const NodeId> replaced() const { return m_replaced; }

    // Actions.

    /// Gives the member an empty disk. A running member is stopped first and restarted afterwards.
    void replaceDisk(const RecoveryPort&, Slot, EventId act);
    void saveDisk(const RecoveryPort&, Slot, EventId act);

    /// Restores the member's backup, which must exist. Returns true if the member was running; the
    /// caller then restarts it.
    [[nodiscard]] bool restoreDisk(const RecoveryPort&, Slot, EventId act);

    /// Starts the process of a rejoining member. The node boots as soon as its node::Rejoin allows.
    void startRejoin(const RecoveryPort&, Slot, EventId cause);

    /// Stops the process of a member that waits to boot.
    void cancelBoot(const RecoveryPort&, Slot, EventId act);

    // Hooks for all members.

    /// The simulation calls these three hooks around each step and each action.
    void beforeStepOrAct(const MemberView&);
    void afterStep(const RecoveryPort&);
    void afterAct(const RecoveryPort&);

    /// Called before a boot. Returns false if a peer refuses the member's disk; the member then
    /// stays crashed.
    [[nodiscard]] bool admitBoot(const RecoveryPort&, Slot);
    void onBooted(Slot);
    void onStopped(Slot);

    /// Called before each step of a member's node.
    void beforeNodeStep(Slot, NodeId);

    /// Called before a sync ends.
    void beforeSync(const MemberView&, Slot);

    /// Returns true if a message between members may be delivered. May stop the sender or the
    /// receiver.
    [[nodiscard]] bool admitMessage(const RecoveryPort&, const Packet&);

    /// Gives the receiver the ReplacementNotices that travel ahead of an admitted message. Returns
    /// true if the receiver made a step to forget a vote. In that case the message is delivered
    /// next.
    [[nodiscard]] bool deliverNotices(const RecoveryPort&, const Packet&,
                                      std::uint32_t packetIndex);

    // Hooks that require a rejoining member.

    [[nodiscard]] EventId bootCauseOf(Slot member) const { return m_members[member].rejoin->cause; }
    [[nodiscard]] bool maySend(const Packet&) const;

    /// Passes a message that the node has handled, and that step's effects, to the member's
    /// node::Rejoin.
    void afterMessage(Slot, const node::Node&, NodeId from, const node::Payload&,
                      const node::Effects&);

    /// Returns true if the member's node::Rejoin holds the timer back. In that case the timer is
    /// armed again.
    [[nodiscard]] bool holdTimer(const RecoveryPort&, Slot, node::TimerId, EventId cause) const;

    // For DetachedNode, which takes a member out of its simulation.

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
