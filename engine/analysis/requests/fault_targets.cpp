#include "engine/analysis/requests/fault_targets.h"

#include "engine/analysis/requests/fault_effects.h"
#include "engine/faults/actions/references.h"

#include <algorithm>
#include <map>

namespace lightcone::analysis::requests {
namespace {

using faults::actions::NodeReference;

std::span<const describe::EnumeratorShape> laneRolesOf(const trace::RunInfo& about)
{
    const auto& state = about.card.state;
    const auto field = state ? state->fieldWith(describe::Facet::Role) : std::nullopt;
    if (!field || !state->fields[*field].shape) {
        return {};
    }
    return state->fields[*field].shape->enumerators;
}

/// Returns the running member that has the role just before the event. If there are several,
/// returns the first with the highest epoch.
NodeId memberWithRoleBefore(const trace::Trace& trace, const std::string& role, EventId id)
{
    const auto& members = trace.about().members;
    const auto& lanes = trace.lanes();
    std::map<NodeId, trace::LaneChange> latest;
    for (auto i = lanes.firstIndexAfter(EventId(id.value - 1));
         i > 0 && latest.size() < members.size(); --i) {
        latest.emplace(lanes[i - 1].node, lanes[i - 1]);
    }
    const auto roles = laneRolesOf(trace.about());
    const trace::LaneChange* best = nullptr;
    for (const auto& member : members) {
        const auto& lane = latest[member.id];
        const bool hasRole =
            member.role == role || (lane.role < roles.size() && roles[lane.role].name == role);
        if (hasRole && lane.life == trace::Life::Up
            && (best == nullptr || lane.epoch > best->epoch)) {
            best = &lane;
        }
    }
    return best != nullptr ? best->node : NodeId{};
}

} // namespace

FaultTargets::FaultTargets(const trace::Trace& trace)
    : m_trace(&trace)
    , m_ledger(trace.about())
{
}

bool FaultTargets::isName(const NodeReference& who) const
{
    const auto& about = m_trace->about();
    return !who.query
        && (about.names().find(who.source.text)
            || findRegion(about.regions, who.source.text) != nullptr);
}

bool FaultTargets::isRole(const NodeReference& who) const
{
    const auto& about = m_trace->about();
    const auto& word = who.source.text;
    return !who.query
        && (std::ranges::contains(laneRolesOf(about), word, &describe::EnumeratorShape::name)
            || std::ranges::contains(about.members, word, &node::Member::role));
}

bool FaultTargets::hasOnlyNames(Act act) const
{
    return std::ranges::all_of(referencesIn(act), [this](const auto* who) { return isName(*who); });
}

std::vector<NodeId> FaultTargets::membersOf(Act act) const
{
    const auto& about = m_trace->about();
    std::vector<NodeId> members;
    const auto add = [&members](NodeId node) {
        if (node && !isClient(node) && !std::ranges::contains(members, node)) {
            members.push_back(node);
        }
    };
    for (const auto* who : referencesIn(act)) {
        if (who->query) {
            continue;
        }
        if (const auto* region = findRegion(about.regions, who->source.text)) {
            std::ranges::for_each(region->nodes, add);
        } else {
            add(about.names().find(who->source.text).value_or(NodeId{}));
        }
    }
    return members;
}

FaultTargets::Act FaultTargets::withTargets(Act act, NodeId first, NodeId second) const
{
    if (std::holds_alternative<faults::actions::Partition>(act)) {
        return act;
    }
    const auto ends = referencesIn(act);
    for (std::size_t i = 0; i < ends.size(); ++i) {
        const auto node = i == 0 ? first : second;
        if (node && !isName(*ends[i])) {
            *ends[i] = referenceTo(node, m_trace->about());
        }
    }
    return act;
}

FaultTargets::Act FaultTargets::withRolesResolved(Act act, EventId id) const
{
    for (auto* who : referencesIn(act)) {
        if (isName(*who) || !isRole(*who)) {
            continue;
        }
        if (const auto node = memberWithRoleBefore(*m_trace, who->source.text, id)) {
            *who = referenceTo(node, m_trace->about());
        }
    }
    return act;
}

std::vector<std::vector<NodeId>> FaultTargets::sidesOf(const IsCut& isCut) const
{
    std::vector<std::vector<NodeId>> sides;
    for (const auto member : m_ledger.layout().members) {
        const auto side = std::ranges::find_if(
            sides, [&](const auto& each) { return !isCut({each.front(), member}); });
        (side != sides.end() ? *side : sides.emplace_back()).push_back(member);
    }
    return sides;
}

/// Replaces the roles and queries of a partition by the members on each side. Sides of equal size
/// may end up swapped, which is harmless because the same links are cut.
FaultTargets::Act FaultTargets::withSidesResolved(faults::actions::Partition act,
                                                  const IsCut& isCut) const
{
    auto sides = sidesOf(isCut);
    const auto isUnknown = [this](const NodeReference& who) { return !isName(who); };
    for (const bool withNames : {true, false}) {
        for (auto& group : act.groups) {
            const auto named = membersOf(faults::actions::Partition{{group}});
            const auto unknown = static_cast<std::size_t>(std::ranges::count_if(group, isUnknown));
            const auto side = std::ranges::find_if(sides, [&](const auto& each) {
                return named.empty() ? each.size() == unknown
                                     : std::ranges::contains(each, named.front());
            });
            if (named.empty() == withNames || side == sides.end()) {
                continue;
            }
            std::erase_if(group, isUnknown);
            for (const auto node : *side) {
                if (unknown > 0 && !std::ranges::contains(named, node)) {
                    group.push_back(referenceTo(node, m_trace->about()));
                }
            }
            sides.erase(side);
        }
    }
    return act;
}

FaultTargets::Act FaultTargets::withCutsResolved(const Act& written, EventId act, EventId firstCut,
                                                 const DirectedLinks& own, const IsCut& isCut) const
{
    if (const auto* partition = std::get_if<faults::actions::Partition>(&written)) {
        return withSidesResolved(*partition, isCut);
    }
    const auto fits = [&](const Act& candidate) {
        const auto links = linksCutBy(candidate);
        return !links.empty() && std::ranges::includes(links, own)
            && std::ranges::all_of(links, isCut);
    };
    if (firstCut) {
        // If the link was already cut in one direction, the event may have the ends swapped.
        const auto& event = (*m_trace)[firstCut];
        auto straight = withTargets(written, event.node, event.peer);
        auto swapped = withTargets(written, event.peer, event.node);
        return !fits(straight) && fits(swapped) ? swapped : straight;
    }
    // There is no Cut event, because all links were already cut. Assume that a query selected the
    // first members whose links match.
    auto known = withRolesResolved(written, act);
    if (hasOnlyNames(known)) {
        return known;
    }
    const auto& members = m_ledger.layout().members;
    for (const auto first : members) {
        const auto half = withTargets(known, first, {});
        for (const auto second : hasOnlyNames(half) ? std::vector{first} : members) {
            if (auto candidate = withTargets(half, {}, second); fits(candidate)) {
                return candidate;
            }
        }
    }
    return known;
}

std::optional<FaultTargets::Act> FaultTargets::actOfCuts(const DirectedLinks& links) const
{
    auto sides = sidesOf([&links](const DirectedLink& link) { return links.contains(link); });
    if (links.size() <= 2 || sides.size() < 2) {
        return std::nullopt;
    }
    std::ranges::stable_sort(sides, {}, [](const auto& side) { return side.size(); });
    faults::actions::Partition partition;
    for (const auto& side : sides) {
        auto& group = partition.groups.emplace_back();
        for (const auto node : side) {
            group.push_back(referenceTo(node, m_trace->about()));
        }
    }
    const Act act = sides.size() == 2 && sides.front().size() == 1
        ? Act(faults::actions::NodeAction{faults::actions::Verb::Isolate, partition.groups[0][0]})
        : Act(partition);
    return linksCutBy(act) == links ? std::optional(act) : std::nullopt;
}

DirectedLinks FaultTargets::linksCutBy(const Act& act) const
{
    DirectedLinks links;
    for (const auto& resource : m_ledger.entryOf(act).hit) {
        if (resource.repair == faults::actions::Verb::Heal) {
            links.emplace(resource.node, resource.peer);
        }
    }
    return links;
}

std::function<bool(const FaultTargets::Act&)> FaultTargets::matcherOf(const Act& fault) const
{
    return [this, entry = m_ledger.entryOf(fault)](const Act& act) {
        return verbOf(act) == verbOf(entry.act) && m_ledger.entryOf(act).isSameFaultAs(entry);
    };
}

bool FaultTargets::isRecordedAs(Act line, Act recorded) const
{
    const auto written = referencesIn(line);
    const auto actual = referencesIn(recorded);
    for (std::size_t i = 0; i < std::min(written.size(), actual.size()); ++i) {
        if (written[i]->query == actual[i]->query && !isName(*written[i]) && !isRole(*written[i])) {
            *written[i] = *actual[i];
        }
    }
    return line == recorded;
}

} // namespace lightcone::analysis::requests
