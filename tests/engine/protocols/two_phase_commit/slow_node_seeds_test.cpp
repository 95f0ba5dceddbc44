#include "tests/support/recovery.h"
#include "tests/support/slow_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::two_phase_commit {
namespace {

test::SlowNodePlan commitWithSlow(const std::string& node, const std::string& settings)
{
    return {"two_phase_commit " + settings,
            node,
            "",
            R"(mix="{transact [add a 1, add b 1]}:1" keys=5000)",
            "Aborted",
            std::chrono::milliseconds(100)};
}

TEST(CommitSlowNode, AParticipant)
{
    test::expectNoCollapse(commitWithSlow("p1", ""));
}

TEST(CommitSlowNode, TheCoordinator)
{
    test::expectNoCollapse(commitWithSlow("tm1", ""));
}

TEST(CommitSlowNode, AParticipantWithPresumedNothing)
{
    test::expectNoCollapse(commitWithSlow("p1", "variant=presumedNothing cooperative=true"));
}

TEST(CommitSlowNode, AParticipantWithPresumedCommit)
{
    test::expectNoCollapse(commitWithSlow("p2", "variant=presumedCommit deadlocks=timeout"));
}

TEST(CommitSlowNode, AParticipantWithThreePhases)
{
    test::expectNoCollapse(commitWithSlow("p1", "variant=threePhase"));
}

TEST(CommitSlowNode, AParticipantServesUnderOverload)
{
    const auto rateWith = [](const std::string& settings) {
        return test::usefulRepliesOf(
                   "cluster two_phase_commit participants=1 clients=60 variant=threePhase "
                       + settings + R"(
cpu p1 slow=10ms
load loop=open rate=100/s mix=write:1 keys=5000
run 12s
)",
                   "Aborted")
            .perSecond(std::chrono::seconds(8), std::chrono::seconds(12));
    };
    EXPECT_GT(rateWith(""), 20); // Four steps of 10 ms allow 25.
    EXPECT_LT(rateWith("retry=1ms"), 5); // The repeated messages alone saturate the participant.
    // With these seeds, repeated aborts form a queue, which must not pass for distance.
    for (const std::string seed : {"seed=3", "seed=5", "seed=9"}) {
        EXPECT_GT(rateWith(seed), 20) << seed;
    }
}

TEST(CommitSlowNode, JitterAndDistanceAreNoOverload)
{
    for (const std::string latency : {"30ms..55ms", "\"exp 15ms\"", "70ms"}) {
        const auto replies =
            test::usefulRepliesOf("cluster two_phase_commit clients=150 latency=" + latency + R"(
load loop=open arrivals=even rate=150/s mix="{transact [add a 1, add b 1]}:1" keys=50000
at 1s pause p1 for 700ms
at 9s stop
)",
                                  "Aborted");
        EXPECT_GT(replies.perSecond(std::chrono::seconds(6), std::chrono::seconds(9)), 135)
            << latency;
    }
}

} // namespace
} // namespace lightcone::protocols::two_phase_commit
