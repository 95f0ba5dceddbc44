#include "engine/sim/backups.h"

#include "engine/node/releases.h"
#include "engine/node/rescue.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::sim {

namespace {

/// As between real nodes.
constexpr Duration betweenReports = std::chrono::milliseconds(250);

bool comparesCounts(const World& world)
{
    if (!node::hasReleases(world.protocol().card())) {
        return false;
    }
    const auto releases = node::knownReleases();
    const auto end = std::next(std::ranges::find(releases, "0.5"));
    const auto& release = world.setup()->parameters.find(node::releaseParameter)->asText();
    return std::find(releases.begin(), end, release) != end;
}

} // namespace

Backups::Backups(const World& world)
    : m_comparesCounts(comparesCounts(world))
    , m_nextReports(world.instant())
{
    const auto count = static_cast<Slot>(world.m_machines.size());
    for (Slot member = 0; member < count; ++member) {
        m_members.push_back({{ancestry::Guard(world.idOf(member))}, std::vector<Link>(count)});
        boot(world, member, 0);
    }
    for (Slot from = 0; from < count; ++from) {
        for (Slot to = 0; to < count; ++to) {
            learn(world, from, to);
        }
    }
}

std::unique_ptr<Backups> Backups::clone() const
{
    return std::make_unique<Backups>(*this);
}

bool Backups::wouldRaiseAlarm(const World& world) const
{
    auto trial = *this;
    for (Slot member = 0; member < m_members.size(); ++member) {
        if (!markOf(member).empty()) {
            return true;
        }
        trial.boot(world, member, m_members[member].stored.guard.own().disk);
    }
    for (Slot from = 0; from < m_members.size(); ++from) {
        for (Slot to = 0; to < m_members.size(); ++to) {
            if (!trial.refusalOf(world, from, to).empty()
                || (from != to && trial.learn(world, from, to))) {
                return true;
            }
        }
    }
    return false;
}

void Backups::keepDiscarded(const World& world, Slot slot)
{
    const auto* discarding = node::discardingOf(world.protocol());
    if (discarding == nullptr || m_comparesCounts) {
        return;
    }
    const auto& storage = world.m_machines[slot].storage;
    const auto disk = storage.disk().clone();
    auto& kept = m_members[slot].stored.discarded;
    for (const auto& record : storage.recordsOfSync()) {
        const auto writes = discarding->discardedBy(*disk, *record);
        kept.insert(kept.end(), writes.begin(), writes.end());
        disk->apply(*record);
    }
}

void Backups::save(World& world, Slot slot, EventId act, trace::Sink* sink)
{
    const auto& machine = world.m_machines[slot];
    auto& member = m_members[slot];
    member.copy = Copy{act,
                       world.instant(),
                       Shared<node::Disk>(machine.storage.disk().clone()),
                       recordsOf(world, slot),
                       member.stored,
                       machine.comeback,
                       machine.news};
    world.noteOf(slot, act, "a copy of its disk is saved", sink);
}

void Backups::restore(World& world, Slot slot, EventId act, trace::Sink* sink)
{
    auto& machine = world.m_machines[slot];
    auto& member = m_members[slot];
    const auto& copy = *member.copy;
    world.noteOf(slot, act,
                 fmt::format("gets its disk back as it was at {}", lightcone::toText(copy.at)),
                 sink);
    swap(world, slot, act, copy.act, copy.disk, sink);
    machine.storage.install(copy.disk->clone());
    world.m_sights[slot].disk = &machine.storage.disk();
    machine.news = copy.news;
    machine.comeback = copy.comeback;
    if (machine.comeback) {
        machine.comeback.own().stage = Comeback::Stage::Stopped;
    }
    if (std::ranges::count(world.m_replaced, machine.id) == 0) {
        world.m_replaced.push_back(machine.id);
    }
    member.stored = copy.stored;
    member.skipped = machine.storage.durable() - copy.records;
}

void Backups::replace(World& world, Slot slot, EventId act, trace::Sink* sink)
{
    swap(world, slot, act, {}, Shared<node::Disk>(world.protocol().makeDisk()), sink);
    auto& member = m_members[slot];
    member.stored = {ancestry::Guard(world.idOf(slot))};
    member.skipped = world.m_machines[slot].storage.durable();
    boot(world, slot, static_cast<std::int64_t>(++m_lastNumber));
}

/// Messages of the old disk are lost, as on closed connections. They would pass for the new one's.
void Backups::swap(World& world, Slot slot, EventId act, EventId saved, Shared<node::Disk> next,
                   trace::Sink* sink)
{
    for (const auto& packet : world.packets()) {
        if (packet.channel == trace::Channel::Message && packet.from == slot) {
            world.drop(*world.findPacket(packet.name), trace::DropReason::Down, sink);
        }
    }
    Swap swap{act, slot, saved};
    for (const auto& machine : world.m_machines) {
        swap.after.emplace_back(machine.storage.disk().clone());
    }
    swap.lost = std::exchange(swap.after[slot], std::move(next));
    m_swaps.push_back(std::move(swap));
}

void Backups::boot(const World& world, Slot slot, std::int64_t disk)
{
    auto& member = m_members[slot];
    member.version = ++m_lastNumber;
    member.stored.guard.boot(disk, {m_lastNumber, recordsOf(world, slot)});
    std::ranges::fill(member.links, Link{});
    m_hasNews = true;
}

bool Backups::start(World& world, Slot slot, trace::Sink* sink)
{
    boot(world, slot, m_members[slot].stored.guard.own().disk);
    for (Slot peer = 0; peer < m_members.size(); ++peer) {
        if (runs(world, peer) && areConnected(world, slot, peer)) {
            if (auto why = refusalOf(world, slot, peer); !why.empty()) {
                stop(world, slot, std::move(why), sink);
                return false;
            }
            greet(world, slot, peer, sink);
            greet(world, peer, slot, sink);
        }
    }
    return true;
}

bool Backups::admits(World& world, const Packet& packet, trace::Sink* sink)
{
    greet(world, packet.from, packet.to, sink);
    if (ignores(packet.to, packet.from)) {
        return false;
    }
    hearRecords(world, packet.from, packet.to);
    if (std::ranges::none_of(m_swaps, [](const Swap& each) { return each.saved != EventId{}; })) {
        return true; // The contradiction would be the protocol's own, which people want to watch.
    }
    const auto index = node::rescueOf(world.protocol())
                           .contradicted(*world.m_machines[packet.to].node, *packet.payload);
    if (index != 0) {
        stop(world, packet.to,
             fmt::format("it is ahead of its leader {}, which lacks the committed entry {}",
                         world.nameOf(world.idOf(packet.from)), index),
             sink);
    }
    return index == 0;
}

void Backups::report(const World& world)
{
    if (world.instant() < m_nextReports) {
        return;
    }
    m_nextReports = world.instant() + betweenReports;
    for (Slot from = 0; from < m_members.size(); ++from) {
        for (Slot to = 0; to < m_members.size(); ++to) {
            if (runs(world, from) && runs(world, to) && areConnected(world, from, to)
                && !ignores(to, from)) {
                hearRecords(world, from, to);
            }
        }
    }
}

void Backups::connect(World& world, bool afterAct, trace::Sink* sink)
{
    m_hasNews = m_hasNews || afterAct;
    while (std::exchange(m_hasNews, false)) {
        for (Slot from = 0; from < m_members.size(); ++from) {
            for (Slot to = 0; to < m_members.size(); ++to) {
                if (runs(world, from) && runs(world, to) && areConnected(world, from, to)) {
                    greet(world, from, to, sink);
                } else if (world.m_machines[from].life != trace::Life::Paused
                           && world.m_machines[to].life != trace::Life::Paused) {
                    disconnect(from, to);
                }
            }
        }
    }
}

/// The receiver tells the others what it has last heard of the sender.
void Backups::disconnect(Slot from, Slot to)
{
    if (std::exchange(m_members[to].links[from].heard, 0) != 0) {
        m_members[to].version = ++m_lastNumber;
        m_hasNews = true;
    }
}

/// The greeting of a connection and its first report, or a report with news.
void Backups::greet(World& world, Slot from, Slot to, trace::Sink* sink)
{
    auto& link = m_members[to].links[from];
    if (link.heard == m_members[from].version) {
        return;
    }
    if (auto why = refusalOf(world, from, to); !why.empty()) {
        link.isIgnored = true;
        if (runs(world, from)) {
            stop(world, from, std::move(why), sink);
        }
        return;
    }
    link.heard = m_members[from].version;
    const auto forked = learn(world, from, to);
    if (!std::exchange(link.isIgnored, forked != NodeId{}) && forked) {
        world.noteOf(to, causeFor(world.placeOf(forked)),
                     fmt::format("ignores {}, which has worked with another copy of the disk of {}",
                                 world.nameOf(world.idOf(from)), world.nameOf(forked)),
                     sink);
    }
}

/// Returns the member of whose disk the two know different histories.
NodeId Backups::learn(const World& world, Slot from, Slot to)
{
    auto& receiver = m_members[to];
    if (m_comparesCounts) {
        if (auto& known = receiver.stored.counts[from]; known.boot != countsOf(from).boot) {
            known = countsOf(from);
        }
        return {};
    }
    auto& sender = m_members[from].stored.guard;
    sender.advance(world.idOf(from), sender.own().boots.back().id, recordsOf(world, from));
    const auto heard = receiver.stored.guard.hear(sender.knowledge());
    if (heard.hasNewBoots) {
        receiver.version = ++m_lastNumber;
        m_hasNews = true;
    }
    return heard.forked;
}

void Backups::hearRecords(const World& world, Slot from, Slot to)
{
    const auto boot = m_members[from].stored.guard.own().boots.back().id;
    auto& stored = m_members[to].stored;
    if (!m_comparesCounts) {
        stored.guard.advance(world.idOf(from), boot, recordsOf(world, from));
    } else if (auto& known = stored.counts[from]; known.boot == boot) {
        known.records = recordsOf(world, from);
    }
}

/// The member marks its disk, and its process ends.
void Backups::stop(World& world, Slot slot, std::string why, trace::Sink* sink)
{
    auto& machine = world.m_machines[slot];
    const auto note = world.noteOf(slot, causeFor(slot), "marks its disk, and stops: " + why, sink);
    m_members[slot].stored.mark = std::move(why);
    machine.bootCause = {};
    if (machine.life == trace::Life::Up) {
        world.crash(slot, trace::CrashReason::Stopped, note, sink);
    } else if (machine.comeback) {
        machine.comeback.own().stage = Comeback::Stage::Stopped;
    }
}

/// Empty if `to` accepts the disk of `from`.
std::string Backups::refusalOf(const World& world, Slot from, Slot to) const
{
    const auto name = world.nameOf(world.idOf(from));
    const auto& judge = m_members[to].stored;
    const auto known = judge.counts.find(from);
    const auto why = !m_comparesCounts
        ? judge.guard.whyRefused(name, world.idOf(from), m_members[from].stored.guard.own())
        : known != judge.counts.end() ? ancestry::whyOutdated(name, known->second, countsOf(from))
                                      : std::string();
    return why.empty()
        ? why
        : fmt::format("{} does not accept it: {}", world.nameOf(world.idOf(to)), why);
}

/// The newest act that has swapped this member's disk, or else any disk.
EventId Backups::causeFor(Slot member) const
{
    const auto own = std::find_if(m_swaps.rbegin(), m_swaps.rend(),
                                  [&](const Swap& each) { return each.member == member; });
    return own != m_swaps.rend() ? own->act : m_swaps.empty() ? EventId{} : m_swaps.back().act;
}

ancestry::Counts Backups::countsOf(Slot member) const
{
    const auto& own = m_members[member].stored.guard.own();
    return {std::to_string(own.disk), own.disk, own.bootCount(), own.boots.back().id,
            own.boots.back().records};
}

std::uint64_t Backups::recordsOf(const World& world, Slot member) const
{
    return world.m_machines[member].storage.durable() - m_members[member].skipped;
}

bool Backups::runs(const World& world, Slot member)
{
    const auto& machine = world.m_machines[member];
    return machine.life == trace::Life::Up || World::waitsToBoot(machine);
}

bool Backups::areConnected(const World& world, Slot one, Slot other)
{
    const auto a = world.idOf(one);
    const auto b = world.idOf(other);
    return a != b && !world.m_network.isCut(a, b) && !world.m_network.isCut(b, a);
}

} // namespace lightcone::sim
