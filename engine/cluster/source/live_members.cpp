#include "engine/cluster/host/roster.h"
#include "engine/cluster/source/live_plan.h"
#include "engine/cluster/source/node_connection.h"

#include <algorithm>

/// How a live run follows the members that an operator adds.
namespace lightcone::session {

namespace {

bool differOnlyInSpares(const describe::Value& ours, const describe::Value& theirs)
{
    return std::ranges::all_of(ours.shape()->fields, [&](const auto& field) {
        return field.name == "spares" || *ours.find(field.name) == *theirs.find(field.name);
    });
}

} // namespace

/// Whether the steps of a node with these parameters can be repeated. Nodes hear of a new member
/// one after the other, and the first that names it makes the run grow.
bool LiveSource::accepts(const describe::Value& parameters, const cluster::Welcome& welcome,
                         const cluster::Terms& terms)
{
    const auto known = m_cluster.plan->setup;
    if (parameters == known->parameters) {
        return true;
    }
    if (!cluster::changesMembers(m_plan->protocol->card())
        || !differOnlyInSpares(known->parameters, parameters)) {
        return false;
    }
    const auto theirs =
        livePlan(welcome.protocol, welcome.shapes, welcome.software, terms.parameters);
    if (!theirs) {
        return false;
    }
    auto members = m_cluster.members;
    for (const auto& member : theirs->plan->setup->members) {
        if (known->member(member.id) != nullptr) {
            continue;
        }
        const auto added =
            std::ranges::find(welcome.members, member.id, &cluster::MemberAddress::id);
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

/// Returns whether the events have new numbers.
bool LiveSource::grow()
{
    m_plan = m_cluster.plan;
    const bool renumbered = m_record.grow(m_plan);
    for (const auto& member : m_cluster.members) {
        if (connectionOf(member.id) == nullptr) {
            m_merge.addMember(member.id, realTime());
            m_connections.push_back(std::make_unique<NodeConnection>(*this, member));
            m_client.addServer(member.id);
        }
    }
    m_moment.reset();
    m_walker.reset();
    invalidate();
    return renumbered;
}

} // namespace lightcone::session
