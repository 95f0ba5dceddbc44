#include "engine/session/runner/erased_writes.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/search/find/plans.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

Result<Findings> searchForErasure(const std::string& cluster, std::uint64_t steps,
                                  std::uint32_t restored = 3)
{
    SearchGoal goal;
    goal.anomaly = Anomaly::ErasedWrite;
    goal.budget.restored = restored;
    goal.budget.crashes = goal.budget.restarts = 6;
    goal.settle = std::chrono::seconds(4);
    goal.steps = steps;
    return search(planOf("cluster " + cluster + "\n"), goal);
}

TEST(RestoredDisks, EraseNoWrite)
{
    for (const auto* cluster :
         {"raft nodes=3", "paxos nodes=3", "replication", "replication strategy=chain",
          "replication strategy=quorum", "partitioning"}) {
        const auto findings = searchForErasure(cluster, test::scaledSeeds(200'000)).value();
        EXPECT_EQ(findings.unreproduced, 0U) << cluster;
        for (const auto& found : findings.list) {
            ADD_FAILURE() << found.scenario;
        }
    }
}

TEST(RestoredDisks, EraseAWriteWithAnInjectedBug)
{
    const std::string bug = " mistake=noConsistencyCheck";
    const auto findings = searchForErasure("raft nodes=3" + bug, 3'000'000).value();
    ASSERT_EQ(findings.list.size(), 1U);
    auto found = findings.list.front();
    EXPECT_TRUE(shows(found.scenario, found.violation));
    ASSERT_THAT(found.scenario, testing::HasSubstr(bug));
    found.scenario.erase(found.scenario.find(bug), bug.size());
    EXPECT_FALSE(shows(found.scenario, found.violation)) << found.scenario;
}

TEST(RestoredDisks, TheWritesOfAQuorumStoreAreJudged)
{
    const auto recording =
        session::recordScenario(
            planOf("cluster replication strategy=quorum\ndisk n1 save\nrequest put k 1\nrun 1s\n"))
            .value();
    EXPECT_EQ(session::verdictOnErasedWrites(recording.trace, recording.run->simulation()).status(),
              analysis::checkers::VerdictStatus::Holds);
}

TEST(RestoredDisks, AreTriedOnlyIfAsked)
{
    EXPECT_THAT(searchForErasure("raft", 1000, 0).error().message,
                testing::HasSubstr("expected restored disks"));
    EXPECT_THAT(searchForErasure("saga", 1000).error().message,
                testing::HasSubstr("not about keys and values"));
}

} // namespace
} // namespace lightcone::search::find
