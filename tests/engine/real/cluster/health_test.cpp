#include "engine/real/cluster/admin/health.h"

#include <boost/json.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::vector<std::string> problemsBesideALeader(const std::string& role, std::int64_t seconds)
{
    ClusterHealth health;
    health.members = {
        {.name = "n1", .status = {.role = "leader", .leads = true, .upSeconds = 9}},
        {.name = "n2", .status = {.role = role, .roleSeconds = seconds, .upSeconds = 9}}};
    evaluateHealth(health);
    return health.problems;
}

TEST(Health, AMemberThatKeepsCampaigningIsAProblem)
{
    EXPECT_THAT(problemsBesideALeader("preCandidate", 5),
                ElementsAre("n2 does not hear the leader n1"));
    EXPECT_THAT(problemsBesideALeader("candidate", 0), IsEmpty());
    EXPECT_THAT(problemsBesideALeader("follower", 5), IsEmpty());
}

TEST(Health, OnlyALogNeedsALeader)
{
    const auto problems = [](const std::string& role) {
        ClusterHealth health;
        health.members = {{.name = "n1", .status = {.role = role, .committed = 1, .upSeconds = 9}}};
        evaluateHealth(health);
        return health.problems;
    };
    EXPECT_THAT(problems("follower"), ElementsAre("no member leads"));
    EXPECT_THAT(problems("proposer"), IsEmpty());
}

TEST(Health, ReplicasNeedAPrimaryAlsoBeforeTheFirstWrite)
{
    for (const auto* role : {"fenced", "backup", "follower"}) {
        ClusterHealth health;
        health.members = {{.name = "n1", .status = {.role = role, .committed = 0, .upSeconds = 9}}};
        evaluateHealth(health);
        EXPECT_THAT(health.problems, ElementsAre("no member leads")) << role;
    }
}

/// The leader is at entry 90. Five seconds ago it was at `leaderBefore`.
std::vector<std::string> problemsOf(NodeStatus member, std::int64_t leaderBefore)
{
    member.upSeconds = 9;
    const NodeStatus leader{
        .leads = true, .committed = 90, .committedBefore = leaderBefore, .upSeconds = 9};
    ClusterHealth health;
    health.members = {{.name = "n1", .status = leader}, {.name = "n2", .status = member}};
    evaluateHealth(health);
    return health.problems;
}

TEST(Health, AMemberThatStaysBehindIsAProblem)
{
    EXPECT_THAT(problemsOf({.role = "backup", .committed = 7, .committedBefore = 7}, 8),
                ElementsAre("n2 has stayed at entry 7 of 90 for at least 5 s"));
    EXPECT_THAT(problemsOf({.role = "joining", .committed = 0, .committedBefore = 0}, 90),
                ElementsAre("n2 has stayed at entry 0 of 90 for at least 5 s"));
}

TEST(Health, AMemberAheadOfItsLeaderIsAProblem)
{
    const auto problems = [](std::int64_t before, std::int64_t leaderSeconds) {
        ClusterHealth health;
        health.members = {
            {.name = "n1",
             .status =
                 {.leads = true, .roleSeconds = leaderSeconds, .committed = 5, .upSeconds = 9}},
            {.name = "n2", .status = {.committed = 9, .committedBefore = before, .upSeconds = 9}}};
        evaluateHealth(health);
        return health.problems;
    };
    EXPECT_THAT(problems(9, 2), ElementsAre(::testing::StartsWith("n2 is ahead of its leader n1")));
    EXPECT_THAT(problems(5, 2), IsEmpty()) << "it was asked a moment later";
    EXPECT_THAT(problems(9, 0), IsEmpty()) << "the leader is new";
}

TEST(Health, AReplicaOutsideTheViewIsAProblem)
{
    EXPECT_THAT(problemsBesideALeader("joining", 0), ElementsAre("n2 is not in the view yet"));
}

/// For each of n1, n2, …: how it compares its data, and the peers that had the same.
ClusterHealth compared(const std::vector<std::pair<std::string, std::vector<std::string>>>& members)
{
    ClusterHealth health;
    for (const auto& [comparison, equalTo] : members) {
        health.members.push_back(
            {.name = "n" + std::to_string(health.members.size() + 1),
             .status = {
                 .upSeconds = 9, .comparison = comparison, .equalTo = equalTo, .equalAt = 7}});
    }
    evaluateHealth(health);
    EXPECT_THAT(health.problems, IsEmpty());
    return health;
}

TEST(Health, ReplicasAreEqualThroughAThirdOne)
{
    const auto health = compared(
        {{"hash", {"n3"}}, {"hash", {"n3"}}, {"hash", {"n1", "n2"}}, {nothingToCompare, {}}});
    EXPECT_THAT(health.checked, ElementsAre("n1, n2 and n3 had the same data at entry 7"));
    EXPECT_THAT(health.unchecked, IsEmpty());
    EXPECT_FALSE(health.isComparing);
}

TEST(Health, AReplicaMustConfirmItsOwnData)
{
    const auto health = compared({{"hash", {}}, {"hash", {"n1", "n3"}}, {"hash", {"n1", "n2"}}});
    EXPECT_THAT(health.checked, ElementsAre("n2 and n3 had the same data at entry 7"));
    EXPECT_THAT(health.unchecked, ElementsAre("no comparison has confirmed the data of n1"));
    EXPECT_TRUE(health.isComparing);
}

TEST(Health, SaysWhatCannotBeCompared)
{
    using ::testing::HasSubstr;
    EXPECT_THAT(compared({{cannotCompare, {}}, {cannotCompare, {}}}).unchecked,
                ElementsAre(HasSubstr("n1 and n2 cannot be compared")));
    EXPECT_THAT(compared({{"hash", {}}}).unchecked, IsEmpty());
    EXPECT_THAT(compared({{nothingToCompare, {}}, {nothingToCompare, {}}}).unchecked, IsEmpty());
}

TEST(Health, OtherLagIsNoProblem)
{
    EXPECT_THAT(problemsOf({.role = "follower", .committed = 7, .committedBefore = 6}, 8),
                IsEmpty())
        << "it catches up";
    EXPECT_THAT(problemsOf({.role = "follower", .committed = 7, .committedBefore = 7}, 7),
                IsEmpty())
        << "an idle cluster has just taken writes";
    EXPECT_THAT(problemsOf({.role = "follower", .committed = 0}, 90), IsEmpty())
        << "it has just started";
    EXPECT_THAT(problemsOf({.role = "monitor", .committed = 0, .committedBefore = 0}, 90),
                IsEmpty())
        << "it keeps no log";
}

TEST(Health, AnInjectedFaultAloneIsAWarning)
{
    const std::vector<FaultInForce> faults{{"isolate n2", "heal n2", "ann"}};
    ClusterHealth health;
    health.members = {{.name = "n1", .status = {.leads = true, .upSeconds = 9, .faults = faults}},
                      {.name = "n2",
                       .status = {.role = "candidate",
                                  .roleSeconds = 9,
                                  .upSeconds = 9,
                                  .faults = faults,
                                  .cutFrom = {"n1"}}}};
    evaluateHealth(health);
    EXPECT_THAT(health.problems, IsEmpty());
    EXPECT_THAT(health.warnings,
                ElementsAre(::testing::StartsWith("'isolate n2' was injected by ann"),
                            "n2 does not hear the leader n1"));
}

TEST(Health, ALostConnectionIsNamedIfBothEndsAnswer)
{
    ClusterHealth health;
    health.members = {{.name = "n1", .status = {.unreached = {"n2", "n3"}, .upSeconds = 9}},
                      {.name = "n2", .status = {.role = "backup", .upSeconds = 9}},
                      {.name = "n3", .whyDown = "refused"}};
    evaluateHealth(health);
    EXPECT_THAT(health.problems,
                ElementsAre("no member leads among those that answer", "n1 has no connection to n2",
                            "n3 is not reached: refused"));
}

TEST(Health, SenselessNeedsRaiseNothing)
{
    for (const auto* text :
         {"7", R"([{"among": [], "count": 1}])",
          R"([1, {"among": 1, "count": 1}, {"among": ["n1", 2], "count": 9}])"}) {
        ClusterHealth health;
        health.members = {{.name = "n1", .status = {.upSeconds = 9, .cutFrom = {"n2"}}}};
        evaluateHealth(health, boost::json::parse(text));
        EXPECT_THAT(health.problems, IsEmpty()) << text;
    }
}

TEST(Health, ConditionsReachTheStatusAndTheMetrics)
{
    NodeStatus status{.unreached = {"n\"3"}, .upSeconds = 9};
    addCondition(status, {.name = "parked", .text = "it is parked"});
    EXPECT_THAT(
        metricsText(status, "test"),
        ::testing::EndsWith(
            "lightcone_condition{name=\"parked\",peer=\"\",level=\"alarm\"} 1\n"
            "lightcone_condition{name=\"disconnected\",peer=\"n\\\"3\",level=\"alarm\"} 1\n"));
    ClusterHealth health;
    health.members = {{.name = "n1", .status = statusFrom(statusJson(status))}};
    evaluateHealth(health);
    EXPECT_THAT(health.problems, ElementsAre("n1: it is parked"));
    EXPECT_EQ(health.symptoms.front().name, "parked");
}

TEST(Health, NoMemberIsAheadOfADeposedLeader)
{
    const auto isAhead = [](std::int64_t term, std::vector<trace::Symptom> ofLeader) {
        ClusterHealth health;
        health.members = {
            {.name = "n1",
             .status = {.leads = true,
                        .roleSeconds = 9,
                        .termNumber = 1,
                        .committed = 5,
                        .conditions = std::move(ofLeader),
                        .upSeconds = 9}},
            {.name = "n2",
             .status = {.termNumber = term, .committed = 9, .committedBefore = 9, .upSeconds = 9}}};
        evaluateHealth(health);
        return std::ranges::count(health.symptoms, "ahead", &trace::Symptom::name) != 0;
    };
    EXPECT_TRUE(isAhead(1, {}));
    EXPECT_FALSE(isAhead(2, {}));
    EXPECT_FALSE(isAhead(1, {{.name = pausedCondition}}));
}

TEST(Health, ARefusalGetsAdvice)
{
    const trace::Symptom refusal{.name = "refuses", .text = "it has 5"};
    EXPECT_THAT(problemsOf({.conditions = {refusal}}, 90),
                ElementsAre(::testing::StartsWith("n2: it has 5; there may be two histories")));
}

TEST(Health, OverloadIsNoReasonToChangeTheTimeouts)
{
    for (const bool isOverloaded : {false, true}) {
        ClusterHealth health;
        health.members = {{.name = "n1", .status = {.leads = true, .upSeconds = 9}},
                          {.name = "n2", .status = {.upSeconds = 9}}};
        health.members[1].status.roundTripWarning = "too short";
        if (isOverloaded) {
            addCondition(health.members[0].status, {.name = "overloaded", .text = "sheds"});
        }
        evaluateHealth(health);
        EXPECT_EQ(std::ranges::count(health.symptoms, "roundTrip", &trace::Symptom::name),
                  isOverloaded ? 0 : 1);
    }
}

} // namespace
} // namespace lightcone::real::cluster
