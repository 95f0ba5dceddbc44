#pragma once

#include "engine/real/logs/members/member_log.h"

namespace lightcone::real::logs {

using LinesOfMembers = std::map<NodeId, std::vector<MemberLine*>>;

struct LoggedCluster
{
    std::string name{};
    LinesOfMembers members{};
    bool isUncertain = false; ///< it has members of several sources that nothing links
    std::size_t number = 0; ///< the run of its members
};

/// Separates the clusters of a log, by their ids, their products, and who names whom.
class ClusterFinder
{
public:
    explicit ClusterFinder(MemberLog&);

    /// In the order of their first lines. It also gives each member of the log its run.
    std::vector<LoggedCluster> find() &&;

private:
    /// A node of a union-find forest. The root holds what is known of the whole cluster.
    struct Group
    {
        NodeId parent{};
        std::string_view cluster{};
        std::string_view product{};
        bool isCluster = false; ///< its members name each other, or it has an id or a configuration
        const MemberLine* first = nullptr;
    };

    NodeId rootOf(NodeId);
    Group& groupOf(NodeId member) { return m_groups[rootOf(member).value]; }
    bool link(NodeId, NodeId);
    void linkByLines();
    void assignUnlinkedMembers(const std::vector<NodeId>& writers);

    MemberLog& m_log;
    std::vector<Group> m_groups; ///< by NodeId
    std::vector<NodeId> m_uncertainMembers; ///< members that joined a cluster without a link
};

/// Splits a cluster wherever all its members that go on have started without their data.
std::vector<LoggedCluster> generationsOf(LoggedCluster);

/// How far to move each member's times, if its log is of another time zone than most.
std::map<NodeId, Duration> zoneShiftsOf(const LinesOfMembers&);

} // namespace lightcone::real::logs
