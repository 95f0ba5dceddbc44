#include "engine/live/health.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::live {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::vector<std::string> problemsBesideALeader(const std::string& role, std::int64_t seconds)
{
    ClusterHealth health;
    health.members = {
        {.name = "n1", .status = {.role = "leader", .leads = true, .upSeconds = 9}},
        {.name = "n2", .status = {.role = role, .roleSeconds = seconds, .upSeconds = 9}}};
    conclude(health);
    return health.problems;
}

TEST(Health, AMemberThatKeepsCampaigningIsAProblem)
{
    EXPECT_THAT(problemsBesideALeader("preCandidate", 5),
                ElementsAre("n2 does not hear the leader n1"));
    EXPECT_THAT(problemsBesideALeader("candidate", 0), IsEmpty());
    EXPECT_THAT(problemsBesideALeader("follower", 5), IsEmpty());
}

} // namespace
} // namespace lightcone::live
