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
    std::string_view section; ///< of the paper
    std::string_view needs; ///< why it is not judged, if nothing bears on it
};

const RuleCard& cardOf(Rule);

/// How often a rule was put to the test, and the worst that came of it.
struct RuleTally
{
    std::uint64_t evidence = 0;
    Verdict worst{};
};

/// Judges Raft's rules. Each node's facts must come in that node's own order. The order between
/// nodes changes no standing.
class RaftRuleChecker
{
public:
    RaftRuleChecker(FactSource, NameOf);

    void add(const NodeFact&);

    /// The verdicts on the facts so far, in the order of Rule. Their events are the places of the
    /// first fact that gives this standing, and of the one that it contradicts.
    [[nodiscard]] std::array<Verdict, ruleCount> verdicts() const;

private:
    /// A number that a node stated.
    struct ReportedValue
    {
        std::uint64_t value = 0;
        std::uint64_t position = 0;
        std::uint32_t life = 0;
    };

    struct MemberState
    {
        std::uint32_t life = 0; ///< rises at each possible start
        std::optional<ReportedValue> term{};
        std::optional<ReportedValue> sentTerm{};
        std::optional<ReportedValue> commit{};
        std::optional<Role> role{};
        bool showsOtherRoles = false; ///< than Leader
        bool termIsFresh = false; ///< it stated a term since it became a candidate
        LogEnd log{};
        std::vector<std::pair<std::uint64_t, std::uint64_t>> lostTerms{}; ///< (above, up to]
    };

    /// That `node` led a term, or that `node` voted for `choice`.
    struct ElectionRecord
    {
        NodeId node{};
        NodeId choice{};
        std::uint64_t position = 0;
        std::optional<std::uint32_t> life{}; ///< none: known from the candidate
        bool isCertain = true; ///< its term is certain
        bool sent = false;
    };

    /// A vote, with the two logs as far as its fact knew them.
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
    RuleTallies m_verdicts; ///< with the findings that need only one node's order
    std::map<NodeId, MemberState> m_members;
    std::map<std::uint64_t, std::vector<ElectionRecord>> m_leaders;
    std::map<Ballot, std::vector<ElectionRecord>> m_votes;
    std::map<Ballot, LogEnd> m_requests;
    std::vector<LogComparison> m_comparisons;
};

} // namespace lightcone::analysis::checkers::raft
