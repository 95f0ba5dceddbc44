#include "engine/protocols/saga/parameters.h"
#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::saga {
namespace {

test::RecoveryPlan overloadPlan(const std::string& settings,
                                const std::string& load = R"(mix="{start trip}:1")")
{
    return {"saga bandwidth=3kB/s script=\"" + defaultScript(100'000) + "\" " + settings, load,
            "compensated"};
}

TEST(SagaOverload, RecoversWhenOrchestrated)
{
    test::expectRecovery(overloadPlan(""));
}

TEST(SagaOverload, RecoversWhenChoreographed)
{
    test::expectRecovery(overloadPlan("mode=choreographed"));
}

// A control: with hasty retries, the same disturbances leave a lasting backlog.
TEST(SagaOverload, DoesNotRecoverFromAStormOfRetries)
{
    EXPECT_THAT(test::failedRecoveries(
                    overloadPlan("timeout=30ms retries=100 backOff=1ms mostBackOff=1ms"), 2),
                testing::Not(testing::IsEmpty()));
}

TEST(SagaOverload, RecoversOnSlowProcessors)
{
    test::expectRecovery(test::crowded(overloadPlan("cpuTime=4ms")));
}

} // namespace
} // namespace lightcone::protocols::saga
