#include "engine/search/experiment/node_aliases.h"

#include "engine/faults/actions/repair.h"
#include "engine/faults/actions/verbs.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/session/replay/act_targets.h"
#include "engine/session/replay/node_mapping.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace lightcone::search::experiment {

using faults::actions::Verb;

namespace {

/// Returns true for a transitional role, such as candidate.
bool isPassingRole(const node::Card& card, const std::string& role)
{
    const auto* field = session::changingRoleField(card);
    return field != nullptr
        && std::ranges::any_of(field->shape->enumerators, [&](const auto& each) {
               return each.name == role && each.tone == describe::Tone::Busy;
           });
}

} // namespace

bool isSoleRole(const std::map<std::string, std::string>& roles, const std::string& role)
{
    return std::ranges::count_if(roles, [&](const auto& each) { return each.second == role; }) == 1;
}

scenario::parser::Until untilRole(const describe::FieldShape& field, const std::string& role,
                                  Duration within)
{
    return {faults::actions::SourceText{fmt::format("any(up and {} == {})", field.name, role)},
            within};
}

std::vector<scenario::parser::Statement> NodeAliases::statementsFor(const session::PastAct& past,
                                                                    const AliasOptions& options)
{
    m_options = options;
    if (past.isRepair) {
        addRepair(past);
    } else {
        addWithAliases(past);
    }
    std::erase_if(m_faults, [&](const auto& each) { return each.second.end <= past.event; });
    return std::exchange(m_statements, {});
}

void NodeAliases::addWithAliases(const session::PastAct& past)
{
    auto act = session::withLargestGroupUnnamed(past.written, m_about);
    auto original = session::selectsByState(act, m_about) ? past.pinned : act;
    const auto references = scenario::parser::referencesIn(act);
    const auto hit = scenario::parser::referencesIn(original);
    bool keepsItsNodes = true;
    for (std::size_t i = 0; i < references.size(); ++i) {
        auto& who = *references[i];
        const bool isName = who == *hit[i];
        if (auto* alias = aliasOf(who, hit[i]->source.text, past.roles)) {
            who = {{alias->name}};
            alias->isHarmed = alias->isHarmed || past.disturbs;
            alias->faultEnd = std::max(alias->faultEnd, past.lastsUntil);
        } else if (!isName && isRepairedByName(past)) {
            const scenario::parser::Let let{{newName("target")}, who};
            m_statements.emplace_back(let);
            who = {{let.name.text}};
        } else {
            keepsItsNodes = keepsItsNodes && isName;
        }
    }
    if (past.lastsUntil && past.occurrence == past.event && keepsItsNodes) {
        m_faults.emplace(past.event, TransferredFault{original, act, past.lastsUntil});
    }
    m_statements.emplace_back(act);
}

/// Returns true if the repair of the act names nodes, as the end of `crash primary for 1s` does.
bool NodeAliases::isRepairedByName(const session::PastAct& fault) const
{
    const auto repair =
        std::ranges::lower_bound(m_acts, fault.lastsUntil, {}, &session::PastAct::event);
    if (repair == m_acts.end() || repair->event != fault.lastsUntil || !repair->isRepair) {
        return false;
    }
    auto act = repair->written;
    return !scenario::parser::referencesIn(act).empty() && !session::selectsByState(act, m_about);
}

/// Adds the statements for a repair, aimed at the nodes that its fault hit. If the repair ended
/// several faults that may hit different nodes in another run, each fault gets its own repair line.
void NodeAliases::addRepair(const session::PastAct& past)
{
    auto unmatched = past.written;
    const auto references = scenario::parser::referencesIn(unmatched);
    for (auto& [node, alias] : m_aliases) {
        bool isRepaired = references.empty();
        for (auto* who : references) {
            if (!who->query && who->source.text == m_about.nameOf(node)) {
                *who = {{alias.name}};
                isRepaired = true;
            }
        }
        alias.isHarmed = alias.isHarmed && (!isRepaired || alias.faultEnd > past.event);
    }
    std::vector<faults::actions::Act> repairs;
    for (const auto start : faultsRepairedBy(past)) {
        const auto& fault = m_faults.at(start);
        auto repair = mayEndTooMuch(past, start)
            ? endOfFault(start)
            : session::withTargetsOfFault(past.pinned, fault.original, fault.transferred,
                                          unmatched);
        if (!std::ranges::contains(repairs, repair)) {
            repairs.push_back(std::move(repair));
        }
    }
    for (const auto& repair : repairs.empty() ? std::vector{unmatched} : repairs) {
        m_statements.emplace_back(repair);
    }
}

/// Returns the keys in m_faults of the faults that a repair has ended, fully or in part.
std::vector<EventId> NodeAliases::faultsRepairedBy(const session::PastAct& repair) const
{
    std::vector<EventId> starts{repair.occurrence};
    for (const auto& ended : repair.endedFaults) {
        starts.push_back(ended.start);
    }
    std::erase_if(starts, [this](EventId start) { return !m_faults.contains(start); });
    // A restart also ends a full-disk fault, but a node can be restarted only once. So if the
    // repair is the direct inverse of some fault, drop the faults that it ends only indirectly.
    const auto isIndirect = [&](EventId start) {
        return inverseOf(m_faults.at(start)) != verbOf(repair.written);
    };
    if (std::holds_alternative<faults::actions::NodeAction>(repair.written)
        && !std::ranges::all_of(starts, isIndirect)) {
        std::erase_if(starts, isIndirect);
    }
    return starts;
}

Verb NodeAliases::inverseOf(const TransferredFault& fault)
{
    return faults::actions::cardOf(verbOf(fault.original)).inverse;
}

/// Returns true if the plain inverse of the fault might also end other faults that the repair must
/// leave active. This can happen because two faults of the same kind can hit the same node in
/// another run. Crashes and pauses are exempt, because a node cannot crash or pause twice.
bool NodeAliases::mayEndTooMuch(const session::PastAct& repair, EventId start) const
{
    const auto& own = m_faults.at(start);
    if (!faults::actions::endOf(own.transferred)) {
        return false;
    }
    const auto mayOverlap = [&](const auto& each) {
        const auto& other = each.second;
        return each.first != start && inverseOf(other) == inverseOf(own)
            && (own.transferred != own.original || other.transferred != other.original);
    };
    return verbOf(repair.written) == Verb::End
        || (repair.endsOnlyItsFault()
            && !std::holds_alternative<faults::actions::NodeAction>(repair.written)
            && std::ranges::any_of(m_faults, mayOverlap));
}

faults::actions::Act NodeAliases::endOfFault(EventId start) const
{
    const auto own = m_faults.find(start);
    auto end = faults::actions::endOf(own->second.transferred).value();
    for (auto older = m_faults.begin(); older != own; ++older) {
        end.number += older->second.transferred == own->second.transferred ? 1 : 0;
    }
    return end;
}

std::string NodeAliases::newName(const std::string& role)
{
    return fmt::format("{}_{}", role, ++m_named[role]);
}

/// Returns the alias for the node `hit`, and adds a `let` line if the node needs a new alias.
/// Returns nullptr if the reference can stay unchanged.
NodeAliases::Alias* NodeAliases::aliasOf(const faults::actions::NodeReference& who,
                                         const std::string& hit,
                                         const std::map<std::string, std::string>& roles)
{
    const auto node = m_about.names().find(hit);
    if (!node || m_options.keepsNames) {
        return nullptr;
    }
    const bool isName = !who.query && who.source.text == hit;
    const auto role = roles.contains(hit) ? roles.at(hit) : "";
    const auto known = m_aliases.find(*node);
    // A faulty node keeps its alias while it has a transitional role. For example, an isolated
    // follower becomes a candidate, but with another seed it may still be a follower at this time.
    if (isName && known != m_aliases.end()
        && (role.empty()
            || (known->second.isHarmed
                && (known->second.role == role || isPassingRole(m_about.card, role))))) {
        return &known->second;
    }
    if (role.empty()) {
        return nullptr;
    }
    scenario::parser::Let let{{newName(role)},
                              isName ? faults::actions::NodeReference{{role}} : who};
    for (const auto& [id, alias] : m_aliases) {
        if (isName && alias.isHarmed && id != *node && !isSoleRole(roles, role)) {
            let.except.push_back({{alias.name}});
        }
    }
    if (const auto* field = session::changingRoleField(m_about.card);
        m_options.awaitsRoles && field != nullptr) {
        m_statements.emplace_back(untilRole(*field, role, std::chrono::seconds(3)));
    }
    m_statements.emplace_back(let);
    return &(m_aliases[*node] = {let.name.text, role});
}

} // namespace lightcone::search::experiment
