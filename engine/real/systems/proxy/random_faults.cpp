#include "engine/real/systems/proxy/random_faults.h"

#include "engine/real/support/hosting/partitions.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::systems {

RandomFaultInjector::RandomFaultInjector(IoLoop& loop, RandomFaults plan, std::vector<NodeId> nodes,
                                         const Dice& dice,
                                         std::function<bool(const sim::Action&)> cause,
                                         std::function<void(const std::string&)> beginProcedure)
    : m_loop(&loop)
    , m_plan(std::move(plan))
    , m_nodes(std::move(nodes))
    , m_dice(dice)
    , m_cause(std::move(cause))
    , m_beginProcedure(std::move(beginProcedure))
    , m_alarm(loop)
{
}

void RandomFaultInjector::begin()
{
    m_end = m_loop->now() + m_plan.lasts;
    if (!m_plan.kinds.empty() || !m_plan.procedures.empty()) {
        scheduleNext();
    }
}

void RandomFaultInjector::end()
{
    m_alarm.cancel();
    repair();
}

void RandomFaultInjector::scheduleNext()
{
    const auto time = m_dice.between(m_plan.interval / 2, m_plan.interval * 3 / 2);
    if (const auto left = m_end - m_loop->now(); time >= left) {
        m_alarm.set(left, [this] { repair(); });
        return;
    }
    m_alarm.set(time, [this] {
        const auto& kinds = m_plan.kinds;
        if (m_hasFault) {
            repair();
        } else if (const auto drawn = m_dice.below(kinds.size() + m_plan.procedures.size());
                   drawn < kinds.size()) {
            injectFault(kinds[drawn]);
        } else {
            m_beginProcedure(m_plan.procedures[drawn - kinds.size()]);
            return;
        }
        scheduleNext();
    });
}

void RandomFaultInjector::applyFault(const sim::Action& fault, sim::Action mitigation)
{
    const auto same = [&](const sim::Action& each) { return each.index() == mitigation.index(); };
    if (m_cause(fault) && std::ranges::none_of(m_repairs, same)) {
        m_repairs.push_back(std::move(mitigation));
    }
}

void RandomFaultInjector::injectFault(RandomFaults::Kind kind)
{
    using Kind = RandomFaults::Kind;
    using std::chrono::milliseconds;
    m_hasFault = true;
    const auto place = m_dice.below(m_nodes.size());
    const auto node = m_nodes[place];
    if (kind == Kind::Crash) {
        applyFault(sim::Crash{node}, sim::Restart{node});
    } else if (kind == Kind::Pause) {
        applyFault(sim::Pause{node}, sim::Resume{node});
    } else if (kind == Kind::Partition) {
        for (const auto& fault : support::hosting::drawPartition(m_nodes, m_dice)) {
            applyFault(fault, sim::HealAll{});
        }
    } else if (kind == Kind::Cut && m_nodes.size() > 1) {
        const auto other = m_nodes[(place + 1 + m_dice.below(m_nodes.size() - 1)) % m_nodes.size()];
        const auto ways = m_dice.chance(0.5) ? trace::Direction::Both : trace::Direction::OneWay;
        applyFault(sim::Cut{node, other, ways}, sim::Heal{node, other, ways});
    } else if (kind == Kind::Delay) {
        const milliseconds maximum(static_cast<std::int64_t>(50 + m_dice.below(451)));
        applyFault(sim::ChangeNetwork{{.latency = faults::network::LatencyModel::uniform(
                                           milliseconds(1), maximum)}},
                   sim::ResetNetwork{});
    } else if (kind == Kind::Loss) {
        applyFault(sim::ChangeNetwork{{.loss = static_cast<double>(1 + m_dice.below(5)) / 10}},
                   sim::ResetNetwork{});
    }
}

void RandomFaultInjector::repair()
{
    m_hasFault = false;
    for (const auto& mitigation : std::exchange(m_repairs, {})) {
        m_cause(mitigation);
    }
}

} // namespace lightcone::real::systems
