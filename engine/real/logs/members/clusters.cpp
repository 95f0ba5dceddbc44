#include "engine/real/logs/members/clusters.h"

#include <algorithm>

namespace lightcone::real::logs {

ClusterFinder::ClusterFinder(MemberLogImporter& log)
    : m_log(log)
    , m_groups(log.m_members.size() + 1)
{
}

NodeId ClusterFinder::rootOf(NodeId member)
{
    member = m_log.resolved(member);
    while (const auto parent = m_groups[member.value].parent) {
        const auto grandparent = m_groups[parent.value].parent;
        m_groups[member.value].parent = grandparent ? grandparent : parent;
        member = parent;
    }
    return member;
}

/// Merges the groups of two members. Returns false, without merging, if the members are known to be
/// in different clusters.
bool ClusterFinder::link(NodeId one, NodeId other)
{
    const auto differ = [](std::string_view first, std::string_view second) {
        return !first.empty() && !second.empty() && first != second;
    };
    auto& kept = groupOf(one);
    auto& joined = groupOf(other);
    if (differ(kept.cluster, joined.cluster) || differ(kept.product, joined.product)) {
        return false;
    }
    if (&kept != &joined) {
        joined.parent = rootOf(one);
        kept.cluster = kept.cluster.empty() ? joined.cluster : kept.cluster;
        kept.product = kept.product.empty() ? joined.product : kept.product;
        kept.first = kept.first != nullptr ? kept.first : joined.first;
        kept.isCluster = true;
    }
    return true;
}

void ClusterFinder::linkByLines()
{
    std::map<std::string_view, NodeId> byId;
    for (NodeId each(1); each.value <= m_log.m_members.size(); ++each.value) {
        if (const auto& id = m_log.memberInfo(each).cluster;
            !id.empty() && m_log.resolved(each) == each) {
            groupOf(each).cluster = id;
            groupOf(each).isCluster = true;
            link(byId.try_emplace(id, each).first->second, each);
        }
    }
    for (const auto& [one, other] : m_log.m_links) {
        link(one, other);
        groupOf(one).isCluster = true;
    }
    for (const auto& line : m_log.m_lines) {
        if (line.meaning == nullptr) {
            continue;
        }
        const auto& facts = line.meaning->facts;
        for (const auto named : {facts.peer, facts.lostLeader, facts.leader.value_or(NodeId())}) {
            if (named) {
                link(line.node, named);
            }
        }
    }
}

/// Assigns the members that no line links to another member. Such a member is added to the cluster
/// that shares its file or container, or else to the first cluster of its product.
void ClusterFinder::assignUnlinkedMembers(const std::vector<NodeId>& writers)
{
    std::map<std::uint32_t, NodeId> ofStreams;
    std::map<std::string_view, NodeId> ofProducts;
    const auto offer = [&](NodeId member, const Group& group) {
        ofStreams.try_emplace(group.first->stream, member);
        ofProducts.try_emplace(group.product, member);
    };
    std::vector<std::pair<NodeId, Group>> loners;
    for (const auto each : writers) {
        if (groupOf(each).isCluster) {
            offer(each, groupOf(each));
        } else {
            loners.emplace_back(each, groupOf(each));
        }
    }
    for (const auto& [loner, own] : loners) {
        offer(loner, own);
        const auto ofStream = ofStreams[own.first->stream];
        const auto host = ofStream != loner ? ofStream : ofProducts[own.product];
        if (groupOf(host).first->block != own.first->block
            || groupOf(host).first->stream != own.first->stream) {
            m_uncertainMembers.push_back(loner);
        }
        link(host, loner);
    }
}

std::vector<LoggedCluster> ClusterFinder::find() &&
{
    std::vector<NodeId> writers;
    for (const auto& line : m_log.m_lines) {
        if (auto& group = groupOf(line.node); group.first == nullptr) {
            writers.push_back(line.node);
            group.first = &line;
            group.product = m_log.m_streams[line.stream].product;
        }
    }
    linkByLines();
    assignUnlinkedMembers(writers);
    std::vector<LoggedCluster> clusters;
    std::map<NodeId, std::size_t> places;
    for (const auto each : writers) {
        if (places.try_emplace(rootOf(each), clusters.size()).second) {
            const auto& group = groupOf(each);
            const auto& first = m_log.memberInfo(each);
            const auto& name = first.name.empty() ? first.id : first.name;
            // Write "cluster of member 3", because "cluster of 3" would be read as the cluster's
            // size.
            const auto* of =
                name.find_first_not_of("0123456789") == name.npos ? " of member " : " of ";
            clusters.push_back(
                {!group.cluster.empty()
                     ? "cluster " + std::string(group.cluster)
                     : std::string(group.product.empty() ? "cluster" : group.product) + of + name});
            clusters.back().number = clusters.size() - 1;
        }
    }
    for (NodeId each(1); each.value <= m_log.m_members.size(); ++each.value) {
        const auto place = places.find(rootOf(each));
        m_log.memberInfo(each).run = place != places.end() ? place->second : 0;
    }
    for (auto& line : m_log.m_lines) {
        clusters[m_log.memberInfo(line.node).run].members[line.node].push_back(&line);
    }
    for (const auto each : m_uncertainMembers) {
        clusters[m_log.memberInfo(each).run].isUncertain = true;
    }
    return clusters;
}

} // namespace lightcone::real::logs
