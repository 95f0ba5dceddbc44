#pragma once

#include "engine/real/logs/members/member_log.h"

namespace lightcone::real::logs {

using LinesOfMembers = std::map<NodeId, std::vector<MemberLine*>>;

struct LoggedCluster
{
    std::string name{};
    LinesOfMembers members{};
    /// True if it has members from several sources, and no line links them.
    bool isUncertain = false;
    std::size_t number = 0; ///< the index of the cluster's run
};

/// Separates the clusters in a log by cluster id, by product, and by which members name each other.
class ClusterFinder
{
public:
    explicit ClusterFinder(MemberLogImporter&);

    /// Returns the clusters, ordered by their first log line. Also records which cluster each
    /// member belongs to.
    std::vector<LoggedCluster> find() &&;

private:
    /// A node of a union-find forest. The root holds what is known about the whole cluster.
    struct Group
    {
        NodeId parent{};
        std::string_view cluster{};
        std::string_view product{};
        /// True if the members name each other, or the group has a cluster id or a configuration.
        bool isCluster = false;
        const MemberLine* first = nullptr;
    };

    NodeId rootOf(NodeId);
    Group& groupOf(NodeId member) { return m_groups[rootOf(member).value]; }
    bool link(NodeId, NodeId);
    void linkByLines();
    void assignUnlinkedMembers(const std::vector<NodeId>& writers);

    MemberLogImporter& m_log;
    std::vector<Group> m_groups; ///< by NodeId
    /// Members that were assigned to a cluster although no line links them to it.
    std::vector<NodeId> m_uncertainMembers;
};

/// Splits a cluster into generations. A new generation begins where all members that continue have
/// restarted without their data.
std::vector<LoggedCluster> generationsOf(LoggedCluster);

/// Returns the shift to apply to the times of each member whose log is in a different time zone
/// than most logs.
std::map<NodeId, Duration> zoneShiftsOf(const LinesOfMembers&);

} // namespace lightcone::real::logs
