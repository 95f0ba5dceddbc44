#include "engine/real/cluster/admin/healing.h"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <set>

namespace lightcone::real::cluster {

namespace {

const std::string& nameOfFault(const FaultInForce& fault)
{
    return fault.rule.empty() ? fault.line : fault.rule;
}

} // namespace

std::vector<FaultInForce> faultsIn(const ClusterHealth& health)
{
    // List the members with the longest uptime first. A restarted node has only the newer message
    // rules, and numbers them differently.
    auto members = health.members;
    std::ranges::stable_sort(members, std::greater(),
                             [](const MemberHealth& each) { return each.status.upSeconds; });
    std::vector<FaultInForce> all;
    std::set<std::string> names;
    for (const auto& member : members) {
        for (const auto& fault : member.status.faults) {
            if (names.insert(nameOfFault(fault)).second) {
                all.push_back(fault);
            }
        }
    }
    // Message rules come first and keep their order. The other faults are sorted by their line, so
    // that the result does not depend on which nodes have responded.
    std::ranges::stable_sort(all, {}, [](const FaultInForce& each) {
        return each.rule.empty() ? each.line : std::string();
    });
    return all;
}

Result<void> endFaults(AdminClient& admin, const ClusterHealth& health,
                       const std::vector<std::string>& lines)
{
    const auto isMeant = [&](const FaultInForce& each) {
        return std::ranges::contains(lines, each.line);
    };
    auto all = faultsIn(health);
    const auto cuts = [](const FaultInForce& each) { return each.ending.starts_with("heal"); };
    const bool keepsCuts = std::ranges::any_of(
        all, [&](const FaultInForce& each) { return cuts(each) && !isMeant(each); });
    std::erase_if(all, std::not_fn(isMeant));
    // Remove the last rule first, because removing a rule renumbers the rules after it.
    std::ranges::reverse(all);
    std::map<std::string, std::string> reasons; // the last error from each address
    for (const auto& fault : all) {
        std::vector<std::string> addresses;
        for (const auto& member : health.members) {
            if (std::ranges::contains(member.status.faults, nameOfFault(fault), nameOfFault)) {
                addresses.push_back(admin.controlAddressOf(member.name));
            }
        }
        // The line that ends a cut may heal other cuts too. If some cuts must stay, send no line:
        // the node then heals only this fault's links, one by one.
        const auto line = keepsCuts && cuts(fault) ? std::string() : fault.ending;
        const auto answers = admin.sendToAll(
            addresses, InjectFault{1, faults::network::RemoveRule{nameOfFault(fault)}, line},
            admin.plan().timeout);
        for (std::size_t i = 0; i < answers.size(); ++i) {
            reasons[addresses[i]] = answers[i].whyNot;
        }
    }
    // One command can end several faults, and a node may then reject the next command. So the new
    // status decides whether a rejection is an error.
    for (const auto& member : admin.healthOrLastKnown().members) {
        const auto& why = reasons[admin.controlAddressOf(member.name)];
        if (const auto left = std::ranges::find_if(member.status.faults, isMeant);
            left != member.status.faults.end()) {
            return fail(fmt::format("'{}' is still active on {}{}", left->line, member.name,
                                    why.empty() ? "" : ": " + why));
        }
        if (!member.whyDown.empty() && !why.empty()) {
            return fail(fmt::format("{} has not confirmed that its faults have ended: {}",
                                    member.name, why));
        }
    }
    return {};
}

} // namespace lightcone::real::cluster
