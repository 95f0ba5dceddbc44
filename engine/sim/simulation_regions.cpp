#include "engine/faults/actions/verbs.h"
#include "engine/sim/simulation_acts.h"

#include <algorithm>
#include <fmt/format.h>

/// The part of Simulation that applies an action to a whole region.
namespace lightcone::sim {
namespace {

std::optional<Action> partForMember(faults::actions::Verb verb, NodeId node)
{
    switch (verb) {
    case faults::actions::Verb::Crash:
        return Crash{node};
    case faults::actions::Verb::Restart:
        return Restart{node};
    case faults::actions::Verb::Pause:
        return Pause{node};
    case faults::actions::Verb::Resume:
        return Resume{node};
    default:
        return std::nullopt;
    }
}

void addPartsForLinks(const RegionAction& act, NodeId from, const trace::Region& other,
                      std::vector<Action>& parts)
{
    for (const auto to : other.nodes) {
        if (!isClient(from) || !isClient(to)) {
            parts.push_back(act.verb == faults::actions::Verb::Heal
                                ? Action(Heal{from, to, act.direction})
                                : Cut{from, to, act.direction});
        }
    }
}

} // namespace

std::vector<Action> Simulation::expandRegionAction(const RegionAction& act) const
{
    std::vector<Action> parts;
    const auto* region = findRegion(m_config->regions, act.region);
    for (const auto node : region != nullptr ? region->nodes : std::vector<NodeId>()) {
        if (auto part = partForMember(act.verb, node)) {
            parts.push_back(std::move(*part));
            continue;
        }
        for (const auto& other : m_config->regions) {
            if (&other != region && (act.other.empty() || act.other == other.name)) {
                addPartsForLinks(act, node, other, parts);
            }
        }
    }
    std::erase_if(parts, [this](const Action& part) { return whyNot(part).has_value(); });
    return parts;
}

bool Simulation::isRestartingRegion() const
{
    return !m_config->regions.empty()
        && std::ranges::any_of(m_machines, [this](const Machine& each) {
               return each.bootCause && !isRejoining(each.id);
           });
}

Simulation::ActionValidator::Reason
Simulation::ActionValidator::operator()(const RegionAction& act) const
{
    return simulation.expandRegionAction(act).empty()
        ? Reason(fmt::format("{} has nothing to {}", act.region,
                             faults::actions::cardOf(act.verb).word))
        : std::nullopt;
}

void Simulation::ActionHandler::operator()(const RegionAction& whole) const
{
    applyParts(simulation.expandRegionAction(whole));
}

void Simulation::ActionHandler::applyParts(const std::vector<Action>& parts) const
{
    for (const auto& part : parts) {
        const auto* restart = std::get_if<Restart>(&part);
        if (restart == nullptr || simulation.isRejoining(restart->node)) {
            std::visit(*this, part);
            continue;
        }
        // Schedule each boot as a separate step, so that the invariants are checked after each
        // boot.
        const auto place = simulation.slotOf(restart->node);
        simulation.m_machines[place].bootCause = act;
        simulation.m_eventQueue.push(
            {simulation.m_instant, simulation.nextOrder(), place, EntryKind::Boot});
    }
}

} // namespace lightcone::sim
