#include "engine/sim/active_faults.h"

#include "engine/faults/actions/repair.h"
#include "engine/faults/actions/verbs.h"
#include "engine/sim/lines.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>

namespace lightcone::sim {
namespace {

/// False for action types that neither start nor end a lasting fault. They bypass the ledger,
/// because searches perform millions of such actions.
template <class T>
constexpr bool concernsLedger = !(
    std::is_same_v<T, Request> || std::is_same_v<T, Load> || std::is_same_v<T, StopLoad>
    || std::is_same_v<T, Annotation> || requires(T action) { action.message; }
    || requires(T action) { action.when; });

/// Returns one action per link. The two directions of a link share one action if they have the same
/// value.
template <class Value, class MakeAction>
std::vector<Action> actionsForLinks(const std::map<std::pair<NodeId, NodeId>, Value>& links,
                                    MakeAction makeAction)
{
    std::vector<Action> actions;
    for (const auto& [link, value] : links) {
        const auto back = links.find({link.second, link.first});
        const bool isMutual = back != links.end() && back->second == value;
        if (!isMutual || link.first <= link.second) { // Equal ends stand for the whole network.
            actions.push_back(
                makeAction(link.first, link.second,
                           isMutual ? trace::Direction::Both : trace::Direction::OneWay, value));
        }
    }
    return actions;
}

} // namespace

void ActiveFaults::record(const Action& action, EventId act, Instant now)
{
    if (!std::visit([]<class T>(const T&) { return concernsLedger<T>; }, action)) {
        return;
    }
    const auto named = toAct(action, m_ledger.layout().names);
    if (const auto ended = m_ledger.apply(named, act); !ended.empty()) {
        std::erase_if(m_injected, [&](const auto& each) {
            return std::ranges::binary_search(ended, each->start);
        });
    }
    if (faults::actions::cardOf(verbOf(named)).inverse != faults::actions::Verb::Other) {
        m_newest = std::make_shared<const InjectedFault>(InjectedFault{act, now, action});
        if (m_ledger.find(act) != nullptr) {
            m_injected.push_back(m_newest);
        }
    }
}

const ActiveFaults::Entry* ActiveFaults::find(const EndFault& end) const
{
    return m_ledger.find(std::get<faults::actions::EndFault>(toAct(end, m_ledger.layout().names)));
}

const ActiveFaults::InjectedFault& ActiveFaults::injectionOf(const Entry& entry) const
{
    return **std::ranges::lower_bound(m_injected, entry.start, {},
                                      [](const auto& each) { return each->start; });
}

std::optional<std::string> ActiveFaults::whyNot(const Action& action,
                                                const ActionCheck& check) const
{
    const auto* end = std::get_if<EndFault>(&action);
    if (end == nullptr) {
        return check(action);
    }
    if (find(*end) != nullptr) {
        return overlaps(*end) ? std::nullopt : check(end->target->repair);
    }
    const auto line = toLine(end->target->fault, m_ledger.layout().names, {});
    return end->number == 1
        ? fmt::format("the fault '{}' is not active", line)
        : fmt::format("fewer than {} faults '{}' are active", end->number, line);
}

std::vector<Action> ActiveFaults::apply(const Action& action, EventId act, Instant now)
{
    const auto* end = std::get_if<EndFault>(&action);
    auto parts = end != nullptr ? partsOf(*end, now) : std::vector{action};
    record(action, act, now);
    return parts;
}

bool ActiveFaults::overlaps(const EndFault& end) const
{
    const auto& own = *find(end);
    return std::holds_alternative<faults::actions::EndFault>(
        m_ledger.endingOf(own.act, own.start).value());
}

const ActiveFaults::Entry* ActiveFaults::newestOtherHolder(const Resource& resource,
                                                           const Entry& ended) const
{
    const auto& active = m_ledger.active();
    const auto found = std::find_if(active.rbegin(), active.rend(), [&](const auto& each) {
        return each.get() != &ended && each->holds(resource);
    });
    return found != active.rend() ? found->get() : nullptr;
}

/// Returns the link settings that remain when the fault `ended` is removed. Returns nullopt if
/// nothing changes, because newer faults override all settings of the ended fault.
std::optional<LinkChange> ActiveFaults::remainingChange(const Resource& resource,
                                                        const Entry& ended) const
{
    const auto& active = m_ledger.active();
    LinkChange others;
    for (auto each = active.rbegin(); each != active.rend(); ++each) {
        const auto& entry = **each;
        if (&entry != &ended && entry.holds(resource)) {
            others = others.mergedOver(entry.change);
            if (entry.start > ended.start && others.mergedOver(ended.change) == others) {
                return std::nullopt;
            }
        }
    }
    return others;
}

/// Returns the actions that remove the link settings of the fault `ended`. Each link gets a single
/// action, because resetting a slow link before reconfiguring it would drain its queue.
std::vector<Action> ActiveFaults::linkSettingsWithout(const Entry& ended) const
{
    std::map<std::pair<NodeId, NodeId>, LinkChange> links;
    for (const auto& resource : ended.held) {
        if (const auto change = remainingChange(resource, ended)) {
            links[{resource.node, resource.peer}] = *change;
        }
    }
    return actionsForLinks(
        links,
        [](NodeId from, NodeId to, trace::Direction direction, const LinkChange& change) -> Action {
            if (!from) {
                return ChangeNetwork{change, true};
            }
            if (change.empty()) {
                return ResetLink{from, to, direction};
            }
            return ChangeLink{from, to, direction, change, true};
        });
}

std::vector<Action> ActiveFaults::healsOf(const Entry& ended) const
{
    std::map<std::pair<NodeId, NodeId>, bool> links;
    for (const auto& resource : ended.held) {
        if (newestOtherHolder(resource, ended) == nullptr) {
            links[{resource.node, resource.peer}] = true;
        }
    }
    return actionsForLinks(links,
                           [](NodeId from, NodeId to, trace::Direction direction, bool) -> Action {
                               return Heal{from, to, direction};
                           });
}

/// Returns the clock setting without the fault `ended`. Replays the node's other clock faults at
/// their original times, so that the clock keeps the offset that their drift has accumulated.
SetClock ActiveFaults::clockWithout(const Entry& ended, Instant now) const
{
    const auto node = ended.held.front().node;
    DriftingClock clock;
    for (const auto& entry : m_ledger.active()) {
        const auto holds = [&](std::uint64_t part) {
            return entry.get() != &ended
                && entry->holds({faults::actions::Verb::ResetClock, node, {}, part});
        };
        if (holds(Resource::skew) || holds(Resource::drift)) {
            const auto& injected = injectionOf(*entry);
            const auto& set = std::get<SetClock>(injected.action);
            const auto before = clock.condition(injected.at);
            clock.set(injected.at,
                      {holds(Resource::skew) ? set.offset.value_or(before.offset) : before.offset,
                       holds(Resource::drift) ? set.rate.value_or(before.rate) : before.rate});
        }
    }
    const auto [offset, rate] = clock.condition(now);
    return {node, offset, rate};
}

std::vector<Action> ActiveFaults::partsOf(const EndFault& end, Instant now) const
{
    using faults::actions::Verb;
    if (!overlaps(end)) {
        return {end.target->repair};
    }
    const auto& ended = *find(end);
    std::vector<Action> parts;
    switch (const auto repair = ended.held.front().repair) {
    case Verb::Heal:
        return healsOf(ended);
    case Verb::ResetLink:
    case Verb::ResetNetwork:
        return linkSettingsWithout(ended);
    case Verb::ResetClock:
        return {clockWithout(ended, now)};
    case Verb::RemoveRule: {
        const auto number = std::ranges::count_if(m_ledger.active(), [&](const auto& each) {
            return each->start <= ended.start && each->held.front().repair == repair;
        });
        return {RemoveRule{std::to_string(number)}};
    }
    case Verb::Restart:
    case Verb::Resume:
        for (const auto& resource : ended.held) {
            if (newestOtherHolder(resource, ended) == nullptr) {
                parts.push_back(repair == Verb::Restart ? Action(Restart{resource.node})
                                                        : Action(Resume{resource.node}));
            }
        }
        return parts;
    default:
        // The newest fault determines a node's disk, CPU or other condition. So if the ended fault
        // was the newest, apply the previous fault again.
        if (const auto* other = newestOtherHolder(ended.held.front(), ended);
            other != nullptr && other->start < ended.start) {
            parts.push_back(injectionOf(*other).action);
        }
        return parts;
    }
}

} // namespace lightcone::sim
