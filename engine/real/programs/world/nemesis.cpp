#include "engine/real/programs/world/nemesis.h"

#include "engine/real/programs/settings.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::real::programs {

namespace {

/// Picks random nodes for a fault. Their number is one of: any number, one, less than a third, a
/// minority, a majority, or all. At least one node is picked.
std::vector<NodeId> drawVictims(const std::vector<NodeId>& nodes, Dice& dice)
{
    const auto all = nodes.size();
    const std::array<std::size_t, 6> counts{1 + dice.below(all), 1,           (all - 1) / 3,
                                            (all - 1) / 2,       all / 2 + 1, all};
    const auto count = std::max<std::size_t>(counts[dice.below(counts.size())], 1);
    return support::hosting::splitAtRandom(nodes, count, dice).front();
}

} // namespace

Nemesis::Nemesis(const ProgramSettings& settings, const Dice& dice, const ProgramCluster& cluster,
                 const Journal& journal, FaultInjector cause)
    : m_settings(&settings)
    , m_cluster(&cluster)
    , m_journal(&journal)
    , m_cause(std::move(cause))
{
    if (!settings.faults.empty()) {
        m_schedules.push_back({std::nullopt, dice.fork(3)});
    }
    // Each kind of fault has its own random stream, so a seed gives the same partitions whichever
    // other faults are enabled.
    const auto own = dice.fork(4);
    for (const auto fault : settings.nemesis) {
        m_schedules.push_back(
            {fault,
             fault == NemesisFault::Partition ? own : own.fork(static_cast<std::uint64_t>(fault))});
    }
}

void Nemesis::begin()
{
    m_askingEnd = m_journal->activeTime() + m_settings->time;
    const auto latest = std::min(m_settings->nemesisInterval, m_settings->time / 2);
    for (auto& each : m_schedules) {
        each.due = m_journal->activeTime()
            + (!each.fault                                 ? m_settings->interval
                   : each.fault == NemesisFault::Partition ? Duration::zero()
                                                           : each.dice.between(latest / 2, latest));
    }
}

Instant Nemesis::due() const
{
    auto due = Instant::max();
    for (const auto& each : m_schedules) {
        due = std::min(due, each.due);
    }
    return due;
}

void Nemesis::processDue()
{
    const auto now = m_journal->activeTime();
    for (auto& each : m_schedules) {
        if (now < each.due || (!each.fault && now >= m_askingEnd)) {
            continue;
        }
        each.due += each.fault
            ? each.dice.between(Duration::zero(), 2 * m_settings->nemesisInterval)
            : m_settings->interval;
        each.active = !each.active;
        if (each.active) {
            injectFault(each);
        } else {
            repair(each);
        }
    }
}

void Nemesis::end()
{
    for (auto& each : std::exchange(m_schedules, {})) {
        if (!each.fault) {
            repair(each);
        }
    }
}

void Nemesis::repair(Schedule& schedule)
{
    if (schedule.fault == NemesisFault::Partition && m_cluster->network().hasCuts()) {
        m_cause(faults::network::HealAll{});
    }
    for (const auto& action : std::exchange(schedule.repairs, {})) {
        if (!m_cluster->whyNot(action)) { // another schedule may already have made this repair
            m_cause(action);
        }
    }
}

void Nemesis::injectFault(Schedule& schedule)
{
    if (!schedule.fault) {
        for (const auto& fault : m_settings->faults) {
            injectFault(schedule, fault);
        }
    } else if (schedule.fault == NemesisFault::Partition) {
        for (const auto& fault :
             support::hosting::drawPartition(m_cluster->nodes(), schedule.dice)) {
            m_cause(fault);
        }
    } else {
        for (const auto node : drawVictims(m_cluster->nodes(), schedule.dice)) {
            stopNode(schedule, node, schedule.fault == NemesisFault::Kill);
        }
    }
}

void Nemesis::injectFault(Schedule& schedule, const PeriodicFault& fault)
{
    auto nodes = m_cluster->nodes();
    if (fault.kind == PeriodicFault::Kind::Partition) {
        auto groups = fault.groups.empty()
            ? support::hosting::splitAtRandom(nodes, nodes.size() / 2, schedule.dice)
            : fault.groups;
        for (auto& group : groups) {
            std::ranges::sort(group);
        }
        m_cause(faults::network::Partition{groups});
        schedule.repairs.emplace_back(faults::network::HealAll{});
        return;
    }
    std::erase_if(nodes, [&](NodeId node) {
        return m_cluster->lifeOf(node) != trace::Life::Up || (fault.node && fault.node != node);
    });
    if (!nodes.empty()) {
        stopNode(schedule, nodes[schedule.dice.below(nodes.size())],
                 fault.kind == PeriodicFault::Kind::Crash);
    }
}

void Nemesis::stopNode(Schedule& schedule, NodeId node, bool kills)
{
    const auto fault = kills ? sim::Action(sim::Crash{node}) : sim::Action(sim::Pause{node});
    if (!m_cluster->whyNot(fault)) {
        m_cause(fault);
        schedule.repairs.push_back(kills ? sim::Action(sim::Restart{node})
                                         : sim::Action(sim::Resume{node}));
    }
}

} // namespace lightcone::real::programs
