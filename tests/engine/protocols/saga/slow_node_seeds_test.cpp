#include "engine/protocols/saga/parameters.h"
#include "tests/support/recovery.h"
#include "tests/support/slow_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::saga {
namespace {

test::SlowNodePlan sagaWithSlow(const std::string& node, const std::string& settings)
{
    return {"saga script=\"" + defaultScript(100'000) + "\" " + settings,
            node,
            "",
            R"(mix="{start trip}:1")",
            "compensated",
            Parameters{}.timeout};
}

TEST(SagaSlowNode, TheOrchestrator)
{
    test::expectNoCollapse(sagaWithSlow("orchestrator", ""));
}

TEST(SagaSlowNode, AnOrchestratedService)
{
    test::expectNoCollapse(sagaWithSlow("hotels", ""));
}

TEST(SagaSlowNode, AnOrchestratedPivot)
{
    test::expectNoCollapse(sagaWithSlow("cards", ""));
}

TEST(SagaSlowNode, TheFirstChoreographedService)
{
    test::expectNoCollapse(sagaWithSlow("flights", "mode=choreographed"));
}

TEST(SagaSlowNode, AChoreographedPivot)
{
    test::expectNoCollapse(sagaWithSlow("cards", "mode=choreographed"));
}

TEST(SagaSlowNode, TheLastChoreographedService)
{
    test::expectNoCollapse(sagaWithSlow("mail", "mode=choreographed"));
}

TEST(SagaSlowNode, AdmittedSagasEndInTime)
{
    const auto repliesWith = [](const std::string& settings) {
        return test::usefulRepliesOf("cluster saga " + settings + R"( mode=choreographed clients=200
  script="service stock items=9000000 service pay cash=9000000
    saga order step reserve on stock: take items 1 undo add items 1
    step charge on pay: take cash 1 pivot"
load loop=open rate=40/s mix="{start order}:1"
at 1s cpu pay slow=15ms
run 30s
)",
                                     "compensated");
    };
    using std::chrono::seconds;
    EXPECT_GT(repliesWith("").perSecond(seconds(21), seconds(31)), 20);
    // With a timeout of only two slow steps, even a short queue makes the sagas compensate.
    EXPECT_LT(repliesWith("timeout=30ms").perSecond(seconds(21), seconds(31)), 10);
}

TEST(SagaSlowNode, TheWorkForAbandonedSagasIsBounded)
{
    // Each open saga has a timer, so a growing backlog makes the run's cost quadratic.
    const auto failuresWith = [](const std::string& settings) {
        return test::usefulRepliesOf("cluster " + sagaWithSlow("", settings).cluster + R"(
cpu cards slow=10s
load rate=max mix="{start trip}:1"
run 30s
expect size(orchestrator.runs) <= 20
)")
            .failures;
    };
    EXPECT_THAT(failuresWith("clients=20"), testing::IsEmpty());
    EXPECT_THAT(failuresWith("clients=21"), testing::SizeIs(1)) << "one open saga for each client";
}

TEST(SagaSlowNode, AChoreographedPivotWithShortDeadlines)
{
    test::expectNoCollapse(sagaWithSlow("cards", "mode=choreographed clientPatience=1s"));
}

// Compensations send no replies. Such a pause must not admit the next burst of sagas.
TEST(SagaSlowNode, ALimitOutlastsAPauseOfTheReplies)
{
    const auto replies = test::usefulRepliesOf(
        "cluster " + sagaWithSlow("", "mode=choreographed clientPatience=1s").cluster
            + R"( clients=200 seed=9 cpuTime=100us sync=400us latency=1ms bandwidth=10MB/s
at 1s load loop=open rate=512/s mix="{start trip}:1"
at 1500ms cpu cards slow=200
at 32s stop
)",
        "compensated");
    EXPECT_GT(replies.perSecond(std::chrono::seconds(24), std::chrono::seconds(32)), 6);
}

} // namespace
} // namespace lightcone::protocols::saga
