#include "engine/analysis/checkers/raft/raft_rule_checker.h"
#include "tests/engine/analysis/checkers/raft/facts.h"

#include <gtest/gtest.h>

#include <vector>

namespace lightcone::analysis::checkers::raft {
namespace {

Verdict checked(Rule rule, std::vector<NodeFact> facts, FactSource witness = {})
{
    RaftRuleChecker checker(witness, nameInTests);
    std::uint64_t place = 0;
    for (auto& fact : facts) {
        fact.position = ++place;
        checker.add(fact);
    }
    return checker.verdicts().at(static_cast<std::size_t>(rule));
}

NodeFact asMessage(NodeFact fact)
{
    fact.sent = true;
    return fact;
}

NodeFact grantWith(LogEnd own, LogEnd candidate)
{
    auto fact = does(n1, Action::Grant, n2, 9);
    fact.log = own;
    fact.peerLog = candidate;
    return fact;
}

TEST(RaftRules, WithoutEvidenceNothingHolds)
{
    for (std::size_t rule = 0; rule < ruleCount; ++rule) {
        EXPECT_EQ(checked(static_cast<Rule>(rule), {takes(n1, Role::Follower, 1)}).status(),
                  VerdictStatus::NotChecked);
    }
}

TEST(RaftRules, TheSecondLeaderOfATermIsTheCulprit)
{
    std::vector facts{takes(n1, Role::Leader, 2), takes(n2, Role::Leader, 3)};
    EXPECT_EQ(checked(Rule::OneLeader, facts).status(), VerdictStatus::Holds);
    facts.push_back(takes(n3, Role::Leader, 2));
    facts.push_back(takes(n1, Role::Leader, 3));
    const auto verdict = checked(Rule::OneLeader, facts);
    EXPECT_EQ(verdict.status(), VerdictStatus::Violated);
    EXPECT_EQ(verdict.event.value, 3U);
    EXPECT_EQ(verdict.earlier.value, 1U);
    EXPECT_EQ(verdict.text, "n3 leads in term 2, and so does n1");
}

TEST(RaftRules, ALeaderThatPrintsItsNewTermBeforeItStepsDownIsNotConvicted)
{
    EXPECT_EQ(checked(Rule::OneLeader,
                      {takes(n1, Role::Candidate, 2), takes(n1, Role::Leader, 2),
                       takes(n2, Role::Leader, 3), takes(n1, Role::Leader, 3)})
                  .status(),
              VerdictStatus::Suspect);
}

TEST(RaftRules, ASecondVoteIsBrokenButSuspectAcrossARestart)
{
    const auto first = does(n1, Action::Grant, n2, 4);
    const auto second = does(n1, Action::Grant, n3, 4);
    const auto boot = does(n1, Action::Boot);
    EXPECT_EQ(checked(Rule::OneVote, {first, first}).status(), VerdictStatus::Holds);
    const auto verdict = checked(Rule::OneVote, {first, first, second});
    EXPECT_EQ(verdict.status(), VerdictStatus::Violated);
    EXPECT_EQ(verdict.event.value, 3U);
    EXPECT_EQ(checked(Rule::OneVote, {first, boot, second}).status(), VerdictStatus::Suspect);
    EXPECT_EQ(checked(Rule::OneVote, {first, second}, {.seesStarts = false}).status(),
              VerdictStatus::Suspect);
    EXPECT_EQ(checked(Rule::OneVote, {asMessage(first), boot, asMessage(second)}).status(),
              VerdictStatus::Violated);
}

TEST(RaftRules, ATermFromAnotherLineServesOneVote)
{
    const auto term = takes(n1, Role::Follower, 4);
    const NodeFact first{.node = n1, .vote = n2};
    const NodeFact second{.node = n1, .vote = n3};
    EXPECT_EQ(checked(Rule::OneVote, {term, first, second}).status(), VerdictStatus::Holds);
    EXPECT_EQ(checked(Rule::OneVote, {term, first, term, second}).status(), VerdictStatus::Suspect);
}

TEST(RaftRules, TwoCandidatesThatHeardOneVoterConvictIt)
{
    const auto verdict =
        checked(Rule::OneVote,
                {does(n2, Action::ReceiveGrant, n1, 4), does(n3, Action::ReceiveGrant, n1, 4)});
    EXPECT_EQ(verdict.status(), VerdictStatus::Violated);
    EXPECT_EQ(verdict.nodes.at(0), n1);
}

TEST(RaftRules, PreVotesAreNoVotes)
{
    auto preVote = does(n1, Action::Grant, n3, 4);
    preVote.preVote = true;
    EXPECT_EQ(checked(Rule::OneVote, {preVote}).status(), VerdictStatus::NotChecked);
    EXPECT_EQ(checked(Rule::OneVote, {preVote, does(n1, Action::Grant, n2, 4)}).status(),
              VerdictStatus::Holds);
}

TEST(RaftRules, ATermFallsOnlyInOneNodesOwnOrder)
{
    const auto high = takes(n1, Role::Follower, 5);
    const auto low = takes(n1, Role::Follower, 4);

    EXPECT_EQ(checked(Rule::TermNeverFalls, {low, takes(n2, Role::Follower, 9), high}).status(),
              VerdictStatus::Holds);
    EXPECT_EQ(checked(Rule::TermNeverFalls, {high, low}).status(), VerdictStatus::Violated);
    EXPECT_EQ(checked(Rule::TermNeverFalls, {high, does(n1, Action::Boot), low}).status(),
              VerdictStatus::Suspect);
    EXPECT_EQ(checked(Rule::TermNeverFalls, {high, does(n1, Action::Overlap), low}).status(),
              VerdictStatus::NotChecked);
    EXPECT_EQ(
        checked(Rule::TermNeverFalls, {asMessage(high), does(n1, Action::Boot), low}).status(),
        VerdictStatus::Violated);
}

TEST(RaftRules, LogsAreComparedByTermAndThenByIndex)
{
    EXPECT_EQ(checked(Rule::NoOlderLog, {grantWith({2, 7}, {3, 1})}).status(),
              VerdictStatus::Holds);
    EXPECT_EQ(checked(Rule::NoOlderLog, {grantWith({2, 7}, {2, 7})}).status(),
              VerdictStatus::Holds);
    EXPECT_EQ(checked(Rule::NoOlderLog, {grantWith({2, 7}, {2, 6})}).status(),
              VerdictStatus::Violated);
    EXPECT_EQ(checked(Rule::NoOlderLog, {grantWith({2, 7}, {1, 9})}).status(),
              VerdictStatus::Violated);
    EXPECT_EQ(checked(Rule::NoOlderLog, {grantWith({{}, 7}, {{}, 6})}).status(),
              VerdictStatus::NotChecked);
    const NodeFact earlier{.node = n1, .log = {2, 7}};
    EXPECT_EQ(checked(Rule::NoOlderLog, {earlier, grantWith({}, {2, 6})}).status(),
              VerdictStatus::Suspect);
}

TEST(RaftRules, ACommitIndexMayFallAtAStart)
{
    const NodeFact high{.node = n1, .commit = 8};
    const NodeFact low{.node = n1, .commit = 3};
    EXPECT_EQ(checked(Rule::CommitNeverFalls, {high, low}).status(), VerdictStatus::Violated);
    EXPECT_EQ(checked(Rule::CommitNeverFalls, {high, does(n1, Action::Gap), low}).status(),
              VerdictStatus::Suspect);
    EXPECT_EQ(checked(Rule::CommitNeverFalls, {high, does(n1, Action::Boot), low, high}).status(),
              VerdictStatus::Holds);
}

} // namespace
} // namespace lightcone::analysis::checkers::raft
