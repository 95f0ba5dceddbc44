#include "engine/scenario/interpreter/old_repairs.h"

#include "engine/faults/actions/repair.h"
#include "engine/faults/network/links.h"
#include "engine/scenario/interpreter/naming_port.h"

#include <algorithm>
#include <set>

namespace lightcone::scenario::interpreter {
namespace {

using LinkSet = std::set<std::pair<NodeId, NodeId>>; ///< from, to

/// Returns the links that the act cuts. The result is empty for other faults, and for a cut that
/// names a region, a role or a query.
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

/// Returns the heals to try, in order: the plain repair, and then ever narrower acts that heal the
/// first link in `links`.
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

OldRepairStep nextOldRepairStep(const parser::Act& fault, std::span<const TimedFault> others,
                                std::span<const parser::PlannedLine> done, const RunPort& port)
{
    const auto repair = repairOf(fault).value();
    const auto& about = dynamic_cast<const NamingPort&>(port).about();
    auto expected = linksCutBy(fault, about);
    if (expected.empty()) {
        return {repair};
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
    for (const auto& timed : others) {
        auto other = linksCutBy(*timed.act, about);
        if (timed.endsLater) {
            keepIfWhole(other);
        }
        explained.merge(other);
    }
    // An earlier cut without `for` may have been healed. Treat it as still active if no other fault
    // explains why its links are cut.
    const bool hasOthers = !std::ranges::includes(explained, cuts);
    for (std::size_t i = 0; hasOthers && i < done.size(); ++i) {
        if (const auto* act = std::get_if<parser::Act>(&done[i].line.statement);
            act != nullptr && !done[i].line.length) {
            if (const auto other = linksCutBy(*act, about);
                !std::ranges::includes(explained, other)) {
                keepIfWhole(other);
            }
        }
    }
    for (const auto& heal :
         healsToTry(std::get<faults::actions::LinkAction>(repair), expected, about)) {
        const auto healed = linksHealedBy(heal, cuts, about);
        if (std::ranges::includes(expected, healed)) {
            return {heal, healed == expected || healed.empty()};
        }
    }
    return {};
}

} // namespace lightcone::scenario::interpreter
