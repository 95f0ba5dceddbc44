#include "engine/real/systems/proxy/run.h"
#include "engine/session/runner/recording.h"

#include <gmock/gmock.h>

/// Real clusters of Redis behind the proxies.
namespace lightcone::real::systems::redis {
namespace {

using analysis::checkers::VerdictStatus;
using testing::ContainsRegex;

RunReport runOnRedis(const std::string& text)
{
    const auto plan = planOf(scenario::parser::parseScenario(text).value()).value();
    auto report = runToEnd(plan, [] { return false; });
    EXPECT_EQ(report.problem, "");
    for (const auto& line : report.lines) {
        EXPECT_THAT(line.status,
                    testing::AnyOf(scenario::interpreter::LineReport::Status::Done,
                                   scenario::interpreter::LineReport::Status::Passed))
            << line.text << ": " << line.verdict.sentence();
    }
    EXPECT_EQ(report.traffic.unknownBytes, 0U);
    return report;
}

TEST(RedisCluster, LosesTheWriteOfItsLesson)
{
    const auto report =
        runOnRedis(session::scenarioTextOf(LIGHTCONE_SOURCE_DIR
                                           "/resources/scenarios/redis/a_lost_write.scenario")
                       .value());
    EXPECT_THAT(report.verdicts.at(0).text,
                ContainsRegex("^n1 acknowledged x=2 to c2 at .*; s[123] promoted n[23] without it "
                              "at .*; then c1 read x=1 at n[23]$"));
    ASSERT_TRUE(report.history);
    EXPECT_EQ(report.history->verdict.status(), analysis::checkers::VerdictStatus::Violated);
}

TEST(RedisCluster, StaysBehindTheProxiesAfterAFailoverAndRestarts)
{
    const auto report = runOnRedis(R"(cluster redis replicas=1 sentinels=1 clientPatience=30s
request put x 1
until count(store.x == 1) == 2 within 60s
crash n1
until n2.role == primary and s1.primary == n2 and s1.failover == none within 120s
crash s1
restart s1
restart n1
until n1.primary == n2 and n1.link == up and n1.epoch == s1.epoch within 120s
crash n1
restart n1
until kind == send and msg is AskSync and from == n1 and to == n2 within 60s
until n1.link == up within 60s
request cas x 1 2
until kind == deliver and msg is Ship and from == n2 and to == n1 and msg.entries ~ 2 within 60s
until kind == deliver and msg is Pong and from == n1 and to == s1 within 60s
expect history linearizable
)");
    EXPECT_EQ(report.verdicts.at(0).status(), VerdictStatus::Holds);
}

TEST(RedisCluster, AReplicaLagsBehindACutAndGoesOnFromItsOffset)
{
    const auto report = runOnRedis(
        R"(cluster redis replicas=1 sentinels=0 linkTimeout=2s minReplicas=1 maxLag=60m clientPatience=30s
request put x 1
until n2.store.x == 1 within 60s
until n2.link == up within 60s
cut n1 n2
request put x 2
until n1.store.x == 2 and n2.lagBytes > 0 within 60s
request get x to n2
until kind == reply and msg.value == 1 within 60s
until n2.link == down and size(n1.members) == 1 within 60s
request put x 3
until kind == reply and answer == refused within 60s
heal
until kind == deliver and msg is PartialSync within 60s
until n2.store.x == 2 and n2.lagBytes == 0 within 60s
)");
    EXPECT_EQ(report.verdicts.at(0).status(), VerdictStatus::Holds);
}

TEST(RedisCluster, APrimaryThatRestartsEmptyEmptiesItsReplica)
{
    const auto report =
        runOnRedis(R"(cluster redis replicas=1 sentinels=0 appendOnly=false clientPatience=30s
request put x 1
until n2.store.x == 1 within 60s
crash n1
restart n1
until kind == violation within 60s
until n2.keys == 0 within 60s
expect broken "no acknowledged write is lost"
)");
    EXPECT_THAT(report.verdicts.at(0).text,
                testing::EndsWith("then n2 gave up the last copy for a snapshot of n1"));
}

} // namespace
} // namespace lightcone::real::systems::redis
