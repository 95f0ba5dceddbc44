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

TEST(SagaOverload, RecoversOnlyWithTheNewSteps)
{
    EXPECT_THAT(test::failedRecoveries(overloadPlan("release=0.5"), 2),
                testing::Not(testing::IsEmpty()));
}

TEST(SagaOverload, RecoversOnSlowProcessors)
{
    test::expectRecovery(test::crowded(overloadPlan("cpuTime=4ms")));
}

} // namespace
} // namespace lightcone::protocols::saga
