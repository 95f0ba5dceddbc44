// Real systems have no marks. Their costs must still stand under the one fault of a run.
#include "engine/real/systems/proxy/run.h"
#include "tests/engine/explain/episodes/explained_run.h"

namespace lightcone::real::systems {
namespace {

void expectAllFailuresUnder(const std::string& cluster, const std::string& fault,
                            const std::string& requests)
{
    const auto parsed = scenario::parser::parseScenario(
        fmt::format("cluster {}\n{}\n{}\n", cluster, fault, requests));
    const auto report = runToEnd(planOf(parsed.value()).value(), [] { return false; });
    ASSERT_EQ(report.problem, "");
    const auto trace = report.states->trace();
    const auto story =
        explain::episodes::episodeLogOf(trace, report.states, EventId(trace->size()), {});
    const auto reported = std::ranges::find(story.episodes, explain::episodes::EpisodeKind::Fault,
                                            &explain::episodes::Episode::kind);
    ASSERT_NE(reported, story.episodes.end());
    const auto failures = report.requests.refused + report.requests.unknown;
    EXPECT_GT(failures, 0U);
    EXPECT_EQ(reported->impact.refused + reported->impact.timedOut, failures)
        << explain::episodes::textOf(story, trace->about());
}

TEST(CausesInRealSystems, EtcdLosesARequestThatArrivesWithoutALeader)
{
    expectAllFailuresUnder("etcd", "crash leader",
                           "request put x 1 to follower\nuntil kind == reply within 30s");
}

TEST(CausesInRealSystems, HaproxyWaitsForANewConnection)
{
    for (const auto* fault : {"pause b1", "isolate b1"}) {
        expectAllFailuresUnder("haproxy backends=2 timeout=1s probeEvery=0ms", fault,
                               "load rate=20/s\nrun 2s");
    }
}

TEST(CausesInRealSystems, ACoordinatorDoesNotReachAShard)
{
    for (const auto* fault : {"crash p2", "pause p2"}) {
        expectAllFailuresUnder(
            "postgres shards=2 clients=2 clientPatience=30s", fault,
            "request put k2 1 from c1\nrequest transfer k1 k2 1 from c2\nrun 4s");
    }
}

} // namespace
} // namespace lightcone::real::systems
