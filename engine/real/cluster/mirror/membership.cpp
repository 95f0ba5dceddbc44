#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/trace/coverage.h"
#include "engine/trace/late_record.h"

#include <algorithm>

/// This file tracks which members are observed, unobserved or removed, and which of their states
/// the invariants get to see.
namespace lightcone::real::cluster::mirror {

ClusterMirror::Visibility ClusterMirror::visibilityOf(const Member& member) const
{
    if (member.known) {
        return isBehind(member) ? Visibility::NotSeen : Visibility::Seen;
    }
    const bool hasShownLife = member.anchor || member.ahead != decltype(member.ahead){};
    return member.isRemoved || (m_plan->setup->member(member.id)->spare && !hasShownLife)
        ? Visibility::Absent
        : Visibility::NotSeen;
}

bool ClusterMirror::isConsistentCut() const
{
    return std::ranges::none_of(m_members, [this](const Member& member) {
        return visibilityOf(member) == Visibility::NotSeen;
    });
}

bool ClusterMirror::isRemoved(NodeId id) const
{
    const auto* member = find(id);
    return member != nullptr && member->isRemoved;
}

void ClusterMirror::remove(Member& member, trace::EventSink* sink)
{
    if (visibilityOf(member) == Visibility::NotSeen) {
        restartInvariants();
    }
    if (visibilityOf(member) != Visibility::Seen || !member.stopping) {
        suspendInvariants(member, "was removed, and its last inputs may be missing", sink);
    }
    Member gone;
    gone.id = member.id;
    gone.disk = sim::CopyOnWrite<node::Disk>(m_plan->protocol->makeDisk());
    gone.isRemoved = true;
    gone.anchor = recordNote(member.id, {}, std::string(trace::removalNote), sink);
    member = std::move(gone);
    m_sights[slotOf(member.id)] = {member.id, false, nullptr, member.disk.get()};
    forgetFlights(member.id, Instant::max(), trace::unknownDelivery, sink);
}

/// Passes the observation to the invariants. An unobserved member's disk may hold anything, so that
/// member is reported like one whose disk was replaced.
std::vector<std::size_t> ClusterMirror::observe(node::Observation observation)
{
    const bool isWhole = isConsistentCut();
    std::vector<NodeId> unknown;
    for (const auto& member : m_members) {
        if (isWhole ? !member.known : member.id != observation.node) {
            unknown.push_back(member.id);
        }
    }
    observation.replaced = unknown;
    if (isWhole) {
        return m_monitor.observe(observation);
    }
    auto sights = m_sights;
    for (const auto id : unknown) {
        sights[slotOf(id)] = {id};
    }
    observation.nodes = sights;
    return m_monitor.observeOneNode(observation);
}

} // namespace lightcone::real::cluster::mirror
