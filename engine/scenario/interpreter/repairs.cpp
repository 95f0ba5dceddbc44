#include "engine/scenario/interpreter/repairs.h"

#include "engine/faults/actions/repair.h"
#include "engine/faults/network/links.h"
#include "engine/scenario/interpreter/naming_port.h"
#include "engine/scenario/parser/named_nodes.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace lightcone::scenario::interpreter {
namespace {

using LinkSet = std::set<std::pair<NodeId, NodeId>>; ///< from, to

/// No `let` line can have a name with a blank.
std::string nameOfTarget(std::size_t line, std::size_t place)
{
    return fmt::format("{} {}", line, place);
}

/// The act of a line, with the names of the nodes that it has hit as far as they are known.
parser::Act faultAsHit(const parser::PlannedLine& line, std::size_t index, const RunPort& port)
{
    auto fault = std::get<parser::Act>(line.line.statement);
    if (const auto* naming = dynamic_cast<const NamingPort*>(&port)) {
        const auto& named = naming->namedNodes();
        std::size_t place = 0;
        for (auto* who : parser::referencesIn(fault)) {
            if (const auto found = named.find(nameOfTarget(index, place++)); found != named.end()) {
                *who = {{found->second}};
            }
        }
    }
    return fault;
}

/// Empty for other faults, and for a cut that names a region, a role or a query.
LinkSet linksCutBy(const parser::Act& act, const trace::RunInfo& about)
{
    std::vector<NodeId> members;
    std::vector<NodeId> clients;
    for (const auto& member : about.members) {
        members.push_back(member.id);
    }
    bool isKnown = true;
    const auto idOf = [&](const faults::actions::NodeReference& who) {
        const auto node = about.names().find(who.source.text);
        isKnown = isKnown && node && !who.query;
        if (node && isClient(*node)) {
            clients.push_back(*node);
        }
        return node.value_or(NodeId{});
    };
    std::vector<faults::network::LinkCut> links;
    if (const auto* partition = std::get_if<faults::actions::Partition>(&act)) {
        faults::network::Partition fault;
        for (const auto& group : partition->groups) {
            auto& nodes = fault.groups.emplace_back();
            std::ranges::transform(group, std::inserter(nodes, nodes.end()), idOf);
        }
        links = faults::network::linksOf(fault, {members, clients});
    } else if (faults::actions::verbOf(act) == faults::actions::Verb::Isolate) {
        links = faults::network::linksOf(
            faults::network::Isolate{idOf(std::get<faults::actions::NodeAction>(act).node)},
            {members});
    } else if (const auto* cut = std::get_if<faults::actions::LinkAction>(&act);
               cut != nullptr && cut->verb == faults::actions::Verb::Cut && cut->from && cut->to) {
        links.push_back({idOf(*cut->from), idOf(*cut->to), true,
                         cut->oneWay ? trace::Direction::OneWay : trace::Direction::Both});
    }
    LinkSet all;
    for (const auto& link : links) {
        if (isKnown && link.cut) {
            all.emplace(link.from, link.to);
            if (link.direction == trace::Direction::Both) {
                all.emplace(link.to, link.from);
            }
        }
    }
    return all;
}

LinkSet linksHealedBy(const faults::actions::LinkAction& heal, LinkSet cuts,
                      const trace::RunInfo& about)
{
    const auto from = heal.from ? about.names().find(heal.from->source.text) : std::nullopt;
    const auto to = heal.to ? about.names().find(heal.to->source.text) : std::nullopt;
    const auto fits = [&](NodeId a, NodeId b) {
        return from.value_or(a) == a && to.value_or(b) == b;
    };
    std::erase_if(cuts, [&](const auto& link) {
        return !fits(link.first, link.second) && (heal.oneWay || !fits(link.second, link.first));
    });
    return cuts;
}

/// The plain repair, and then ever narrower acts that heal the first of the links.
std::vector<faults::actions::LinkAction> healsToTry(const faults::actions::LinkAction& plain,
                                                    const LinkSet& links,
                                                    const trace::RunInfo& about)
{
    if (links.empty()) {
        return {plain};
    }
    const faults::actions::NodeReference from{{about.nameOf(links.begin()->first)}};
    const faults::actions::NodeReference to{{about.nameOf(links.begin()->second)}};
    constexpr auto heal = faults::actions::Verb::Heal;
    std::vector<faults::actions::LinkAction> heals{plain};
    for (const auto node : {links.begin()->first, links.begin()->second}) {
        if (!isClient(node)) {
            heals.push_back({heal, faults::actions::NodeReference{{about.nameOf(node)}}});
        }
    }
    heals.push_back({heal, from, to});
    heals.push_back({heal, from, to, true});
    return heals;
}

} // namespace

Result<void> rememberTargets(const parser::PlannedLine& line, std::size_t index, RunPort& port)
{
    const bool canName = dynamic_cast<const NamingPort*>(&port) != nullptr;
    auto fault = std::get<parser::Act>(line.line.statement);
    auto repair = repairOf(fault).value();
    std::size_t place = 0;
    for (const auto* who : parser::referencesIn(canName ? fault : repair)) {
        if (canName) {
            // A region gets no name and needs none. For any other failure, the fault fails too.
            std::ignore = port.nameNode({{nameOfTarget(index, place++)}, *who});
        } else if (who->query || !port.trace()->about().names().find(who->source.text)) {
            return fail("outside a simulation, 'for' needs the name of a node");
        }
    }
    return {};
}

RepairStep nextRepairStep(std::span<const parser::PlannedLine> done, std::size_t index,
                          const std::map<std::size_t, Instant>& ends, RunPort& port)
{
    const auto& written = done[index].line;
    const auto lineOf = [&](const parser::Act& act) -> parser::PlannedLine {
        return {{written.position, written.lastLine, std::nullopt, act},
                faults::actions::toText(act)};
    };
    const auto repair = repairOf(faultAsHit(done[index], index, port)).value();
    if (port.network() == nullptr || !std::holds_alternative<faults::actions::LinkAction>(repair)) {
        return {lineOf(repair)};
    }
    const auto* naming = dynamic_cast<const NamingPort*>(&port);
    const auto& about = naming != nullptr ? naming->about() : port.trace()->about();
    const auto linksAt = [&](std::size_t i) {
        return linksCutBy(faultAsHit(done[i], i, port), about);
    };
    auto expected = linksAt(index);
    if (expected.empty()) {
        return {lineOf(repair)};
    }
    LinkSet cuts;
    for (const auto& link : port.network()->links()) {
        if (link.cut) {
            cuts.emplace(link.from, link.to);
        }
    }
    auto explained = expected;
    std::erase_if(expected, [&](const auto& link) { return !cuts.contains(link); });
    const auto keepIfWhole = [&](const LinkSet& other) {
        if (std::ranges::includes(cuts, other)) {
            std::erase_if(expected, [&](const auto& link) { return other.contains(link); });
        }
    };
    for (const auto& [i, end] : ends) {
        auto other = linksAt(i);
        if (end > port.now()) {
            keepIfWhole(other);
        }
        explained.merge(other);
    }
    // A cut without `for` may have been healed. It still stands if nothing else explains its links.
    const bool hasOthers = !std::ranges::includes(explained, cuts);
    for (std::size_t i = 0; hasOthers && i < done.size(); ++i) {
        if (std::holds_alternative<parser::Act>(done[i].line.statement) && !done[i].line.length) {
            if (const auto other = linksAt(i); !std::ranges::includes(explained, other)) {
                keepIfWhole(other);
            }
        }
    }
    for (const auto& heal :
         healsToTry(std::get<faults::actions::LinkAction>(repair), expected, about)) {
        const auto healed = linksHealedBy(heal, cuts, about);
        if (std::ranges::includes(expected, healed)) {
            return {lineOf(heal), healed == expected || healed.empty()};
        }
    }
    return {};
}

} // namespace lightcone::scenario::interpreter
