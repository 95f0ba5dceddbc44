#include "engine/sim/world.h"

#include "engine/core/check.h"
#include "engine/faults/actions/regions.h"
#include "engine/sim/backups.h"
#include "engine/sim/client_port.h"
#include "engine/sim/recovery_port.h"

#include <algorithm>

namespace lightcone::sim {

namespace {

/// What a dice stream is used for. Streams are independent, so that a fault changes as little
/// randomness as possible.
enum class Purpose : std::uint64_t { Network = 1, Node = 1000, Disk = 1'000'000 };

Dice diceFor(const Settings& settings, Purpose purpose, std::uint64_t which = 0)
{
    return Dice(settings.seed).fork(static_cast<std::uint64_t>(purpose) + which);
}

constexpr Slot nowhere = 0xFFFFFFFF;

std::vector<Slot> memberSlotsOf(const std::vector<node::Member>& members)
{
    std::vector<Slot> places;
    for (Slot place = 0; place < members.size(); ++place) {
        const auto number = members[place].id.value;
        check(number > 0 && number < firstClient, "a member's id is below those of clients");
        if (number >= places.size()) {
            places.resize(number + 1, nowhere);
        }
        check(places[number] == nowhere, "members have different ids");
        places[number] = place;
    }
    return places;
}

std::vector<Shared<node::Node>> unstartedNodes(const node::Protocol& protocol,
                                               const node::SetupPtr& setup)
{
    std::vector<Shared<node::Node>> nodes;
    nodes.reserve(setup->members.size());
    for (const auto& member : setup->members) {
        nodes.emplace_back(protocol.makeNode(member.id, setup));
    }
    return nodes;
}

std::vector<NodeId> endsOf(const node::Setup& setup, std::uint32_t clients)
{
    auto ends = setup.ids();
    for (std::uint32_t number = 1; number <= clients; ++number) {
        ends.push_back(clientId(number));
    }
    return ends;
}

std::vector<trace::Region> checkedRegions(const node::Setup& setup, const Settings& settings)
{
    auto regions = faults::actions::regionsOf(settings.geography, setup.members, settings.clients);
    check(regions.has_value(), "regions that fit the cluster");
    return std::move(*regions);
}

} // namespace

World::World(const node::Protocol& protocol, node::SetupPtr setup, const Settings& settings)
    : m_plan(std::make_shared<const Plan>(Plan{&protocol, setup, settings, memberSlotsOf(setup->members),
                                               unstartedNodes(protocol, setup),
                                               checkedRegions(*setup, settings)}))
    , m_clients(protocol, *setup, settings)
    , m_network(endsOf(*setup, settings.clients), settings.link(),
                diceFor(settings, Purpose::Network))
{
    m_network.setRegions(m_plan->regions);
    for (const auto& member : setup->members) {
        const auto number = member.id.value;
        m_machines.push_back(
            {member.id,
             trace::Life::NotStarted,
             {},
             Storage(protocol.makeDisk(), diceFor(settings, Purpose::Disk, number)),
             diceFor(settings, Purpose::Node, number)});
    }
    for (Slot place = 0; place < m_machines.size(); ++place) {
        m_sights.push_back(
            {m_machines[place].id, false, nullptr, &m_machines[place].storage.disk()});
        if (!setup->members[place].spare) {
            m_agenda.push({m_instant, nextOrder(), place, DueKind::Boot});
        }
    }
    if (settings.hasLimits()) {
        addProcessors();
    }
}

World::World(const node::Protocol& protocol, node::SetupPtr setup, const Settings& settings,
             std::vector<ResumedMember> survivors, const faults::network::Network& network,
             EventId last, Instant now)
    : World(protocol, std::move(setup), settings)
{
    m_network.copyFaultsFrom(network);
    m_agenda = Agenda(); // the members have been running; none boots by itself
    m_last = last;
    m_instant = now;
    m_nextReport = trace::startOfPeriod(now) + trace::utilisationPeriod;
    for (auto& survivor : survivors) {
        const auto place = slotOf(survivor.id);
        auto& machine = m_machines[place];
        machine.life = survivor.life;
        machine.lastStep = survivor.lastStep;
        machine.clock.set(now, survivor.clock);
        if (survivor.disk) {
            machine.storage = Storage(std::move(survivor.disk),
                                      diceFor(settings, Purpose::Disk, survivor.id.value));
        }
        machine.storage.setCondition(survivor.diskCondition);
        if (survivor.node) {
            machine.node = Shared<node::Node>(std::move(survivor.node));
        }
        const bool up = machine.life == trace::Life::Up || machine.life == trace::Life::Paused;
        m_sights[place] = {survivor.id, up, machine.node.get(), &machine.storage.disk()};
        for (const auto& [timer, left] : survivor.timers) {
            arm(place, timer, left, survivor.lastStep);
        }
    }
}

World::World(const World&) = default;
World::World(World&&) noexcept = default;
World& World::operator=(const World&) = default;
World& World::operator=(World&&) noexcept = default;
World::~World() = default;

/// The new dice are forks of those that the run began with, so that no seed repeats its beginning.
void World::reseed(std::uint64_t seed)
{
    m_network.reseed(diceFor(settings(), Purpose::Network).fork(0).fork(seed));
    for (auto& machine : m_machines) {
        machine.dice = diceFor(settings(), Purpose::Node, machine.id.value).fork(seed);
        machine.storage.reseed(diceFor(settings(), Purpose::Disk, machine.id.value).fork(seed));
    }
    m_clients.reseed(seed);
    m_loads.reseed(seed);
}

trace::About World::about() const
{
    trace::About about;
    about.card = m_plan->protocol->card();
    about.members = m_plan->setup->members;
    for (std::size_t i = 1; i <= m_clients.size(); ++i) {
        about.clients.push_back("c" + std::to_string(i));
    }
    about.parameters = m_plan->setup->parameters;
    about.seed = m_plan->settings.seed;
    about.regions = m_plan->regions;
    about.origin = "simulated";
    return about;
}

std::string World::nameOf(NodeId id) const
{
    const auto* member = m_plan->setup->member(id);
    if (member != nullptr) {
        return member->name;
    }
    return isClient(id) ? "c" + std::to_string(id.value - firstClient)
                        : "n" + std::to_string(id.value);
}

bool World::step(trace::Sink* sink)
{
    m_step.reset();
    if (m_agenda.empty()) {
        return false;
    }
    const auto due = m_agenda.top();
    m_agenda.pop();
    m_instant = std::max(m_instant, due.at);
    if (m_recovery.isActive()) {
        m_recovery.beforeStepOrAct(MemberView(*this));
    }
    perform(due, sink);
    if (m_recovery.isActive()) {
        m_recovery.afterStep({*this, sink});
    }
    settle();
    return true;
}

void World::advanceTo(Instant instant, trace::Sink* sink)
{
    while (!m_agenda.empty() && m_agenda.top().at <= instant) {
        step(sink);
    }
    waitUntil(instant);
}

void World::waitUntil(Instant instant)
{
    m_instant = std::max(m_instant, instant);
}

void World::perform(const Due& due, trace::Sink* sink)
{
    switch (due.kind) {
    case DueKind::Boot: {
        const auto cause = m_recovery.isRejoining(due.where) ? m_recovery.bootCauseOf(due.where)
                                                             : m_machines[due.where].bootCause;
        boot(due.where, cause, sink);
        return;
    }
    case DueKind::Message:
        if (m_processors.empty() || !dropOverflow(due, sink)) {
            deliver(due.where, sink);
        }
        return;
    case DueKind::Cpu:
        finishCpu(due.where, sink);
        return;
    case DueKind::Timer:
        m_timers[due.where].alarm.lineOrder = 0;
        fireTimer(due.where, sink);
        return;
    case DueKind::Sync:
        finishSync(due.where, sink);
        return;
    case DueKind::Client:
        m_clients.onAlarm({*this, sink}, due.where);
        return;
    case DueKind::Arrival:
        m_loads.onAlarm({*this, sink}, m_clients, due.where);
        return;
    }
}

void World::settle()
{
    while (!m_agenda.empty() && !confirmTop()) { }
}

/// Whether the top agenda entry is valid. If not, it has been removed.
bool World::confirmTop()
{
    const auto top = m_agenda.top();
    auto owner = static_cast<Slot>(m_machines.size()); // clients cannot be paused
    bool inForce = true;
    switch (top.kind) {
    case DueKind::Boot: {
        const auto& machine = m_machines[top.where];
        inForce = m_recovery.isRejoining(top.where)
            ? m_recovery.scheduledBoot(top.where) == top.order
            : machine.life == trace::Life::NotStarted || machine.bootCause;
        break;
    }
    case DueKind::Message:
        inForce = m_packets[top.where].order == top.order;
        owner = m_packets[top.where].to;
        break;
    case DueKind::Timer:
        if (!m_agenda.confirmTop(m_timers[top.where].alarm)) {
            return false;
        }
        owner = m_timers[top.where].owner;
        break;
    case DueKind::Sync:
        inForce = m_machines[top.where].storage.order == top.order;
        owner = top.where;
        break;
    case DueKind::Cpu:
        return confirmCpu();
    case DueKind::Client:
        return m_clients.confirmTop(m_agenda, top.where);
    case DueKind::Arrival:
        return m_loads.confirmTop(m_agenda, top.where);
    }
    if (!inForce) {
        m_agenda.pop();
        return false;
    }
    if (isMember(owner) && m_machines[owner].life == trace::Life::Paused) {
        m_machines[owner].parked.push_back(top);
        m_agenda.pop();
        return false;
    }
    return m_processors.empty() || !needsCpu(owner, top) || !enqueue(owner);
}

std::optional<node::Observation> World::observation() const
{
    if (!m_step) {
        return std::nullopt;
    }
    node::Observation seen;
    seen.event = m_step->event;
    seen.at = m_step->at;
    seen.node = m_machines[m_step->slot].id;
    seen.restarted = m_step->boots;
    seen.effects = &m_effects;
    seen.nodes = m_sights;
    seen.replaced = m_recovery.replaced();
    seen.timer = m_step->timer;
    return seen;
}

std::size_t World::openRequests() const
{
    return m_clients.openRequests() + m_loads.queuedOperations();
}

std::optional<Slot> World::findSlot(NodeId id) const
{
    if (isClient(id)) {
        return m_clients.find(id);
    }
    const auto& places = m_plan->memberSlots;
    return id.value < places.size() && places[id.value] != nowhere ? std::optional(places[id.value])
                                                                   : std::nullopt;
}

Slot World::slotOf(NodeId id) const
{
    if (const auto& places = m_plan->memberSlots;
        id.value < places.size() && places[id.value] != nowhere) {
        return places[id.value]; // Every message comes here, so members take the short way.
    }
    const auto place = findSlot(id);
    check(place.has_value(), "a node or client that there is");
    return *place;
}

NodeId World::idOf(Slot place) const
{
    return isMember(place) ? m_machines[place].id : m_clients.idOf(place);
}

Slot World::slotCount() const
{
    return static_cast<Slot>(m_machines.size() + m_clients.size());
}

} // namespace lightcone::sim
