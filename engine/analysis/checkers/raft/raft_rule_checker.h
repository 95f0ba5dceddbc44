#pragma once

#include "engine/analysis/checkers/raft/fact.h"
#include "engine/analysis/checkers/verdict.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::analysis::checkers::raft {

enum class Rule : std::uint8_t { OneLeader, OneVote, TermNeverFalls, NoOlderLog, CommitNeverFalls };
constexpr std::size_t ruleCount = 5;

struct RuleCard
{
    std::string_view name;
    std::string_view sentence; ///< what the paper demands, in our words
    std::string_view section; ///< the section of the Raft paper
    std::string_view needs; ///< the reason to report if no fact exercises the rule
};

const RuleCard& cardOf(Rule);

/// How often a rule was exercised, and the worst verdict so far.
struct RuleTally
{
    std::uint64_t evidence = 0;
    Verdict worst{};
};

/// Checks Raft's safety rules on NodeFacts. Add each node's facts in that node's own order. The
/// interleaving of different nodes does not affect the status of any verdict.
class RaftRuleChecker
{
public:
    RaftRuleChecker(FactSource, NameOf);

    void add(const NodeFact&);

    /// Returns the verdicts on the facts so far, in the order of Rule. Verdict::event is the
    /// NodeFact::position of the first fact that leads to the status, and Verdict::earlier the
    /// position of the fact that it contradicts.
    [[nodiscard]] std::array<Verdict, ruleCount> verdicts() const;

private:
    /// A number that a node reported, such as its term or commit index.
    struct ReportedValue
    {
        std::uint64_t value = 0;
        std::uint64_t position = 0;
        std::uint32_t life = 0;
    };

    struct MemberState
    {
        std::uint32_t life = 0; ///< incremented at each possible restart
        std::optional<ReportedValue> term{};
        std::optional<ReportedValue> sentTerm{};
        std::optional<ReportedValue> commit{};
        std::optional<Role> role{};
        bool showsOtherRoles = false; ///< true if the node has reported a role other than Leader
        /// True if the node has reported a term since it became a candidate.
        bool termIsFresh = false;
        LogEnd log{};
        /// Ranges (above, up to] of terms that a restart may have lost.
        std::vector<std::pair<std::uint64_t, std::uint64_t>> lostTerms{};
    };

    /// Records that `node` led a term, or that `node` voted for `choice`.
    struct ElectionRecord
    {
        NodeId node{};
        NodeId choice{};
        std::uint64_t position = 0;
        std::optional<std::uint32_t> life{}; ///< nullopt if only the candidate reported the vote
        bool isCertain = true; ///< true if the record's term is certain
        bool sent = false;
    };

    /// A vote, with the ends of the voter's and the candidate's logs as far as the fact reports
    /// them.
    struct LogComparison
    {
        ElectionRecord vote{};
        std::uint64_t term = 0;
        LogEnd own{};
        LogEnd candidate{};
    };

    using Ballot = std::pair<NodeId, std::uint64_t>;
    using RuleTallies = std::array<RuleTally, ruleCount>;

    void addTerm(const NodeFact&, MemberState&);
    void addRole(const NodeFact&, MemberState&, std::optional<std::uint64_t> termBefore);
    void addCommit(const NodeFact&, MemberState&);
    void addVotes(const NodeFact&, MemberState&);
    bool addVote(std::uint64_t term, const ElectionRecord&);
    void checkLeaders(RuleTallies&) const;
    void checkVotes(RuleTallies&) const;
    void checkLogs(RuleTallies&) const;
    [[nodiscard]] bool lostTerm(NodeId, std::uint64_t term) const;
    [[nodiscard]] std::string_view restartBetween(std::uint32_t life, std::uint32_t later) const;

    FactSource m_source;
    NameOf m_nameOf;
    RuleTallies m_verdicts; ///< so far only the findings that need a single node's facts
    std::map<NodeId, MemberState> m_members;
    std::map<std::uint64_t, std::vector<ElectionRecord>> m_leaders;
    std::map<Ballot, std::vector<ElectionRecord>> m_votes;
    std::map<Ballot, LogEnd> m_requests;
    std::vector<LogComparison> m_comparisons;
};

} // namespace lightcone::analysis::checkers::raft
