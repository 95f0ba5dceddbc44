#include "engine/describe/text.h"
#include "engine/node/parameters.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/stored_scenario.h"
#include "engine/trace/formats/stored_settings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::scenario::parser::stored {
namespace {

using testing::HasSubstr;
using testing::Not;

Result<PlanPtr> planOfStored(std::string_view text, const std::vector<Setting>& overrides = {})
{
    return preparePlan(parseScenario(text).value(), overrides);
}

TEST(RetiredSettings, AreDroppedWithOneNotice)
{
    const auto plan =
        planOfStored("cluster replication release=0.4 nodes=5 dropsDeaf=false oldRepairs=true\n"
                     "run 1s\n")
            .value();
    EXPECT_THAT(plan->notice, testing::EndsWith("release, dropsDeaf, oldRepairs"));
    EXPECT_EQ(plan->about.scenario, "cluster replication nodes=5\nrun 1s\n");
    const auto again = planOfStored(plan->about.scenario).value();
    EXPECT_EQ(again->notice, "");
    EXPECT_EQ(again->about.parameters, plan->about.parameters);
}

TEST(RetiredSettings, AreDroppedFromOverrides)
{
    EXPECT_THAT(planOfStored("cluster raft\n", {{"release", "0.5"}}).value()->notice,
                testing::EndsWith("release"));
}

TEST(RetiredSettings, OfAnotherProtocolAreStillErrors)
{
    EXPECT_FALSE(planOfStored("cluster raft dropsDeaf=false\n"));
    EXPECT_FALSE(trace::formats::isRetiredSetting("beacon", "release"));
}

TEST(StoredSettings, AgreeWithTheCards)
{
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        for (const auto& parameter : card.parameters) {
            EXPECT_FALSE(trace::formats::isRetiredSetting(card.id, parameter.name))
                << parameter.name;
        }
        for (const auto& former : trace::formats::formerDefaultsOf(card.id, "0.1")) {
            EXPECT_TRUE(node::parseParameter(card, former.name, std::string(former.value)))
                << card.id << " " << former.name;
        }
        EXPECT_THAT(trace::formats::formerDefaultsOf(card.id, trace::formats::currentRelease),
                    testing::IsEmpty());
    }
}

TEST(FormerDefaults, DependOnTheRelease)
{
    const std::string text = "cluster two_phase_commit seed=2 # a remark\n";
    const std::string migrated = "cluster two_phase_commit seed=2 logsAborts=false # a remark\n";
    EXPECT_EQ(withFormerDefaults(text, "0.5"), migrated);
    EXPECT_EQ(withFormerDefaults(text, ""), migrated);
    EXPECT_EQ(withFormerDefaults(text, "0.6"), text);
    EXPECT_EQ(withFormerDefaults("cluster paxos\n", "0.8"), "cluster paxos preVote=false\n");
    EXPECT_EQ(withFormerDefaults("cluster paxos\n", trace::formats::currentRelease),
              "cluster paxos\n");
}

TEST(FormerDefaults, FollowTheReleaseThatTheRunAskedFor)
{
    EXPECT_THAT(withFormerDefaults("cluster load_balancer release=0.3\n", "0.8"),
                testing::AllOf(HasSubstr("passOnAfter=0"), Not(HasSubstr("forgiveEvery"))));
}

TEST(FormerDefaults, NeverReplaceWhatWasWritten)
{
    const std::string text = "cluster paxos preVote=true\nload values=few rate=5/s\nload stop\n";
    EXPECT_EQ(withFormerDefaults(text, "0.8"), text);
}

TEST(FormerDefaults, KeepCommentsAndLineNumbers)
{
    EXPECT_EQ(withFormerDefaults("# Über\ncluster replication # 备注\n  nodes=3\nsay \"load\"\n"
                                 "at 1s load rate=5/s # load\nat #40 +1ms load\n",
                                 "0.8"),
              "# Über\ncluster replication # 备注\n  nodes=3 minCopies=1\nsay \"load\"\n"
              "at 1s load values=unique rate=5/s # load\nat #40 +1ms load values=unique\n");
}

TEST(FormerDefaults, LeaveOtherTextsAlone)
{
    for (const auto* text : {"cluster etcd\nload rate=5/s\n", "no scenario\n"}) {
        EXPECT_EQ(withFormerDefaults(text, "0.8"), text);
    }
}

} // namespace
} // namespace lightcone::scenario::parser::stored
