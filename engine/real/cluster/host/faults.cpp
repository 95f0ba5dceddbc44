#include "engine/real/cluster/host/faults.h"

#include "engine/describe/utf8.h"

#include <algorithm>
#include <set>

namespace lightcone::real::cluster {

namespace {

constexpr const char* sameEnds = "is at both ends: expected two different ends of a link";

/// Returns the nodes that the fault names, such as the two ends of a link or the groups of a
/// partition.
std::vector<NodeId> namedNodes(const faults::network::NetworkFault& fault)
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

Result<faults::network::LinkChange> changeOf(const AdjustLink& adjust)
{
    const auto loss = adjust.loss.value_or(0);
    const auto latency = adjust.latency.value_or(Duration());
    if (!(loss >= 0 && loss <= 1) || latency < Duration::zero() || adjust.jitter < Duration::zero()
        || adjust.jitter > Duration::max() - latency) {
        return fail(
            "expected a loss from 0 to 1, and a latency and a jitter that are not negative");
    }
    faults::network::LinkChange change{{}, adjust.loss};
    if (adjust.latency) {
        change.latency = faults::network::LatencyModel::uniform(latency, latency + adjust.jitter);
    }
    return change;
}

trace::Direction directionOf(bool oneWay)
{
    return oneWay ? trace::Direction::OneWay : trace::Direction::Both;
}

} // namespace

LinkFaults::LinkFaults(NodeId self, const std::vector<NodeId>& members, std::uint64_t seed)
    : m_self(self)
    , m_members(members)
    , m_network(members, {faults::network::LatencyModel{}}, Dice(seed),
                faults::network::Network::Kind::Open)
{
}

void LinkFaults::setMembers(const std::vector<NodeId>& members)
{
    m_members = members;
    m_network.setMembers(members);
}

/// Checks that the nodes are distinct members. `twice` is the error text for a duplicate node.
Result<void> LinkFaults::checkMembers(const std::vector<NodeId>& nodes, const char* twice) const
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

/// Validates a new message rule. A rule without a name gets its number as its name.
Result<void> LinkFaults::validateRule(faults::network::AddRule& add)
{
    constexpr std::size_t maxRules = 1000;
    const auto& rules = m_network.rules();
    for (const auto& node : {add.rule.from, add.rule.to}) {
        if (auto there = checkMembers({node.value_or(m_self)}, sameEnds); !there) {
            return there;
        }
    }
    if (!(add.rule.chance >= 0 && add.rule.chance <= 1) || add.rule.delay < Duration::zero()) {
        return fail("expected a chance from 0 to 1 and a delay that is not negative");
    }
    constexpr std::size_t longestName = 2000; // every status includes the names of all rules
    if (add.name.size() > longestName || describe::asUtf8(add.name) != add.name) {
        return fail("expected a message rule's name of at most " + std::to_string(longestName)
                    + " bytes of UTF-8");
    }
    if (rules.size() >= maxRules) {
        return fail("there are " + std::to_string(maxRules) + " rules already");
    }
    ++m_rulesAdded;
    add.name = add.name.empty() ? std::to_string(m_rulesAdded) : add.name;
    if (std::ranges::contains(rules, add.name, &faults::network::Network::ActiveRule::name)) {
        return fail("there is a rule '" + add.name + "' already");
    }
    return {};
}

Result<std::vector<std::uint32_t>> LinkFaults::apply(faults::network::NetworkFault fault)
{
    auto valid = checkMembers(
        namedNodes(fault),
        std::holds_alternative<faults::network::Partition>(fault) ? "is in two groups" : sameEnds);
    if (auto* add = std::get_if<faults::network::AddRule>(&fault)) {
        valid = validateRule(*add);
    }
    if (const auto* remove = std::get_if<faults::network::RemoveRule>(&fault); remove != nullptr
        && !std::ranges::contains(m_network.rules(), remove->rule,
                                  &faults::network::Network::ActiveRule::name)) {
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

Result<std::vector<std::uint32_t>> LinkFaults::apply(const ResetLinks& links)
{
    if (!links.from && !links.to) {
        m_network.apply(faults::network::ResetNetwork{});
        return std::vector<std::uint32_t>();
    }
    return apply(faults::network::ResetLink{links.from, links.to, directionOf(links.oneWay)});
}

Result<std::vector<std::uint32_t>> LinkFaults::apply(const AdjustLink& adjust)
{
    const auto how = changeOf(adjust);
    if (!how) {
        return how.error();
    }
    return !adjust.from && !adjust.to
        ? apply(faults::network::ChangeNetwork{*how})
        : apply(faults::network::ChangeLink{adjust.from, adjust.to, directionOf(adjust.oneWay),
                                            *how});
}

Duration LinkFaults::addedRoundTrip(NodeId peer) const
{
    const auto mean = [](const faults::network::LinkModel& link) {
        const auto& latency = link.latency;
        // The cap of 24 hours keeps sums of latencies from overflowing.
        return std::min<Duration>(latency.typical / 2 + std::max(latency.typical, latency.high) / 2,
                                  std::chrono::hours(24));
    };
    return mean(m_network.model(m_self, peer)) + mean(m_network.model(peer, m_self));
}

faults::network::DeliveryOutcome LinkFaults::deliveryOutcomeOf(NodeId to, std::string_view type)
{
    return m_network.isCut(m_self, to) ? faults::network::DeliveryOutcome{trace::DropReason::Cut}
                                       : m_network.send(m_self, to, type, Instant());
}

} // namespace lightcone::real::cluster
