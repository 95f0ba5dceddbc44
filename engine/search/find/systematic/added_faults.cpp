#include "engine/search/find/systematic/added_faults.h"

#include <algorithm>
#include <variant>

namespace lightcone::search::find {
namespace {

/// The effect of an action on one kind of fault at its site.
struct SiteFaultChange
{
    SlotMask kind = 0; ///< one bit of SearchState::addedAtSites; 0 if the action changes no fault
    bool ends = false;
};

SiteFaultChange siteFaultChangeOf(const sim::Action& action)
{
    constexpr SlotMask crash = 1;
    constexpr SlotMask pause = 2;
    constexpr SlotMask disk = 4;
    constexpr SlotMask skew = 8;
    if (const auto* set = std::get_if<sim::SetDisk>(&action)) {
        return {disk, set->condition.kind == sim::DiskKind::Healthy};
    }
    if (const auto* set = std::get_if<sim::SetClock>(&action); set != nullptr && set->offset) {
        return {skew, *set->offset == Duration::zero()};
    }
    if (std::holds_alternative<sim::Crash>(action)
        || std::holds_alternative<sim::Restart>(action)) {
        return {crash, std::holds_alternative<sim::Restart>(action)};
    }
    if (std::holds_alternative<sim::Pause>(action) || std::holds_alternative<sim::Resume>(action)) {
        return {pause, std::holds_alternative<sim::Resume>(action)};
    }
    return {};
}

} // namespace

bool isRepair(const SpaceAct& act)
{
    return act.slot ? siteFaultChangeOf(act.action).ends : isBlank(act.cuts);
}

void recordFaultOwners(SearchState& state, const SpaceAct& act, bool isAdded)
{
    auto& added = act.slot ? state.addedAtSites : state.addedCuts;
    added.resize(state.sites.size());
    if (act.slot) {
        // A site has one fault of each kind, so the scenario's fault replaces an added one.
        const auto change = siteFaultChangeOf(act.action);
        added[*act.slot] &= ~change.kind;
        added[*act.slot] |= isAdded && !change.ends ? change.kind : 0;
    }
    for (std::size_t from = 0; from < act.cuts.size(); ++from) {
        added[from] = (added[from] & ~act.heals[from]) | (isAdded ? act.cuts[from] : 0);
    }
    if (isBlank(added)) {
        added.clear();
    }
}

std::optional<SpaceAct> narrowedAct(const SearchState& state, const SpaceAct& act)
{
    if (!isRepair(act) || (act.slot ? state.addedAtSites : state.addedCuts).empty()) {
        return std::nullopt;
    }
    if (act.slot) {
        if ((state.addedAtSites[*act.slot] & siteFaultChangeOf(act.action).kind) == 0) {
            return std::nullopt;
        }
        // The search changes no clock's rate, so that part of a repair remains.
        const auto* clock = std::get_if<sim::SetClock>(&act.action);
        return clock != nullptr && clock->rate
            ? SpaceAct{sim::SetClock{clock->node, std::nullopt, clock->rate}, act.slot}
            : SpaceAct{};
    }
    auto narrowed = act;
    for (std::size_t from = 0; from < act.heals.size(); ++from) {
        narrowed.heals[from] &= ~state.addedCuts[from];
    }
    return narrowed.heals != act.heals ? std::optional(narrowed) : std::nullopt;
}

} // namespace lightcone::search::find
