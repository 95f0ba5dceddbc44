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
    MemberWriter(const MemberLog&, RunBuilder&, std::optional<std::size_t> run);

    void addMembers(LinesOfMembers&);

    /// The lines that belong to no member, and the remarks.
    void addRemainingLines();

private:
    /// Candidate, voter, and whether it is about a pre-vote.
    using VoteKey = std::tuple<NodeId, NodeId, bool>;

    struct SentVoteRequest
    {
        Duration time{};
        std::uint64_t ballot = 0;
        std::uint64_t key = 0;
        bool received = false;
    };

    /// What has been told of the member whose turn it is.
    struct MemberProgress
    {
        bool begun = false;
        Duration newest{}; ///< of its stamps
        std::optional<Duration> down{}; ///< the stamp at which it ended
        std::map<VoteKey, std::size_t> asks{}; ///< how many pre-votes it has asked for
        EventRef request{}; ///< the last one that it received, until it is answered
        VoteKey requester{};
        std::uint64_t requestKey = 0;
    };

    void shiftZones(const LinesOfMembers&);
    void sortExcerpts(std::vector<MemberLine*>&);
    void collectVoteRequests(const std::vector<MemberLine*>&);
    void addLine(const MemberLine&, MemberProgress&);
    EventRef addLifeEvent(const MemberLine&, const EventLine&, RaftFacts&, MemberProgress&);
    EventRef addMessages(const MemberLine&, const EventLine&, RaftFacts&, MemberProgress&);
    EventRef addVoteRequest(const MemberLine&, const EventLine&, RaftFacts&, MemberProgress&);
    SentVoteRequest* voteRequestBefore(const VoteKey&, const MemberLine&);
    ContentId requestOf(const RaftFacts&, std::optional<std::uint64_t> index,
                        std::optional<std::uint64_t> term);
    ContentId voteResponseOf(const RaftFacts&, bool granted);
    NodeId laneOf(NodeId member);

    const MemberLog& m_log;
    RunBuilder& m_builder;
    std::optional<std::size_t> m_run;
    std::map<std::string_view, std::size_t> m_names; ///< how many members have each
    std::map<NodeId, NodeId> m_lanes;
    std::map<VoteKey, std::vector<SentVoteRequest>> m_voteRequests; ///< in the candidate's order
    std::set<std::pair<VoteKey, std::uint64_t>> m_answered; ///< by key
};

} // namespace lightcone::real::logs
