#include "engine/sim/disk_backups.h"

#include "engine/node/rescue.h"
#include "engine/sim/recovery_port.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::sim {

namespace {

/// The interval between reports of record counts. Real nodes use the same interval.
constexpr Duration betweenReports = std::chrono::milliseconds(250);

} // namespace

DiskBackups::DiskBackups(const MemberView& view)
    : m_nextReports(view.now())
{
    const auto count = view.memberCount();
    for (Slot member = 0; member < count; ++member) {
        m_members.push_back(
            {{faults::disk_guard::AncestryGuard(view.idOf(member))}, std::vector<PeerLink>(count)});
        boot(view, member, 0);
    }
    for (Slot from = 0; from < count; ++from) {
        for (Slot to = 0; to < count; ++to) {
            mergeKnowledge(view, from, to);
        }
    }
}

std::unique_ptr<DiskBackups> DiskBackups::clone() const
{
    return std::make_unique<DiskBackups>(*this);
}

bool DiskBackups::wouldRaiseAlarm(const Simulation& world) const
{
    const MemberView view(world);
    auto trial = *this;
    for (Slot member = 0; member < m_members.size(); ++member) {
        if (!whyMustNotStart(member).empty()) {
            return true;
        }
        trial.boot(view, member, m_members[member].stored.guard.ownAncestry().disk);
    }
    for (Slot from = 0; from < m_members.size(); ++from) {
        for (Slot to = 0; to < m_members.size(); ++to) {
            if (!trial.refusalOf(view, from, to).empty()
                || (from != to && trial.mergeKnowledge(view, from, to))) {
                return true;
            }
        }
    }
    return false;
}

void DiskBackups::recordDiscardedWrites(const MemberView& view, Slot slot)
{
    const auto* discarding = node::discardingOf(view.protocol());
    if (discarding == nullptr) {
        return;
    }
    const auto& storage = view.storageOf(slot);
    const auto disk = storage.disk().clone();
    auto& kept = m_members[slot].stored.discarded;
    for (const auto& record : storage.recordsOfSync()) {
        const auto writes = discarding->discardedBy(*disk, *record);
        kept.insert(kept.end(), writes.begin(), writes.end());
        disk->apply(*record);
    }
}

void DiskBackups::save(const RecoveryPort& port, Slot slot, EventId act, RecoveryState recovery)
{
    auto& member = m_members[slot];
    member.copy = SavedDisk{act,
                            port.now(),
                            CopyOnWrite<node::Disk>(port.storageOf(slot).disk().clone()),
                            recordsOf(port, slot),
                            member.stored,
                            std::move(recovery)};
    port.recordNote(slot, act, "a copy of its disk is saved");
}

RecoveryState DiskBackups::restore(const RecoveryPort& port, Slot slot, EventId act)
{
    auto& member = m_members[slot];
    const auto& copy = *member.copy;
    port.recordNote(slot, act,
                    fmt::format("gets its disk back as it was at {}", lightcone::toText(copy.at)));
    swapDisk(port, slot, act, copy.act, copy.disk);
    port.installDisk(slot, copy.disk->clone());
    member.stored = copy.stored;
    member.skipped = port.storageOf(slot).durable() - copy.records;
    return copy.recovery;
}

void DiskBackups::replace(const RecoveryPort& port, Slot slot, EventId act)
{
    swapDisk(port, slot, act, {}, CopyOnWrite<node::Disk>(port.protocol().makeDisk()));
    auto& member = m_members[slot];
    member.stored = {faults::disk_guard::AncestryGuard(port.idOf(slot))};
    member.skipped = port.storageOf(slot).durable();
    boot(port, slot, static_cast<std::int64_t>(++m_lastNumber));
}

/// Records that the member gets the disk `next`. Drops the member's messages in flight, as a closed
/// connection would. Otherwise peers would attribute those messages to the new disk.
void DiskBackups::swapDisk(const RecoveryPort& port, Slot slot, EventId act, EventId saved,
                           CopyOnWrite<node::Disk> next)
{
    port.dropMessagesIf([&](const Packet& packet) { return packet.from == slot; });
    DiskSwap swap{act, slot, saved};
    for (Slot member = 0; member < m_members.size(); ++member) {
        swap.after.emplace_back(port.storageOf(member).disk().clone());
    }
    swap.lost = std::exchange(swap.after[slot], std::move(next));
    m_swaps.push_back(std::move(swap));
}

void DiskBackups::boot(const MemberView& view, Slot slot, std::int64_t disk)
{
    auto& member = m_members[slot];
    member.version = ++m_lastNumber;
    member.stored.guard.boot(disk, {m_lastNumber, recordsOf(view, slot)});
    std::ranges::fill(member.links, PeerLink{});
    m_hasUpdates = true;
}

bool DiskBackups::admitStart(const RecoveryPort& port, Slot slot)
{
    boot(port, slot, m_members[slot].stored.guard.ownAncestry().disk);
    for (Slot peer = 0; peer < m_members.size(); ++peer) {
        if (port.processRuns(peer) && areConnected(port, slot, peer)) {
            if (auto why = refusalOf(port, slot, peer); !why.empty()) {
                stopMember(port, slot, std::move(why));
                return false;
            }
            handshake(port, slot, peer);
            handshake(port, peer, slot);
        }
    }
    return true;
}

bool DiskBackups::admitMessage(const RecoveryPort& port, const Packet& packet)
{
    handshake(port, packet.from, packet.to);
    if (ignores(packet.to, packet.from)) {
        return false;
    }
    updateRecordCount(port, packet.from, packet.to);
    if (std::ranges::none_of(m_swaps,
                             [](const DiskSwap& each) { return each.saved != EventId{}; })) {
        // No backup was restored, so a contradiction would be the protocol's own bug. Deliver the
        // message, because users want to watch such bugs.
        return true;
    }
    const auto index =
        node::rescueOf(port.protocol()).contradicted(port.nodeOf(packet.to), *packet.payload);
    if (index != 0) {
        stopMember(port, packet.to,
                   fmt::format("it is ahead of its leader {}, which lacks the committed entry {}",
                               port.nameOf(port.idOf(packet.from)), index));
    }
    return index == 0;
}

void DiskBackups::sendDueReports(const MemberView& view)
{
    if (view.now() < m_nextReports) {
        return;
    }
    m_nextReports = view.now() + betweenReports;
    for (Slot from = 0; from < m_members.size(); ++from) {
        for (Slot to = 0; to < m_members.size(); ++to) {
            if (view.processRuns(from) && view.processRuns(to) && areConnected(view, from, to)
                && !ignores(to, from)) {
                updateRecordCount(view, from, to);
            }
        }
    }
}

void DiskBackups::exchangeUpdates(const RecoveryPort& port, bool afterAct)
{
    m_hasUpdates = m_hasUpdates || afterAct;
    while (std::exchange(m_hasUpdates, false)) {
        for (Slot from = 0; from < m_members.size(); ++from) {
            for (Slot to = 0; to < m_members.size(); ++to) {
                if (port.processRuns(from) && port.processRuns(to)
                    && areConnected(port, from, to)) {
                    handshake(port, from, to);
                } else if (port.lifeOf(from) != trace::Life::Paused
                           && port.lifeOf(to) != trace::Life::Paused) {
                    disconnect(from, to);
                }
            }
        }
    }
}

/// Closes the connection from `from` to `to`. The receiver then tells its other peers what it last
/// heard from the sender.
void DiskBackups::disconnect(Slot from, Slot to)
{
    if (std::exchange(m_members[to].links[from].checkedVersion, 0) != 0) {
        m_members[to].version = ++m_lastNumber;
        m_hasUpdates = true;
    }
}

/// Simulates the exchange in which `to` checks the disk of `from`. It happens when a connection
/// opens, and again whenever `from` has an update.
void DiskBackups::handshake(const RecoveryPort& port, Slot from, Slot to)
{
    auto& link = m_members[to].links[from];
    if (link.checkedVersion == m_members[from].version) {
        return;
    }
    if (auto why = refusalOf(port, from, to); !why.empty()) {
        link.isIgnored = true;
        if (port.processRuns(from)) {
            stopMember(port, from, std::move(why));
        }
        return;
    }
    link.checkedVersion = m_members[from].version;
    const auto forked = mergeKnowledge(port, from, to);
    if (!std::exchange(link.isIgnored, forked != NodeId{}) && forked) {
        port.recordNote(
            to, causeFor(port.slotOf(forked)),
            fmt::format("ignores {}, which has worked with another copy of the disk of {}",
                        port.nameOf(port.idOf(from)), port.nameOf(forked)));
    }
}

/// Passes what `from` knows about the members' disks to `to`. Returns a member for whose disk the
/// two know conflicting histories, or an empty id.
NodeId DiskBackups::mergeKnowledge(const MemberView& view, Slot from, Slot to)
{
    auto& receiver = m_members[to];
    auto& sender = m_members[from].stored.guard;
    sender.updateRecordCount(view.idOf(from), sender.ownAncestry().boots.back().id,
                             recordsOf(view, from));
    const auto heard = receiver.stored.guard.merge(sender.knowledge());
    if (heard.hasNewBoots) {
        receiver.version = ++m_lastNumber;
        m_hasUpdates = true;
    }
    return heard.forked;
}

void DiskBackups::updateRecordCount(const MemberView& view, Slot from, Slot to)
{
    const auto boot = m_members[from].stored.guard.ownAncestry().boots.back().id;
    m_members[to].stored.guard.updateRecordCount(view.idOf(from), boot, recordsOf(view, from));
}

/// Marks the member's disk so that the member cannot start again, and ends the member's process.
void DiskBackups::stopMember(const RecoveryPort& port, Slot slot, std::string why)
{
    const auto note = port.recordNote(slot, causeFor(slot), "marks its disk, and stops: " + why);
    m_members[slot].stored.whyMustNotStart = std::move(why);
    port.exitProcess(slot, note);
}

/// Returns why `to` refuses the disk of `from`, or an empty string if `to` accepts the disk.
std::string DiskBackups::refusalOf(const MemberView& view, Slot from, Slot to) const
{
    const auto name = view.nameOf(view.idOf(from));
    const auto why = m_members[to].stored.guard.whyRefused(
        name, view.idOf(from), m_members[from].stored.guard.ownAncestry());
    return why.empty() ? why
                       : fmt::format("{} does not accept it: {}", view.nameOf(view.idOf(to)), why);
}

/// Returns the latest action that swapped this member's disk, or else the latest that swapped any
/// disk.
EventId DiskBackups::causeFor(Slot member) const
{
    const auto own = std::find_if(m_swaps.rbegin(), m_swaps.rend(),
                                  [&](const DiskSwap& each) { return each.member == member; });
    return own != m_swaps.rend() ? own->act : m_swaps.empty() ? EventId{} : m_swaps.back().act;
}

std::uint64_t DiskBackups::recordsOf(const MemberView& view, Slot member) const
{
    return view.storageOf(member).durable() - m_members[member].skipped;
}

bool DiskBackups::areConnected(const MemberView& view, Slot one, Slot other)
{
    return one != other && !view.isCut(one, other) && !view.isCut(other, one);
}

} // namespace lightcone::sim
