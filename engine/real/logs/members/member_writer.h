#pragma once

#include "engine/real/logs/members/clusters.h"

#include <set>
#include <tuple>

namespace lightcone::real::logs {

/// Adds the lines of one cluster to a RunBuilder.
class MemberWriter
{
public:
    /// `run` is the index of the cluster's run in the log. If it is nullopt, the builder gets its
    /// faults and starts from another source.
    MemberWriter(const MemberLogImporter&, RunBuilder&, std::optional<std::size_t> run);

    void addMembers(LinesOfMembers&);

    /// Adds the lines that belong to no member, and the remarks.
    void addRemainingLines();

private:
    /// The candidate, the voter, and true for a pre-vote.
    using VoteKey = std::tuple<NodeId, NodeId, bool>;

    struct SentVoteRequest
    {
        Duration time{};
        std::uint64_t ballot = 0;
        std::uint64_t key = 0;
        bool received = false;
    };

    /// What has been written so far for the member whose lines are being added.
    struct MemberProgress
    {
        bool begun = false;
        Duration newest{}; ///< the member's newest timestamp
        std::optional<Duration> down{}; ///< the timestamp at which the member stopped
        std::map<VoteKey, std::size_t> asks{}; ///< the number of pre-vote requests so far
        EventRef request{}; ///< the last received vote request, until the member responds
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

    const MemberLogImporter& m_log;
    RunBuilder& m_builder;
    std::optional<std::size_t> m_run;
    std::map<std::string_view, std::size_t> m_names; ///< how many members have each name
    std::map<NodeId, NodeId> m_lanes;
    std::map<VoteKey, std::vector<SentVoteRequest>> m_voteRequests; ///< in the candidate's order
    /// The requests that got a response, with their SentVoteRequest::key.
    std::set<std::pair<VoteKey, std::uint64_t>> m_answered;
};

} // namespace lightcone::real::logs
