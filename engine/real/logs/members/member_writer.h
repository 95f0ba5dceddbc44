#pragma once

#include "engine/real/logs/members/clusters.h"

#include <set>
#include <tuple>

namespace lightcone::real::logs {

/// Fills a builder with the lines of one cluster.
class MemberWriter
{
public:
    /// run: among those of the log. Without one, the builder has faults and starts from elsewhere.
    MemberWriter(const MemberLog&, Builder&, std::optional<std::size_t> run);

    void tell(LinesOfMembers&);

    /// The lines that belong to no member, and the remarks.
    void tellRest();

private:
    /// Candidate, voter, and whether it is about a pre-vote.
    using Pair = std::tuple<NodeId, NodeId, bool>;

    struct Ask
    {
        Duration time{};
        std::uint64_t ballot = 0;
        std::uint64_t key = 0;
        bool received = false;
    };

    /// What has been told of the member whose turn it is.
    struct Turn
    {
        bool begun = false;
        Duration newest{}; ///< of its stamps
        std::optional<Duration> down{}; ///< the stamp at which it ended
        std::map<Pair, std::size_t> asks{}; ///< how many pre-votes it has asked for
        Mark request{}; ///< the last one that it received, until it is answered
        Pair requester{};
        std::uint64_t requestKey = 0;
    };

    void shiftZones(const LinesOfMembers&);
    void order(std::vector<MemberLine*>&);
    void gatherAsks(const std::vector<MemberLine*>&);
    void tellLine(const MemberLine&, Turn&);
    Mark tellLife(const MemberLine&, const Line&, RaftFacts&, Turn&);
    Mark tellArrows(const MemberLine&, const Line&, RaftFacts&, Turn&);
    Mark tellRequest(const MemberLine&, const Line&, RaftFacts&, Turn&);
    Ask* askBefore(const Pair&, const MemberLine&);
    Content requestOf(const RaftFacts&, std::optional<std::uint64_t> index,
                      std::optional<std::uint64_t> term);
    Content answerOf(const RaftFacts&, bool granted);
    NodeId laneOf(NodeId member);

    const MemberLog& m_log;
    Builder& m_builder;
    std::optional<std::size_t> m_run;
    std::map<std::string_view, std::size_t> m_names; ///< how many members have each
    std::map<NodeId, NodeId> m_lanes;
    std::map<Pair, std::vector<Ask>> m_asks; ///< in the candidate's order
    std::set<std::pair<Pair, std::uint64_t>> m_answered; ///< by key
};

} // namespace lightcone::real::logs
