#include "engine/sim/load_generator.h"

#include "engine/sim/client_port.h"
#include "engine/sim/clients.h"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <utility>

namespace lightcone::sim {

void LoadGenerator::start(const ClientPort& port, Clients& clients, const Load& load, EventId act)
{
    const auto now = port.now();
    const LoadPlan plan{std::make_shared<const std::vector<node::PayloadPtr>>(load.bodies),
                        load.workload, load.interval,
                        load.duration == Duration::zero() ? Instant::max() : now + load.duration,
                        act};
    std::vector<Slot> slots;
    for (const auto client : load.clients) {
        slots.push_back(port.slotOf(client));
    }
    for (auto& loop : m_openLoops) {
        if (std::ranges::any_of(slots, [&](Slot client) { return loop.includes(client); })) {
            loop.alarm.disarm();
        }
    }
    const auto dice = m_newSeed ? load.dice.fork(*m_newSeed) : load.dice;
    if (load.loop == Loop::Closed) {
        for (std::size_t position = 0; position < slots.size(); ++position) {
            clients.setClosedLoop(port, slots[position],
                                  ClosedLoop(load, plan, position, dice, now));
        }
        return;
    }
    for (const auto client : slots) {
        clients.setClosedLoop(port, client, {});
    }
    m_openLoops.push_back({plan, std::move(slots), load.loop == Loop::Poisson, dice});
    planArrival(port, m_openLoops.size() - 1, now);
}

void LoadGenerator::stopAll(const ClientPort& port, Clients& clients)
{
    for (auto& loop : m_openLoops) {
        loop.alarm.disarm();
    }
    clients.stopClosedLoops(port);
}

void LoadGenerator::reseed(std::uint64_t seed)
{
    m_newSeed = seed;
    for (auto& loop : m_openLoops) {
        loop.dice = loop.dice.fork(seed);
    }
}

bool LoadGenerator::hasOpenLoop() const
{
    return std::ranges::any_of(m_openLoops, [](const OpenLoop& each) {
        return each.alarm.armed() || !each.queue.empty();
    });
}

std::size_t LoadGenerator::queuedOperations() const
{
    std::size_t count = 0;
    for (const auto& loop : m_openLoops) {
        count += loop.queue.size();
    }
    return count;
}

std::optional<LoadOperation> LoadGenerator::takeQueuedOperation(Slot client)
{
    for (auto& loop : m_openLoops) {
        if (!loop.queue.empty() && loop.includes(client)) {
            auto operation = std::move(loop.queue.front());
            loop.queue.pop_front();
            return operation;
        }
    }
    return std::nullopt;
}

std::optional<std::size_t> LoadGenerator::findOpenLoop(Slot client) const
{
    for (std::size_t index = 0; index < m_openLoops.size(); ++index) {
        if (m_openLoops[index].alarm.armed() && m_openLoops[index].includes(client)) {
            return index;
        }
    }
    return std::nullopt;
}

Slot LoadGenerator::representativeOf(std::size_t index, const Clients& clients,
                                     std::span<const trace::Region> regions) const
{
    const auto& loop = m_openLoops[index];
    return loop.findFreeClient(clients, regions).value_or(loop.clients.front());
}

void LoadGenerator::startNextArrival(const ClientPort& port, Clients& clients, std::size_t index)
{
    auto& loop = m_openLoops[index];
    planArrival(port, index, loop.alarm.due);
    auto body = loop.plan.bodyAt(loop.nextRequest++);
    if (const auto client = loop.findFreeClient(clients, port.regions())) {
        clients.submit(port, *client, std::move(body), {}, loop.plan.act);
        return;
    }
    const auto note = port.record([&] {
        const auto first = clients.idOf(loop.clients.front());
        trace::Event event{loop.plan.act, port.now(), first, {}, trace::Kind::Note};
        event.detail = trace::queuedDetail;
        event.tag = body->tag();
        const auto count = loop.clients.size();
        event.payload = node::makePayload(node::Text{
            count == 1
                ? fmt::format("{} waits in line: the client is busy", body->name())
                : fmt::format("{} waits in line: all {} clients are busy", body->name(), count)});
        return event;
    });
    loop.queue.push_back({std::move(body), note});
}

void LoadGenerator::onAlarm(const ClientPort& port, Clients& clients, std::size_t index)
{
    m_openLoops[index].alarm.entryOrder = 0;
    startNextArrival(port, clients, index);
}

/// Plans the next operation of an open loop, relative to when the previous one was due.
void LoadGenerator::planArrival(const ClientPort& port, std::size_t index, Instant since)
{
    auto& loop = m_openLoops[index];
    const auto interval = loop.plan.interval;
    const auto due = since + (loop.isPoisson ? loop.dice.exponential(interval) : interval);
    loop.alarm.disarm();
    if (due < loop.plan.until) {
        port.setAlarm(loop.alarm, due, EntryKind::Arrival, static_cast<std::uint32_t>(index));
    }
}

bool LoadGenerator::OpenLoop::includes(Slot client) const
{
    return std::ranges::find(clients, client) != clients.end();
}

std::optional<Slot>
LoadGenerator::OpenLoop::findFreeClient(const Clients& all,
                                        std::span<const trace::Region> regions) const
{
    const auto isFree = [&](Slot client) { return all.at(client).client.open() == 0; };
    // Rotate through the regions. Otherwise the first client's region would send almost all
    // requests.
    if (!regions.empty()) {
        const auto& inRegion = regions[nextRequest % regions.size()].nodes;
        for (const auto client : clients) {
            if (isFree(client) && std::ranges::contains(inRegion, all.idOf(client))) {
                return client;
            }
        }
    }
    const auto found = std::ranges::find_if(clients, isFree);
    return found == clients.end() ? std::nullopt : std::optional(*found);
}

} // namespace lightcone::sim
