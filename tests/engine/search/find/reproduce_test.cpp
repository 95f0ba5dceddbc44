#include "engine/search/find/reproduce.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

using testing::HasSubstr;
using testing::Not;

/// Only the events of the run are used, as if it had no scenario.
Result<FailingScenario> reenacted(const std::string& scenario, const Progress& work = {})
{
    const auto trace = session::recordScenario(planOf(scenario)).value().trace;
    return reproduceInSimulation(trace, EventId(trace->size()), work);
}

const std::string deposedLeaderReads =
    "cluster raft nodes=3 mistake=readsFromDeposedLeader checkQuorum=false clients=2 seed=77\n"
    "run 1ms\nfire n2 election\nrun 1m\npause n3\nrun 10ms\nresume n3\nrun 30s\nisolate n2\nrun "
    "1s\n"
    "request put x 1\nuntil replied\nrequest get x from c2 to n2\nrun 50ms\n";

TEST(Reproduce, FindsASeedWithWhichTheSameActionsFail)
{
    const auto lesson = reenacted(deposedLeaderReads).value();
    EXPECT_EQ(lesson.violation.what, "fresh reads");
    EXPECT_TRUE(shows(lesson.scenario, lesson.violation)) << lesson.scenario;
    EXPECT_EQ(needlessLine(lesson.scenario, lesson.violation), "") << lesson.scenario;
    EXPECT_THAT(lesson.scenario, HasSubstr("isolate n2"));
    EXPECT_THAT(lesson.scenario, Not(HasSubstr("pause")));
    EXPECT_LT(lesson.violation.at, Instant(std::chrono::seconds(15)))
        << "long pauses are shortened";
}

TEST(Reproduce, SearchesForFaultsThatNoActionShows)
{
    const auto lesson = reenacted("cluster raft nodes=3 mistake=forgetsClients loss=30%\n"
                                  "load mix=put rate=10/s\nrun 10s\n")
                            .value();
    EXPECT_EQ(lesson.violation.what, "once only");
    EXPECT_TRUE(shows(lesson.scenario, lesson.violation)) << lesson.scenario;
    EXPECT_THAT(lesson.scenario, Not(HasSubstr("loss=")));
}

TEST(Reproduce, ShrinksAHistoryThatIsNotLinearizable)
{
    const auto lesson = reenacted("cluster replication acknowledge=async reads=any clients=2\n"
                                  "run 1s\nrequest put x 1\nuntil replied\nrun 100ms\n"
                                  "link n1 n2 latency=80ms\nrequest put x 2\nuntil replied\n"
                                  "request get x from c2 to n2\nuntil replied\n")
                            .value();
    EXPECT_EQ(lesson.violation.what, expectsLinearizable);
    EXPECT_TRUE(shows(lesson.scenario, lesson.violation)) << lesson.scenario;
}

TEST(Reproduce, SaysWhyThereIsNoLesson)
{
    EXPECT_THAT(reenacted("cluster raft nodes=3\nrequest put x 1\nrun 1s\n").error().message,
                HasSubstr("does not fail"));
    EXPECT_THAT(reenacted(deposedLeaderReads, {.cancelled = [] { return true; }}).error().message,
                HasSubstr("cancelled"));
}

} // namespace
} // namespace lightcone::search::find
