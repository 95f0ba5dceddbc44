#include "engine/session/runner/recording.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

using testing::EndsWith;
using testing::HasSubstr;

Result<Findings> searchFor(Anomaly anomaly, const std::string& scenario, std::uint64_t steps)
{
    SearchGoal goal;
    goal.anomaly = anomaly;
    goal.steps = steps;
    return search(planOf(scenario), goal);
}

/// The scenario is as short as can be, and its last line fails.
void expectFinds(std::string_view line, const std::string& cluster, const std::string& how)
{
    const auto findings = searchFor(anomalyOf(line), cluster, 3'000'000).value();
    ASSERT_EQ(findings.list.size(), 1U) << cluster;
    EXPECT_EQ(findings.unreproduced, 0U);
    const auto& found = findings.list.front();
    EXPECT_THAT(found.violation.details, HasSubstr(how));
    EXPECT_THAT(found.scenario, EndsWith(std::string(line) + "\n"));
    const auto failures = session::recordScenario(planOf(found.scenario)).value().run->failures();
    EXPECT_THAT(
        failures,
        testing::Contains(testing::Field(&analysis::checkers::Verdict::text,
                                         HasSubstr("does not hold (" + found.violation.details))));
    EXPECT_EQ(needlessLine(found.scenario, found.violation), "") << found.scenario;
}

TEST(Anomaly, ALostWriteIsFound)
{
    expectFinds(expectsNoWriteLost, "cluster replication acknowledge=async", "in a failover");
    expectFinds(expectsNoWriteLost, "cluster partitioning lease=250ms", "with their node");
}

TEST(Anomaly, AHistoryThatIsNotLinearizableIsFound)
{
    expectFinds(expectsLinearizable, "cluster replication acknowledge=async reads=any", "only");
    expectFinds(expectsLinearizable, "cluster raft nodes=3 mistake=forgetsClients", "only");
}

TEST(Anomaly, NoneIsFoundWhereTheProtocolPromisesSo)
{
    for (const auto anomaly : {Anomaly::LostWrite, Anomaly::NotLinearizable}) {
        const auto findings = searchFor(anomaly, "cluster replication", 200'000).value();
        EXPECT_TRUE(findings.list.empty());
        EXPECT_GT(findings.runs, 20U);
        EXPECT_EQ(findings.unchecked, 0U);
        EXPECT_FALSE(findings.coverage.whole);
    }
}

TEST(Anomaly, WhatCannotBeJudgedIsRefused)
{
    const auto whyNot = [](Anomaly anomaly, const std::string& cluster) {
        const auto findings = searchFor(anomaly, "cluster " + cluster, 1000);
        return findings ? "" : findings.error().message;
    };
    EXPECT_THAT(whyNot(Anomaly::LostWrite, "raft"), HasSubstr("does not report lost writes"));
    EXPECT_THAT(whyNot(Anomaly::LostWrite, "replication strategy=quorum"),
                HasSubstr("cannot be evaluated"));
    EXPECT_THAT(whyNot(Anomaly::NotLinearizable, "load_balancer"), HasSubstr("not about keys"));
}

/// The client sends one write. Its owner executes it and is lost. `rule` decides about the answer.
std::string lostShardWith(const std::string& rule, const std::string& more = "")
{
    return "cluster partitioning strategy=range nodes=2 spares=0 bounds=k lease=250ms clients=2 "
           "clientTimeout=3s clientPatience=5s\nrun 200ms\n"
        + rule + "\nrequest put pear 2\nrun 50ms\nrequest lose s2 from c2\n" + more
        + "run 7s\nexpect no write lost\n";
}

TEST(Anomaly, AWriteIsLostOnlyIfItsClientWasTold)
{
    const Symptom lost{std::string(expectsNoWriteLost), false};
    EXPECT_TRUE(shows(lostShardWith(""), lost));
    EXPECT_TRUE(shows(lostShardWith("rule delay 2s any to c1"), lost)) << "it is told afterwards";
    EXPECT_FALSE(shows(lostShardWith("rule drop any to c1", "rule drop any from c1\n"), lost));
    EXPECT_FALSE(shows(lostShardWith("rule drop any to c1 times 1"), lost))
        << "its retry writes it again";
}

} // namespace
} // namespace lightcone::search::find
