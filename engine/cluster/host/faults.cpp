#include "engine/cluster/host/faults.h"

#include <algorithm>
#include <set>

namespace lightcone::cluster {

namespace {

constexpr const char* sameEnds = "is at both ends: expected two different ends of a link";

/// The nodes that a cut or its end names.
std::vector<NodeId> namedNodes(const faults::NetworkFault& fault)
{
    std::vector<NodeId> nodes;
    std::visit(
        [&](const auto& each) {
            if constexpr (requires { each.from; }) {
                nodes = {each.from, each.to};
            } else if constexpr (requires { each.node; }) {
                nodes = {each.node};
            } else if constexpr (requires { each.groups; }) {
                for (const auto& group : each.groups) {
                    nodes.insert(nodes.end(), group.begin(), group.end());
                }
            }
        },
        fault);
    return nodes;
}

} // namespace

Faults::Faults(NodeId self, const std::vector<NodeId>& members, std::uint64_t seed)
    : m_self(self)
    , m_members(members)
    , m_network(members, {faults::LatencyModel{}}, Dice(seed), faults::Network::Kind::Open)
{
}

void Faults::setMembers(const std::vector<NodeId>& members)
{
    m_members = members;
    m_network.setMembers(members);
}

/// twice: what is wrong with a node that is named twice.
Result<void> Faults::known(const std::vector<NodeId>& nodes, const char* twice) const
{
    std::set<NodeId> named;
    for (const auto node : nodes) {
        if (std::ranges::find(m_members, node) == m_members.end()) {
            return fail("node " + std::to_string(node.value) + " is not a member of this cluster");
        }
        if (!named.insert(node).second) {
            return fail("node " + std::to_string(node.value) + " " + twice);
        }
    }
    return {};
}

/// A rule without a name gets its number as its name.
Result<void> Faults::admit(faults::AddRule& add)
{
    constexpr std::size_t mostRules = 1000;
    const auto& rules = m_network.rules();
    for (const auto& node : {add.rule.from, add.rule.to}) {
        if (auto there = known({node.value_or(m_self)}, sameEnds); !there) {
            return there;
        }
    }
    if (!(add.rule.chance >= 0 && add.rule.chance <= 1) || add.rule.delay < Duration::zero()) {
        return fail("expected a chance from 0 to 1 and a delay that is not negative");
    }
    if (rules.size() >= mostRules) {
        return fail("there are " + std::to_string(mostRules) + " rules already");
    }
    ++m_rulesAdded;
    add.name = add.name.empty() ? std::to_string(m_rulesAdded) : add.name;
    if (std::ranges::count(rules, add.name, &faults::Network::ActiveRule::name) > 0) {
        return fail("there is a rule '" + add.name + "' already");
    }
    return {};
}

Result<std::vector<std::uint32_t>> Faults::apply(faults::NetworkFault fault)
{
    auto valid =
        known(namedNodes(fault),
              std::holds_alternative<faults::Partition>(fault) ? "is in two groups" : sameEnds);
    if (auto* add = std::get_if<faults::AddRule>(&fault)) {
        valid = admit(*add);
    }
    if (const auto* remove = std::get_if<faults::RemoveRule>(&fault); remove != nullptr
        && std::ranges::count(m_network.rules(), remove->rule, &faults::Network::ActiveRule::name)
            == 0) {
        valid = fail("there is no rule '" + remove->rule + "'");
    }
    if (!valid) {
        return valid.error();
    }
    std::vector<std::uint32_t> removed;
    for (const auto& change : m_network.apply(fault)) {
        if (change.releases != 0) {
            removed.push_back(change.releases);
        }
    }
    return removed;
}

Result<std::vector<std::uint32_t>> Faults::apply(const ChangeLink& change)
{
    if (!(change.loss >= 0 && change.loss <= 1) || change.latency < Duration::zero()
        || change.jitter < Duration::zero() || change.jitter > Duration::max() - change.latency) {
        return fail(
            "expected a loss from 0 to 1, and a latency and a jitter that are not negative");
    }
    const faults::LinkChange how{
        faults::LatencyModel::uniform(change.latency, change.latency + change.jitter), change.loss};
    if (!change.from && !change.to) {
        m_network.apply(faults::ResetNetwork{}); // it replaces the changes of single links
        return change.reset ? std::vector<std::uint32_t>() : apply(faults::ChangeNetwork{how});
    }
    const auto direction = change.oneWay ? trace::Direction::OneWay : trace::Direction::Both;
    return change.reset ? apply(faults::ResetLink{change.from, change.to, direction})
                        : apply(faults::ChangeLink{change.from, change.to, direction, how});
}

faults::Fate Faults::fateOf(NodeId to, std::string_view type)
{
    return m_network.isCut(m_self, to) ? faults::Fate{trace::DropReason::Cut}
                                       : m_network.send(m_self, to, type, Instant());
}

} // namespace lightcone::cluster
