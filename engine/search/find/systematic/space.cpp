#include "engine/search/find/systematic/space.h"

#include "engine/search/find/systematic/added_faults.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace lightcone::search::find {

namespace {

using namespace std::chrono_literals;

/// Converts an action for the systematic search. Returns nullopt unless the action affects only one
/// site (a node or a client) or only the cut links.
std::optional<SpaceAct> spaceActOf(const sim::Action& action, const sim::Simulation& world)
{
    if (std::holds_alternative<sim::ReplaceDisk>(action)
        || std::holds_alternative<sim::SaveDisk>(action)
        || std::holds_alternative<sim::RestoreDisk>(action)) {
        return std::nullopt; // After these actions, the node depends on its peers' states.
    }
    const auto everyone = world.membersAndClients();
    const auto members = world.sights().size();
    const faults::network::Endpoints ends{std::span(everyone).first(members),
                                          std::span(everyone).subspan(members)};
    const auto placeOf = [&](NodeId id) {
        return static_cast<sim::Slot>(std::ranges::find(everyone, id) - everyone.begin());
    };
    SpaceAct act{action};
    std::optional<std::vector<faults::network::LinkCut>> links;
    std::visit(
        [&]<class Kind>(const Kind& each) {
            if constexpr (requires { faults::network::linksOf(each, ends); }) {
                links = faults::network::linksOf(each, ends);
            } else if constexpr (requires { each.node; }) {
                act.slot = placeOf(each.node);
            } else if constexpr (std::same_as<Kind, sim::Request>) {
                act.slot = placeOf(each.client);
            }
        },
        action);
    if (!links) {
        return act.slot ? std::optional(act) : std::nullopt;
    }
    act.cuts.resize(everyone.size());
    act.heals.resize(everyone.size());
    for (const auto& link : *links) {
        auto& changed = link.cut ? act.cuts : act.heals;
        changed[placeOf(link.from)] |= SlotMask{1} << placeOf(link.to);
        if (link.direction == trace::Direction::Both) {
            changed[placeOf(link.to)] |= SlotMask{1} << placeOf(link.from);
        }
    }
    return act;
}

void offer(StateSpace& space, const sim::Action& action, std::uint32_t FaultBudget::* cost)
{
    if (cost == nullptr || space.context.budget.*cost > 0) {
        space.offered.push_back(spaceActOf(action, space.start.world).value());
        space.offered.back().cost = cost;
    }
}

void offerFaults(StateSpace& space, const node::Member& member)
{
    const auto id = member.id;
    offer(space, sim::Crash{id}, &FaultBudget::crashes);
    offer(space, sim::Restart{id}, &FaultBudget::restarts);
    offer(space, sim::Pause{id}, &FaultBudget::pauses);
    if (space.context.budget.pauses > 0) {
        offer(space, sim::Resume{id}, nullptr);
    }
    if (member.spare) {
        offer(space, sim::StartNode{id}, nullptr);
    }
    for (const auto skew : {-400ms, 400ms}) {
        offer(space, sim::SetClock{id, skew, std::nullopt}, &FaultBudget::clocks);
    }
    sim::DiskCondition disk;
    disk.kind = sim::DiskKind::Full;
    offer(space, sim::SetDisk{id, disk}, &FaultBudget::disks);
    disk.kind = sim::DiskKind::Slow;
    disk.latency = 1s;
    offer(space, sim::SetDisk{id, disk}, &FaultBudget::disks);
    disk = {};
    disk.kind = sim::DiskKind::Forgetful;
    disk.writes = 1;
    offer(space, sim::SetDisk{id, disk}, &FaultBudget::forgetful);
}

/// Offers each partition that has one or two members on its smaller side.
void offerCuts(StateSpace& space, const std::vector<node::Member>& members)
{
    for (std::size_t first = 0; first < members.size(); ++first) {
        for (auto second = first; second < members.size(); ++second) {
            sim::Partition partition;
            partition.groups.resize(2);
            for (std::size_t i = 0; i < members.size(); ++i) {
                partition.groups[i == first || i == second ? 0 : 1].push_back(members[i].id);
            }
            if (partition.groups[0].size() <= partition.groups[1].size()) {
                offer(space, partition, &FaultBudget::cuts);
            }
        }
    }
    if (space.context.budget.cuts > 0) {
        offer(space, sim::HealAll{}, nullptr);
    }
}

/// Offers two requests of each kind to each client.
void offerRequests(StateSpace& space)
{
    const auto& requests = space.context.picker.requests();
    Dice dice(space.context.plan->settings.seed);
    for (std::size_t kind = 0; kind < requests.size(); ++kind) {
        for (const auto number : {1U, 2U}) {
            const auto body = requests.body(kind, number, dice);
            for (const auto client :
                 body ? space.start.world.clients().ids() : std::vector<NodeId>{}) {
                offer(space, sim::Request{client, body}, &FaultBudget::requests);
            }
        }
    }
}

/// Returns the feature of the simulation that only the random search supports; empty if there is
/// none.
std::string needOfChance(const sim::Simulation& world)
{
    const auto places = world.membersAndClients().size();
    if (places > maxSlots) {
        return fmt::format("more than {} nodes and clients", maxSlots);
    }
    const auto ends = world.membersAndClients();
    for (sim::Slot link = 0; link < places * places; ++link) {
        if (world.network().model(ends[link / places], ends[link % places]).duplicate > 0) {
            return "a network that duplicates messages at random";
        }
        if (world.network().hasBandwidthLimit(ends[link / places], ends[link % places])) {
            return "a link with a bandwidth limit";
        }
    }
    for (const auto& member : world.setup()->members) {
        if (world.settings().hasLimits()
            || world.cpuOf(member.id) != faults::network::CpuCondition{}) {
            return "a node with resource limits";
        }
        if (world.isRejoining(member.id)) {
            return "a replaced node that has not caught up";
        }
    }
    if (world.recovery().backups() != nullptr) {
        return "a saved disk";
    }
    if (!world.network().rules().empty()) {
        return "a message rule";
    }
    return world.hasLoad() ? "a running load" : "";
}

Error onlyRandom(const std::string& what)
{
    return fail("only the random search can handle " + what);
}

} // namespace

Result<StateSpace> spaceOf(const SearchContext& context, const SearchGoal& goal)
{
    if (context.within != Duration::zero()) {
        return onlyRandom("a query about recovery");
    }
    if (context.question && context.question->usesEvents()) {
        return onlyRandom("a query about events: expected one about the nodes' states");
    }
    if (context.budget.narrow > 0 || context.budget.closed > 0) {
        return onlyRandom("bandwidth limits and closed connections");
    }
    if (context.budget.replaced > 0) {
        return onlyRandom("replaced disks");
    }
    if (context.budget.restored > 0) {
        return onlyRandom("restored disks");
    }
    if (context.anomaly != Anomaly::None) {
        return onlyRandom("a query about responses to clients");
    }
    const std::unordered_set<std::uint64_t> none;
    RandomWalk walk(
        context,
        RunSnapshot(context,
                    std::make_shared<const SeedSetup>(context, context.plan->settings.seed)),
        Dice(), none);
    // Run at least 1 us, because the members boot at time 0.
    auto early = walk.runUntil(std::max(context.from, Instant(1us)));
    StateSpace space{context, goal, walk.snapshot(), std::move(early)};
    if (space.earlyFailure) {
        return space;
    }
    const auto& world = space.start.world;
    if (const auto need = needOfChance(world); !need.empty()) {
        return onlyRandom(need);
    }
    for (const auto& [own, action] : walk.remainingActs()) {
        auto act = spaceActOf(action, world);
        if (!act) {
            return onlyRandom(fmt::format("'{}' at {}", own.text, toText(own.at)));
        }
        act->at = own.at;
        space.scenarioActs.push_back(std::move(*act));
        if (isRepair(space.scenarioActs.back())) {
            space.actsUpToLastRepair = space.scenarioActs.size();
        }
    }
    for (const auto& member : world.setup()->members) {
        offerFaults(space, member);
    }
    offerCuts(space, world.setup()->members);
    offerRequests(space);
    return space;
}

} // namespace lightcone::search::find
