#include "engine/search/find/random/picker.h"

#include "engine/faults/actions/ledger.h"
#include "engine/faults/actions/repair.h"
#include "engine/session/replay/past_acts.h"
#include "engine/sim/lines.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::search::find {
namespace {

using namespace std::chrono_literals;
using trace::Life;

enum class Kind : std::uint8_t {
    Request,
    Crash,
    Pause,
    Cut,
    Lose,
    Double,
    Delay,
    Reorder,
    Disk,
    Clock,
    Forget,
    Narrow,
    Close,
    Replace,
    Save,
    Restore,
    // The following kinds are not switched off at random, as the faults above are:
    Restart,
    Start,
    Resume,
    Heal,
    RepairDisk,
};

struct ActWeight
{
    Kind kind;
    std::uint32_t weight;
    std::uint32_t FaultBudget::* amount; ///< the budget that the act uses; nullptr if none
};

constexpr std::array weights{
    ActWeight{Kind::Request, 12, &FaultBudget::requests},
    ActWeight{Kind::Crash, 4, &FaultBudget::crashes},
    ActWeight{Kind::Pause, 1, &FaultBudget::pauses},
    ActWeight{Kind::Cut, 4, &FaultBudget::cuts},
    ActWeight{Kind::Lose, 3, &FaultBudget::lost},
    ActWeight{Kind::Double, 2, &FaultBudget::doubled},
    ActWeight{Kind::Delay, 3, &FaultBudget::late},
    ActWeight{Kind::Reorder, 2, &FaultBudget::reordered},
    ActWeight{Kind::Disk, 1, &FaultBudget::disks},
    ActWeight{Kind::Clock, 2, &FaultBudget::clocks},
    ActWeight{Kind::Forget, 2, &FaultBudget::forgetful},
    ActWeight{Kind::Narrow, 3, &FaultBudget::narrow},
    ActWeight{Kind::Close, 3, &FaultBudget::closed},
    ActWeight{Kind::Replace, 4, &FaultBudget::replaced},
    ActWeight{Kind::Save, 4, &FaultBudget::restored},
    ActWeight{Kind::Restore, 6, &FaultBudget::restored},
    ActWeight{Kind::Restart, 10, &FaultBudget::restarts},
    ActWeight{Kind::Start, 2, nullptr},
    ActWeight{Kind::Resume, 3, nullptr},
    ActWeight{Kind::Heal, 3, nullptr},
    ActWeight{Kind::RepairDisk, 1, nullptr},
};

const ActWeight& chooseKind(const SwarmProfile& swarm, const FaultBudget& left, Dice& dice)
{
    std::array<std::uint32_t, weights.size()> ends{};
    std::uint32_t sum = 0;
#pragma GCC unroll 16
    for (std::size_t i = 0; i < weights.size(); ++i) {
        const auto amount = weights[i].amount;
        sum += swarm.weights[i] * static_cast<std::uint32_t>(amount == nullptr || left.*amount > 0);
        ends[i] = sum;
    }
    const auto point = static_cast<std::uint32_t>(dice.below(sum));
    std::uint32_t chosen = 0;
    for (const auto end : ends) {
        chosen += static_cast<std::uint32_t>(end <= point);
    }
    return weights[chosen];
}

/// Adds the remaining members as a second group, because a scenario line names both sides of a
/// partition.
sim::Action withOtherSide(sim::Partition partition, const sim::Simulation& world)
{
    std::vector<NodeId> rest;
    for (const auto& member : world.setup()->members) {
        if (!std::ranges::contains(partition.groups.front(), member.id)) {
            rest.push_back(member.id);
        }
    }
    if (rest.empty()) {
        return sim::Isolate{partition.groups.front().front()};
    }
    partition.groups.push_back(std::move(rest));
    return partition;
}

/// Creates one random act.
class ActFactory
{
public:
    ActFactory(const sim::Simulation& world, Dice& dice)
        : m_world(world)
        , m_dice(dice)
    {
    }

    /// Applies the act to a random member whose state is one of `Lives`.
    template <class Act, Life... Lives>
    std::optional<sim::Action> forAnyMember()
    {
        boost::container::small_vector<NodeId, 16> able;
        for (const auto& member : members()) {
            if (const auto life = m_world.lifeOf(member.id); ((life == Lives) || ...)) {
                able.push_back(member.id);
            }
        }
        if (able.empty()) {
            return std::nullopt;
        }
        return Act{able[m_dice.below(able.size())]};
    }

    sim::Action cut()
    {
        const auto from = anyMember();
        const auto to = anyMember();
        const auto way = m_dice.below(4);
        if (from == to || way == 0) {
            return sim::Isolate{from};
        }
        if (way == 1) {
            sim::Partition partition{{{from}}};
            for (const auto& member : members()) {
                if (member.id != from && m_dice.chance(0.4)) {
                    partition.groups.front().push_back(member.id);
                }
            }
            return withOtherSide(std::move(partition), m_world);
        }
        return sim::Cut{from, to, way == 2 ? trace::Direction::OneWay : trace::Direction::Both};
    }

    std::optional<sim::Action> narrowLink()
    {
        constexpr std::array<sim::Bandwidth, 5> rates{2'000, 10'000, 50'000, 200'000, 1'000'000};
        const sim::LinkChange change{.bandwidth = rates[m_dice.below(rates.size())]};
        const auto from = anyMember();
        const auto to = anyMember();
        if (from == to) {
            return std::nullopt;
        }
        return sim::ChangeLink{from, to, trace::Direction::Both, change};
    }

    /// Returns a random act that closes at most `maximum` connections. Each direction between two
    /// nodes counts as one connection.
    std::optional<sim::CloseConnection> close(std::uint32_t maximum)
    {
        const auto from = anyMember();
        const auto to = anyMember();
        if (from == to) {
            return connectionsOf({from}) <= maximum ? std::optional(sim::CloseConnection{from})
                                                    : std::nullopt;
        }
        const bool oneWay = m_dice.chance(0.5) || maximum < 2;
        return sim::CloseConnection{from, to,
                                    oneWay ? trace::Direction::OneWay : trace::Direction::Both};
    }

    [[nodiscard]] std::uint32_t connectionsOf(const sim::CloseConnection& close) const
    {
        const auto peers = close.to ? 1 : members().size() - 1 + m_world.settings().clients;
        return static_cast<std::uint32_t>(peers)
            * (close.direction == trace::Direction::Both ? 2 : 1);
    }

    /// Returns a random rule that applies to the next few matching messages, at most `maximum`.
    sim::AddRule rule(sim::RuleAction action, std::uint32_t maximum, const RecentFlows& traffic)
    {
        sim::Rule rule;
        rule.action = action;
        rule.limit = 1 + static_cast<std::uint32_t>(m_dice.below(maximum));
        if (const auto flow = m_dice.chance(0.6) ? traffic.randomFlow(m_dice) : std::nullopt) {
            rule.message = nameIn(*m_world.protocol().card().message, flow->tag);
            rule.from = flow->from;
            rule.to = flow->to;
            return {rule, {}};
        }
        rule.message = anyMessage();
        if (m_dice.chance(0.6)) {
            rule.from = anyMember();
        }
        if (m_dice.chance(0.6)) {
            rule.to = anyMember();
        }
        return {rule, {}};
    }

    /// Short delays are more likely, because the message should arrive before the run ends.
    Duration longDelay()
    {
        constexpr std::array delays{40ms,  60ms,  80ms,  100ms,  150ms,
                                    200ms, 300ms, 500ms, 1000ms, 2000ms};
        return delays[m_dice.below(delays.size())];
    }

    sim::SetClock clock()
    {
        if (m_dice.chance(0.5)) {
            constexpr std::array skews{-400ms, -100ms, -20ms, 20ms, 100ms, 400ms};
            return {anyMember(), skews[m_dice.below(skews.size())], std::nullopt};
        }
        constexpr std::array rates{0.8, 0.9, 1.1, 1.2};
        return {anyMember(), std::nullopt, rates[m_dice.below(rates.size())]};
    }

    sim::SetDisk disk()
    {
        constexpr std::array latencies{5ms, 20ms, 100ms, 1000ms};
        sim::DiskCondition condition;
        condition.kind = m_dice.chance(0.2) ? sim::DiskKind::Full : sim::DiskKind::Slow;
        condition.latency = latencies[m_dice.below(latencies.size())];
        return {anyMember(), condition};
    }

    sim::SetDisk forgetfulDisk()
    {
        sim::DiskCondition condition;
        condition.kind = sim::DiskKind::Forgetful;
        condition.writes = 1 + static_cast<std::uint32_t>(m_dice.below(5));
        return {anyMember(), condition};
    }

    std::optional<sim::Action> repairedDisk()
    {
        const auto node = anyMember();
        if (m_world.diskOf(node).kind == sim::DiskCondition{}.kind) {
            return std::nullopt;
        }
        return sim::SetDisk{node, {}};
    }

    NodeId anyMember() { return members()[m_dice.below(members().size())].id; }

private:
    [[nodiscard]] const std::vector<node::Member>& members() const
    {
        return m_world.setup()->members;
    }

    /// Returns the name of a random message type between nodes, or sometimes of a reply to clients.
    std::string anyMessage()
    {
        const auto& card = m_world.protocol().card();
        const auto& shape = m_dice.chance(0.15) ? card.reply : card.message;
        return nameIn(*shape, m_dice.below(std::max<std::size_t>(shape->fields.size(), 1)));
    }

    static const std::string& nameIn(const describe::Shape& shape, std::size_t alternative)
    {
        return shape.kind == describe::ShapeKind::Variant ? shape.fields[alternative].name
                                                          : shape.name;
    }

    const sim::Simulation& m_world;
    Dice& m_dice;
};

/// Returns true for a fault of a node's own equipment other than its clock, such as its disk or
/// CPU.
bool isDeviceFaultOf(NodeId node, const faults::actions::FaultLedger::Entry& fault)
{
    return !std::holds_alternative<faults::actions::NodeAction>(fault.act)
        && !std::holds_alternative<faults::actions::SetClock>(fault.act)
        && std::ranges::any_of(fault.held, [node](const faults::actions::FaultResource& each) {
               return each.node == node && !each.peer;
           });
}

} // namespace

SwarmProfile ActPicker::randomProfile(Dice& dice) const
{
    SwarmProfile swarm;
    swarm.usesTrigger = dice.chance(0.5);
    for (auto* chance : {&swarm.aimedCrash, &swarm.extraIsolationChance, &swarm.aimedRequest}) {
        *chance = dice.chance(0.6) ? 0 : 0.7;
    }
    std::array<bool, weights.size()> used{};
    for (std::size_t i = 0; i < weights.size(); ++i) {
        const auto kind = weights[i].kind;
        if (kind >= Kind::Narrow && kind <= Kind::Restore) {
            // Draw no random number here, so that searches without these faults keep the same runs.
            used[i] = true;
            continue;
        }
        const bool always = kind == Kind::Request || kind >= Kind::Restart;
        // Most runs with aimed faults save their budget for those faults, and do not heal their
        // cuts.
        const bool rare = swarm.usesTrigger && (kind == Kind::Heal || !always);
        used[i] = rare ? dice.chance(0.15) : always || dice.chance(0.6);
    }
    used.front() = !swarm.usesTrigger || dice.chance(0.5); // enables untargeted requests
    const double variety = dice.chance(0.5) ? 0.5 : 0.15;
    for (std::size_t kind = 0; kind < m_requests.size(); ++kind) {
        if (dice.chance(variety)) {
            swarm.requests.push_back(kind);
        }
    }
    if (swarm.requests.empty() && m_requests.size() > 0) {
        swarm.requests.push_back(dice.below(m_requests.size()));
    }
    constexpr std::array gaps{5ms, 20ms, 60ms, 150ms};
    swarm.gap = gaps[dice.below(gaps.size())];
    used.front() = used.front() && !swarm.requests.empty();
    const bool reboots = dice.chance(0.4); // Crashed nodes restart quickly.
    swarm.weights.reserve(weights.size());
    for (std::size_t i = 0; i < weights.size(); ++i) {
        const auto hurry = reboots && weights[i].kind == Kind::Restart ? 6U : 1U;
        swarm.weights.push_back(used[i] ? weights[i].weight * hurry : 0);
    }
    return swarm;
}

std::optional<sim::Action> ActPicker::pick(const sim::Simulation& world, const RecentFlows& traffic,
                                           const SwarmProfile& swarm, FaultBudget& left,
                                           Dice& dice) const
{
    const auto& chosen = chooseKind(swarm, left, dice);
    ActFactory make(world, dice);
    std::optional<sim::Action> action;
    std::uint32_t cost = 1;
    const auto rule = [&](sim::RuleAction how, Duration delay) {
        auto added = make.rule(how, left.*chosen.amount, traffic);
        added.rule.delay = delay;
        cost = added.rule.limit;
        action = std::move(added);
    };
    switch (chosen.kind) {
    case Kind::Request:
        return requestTo(dice.chance(0.4) ? make.anyMember() : NodeId{}, world, swarm, left, dice);
    case Kind::Crash:
        action = make.forAnyMember<sim::Crash, Life::Up, Life::Paused>();
        break;
    case Kind::Restart:
        action = make.forAnyMember<sim::Restart, Life::Crashed>();
        break;
    case Kind::Start:
        action = make.forAnyMember<sim::StartNode, Life::NotStarted>();
        break;
    case Kind::Pause:
        action = make.forAnyMember<sim::Pause, Life::Up>();
        break;
    case Kind::Resume:
        action = make.forAnyMember<sim::Resume, Life::Paused>();
        break;
    case Kind::Cut:
        action = make.cut();
        break;
    case Kind::Heal:
        action = sim::HealAll{};
        break;
    case Kind::Lose:
        rule(sim::RuleAction::Drop, {});
        break;
    case Kind::Double:
        rule(sim::RuleAction::Duplicate, {});
        break;
    case Kind::Delay:
        rule(sim::RuleAction::Delay, make.longDelay());
        break;
    case Kind::Reorder:
        rule(sim::RuleAction::Delay, (1 + dice.below(30)) * 1ms);
        break;
    case Kind::Disk:
        action = make.disk();
        break;
    case Kind::Forget:
        action = make.forgetfulDisk();
        break;
    case Kind::Narrow:
        action = make.narrowLink();
        break;
    case Kind::Close:
        if (const auto close = make.close(left.closed)) {
            cost = make.connectionsOf(*close);
            action = *close;
        }
        break;
    case Kind::Replace:
        action = make.forAnyMember<sim::ReplaceDisk, Life::Up, Life::Paused, Life::Crashed>();
        break;
    case Kind::Save:
        cost = 0;
        action = make.forAnyMember<sim::SaveDisk, Life::Up, Life::Paused, Life::Crashed>();
        break;
    case Kind::Restore:
        action = sim::RestoreDisk{make.anyMember()};
        break;
    case Kind::RepairDisk:
        action = make.repairedDisk();
        break;
    case Kind::Clock:
        action = make.clock();
        break;
    }
    if (!action || world.whyNot(*action)) {
        return std::nullopt;
    }
    if (chosen.amount != nullptr) {
        left.*chosen.amount -= std::min(cost, left.*chosen.amount);
    }
    return action;
}

std::optional<sim::Action> ActPicker::requestTo(NodeId node, const sim::Simulation& world,
                                                const SwarmProfile& swarm, FaultBudget& left,
                                                Dice& dice) const
{
    const auto clients = world.settings().clients;
    if (left.requests == 0 || swarm.requests.empty() || clients == 0) {
        return std::nullopt;
    }
    const auto kind = swarm.requests[dice.below(swarm.requests.size())];
    const sim::Request request{clientId(static_cast<std::uint32_t>(dice.below(clients)) + 1),
                               m_requests.body(kind, left.requests, dice), node};
    if (!request.body || world.whyNot(request)) {
        return std::nullopt;
    }
    --left.requests;
    return request;
}

std::optional<sim::Action> ActPicker::faultAt(NodeId node, const sim::Simulation& world,
                                              const SwarmProfile& swarm, FaultBudget& left,
                                              Dice& dice)
{
    if (left.cuts > 0 && (left.crashes == 0 || !dice.chance(swarm.aimedCrash))) {
        --left.cuts;
        sim::Partition partition{{{node}}};
        if (const auto other = ActFactory(world, dice).anyMember();
            other != node && dice.chance(swarm.extraIsolationChance)) {
            partition.groups.front().push_back(other);
        }
        return withOtherSide(std::move(partition), world);
    }
    if (left.crashes == 0) {
        return std::nullopt;
    }
    --left.crashes;
    return sim::Crash{node};
}

std::vector<faults::actions::Act> repairsFor(const sim::Simulation& world, RepairPolicy which)
{
    std::vector<faults::actions::Act> repairs;
    if (which == RepairPolicy::None) {
        return repairs;
    }
    const auto& ledger = world.activeFaults().ledger();
    const auto addIfNeeded = [&](const sim::Action& action) {
        if (!world.whyNot(action) && session::hasEffect(action, world)) {
            repairs.push_back(sim::toAct(action, ledger.layout().names));
        }
    };
    // Repair all links with a single act, which keeps the resulting scenario short.
    addIfNeeded(sim::HealAll{});
    addIfNeeded(sim::ResetNetwork{});
    addIfNeeded(sim::ClearRules{});
    for (const auto& member : world.setup()->members) {
        for (const auto& fault : ledger.active()) {
            if (!isDeviceFaultOf(member.id, *fault)) {
                continue;
            }
            if (auto repair = repairOf(fault->act).value();
                std::ranges::count(repairs, repair) == 0) {
                repairs.push_back(std::move(repair));
            }
        }
        // A clock keeps its skew, because correcting the skew would make the clock jump.
        if (world.conditionOf(member.id).clockRate != 1) {
            addIfNeeded(sim::SetClock{member.id, std::nullopt, 1.0});
        }
        // Check the node's state instead of the ledger, because a full disk crashes a node without
        // an act.
        const auto life = world.lifeOf(member.id);
        if (life == Life::Paused) {
            addIfNeeded(sim::Resume{member.id});
        } else if (life == Life::Crashed && which == RepairPolicy::All) {
            addIfNeeded(sim::Restart{member.id});
        }
    }
    return repairs;
}

} // namespace lightcone::search::find
