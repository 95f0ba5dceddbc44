#include "engine/search/find/random/scenario_faults.h"

#include <algorithm>
#include <string>
#include <variant>

namespace lightcone::search::find {
namespace {

using faults::actions::FaultLedger;

/// Applies a repair, and returns the starts of the faults that it has ended completely or in part.
std::vector<EventId> applyRepair(FaultLedger& ledger, const faults::actions::Act& repair)
{
    const auto before = ledger.active();
    ledger.apply(repair, {});
    std::vector<EventId> changed;
    for (const auto& fault : before) {
        const auto* after = ledger.find(fault->start);
        if (after == nullptr || after->held != fault->held) {
            changed.push_back(fault->start);
        }
    }
    return changed;
}

/// Returns the action that ends only this active fault, if there is one.
std::optional<faults::actions::Act> endingOfFault(const FaultLedger::Entry& fault,
                                                  const FaultLedger& all)
{
    const auto isRule = [](const faults::actions::Act& act) {
        return std::holds_alternative<faults::actions::AddRule>(act);
    };
    if (!isRule(fault.act)) {
        return all.endingOf(fault.act, fault.start);
    }
    // A rule need not have a name, so use its number among the active rules.
    return faults::actions::RemoveRule{
        std::to_string(std::ranges::count_if(all.active(), [&](const auto& each) {
            return isRule(each->act) && each->start <= fault.start;
        }))};
}

} // namespace

void ScenarioFaults::recordStart(const FaultLedger& all, EventId before)
{
    if (!all.active().empty() && all.active().back()->start > before) {
        m_own.apply(all.active().back()->act, all.active().back()->start);
    }
}

bool ScenarioFaults::repair(const faults::actions::Act& repair, const FaultLedger& all,
                            const std::function<bool()>& asWritten, const Performer& perform)
{
    auto meant = applyRepair(m_own, repair);
    std::erase_if(meant, [&](EventId start) { return all.find(start) == nullptr; });
    if (auto trial = all; applyRepair(trial, repair) == meant) {
        return asWritten();
    }
    // Each action changes `all`, so a fault's repairs are chosen after those of the fault before.
    return std::ranges::any_of(meant, [&](EventId start) {
        const auto* fault = all.find(start);
        return fault != nullptr && std::ranges::any_of(narrowRepairsOf(*fault, all), perform);
    });
}

/// Returns the actions that free what the scenario no longer holds of this fault. A repair such as
/// `heal n1 n2` ends only a part of `isolate n1`; those links are then repaired one by one.
std::vector<faults::actions::Act> ScenarioFaults::narrowRepairsOf(const FaultLedger::Entry& fault,
                                                                  const FaultLedger& all) const
{
    using faults::actions::Verb;
    std::vector<faults::actions::Act> repairs;
    const auto* rest = m_own.find(fault.start);
    if (rest == nullptr) {
        if (auto ending = endingOfFault(fault, all)) {
            repairs.push_back(std::move(*ending));
        }
        return repairs;
    }
    const auto named = [&](NodeId node) {
        return faults::actions::NodeReference{{all.layout().names.name(node)}};
    };
    for (const auto& link : fault.held) {
        const bool isShared = std::ranges::any_of(all.active(), [&](const auto& other) {
            return other->holds(link) && m_own.find(other->start) == nullptr;
        });
        if (!link.peer || rest->holds(link) || isShared) {
            continue;
        }
        if (link.repair == Verb::Heal) {
            repairs.emplace_back(
                faults::actions::LinkAction{Verb::Heal, named(link.node), named(link.peer), true});
        } else {
            repairs.emplace_back(
                faults::actions::ConfigureLink{named(link.node), named(link.peer), true});
        }
    }
    return repairs;
}

} // namespace lightcone::search::find
