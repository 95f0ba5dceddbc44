#include "engine/sim/chaos.h"

#include "engine/core/check.h"

#include <algorithm>

namespace lightcone::sim {

namespace {

/// Returns the members to which an action of type Act can be applied now.
template <class Act>
std::vector<NodeId> those(const Simulation& world)
{
    std::vector<NodeId> nodes;
    for (const auto& member : world.setup()->members) {
        if (!world.whyNot(Act{member.id})) {
            nodes.push_back(member.id);
        }
    }
    return nodes;
}

} // namespace

FaultGenerator::FaultGenerator(const ChaosSettings& settings, Dice dice, Instant begin)
    : m_settings(settings)
    , m_dice(dice)
    , m_due(begin + m_dice.exponential(settings.gap))
{
}

Action FaultGenerator::nextFault(const Simulation& world)
{
    std::vector<WeightedAction> choices;
    addProcessFaults(world, choices);
    addLinkFaults(world, choices);
    addNetworkFaults(choices);
    addDelayFaults(world, choices);
    addMachineFaults(world, choices);
    m_due += m_dice.exponential(m_settings.gap);
    std::uint64_t weights = 0;
    for (const auto& choice : choices) {
        weights += choice.weight;
    }
    auto left = m_dice.below(weights);
    for (const auto& choice : choices) {
        if (left < choice.weight) {
            return choice.action;
        }
        left -= choice.weight;
    }
    checkFailed("a choice within the weights", BOOST_CURRENT_LOCATION);
}

std::vector<Action> FaultGenerator::repairActions(const Simulation& world)
{
    std::vector<Action> acts{HealAll{}, ResetNetwork{}, ClearRules{}};
    for (const auto& member : world.setup()->members) {
        acts.emplace_back(SetDisk{member.id, {}});
        acts.emplace_back(SetClock{member.id, Duration::zero(), 1.0});
    }
    for (const auto node : those<Resume>(world)) {
        acts.emplace_back(Resume{node});
    }
    for (const auto node : those<Restart>(world)) {
        acts.emplace_back(Restart{node});
    }
    return acts;
}

void FaultGenerator::addProcessFaults(const Simulation& world, std::vector<WeightedAction>& choices)
{
    const auto offer = [&]<class Act>(Act, std::uint32_t weight) {
        const auto nodes = those<Act>(world);
        if (!nodes.empty()) {
            choices.push_back({weight, Act{nodes[m_dice.below(nodes.size())]}});
        }
    };
    if (m_settings.crashes) {
        offer(Crash{}, 4);
    }
    if (m_settings.pauses) {
        offer(Pause{}, 2);
    }
    offer(Restart{}, 8);
    offer(Resume{}, 6);
}

void FaultGenerator::addLinkFaults(const Simulation& world, std::vector<WeightedAction>& choices)
{
    const auto from = randomMember(world);
    const auto to = randomMember(world);
    const auto direction = m_dice.chance(0.5) ? trace::Direction::OneWay : trace::Direction::Both;
    if (m_settings.cuts && from != to) {
        choices.push_back({4, Cut{from, to, direction}});
        choices.push_back({1, Isolate{from}});
        choices.push_back({2, Heal{from, to, direction}});
        choices.push_back({2, Rejoin{from}});
    }
    if (m_settings.closes && from != to) {
        choices.push_back({3, CloseConnection{from, to, direction}});
        choices.push_back({1, CloseConnection{from}});
    }
    if (m_settings.bandwidths && from != to) {
        const LinkChange narrow{.bandwidth = m_settings.leastBandwidth << m_dice.below(8)};
        choices.push_back({3, ChangeLink{from, to, direction, narrow}});
        choices.push_back({1, ChangeNetwork{narrow}});
    }
    if (m_settings.partitions) {
        choices.push_back({2, Partition{randomGroups(world)}});
    }
    choices.push_back({4, HealAll{}});
}

void FaultGenerator::addNetworkFaults(std::vector<WeightedAction>& choices)
{
    LinkChange change;
    if (m_settings.losses && m_dice.chance(0.5)) {
        change.loss = m_dice.unit() * m_settings.mostLoss;
    }
    if (m_settings.duplicates && m_dice.chance(0.5)) {
        change.duplicate = m_dice.unit() * m_settings.mostDuplicate;
    }
    if (m_settings.reorders && m_dice.chance(0.5)) {
        change.reorder = m_dice.unit() * m_settings.mostReorder;
        change.reorderBy = m_dice.between(Duration::zero(), m_settings.mostLatency);
    }
    if (m_settings.latencies && m_dice.chance(0.5)) {
        const auto high = m_dice.between(Duration::zero(), m_settings.mostLatency);
        const auto low = m_dice.between(Duration::zero(), high);
        change.latency = m_dice.chance(0.5) ? LatencyModel::uniform(low, high)
                                            : LatencyModel::longTailed(low, 1);
    }
    if (!change.empty()) {
        choices.push_back({3, ChangeNetwork{change}});
    }
    choices.push_back({2, ResetNetwork{}});
}

// Adds a fault that delays a few messages of one type, so that later messages overtake them. Links
// that always deliver in order would hide bugs in the handling of stale messages.
void FaultGenerator::addDelayFaults(const Simulation& world, std::vector<WeightedAction>& choices)
{
    if (!m_settings.delays) {
        return;
    }
    constexpr std::uint64_t maxMessages = 5;
    const auto& types = world.protocol().card().message->fields;
    Rule rule;
    rule.action = RuleAction::Delay;
    if (!types.empty() && m_dice.chance(0.9)) {
        rule.message = types[m_dice.below(types.size())].name;
    }
    if (m_dice.chance(0.5)) {
        rule.from = randomMember(world);
    }
    if (m_dice.chance(0.5)) {
        rule.to = randomMember(world);
    }
    rule.chance = m_dice.chance(0.5) ? 1 : 0.2;
    rule.delay = m_dice.between(Duration::zero(), m_settings.mostDelay);
    rule.limit = static_cast<std::uint32_t>(1 + m_dice.below(maxMessages));
    choices.push_back({6, AddRule{rule}});
    choices.push_back({1, ClearRules{}});
}

void FaultGenerator::addMachineFaults(const Simulation& world, std::vector<WeightedAction>& choices)
{
    const auto node = randomMember(world);
    if (m_settings.clocks) {
        const auto rate = 1 + (2 * m_dice.unit() - 1) * m_settings.mostDrift;
        const auto skew = m_dice.between(-m_settings.mostSkew, m_settings.mostSkew);
        // If skew is disabled, the offset is not set, so a clock keeps the offset that its drift
        // has caused.
        const bool sets = m_settings.mostSkew > Duration::zero();
        choices.push_back({1, SetClock{node, sets ? std::optional(skew) : std::nullopt, rate}});
    }
    if (m_settings.slowDisks) {
        const auto factor = 1 + m_dice.unit() * (m_settings.mostSlow - 1);
        choices.push_back({1, SetDisk{node, {DiskKind::Slow, factor, {}, 1}}});
    }
    if (m_settings.fullDisks) {
        choices.push_back({1, SetDisk{node, {DiskKind::Full, 1, {}, 1}}});
    }
    if (m_settings.forgetfulDisks) {
        const auto writes = static_cast<std::uint32_t>(1 + m_dice.below(5));
        choices.push_back({1, SetDisk{node, {DiskKind::Forgetful, 1, {}, writes}}});
    }
    choices.push_back({3, SetDisk{node, {}}});
}

NodeId FaultGenerator::randomMember(const Simulation& world)
{
    const auto& members = world.setup()->members;
    return members[m_dice.below(members.size())].id;
}

std::vector<std::vector<NodeId>> FaultGenerator::randomGroups(const Simulation& world)
{
    std::vector<std::vector<NodeId>> groups(2 + m_dice.below(2));
    for (const auto& member : world.setup()->members) {
        groups[m_dice.below(groups.size())].push_back(member.id);
    }
    for (const auto client : world.clients().ids()) {
        if (m_dice.chance(0.5)) {
            groups[m_dice.below(groups.size())].push_back(client);
        }
    }
    std::erase_if(groups, [](const auto& group) { return group.empty(); });
    return groups;
}

} // namespace lightcone::sim
