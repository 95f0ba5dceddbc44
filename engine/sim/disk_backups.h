#pragma once

#include "engine/faults/disk_guard/guard.h"
#include "engine/node/discarding.h"
#include "engine/node/node.h"
#include "engine/sim/copy_on_write.h"
#include "engine/sim/packet.h"
#include "engine/sim/recovery_state.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::sim {

class MemberView;
class RecoveryPort;
class Simulation;

/// The part of DiskRecovery that holds the disk backups, and each member's guard against restored
/// disks. It is created with the first backup, because no earlier state can be restored.
class DiskBackups
{
public:
    explicit DiskBackups(const MemberView&);
    [[nodiscard]] std::unique_ptr<DiskBackups> clone() const;

    /// Records that a member's disk was restored or replaced.
    struct DiskSwap
    {
        EventId act{};
        Slot member = 0;
        EventId saved{}; ///< the action that saved the backup; unset if the new disk is empty
        CopyOnWrite<node::Disk> lost{};
        std::vector<CopyOnWrite<node::Disk>> after{}; ///< the disks of all members after the swap
    };
    [[nodiscard]] const std::vector<DiskSwap>& swaps() const { return m_swaps; }

    [[nodiscard]] bool hasCopy(Slot member) const { return m_members[member].copy.has_value(); }

    /// Returns why the member must not start on its disk, or an empty string if it may start.
    [[nodiscard]] const std::string& whyMustNotStart(Slot member) const
    {
        return m_members[member].stored.whyMustNotStart;
    }
    [[nodiscard]] bool ignores(Slot member, Slot peer) const
    {
        return m_members[member].links[peer].isIgnored;
    }

    /// Returns the writes that the member has discarded, which a real node keeps in files.
    [[nodiscard]] const node::DiscardedWrites& discardedBy(Slot member) const
    {
        return m_members[member].stored.discarded;
    }

    /// Returns true if some member would refuse or ignore another, were all members started now and
    /// connected.
    [[nodiscard]] bool wouldRaiseAlarm(const Simulation&) const;

    /// Keeps the client writes that the current sync discards. Call this before the sync ends.
    void recordDiscardedWrites(const MemberView&, Slot);

    /// Saves a backup of the member's disk, together with the member's recovery state.
    void save(const RecoveryPort&, Slot, EventId act, RecoveryState);

    /// Installs the member's backup, and returns the recovery state saved with it. The member must
    /// be crashed.
    [[nodiscard]] RecoveryState restore(const RecoveryPort&, Slot, EventId act);

    /// Resets the member's guard for a new, empty disk, which the caller installs afterwards. The
    /// member must be crashed.
    void replace(const RecoveryPort&, Slot, EventId act);

    /// Called when the member's process starts. Returns false if a peer refuses the member at once;
    /// the member then stays crashed.
    bool admitStart(const RecoveryPort&, Slot);

    /// Returns true if this message between two members may be delivered. May stop the sender or
    /// the receiver.
    bool admitMessage(const RecoveryPort&, const Packet&);

    /// Exchanges the periodic reports of record counts if they are due. Call this before each step
    /// and action.
    void sendDueReports(const MemberView&);

    /// Lets connected members exchange what they have newly learned about disks. Call this after
    /// each step and action.
    void exchangeUpdates(const RecoveryPort&, bool afterAct);

private:
    /// What a data directory contains besides the protocol's data.
    struct GuardData
    {
        faults::disk_guard::AncestryGuard guard;
        std::string whyMustNotStart{};
        node::DiscardedWrites discarded{};
    };

    struct SavedDisk
    {
        EventId act;
        Instant at;
        CopyOnWrite<node::Disk> disk;
        std::uint64_t records;
        GuardData stored;
        RecoveryState recovery;
    };

    /// What a member knows about its connection from one peer.
    struct PeerLink
    {
        std::uint64_t checkedVersion = 0; ///< the peer's MemberState::version at the last check
        bool isIgnored = false;
    };

    struct MemberState
    {
        GuardData stored;
        std::vector<PeerLink> links;
        std::uint64_t version = 0; ///< changes when the member has an update for its peers
        std::uint64_t skipped = 0; ///< SimulatedDisk::durable() minus the records on this disk
        std::optional<SavedDisk> copy{};
    };

    [[nodiscard]] static bool areConnected(const MemberView&, Slot, Slot);
    [[nodiscard]] std::uint64_t recordsOf(const MemberView&, Slot) const;
    [[nodiscard]] std::string refusalOf(const MemberView&, Slot from, Slot to) const;
    [[nodiscard]] EventId causeFor(Slot) const;

    void boot(const MemberView&, Slot, std::int64_t disk);
    void swapDisk(const RecoveryPort&, Slot, EventId act, EventId saved, CopyOnWrite<node::Disk>);
    void handshake(const RecoveryPort&, Slot from, Slot to);
    void disconnect(Slot from, Slot to);
    NodeId mergeKnowledge(const MemberView&, Slot from, Slot to);
    void updateRecordCount(const MemberView&, Slot from, Slot to);
    void stopMember(const RecoveryPort&, Slot, std::string why);

    std::vector<MemberState> m_members;
    std::vector<DiskSwap> m_swaps;
    std::uint64_t m_lastNumber = 0; ///< the last id given to a boot, version or disk
    Instant m_nextReports;
    bool m_hasUpdates = false;
};

} // namespace lightcone::sim
