#pragma once

#include "engine/ancestry/guard.h"
#include "engine/node/discarding.h"
#include "engine/sim/world.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::sim {

/// Part of World: the saved copies of disks, and each member's guard against them. It begins with
/// the first copy, because no earlier moment can come back.
class Backups
{
public:
    explicit Backups(const World&);
    [[nodiscard]] std::unique_ptr<Backups> clone() const;

    /// A disk was restored or replaced.
    struct Swap
    {
        EventId act{};
        Slot member = 0;
        EventId saved{}; ///< the act that saved the copy; none: the disk is empty
        Shared<node::Disk> lost{};
        std::vector<Shared<node::Disk>> after{}; ///< of all members
    };
    [[nodiscard]] const std::vector<Swap>& swaps() const { return m_swaps; }

    [[nodiscard]] bool hasCopy(Slot member) const { return m_members[member].copy.has_value(); }

    /// Why the member must not start on its disk; empty if it may.
    [[nodiscard]] const std::string& markOf(Slot member) const
    {
        return m_members[member].stored.mark;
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
    [[nodiscard]] bool wouldRaiseAlarm(const World&) const;

    /// Precedes the end of a sync.
    void keepDiscarded(const World&, Slot);

    void save(World&, Slot, EventId act, trace::Sink*);

    /// Both require a crashed member. The caller installs the empty disk after replace().
    void restore(World&, Slot, EventId act, trace::Sink*);
    void replace(World&, Slot, EventId act, trace::Sink*);

    /// The member's process starts. False if a peer refuses it at once; it then stays crashed.
    bool start(World&, Slot, trace::Sink*);

    /// Whether this message between two members counts. Its sender or receiver may be stopped.
    bool admits(World&, const Packet&, trace::Sink*);

    /// Precedes each step and act: the regular reports, if they are due.
    void report(const World&);

    /// Follows each step and act: members that can reach each other tell their news.
    void connect(World&, bool afterAct, trace::Sink*);

private:
    /// What a data directory has beside the protocol's data.
    struct Stored
    {
        ancestry::Guard guard;
        std::map<Slot, ancestry::Counts> counts{}; ///< only with the guard of releases up to 0.5
        std::string mark{};
        node::DiscardedWrites discarded{};
    };

    struct Copy
    {
        EventId act;
        Instant at;
        Shared<node::Disk> disk;
        std::uint64_t records;
        Stored stored;
        Shared<Comeback> comeback;
        std::vector<World::DiskNews> news;
    };

    /// From a peer to a member.
    struct Link
    {
        std::uint64_t heard = 0; ///< the peer's Member::version that was judged last
        bool isIgnored = false;
    };

    struct Member
    {
        Stored stored;
        std::vector<Link> links;
        std::uint64_t version = 0; ///< changes when it has news for its peers
        std::uint64_t skipped = 0; ///< what Storage::durable() counts beyond this disk's records
        std::optional<Copy> copy{};
    };

    [[nodiscard]] static bool runs(const World&, Slot);
    [[nodiscard]] static bool areConnected(const World&, Slot, Slot);
    [[nodiscard]] std::uint64_t recordsOf(const World&, Slot) const;
    [[nodiscard]] ancestry::Counts countsOf(Slot) const;
    [[nodiscard]] std::string refusalOf(const World&, Slot from, Slot to) const;
    [[nodiscard]] EventId causeFor(Slot) const;

    void boot(const World&, Slot, std::int64_t disk);
    void swap(World&, Slot, EventId act, EventId saved, Shared<node::Disk>, trace::Sink*);
    void greet(World&, Slot from, Slot to, trace::Sink*);
    void disconnect(Slot from, Slot to);
    NodeId learn(const World&, Slot from, Slot to);
    void hearRecords(const World&, Slot from, Slot to);
    void stop(World&, Slot, std::string why, trace::Sink*);

    bool m_comparesCounts;
    std::vector<Member> m_members;
    std::vector<Swap> m_swaps;
    std::uint64_t m_lastNumber = 0; ///< of boots, versions and disks
    Instant m_nextReports;
    bool m_hasNews = false;
};

} // namespace lightcone::sim
