#include "engine/node/rescue.h"
#include "engine/sim/backups.h"
#include "engine/sim/world.h"
#include "engine/trace/rejoining.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// Members whose disk is replaced. They follow their protocol's node::Rescue, as real nodes do.
namespace lightcone::sim {

using trace::Event;
using trace::Kind;
using trace::Life;

namespace {

/// As on a real node, a timer that the rules hold back tries again after this time.
constexpr Duration heldTimerPause = std::chrono::milliseconds(100);

/// The time since the Unix epoch at which an operator replaces a disk. Rules may rely on a node
/// that boots less than once a second, which a simulated node need not do.
Duration declaredAfter(std::uint32_t boots)
{
    return std::chrono::seconds(1'000'000 + std::int64_t{boots});
}

} // namespace

bool World::isRejoining(NodeId member) const
{
    return static_cast<bool>(m_machines[placeOf(member)].comeback);
}

bool World::waitsToBoot(const Machine& machine)
{
    return machine.comeback
        && (machine.comeback->stage == Comeback::Stage::Waits
            || machine.comeback->stage == Comeback::Stage::Boots);
}

EventId World::noteOf(Slot place, EventId cause, std::string text, trace::Sink* sink)
{
    return record(sink, [&] {
        Event event{cause, m_instant, m_machines[place].id, {}, Kind::Note};
        event.payload = node::makePayload(node::Text{std::move(text)});
        return event;
    });
}

void World::replaceDisk(Slot place, EventId cause, trace::Sink* sink)
{
    auto& machine = m_machines[place];
    const bool ran = machine.life != Life::Crashed || waitsToBoot(machine);
    if (machine.life != Life::Crashed) {
        crash(place, trace::CrashReason::Hand, cause, sink);
    }
    const auto before = m_last;
    noteOf(place, cause, "loses its disk, and gets an empty one", sink);
    if (m_backups) {
        m_backups.own().replace(*this, place, cause, sink);
    }
    machine.storage.install(protocol().makeDisk());
    m_sights[place].disk = &machine.storage.disk();
    machine.comeback = Shared<Comeback>(std::make_unique<Comeback>(declaredAfter(machine.boots)));
    if (std::ranges::count(m_replaced, machine.id) == 0) {
        m_replaced.push_back(machine.id);
    }
    machine.news = {{machine.id, machine.boots, cause, before, true}};
    m_hasDiskNews = true;
    if (ran) {
        startReplaced(place, cause, sink);
    }
}

/// The rules assume that the new process has new connections, on which no old message arrives.
void World::startReplaced(Slot place, EventId cause, trace::Sink* sink)
{
    if (m_backups && !m_backups.own().start(*this, place, sink)) {
        return;
    }
    for (const auto& packet : packets()) {
        if (packet.channel == trace::Channel::Message
            && (packet.from == place || packet.to == place)) {
            drop(*findPacket(packet.name), trace::DropReason::Down, sink);
        }
    }
    const auto& rescue = node::rescueOf(protocol());
    for (auto& peer : m_machines) {
        std::erase_if(peer.outbox, [&](const Outgoing& each) {
            return each.packet.to == place && rescue.isVote(*each.packet.payload);
        });
    }
    auto& machine = m_machines[place];
    auto& comeback = machine.comeback.own();
    comeback.cause = cause;
    comeback.start(rescue,
                   node::nodeOnDisk(protocol(), machine.id, setup(), machine.storage.disk()));
    hearPeers(place);
    if (openDisk(place, sink)) {
        boot(place, comeback.cause, sink);
    }
}

void World::hearPeers(Slot place)
{
    const auto& rescue = node::rescueOf(protocol());
    auto& self = m_machines[place];
    auto& heard = self.comeback.own().peers().byNode;
    const EventId now(m_last.value + 1);
    for (auto& peer : m_machines) {
        const bool waits = waitsToBoot(peer);
        if (&peer == &self || (peer.life != Life::Up && !waits) || m_network.isCut(peer.id, self.id)
            || (m_backups && m_backups->ignores(place, placeOf(peer.id)))) {
            continue;
        }
        auto position = rescue.positionOf(waits ? *peer.comeback->stored : *peer.node, true);
        if (peer.comeback) {
            position.footing =
                peer.comeback->isBlank ? node::Footing::Blank : node::Footing::CatchingUp;
        }
        heard[peer.id] = std::move(position);
        passNews(self, peer, now);
        passNews(peer, self, now);
    }
}

void World::passNews(const Machine& from, Machine& to, EventId sent) const
{
    for (const auto& news : from.news) {
        const auto isKnown = [&](const DiskNews& own) {
            return own.node == news.node && own.boots >= news.boots;
        };
        if (news.knownAfter < sent && std::ranges::none_of(to.news, isKnown)) {
            to.news.push_back({news.node, news.boots, news.cause, m_last});
        }
    }
}

/// The receiver gets the news that travels ahead of this message. Returns whether that has taken a
/// step. The message then arrives next.
bool World::forgetVotesBefore(std::uint32_t slot, trace::Sink* sink)
{
    auto& packet = m_packets[slot];
    const auto place = packet.to;
    auto& machine = m_machines[place];
    passNews(m_machines[packet.from], machine, packet.name);
    for (auto& news : machine.news) {
        const auto timer = std::exchange(news.isHandled, true)
            ? std::nullopt
            : node::rescueOf(protocol()).forgetting(*machine.node, news.node);
        if (!timer) {
            continue;
        }
        if (std::exchange(packet.heldBy, 0) != 0) {
            packet.order = nextOrder();
        }
        packet.due = std::min(packet.due, m_instant);
        m_agenda.push({packet.due, packet.order, slot, DueKind::Message});
        const auto text = fmt::format("learns that {} has a new disk", nameOf(news.node));
        arm(place, *timer, Duration::zero(), noteOf(place, news.cause, text, sink));
        fireTimer(*findTimer(machine.id, *timer), sink);
        return true;
    }
    return false;
}

/// Returns whether the node may boot. Its disk then has the writes that the rules ask for.
bool World::openDisk(Slot place, trace::Sink* sink)
{
    auto& machine = m_machines[place];
    auto& comeback = machine.comeback.own();
    auto* rules = comeback.rules();
    const auto opening = rules != nullptr ? rules->open(*comeback.stored) : node::Opening{};
    if (!opening.waitsFor.empty()) {
        if (std::exchange(comeback.waitsFor, opening.waitsFor) != opening.waitsFor) {
            std::string peers;
            for (const auto peer : opening.waitsFor) {
                peers += (peers.empty() ? "" : ", ") + nameOf(peer);
            }
            const auto what = opening.why.empty() ? "the data of " : opening.why + ": ";
            comeback.cause = noteOf(place, comeback.cause,
                                    "does not boot yet, and waits for " + what + peers, sink);
        }
        return false;
    }
    if (!opening.writes.empty() && machine.storage.condition().kind == DiskKind::Full) {
        return false;
    }
    auto disk = machine.storage.disk().clone();
    for (const auto& write : opening.writes) {
        disk->apply(*write);
    }
    machine.storage.install(std::move(disk));
    m_sights[place].disk = &machine.storage.disk();
    comeback.isBlank = false;
    return true;
}

/// Follows each step and act. A boot is a step, so it cannot be part of this one.
void World::advanceComebacks(trace::Sink* sink)
{
    for (const auto id : m_replaced) {
        const auto place = placeOf(id);
        auto& machine = m_machines[place];
        if (!machine.comeback || (machine.life != Life::Up && !waitsToBoot(machine))) {
            continue;
        }
        hearPeers(place);
        auto& comeback = machine.comeback.own();
        if (comeback.stage == Comeback::Stage::CatchesUp) {
            watchCatchUp(place, sink);
        } else if (comeback.stage == Comeback::Stage::Waits && openDisk(place, sink)) {
            comeback.stage = Comeback::Stage::Boots;
            comeback.order = nextOrder();
            m_agenda.push({m_instant, comeback.order, place, DueKind::Boot});
        }
    }
}

void World::watchCatchUp(Slot place, trace::Sink* sink)
{
    auto& machine = m_machines[place];
    auto& comeback = machine.comeback.own();
    if (comeback.rules() == nullptr) {
        machine.comeback = {};
        return;
    }
    if (!comeback.caughtUpAt && comeback.rules()->hasCaughtUp(*machine.node)) {
        comeback.caughtUpAt = machine.storage.written();
    }
    if (comeback.caughtUpAt && machine.storage.durable() >= *comeback.caughtUpAt) {
        machine.comeback = {};
        noteOf(place, machine.lastStep, std::string(trace::caughtUpNote), sink);
    }
}

bool World::mayReceive(const Packet& packet) const
{
    const auto& machine = m_machines[packet.to];
    return packet.channel != trace::Channel::Message
        || machine.comeback->rules()->receives(*machine.node, idOf(packet.from), *packet.payload);
}

bool World::maySend(const Packet& packet) const
{
    const auto* rules = m_machines[packet.from].comeback->rules();
    return packet.channel != trace::Channel::Message || rules == nullptr
        || rules->sends(*packet.payload);
}

void World::showToRules(Slot place, NodeId from, const node::Payload& message)
{
    auto& machine = m_machines[place];
    machine.comeback.own().rules()->afterMessage(*machine.node, from, message, m_effects);
}

/// Returns whether the rules hold the timer back. It is then armed again.
bool World::holdTimer(Slot place, node::TimerId timer, EventId cause, trace::Sink* sink)
{
    if (m_machines[place].comeback->rules()->fires(timer)) {
        return false;
    }
    const auto text = fmt::format("holds back its timer {} until it has caught up",
                                  protocol().card().timers.at(timer.kind));
    arm(place, timer, heldTimerPause, noteOf(place, cause, text, sink));
    return true;
}

} // namespace lightcone::sim
