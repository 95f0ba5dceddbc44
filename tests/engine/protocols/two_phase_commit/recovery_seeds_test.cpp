#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::two_phase_commit {
namespace {

test::RecoveryPlan overloadPlan(const std::string& settings,
                                const std::string& load = "mix=write:1 keys=1000 length=2000")
{
    return {"two_phase_commit bandwidth=50kB/s " + settings, load, "Aborted"};
}

TEST(CommitOverload, RecoversByDefault)
{
    test::expectRecovery(overloadPlan(""));
}

TEST(CommitOverload, RecoversWithPresumedNothing)
{
    test::expectRecovery(overloadPlan("variant=presumedNothing cooperative=true"));
}

TEST(CommitOverload, RecoversWithPresumedCommit)
{
    test::expectRecovery(overloadPlan("variant=presumedCommit deadlocks=timeout"));
}

TEST(CommitOverload, RecoversWithThreePhases)
{
    auto plan = overloadPlan("variant=threePhase");
    plan.keepsInvariants = false; // It is unsafe when messages are late or links are cut.
    test::expectRecovery(plan);
}

TEST(CommitOverload, RecoversWithSmallTransactions)
{
    test::expectRecovery({"two_phase_commit bandwidth=4kB/s",
                          R"(mix="{transact [add a 1, add b 1]}:1" keys=1000)", "Aborted"});
}

// A control: with hasty retries, the same disturbances leave a lasting backlog.
TEST(CommitOverload, DoesNotRecoverFromAStormOfRetries)
{
    EXPECT_THAT(test::failedRecoveries(overloadPlan("retry=1ms"), 2),
                testing::Not(testing::IsEmpty()));
}

TEST(CommitOverload, RecoversOnSlowProcessors)
{
    test::expectRecovery(
        test::crowded({"two_phase_commit cpuTime=2ms", "mix=write:1 keys=1000", "Aborted"}));
}

} // namespace
} // namespace lightcone::protocols::two_phase_commit
