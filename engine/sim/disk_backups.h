#pragma once

#include "engine/faults/disk_guard/guard.h"
#include "engine/node/discarding.h"
#include "engine/node/node.h"
#include "engine/sim/copy_on_write.h"
#include "engine/sim/packet.h"
#include "engine/sim/recovery_state.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::sim {

class MemberView;
class RecoveryPort;
class Simulation;

/// Part of DiskRecovery: the saved copies of disks, and each member's guard against them. It begins
/// with the first copy, because no earlier moment can come back.
class DiskBackups
{
public:
    explicit DiskBackups(const MemberView&);
    [[nodiscard]] std::unique_ptr<DiskBackups> clone() const;

    /// A disk was restored or replaced.
    struct DiskSwap
    {
        EventId act{};
        Slot member = 0;
        EventId saved{}; ///< the act that saved the copy; none: the disk is empty
        CopyOnWrite<node::Disk> lost{};
        std::vector<CopyOnWrite<node::Disk>> after{}; ///< of all members
    };
    [[nodiscard]] const std::vector<DiskSwap>& swaps() const { return m_swaps; }

    [[nodiscard]] bool hasCopy(Slot member) const { return m_members[member].copy.has_value(); }

    /// Why the member must not start on its disk; empty if it may.
    [[nodiscard]] const std::string& whyMustNotStart(Slot member) const
    {
        return m_members[member].stored.whyMustNotStart;
    }
    [[nodiscard]] bool ignores(Slot member, Slot peer) const
    {
        return m_members[member].links[peer].isIgnored;
    }

    /// What a real node has in its files of discarded writes.
    [[nodiscard]] const node::DiscardedWrites& discardedBy(Slot member) const
    {
        return m_members[member].stored.discarded;
    }

    /// Whether a member would refuse or ignore another if all were started now and could meet.
    [[nodiscard]] bool wouldRaiseAlarm(const Simulation&) const;

    /// Precedes the end of a sync.
    void recordDiscardedWrites(const MemberView&, Slot);

    /// The copy includes the member's recovery state.
    void save(const RecoveryPort&, Slot, EventId act, RecoveryState);

    /// Requires a crashed member. Installs the copy, and returns the recovery state saved with it.
    [[nodiscard]] RecoveryState restore(const RecoveryPort&, Slot, EventId act);

    /// Requires a crashed member. The caller installs the empty disk afterwards.
    void replace(const RecoveryPort&, Slot, EventId act);

    /// The member's process starts. False if a peer refuses it at once; it then stays crashed.
    bool admitStart(const RecoveryPort&, Slot);

    /// Whether this message between two members counts. Its sender or receiver may be stopped.
    bool admitMessage(const RecoveryPort&, const Packet&);

    /// Precedes each step and act: the regular reports, if they are due.
    void sendDueReports(const MemberView&);

    /// Follows each step and act: members that can reach each other tell their news.
    void exchangeUpdates(const RecoveryPort&, bool afterAct);

private:
    /// What a data directory has beside the protocol's data.
    struct GuardData
    {
        faults::disk_guard::AncestryGuard guard;
        std::map<Slot, faults::disk_guard::LegacyDiskCounters>
            counts{}; ///< only with the guard of releases up to 0.5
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

    /// From a peer to a member.
    struct PeerLink
    {
        std::uint64_t checkedVersion = 0; ///< the peer's Member::version that was judged last
        bool isIgnored = false;
    };

    struct MemberState
    {
        GuardData stored;
        std::vector<PeerLink> links;
        std::uint64_t version = 0; ///< changes when it has news for its peers
        std::uint64_t skipped = 0; ///< what Storage::durable() counts beyond this disk's records
        std::optional<SavedDisk> copy{};
    };

    [[nodiscard]] static bool areConnected(const MemberView&, Slot, Slot);
    [[nodiscard]] std::uint64_t recordsOf(const MemberView&, Slot) const;
    [[nodiscard]] faults::disk_guard::LegacyDiskCounters countsOf(Slot) const;
    [[nodiscard]] std::string refusalOf(const MemberView&, Slot from, Slot to) const;
    [[nodiscard]] EventId causeFor(Slot) const;

    void boot(const MemberView&, Slot, std::int64_t disk);
    void swapDisk(const RecoveryPort&, Slot, EventId act, EventId saved, CopyOnWrite<node::Disk>);
    void handshake(const RecoveryPort&, Slot from, Slot to);
    void disconnect(Slot from, Slot to);
    NodeId mergeKnowledge(const MemberView&, Slot from, Slot to);
    void updateRecordCount(const MemberView&, Slot from, Slot to);
    void stopMember(const RecoveryPort&, Slot, std::string why);

    bool m_comparesCounts;
    std::vector<MemberState> m_members;
    std::vector<DiskSwap> m_swaps;
    std::uint64_t m_lastNumber = 0; ///< of boots, versions and disks
    Instant m_nextReports;
    bool m_hasUpdates = false;
};

} // namespace lightcone::sim
