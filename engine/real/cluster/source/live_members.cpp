#include "engine/describe/text.h"
#include "engine/real/cluster/host/roster.h"
#include "engine/real/cluster/source/live_plan.h"
#include "engine/real/cluster/source/node_connection.h"

#include <algorithm>

/// This file extends a live run with the members that an operator adds.
namespace lightcone::real::cluster {

/// Returns true if the run has, or can be extended to have, the members of a node with these
/// parameters. Nodes learn of a new member at different times, and the first node that reports the
/// member extends the run.
bool LiveSource::acceptsMembers(const describe::Value& parameters, const Welcome& welcome)
{
    const auto known = m_cluster.plan->setup;
    const auto* spares = parameters.find("spares");
    if (spares == nullptr || *spares == *known->parameters.find("spares")) {
        return true;
    }
    // Take only `spares` from the node. The node may run another release, and the run keeps its
    // other parameters.
    const auto& card = m_plan->protocol->card();
    const auto grown =
        describe::parseFields(known->parameters, "spares=" + describe::toText(*spares));
    if (!supportsMembershipChanges(card) || !grown) {
        return false;
    }
    Bytes encoded;
    describe::encode(*grown, encoded);
    const auto theirs = livePlan(card.id, watchedShapes(card), welcome.software, encoded);
    if (!theirs) {
        return false;
    }
    auto members = m_cluster.members;
    for (const auto& member : theirs->plan->setup->members) {
        if (known->member(member.id) != nullptr) {
            continue;
        }
        const auto added = std::ranges::find(welcome.members, member.id, &MemberAddress::id);
        if (added == welcome.members.end()) {
            return false;
        }
        members.push_back(*added);
    }
    if (members.size() > m_cluster.members.size()) {
        m_cluster.members = std::move(members);
        m_cluster.plan = theirs->plan;
    }
    return true;
}

/// Adds the new members to the run. Returns true if the events were renumbered.
bool LiveSource::addMembers()
{
    m_plan = m_cluster.plan;
    const bool renumbered = m_record.addMembers(m_plan);
    for (const auto& member : m_cluster.members) {
        if (connectionOf(member.id) == nullptr) {
            m_merge.addMember(member.id, realTime());
            m_connections.push_back(std::make_unique<NodeConnection>(*this, member));
            for (auto& client : m_clients) {
                client.machine.addServer(member.id);
            }
        }
    }
    m_moment.reset();
    m_walker.reset();
    invalidate();
    return renumbered;
}

} // namespace lightcone::real::cluster
