#include "engine/search/find/attempt.h"
#include "tests/engine/search/find/plans.h"

#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

// A voter that was paused answers many rounds of heartbeats at once, just when the leader has a new
// entry. Searches found these runs.
TEST(DraftAttempt, LateHeartbeatsAreNotBlamedOnTheLeader)
{
    const auto trial = runUntilViolation(planOf("cluster raft nodes=3 clients=3 seed=62\n"
                                                "load rate=300/s keys=2 mix=\"put:1 get:1\"\n"
                                                "at 4ms pause n1\n"
                                                "at 500ms request delete x from c2 to n1\n"
                                                "at 500ms request changeMembers {n1} from c2\n"
                                                "at 900ms resume n1\n"
                                                "at 1s stop\n"));
    EXPECT_FALSE(trial.violation) << trial.violation->details;
    const auto alone =
        runUntilViolation(planOf("cluster raft checkQuorum=false clients=3 nodes=2 seed=2\n"
                                 "at 500ms request changeMembers {n1}\n"
                                 "at 500ms request addServer n2\n"
                                 "at 1s pause n2\n"
                                 "at 1s request removeServer n1\n"
                                 "at 1.7s resume n2\n"
                                 "at 1.8s stop\n"));
    EXPECT_FALSE(alone.violation) << alone.violation->details;
}

TEST(DraftAttempt, NamesTheLineWhoseActionCannotBeApplied)
{
    const auto trial =
        runUntilViolation(planOf("cluster raft nodes=3\nrun 10ms\nrestart n1\nrun 1s\n"));
    EXPECT_EQ(trial.stuckLine, 1U);
    EXPECT_FALSE(trial.violation);
}

} // namespace
} // namespace lightcone::search::find
