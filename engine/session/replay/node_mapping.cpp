#include "engine/session/replay/node_mapping.h"

#include "engine/scenario/parser/named_nodes.h"

#include <algorithm>
#include <set>

namespace lightcone::session {

const describe::FieldShape* changingRoleField(const node::Card& card)
{
    const auto index = card.state ? card.state->fieldWith(describe::Facet::Role) : std::nullopt;
    return index && card.layout == node::Layout::Ring ? &card.state->fields[*index] : nullptr;
}

std::map<std::string, std::string> changingRoles(const ScenarioRunner& run)
{
    const auto& about = run.plan().about;
    const auto* field = changingRoleField(about.card);
    std::map<std::string, std::string> roles;
    std::set<std::string> different;
    for (std::size_t i = 0; field != nullptr && i < run.cluster().size(); ++i) {
        const auto& nodes = run.cluster();
        const auto& role = nodes.field(i, field->name);
        if (role.exists() && nodes.life(i) != trace::Life::Crashed
            && role.name() != about.members[i].role) {
            different.insert(roles[about.nameOf(nodes.id(i))] = role.name());
        }
    }
    return different.size() > 1 ? roles : std::map<std::string, std::string>();
}

faults::actions::Act withLargestGroupUnnamed(faults::actions::Act act, const trace::RunInfo& about)
{
    auto* partition = std::get_if<faults::actions::Partition>(&act);
    if (partition == nullptr) {
        return act;
    }
    const auto isMember = [&](const faults::actions::NodeReference& who) {
        return std::ranges::contains(about.members, who.source.text, &node::Member::name);
    };
    auto& groups = partition->groups;
    std::ptrdiff_t named = 0;
    for (const auto& group : groups) {
        named += std::ranges::count_if(group, isMember);
    }
    const auto largest = std::ranges::max_element(groups, {}, std::ranges::size);
    if (groups.size() > 1 && named == std::ssize(about.members)
        && std::ranges::all_of(*largest, isMember)) {
        groups.erase(largest);
    }
    return act;
}

faults::actions::Act withTargetsOfFault(faults::actions::Act repair, faults::actions::Act original,
                                        faults::actions::Act replayed,
                                        faults::actions::Act otherwise)
{
    const auto from = scenario::parser::referencesIn(original);
    const auto to = scenario::parser::referencesIn(replayed);
    const auto repaired = scenario::parser::referencesIn(repair);
    const auto result = scenario::parser::referencesIn(otherwise);
    for (std::size_t i = 0; i < std::min(repaired.size(), result.size()); ++i) {
        for (std::size_t j = 0; j < std::min(from.size(), to.size()); ++j) {
            if (from[j]->source.text == repaired[i]->source.text) {
                *result[i] = *to[j];
            }
        }
    }
    return otherwise;
}

NodeMapping::NodeMapping(const std::vector<std::string>& rotated, std::uint64_t by)
{
    for (std::size_t i = 0; i < rotated.size(); ++i) {
        m_counterparts[rotated[i]] = rotated[(i + by) % rotated.size()];
    }
}

faults::actions::Act NodeMapping::apply(const PastAct& past, faults::actions::Act act,
                                        const ScenarioRunner& run)
{
    for (auto* who : scenario::parser::referencesIn(act)) {
        const auto original = who->source.text;
        if (!past.isRepair) {
            followRole(original, past, run);
            // Keep this node's mapping until the fault ends. A momentary act keeps it too, so that
            // the act's next reference cannot remap a node that the act has already named.
            auto& end = m_faultEnds[original];
            end = std::max({end, past.lastsUntil, past.event});
        }
        who->source.text = counterpartOf(original);
    }
    return act;
}

std::string NodeMapping::counterpartOf(const std::string& original) const
{
    const auto found = m_counterparts.find(original);
    return found != m_counterparts.end() ? found->second : original;
}

/// Remaps the node `original` to a node that now has the role that `original` had in the original
/// run. The two mappings are swapped only if neither node has an active fault.
void NodeMapping::followRole(const std::string& original, const PastAct& past,
                             const ScenarioRunner& run)
{
    const auto hasFault = [&](const std::string& name) {
        const auto found = m_faultEnds.find(name);
        return found != m_faultEnds.end() && found->second >= past.event;
    };
    const auto role = past.roles.find(original);
    if (role == past.roles.end() || hasFault(original)) {
        return;
    }
    const auto roles = changingRoles(run);
    const auto present = counterpartOf(original);
    if (roles.contains(present) && roles.at(present) == role->second) {
        return;
    }
    for (const auto& [name, held] : roles) {
        auto other = name;
        while (counterpartOf(other) != name) {
            other = counterpartOf(other);
        }
        if (held == role->second && !hasFault(other)) {
            m_counterparts[other] = present;
            m_counterparts[original] = name;
            return;
        }
    }
}

} // namespace lightcone::session
