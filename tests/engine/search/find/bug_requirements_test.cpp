#include "engine/scenario/parser/bug_settings.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

using scenario::parser::BugSettings;
using testing::ElementsAre;
using testing::IsEmpty;

std::string addedTo(const std::string& cluster, BugSettings needs = BugSettings::Helpful)
{
    return toText(settingsForBug(planOf("cluster " + cluster)->scenario.cluster, needs));
}

BugRequirements needsOf(const std::string& scenario, SearchGoal goal = {})
{
    goal.steps = 1;
    goal.shrinks = false;
    return search(planOf(scenario), goal).value().needs;
}

TEST(BugRequirements, ExplicitSettingsTakePrecedence)
{
    EXPECT_EQ(addedTo("raft mistake=countsUnwritten"), "grouped=true nodes=3");
    EXPECT_EQ(addedTo("raft mistake=countsUnwritten", BugSettings::Necessary), "grouped=true");
    EXPECT_EQ(addedTo("raft mistake=countsUnwritten nodes=7"), "grouped=true");
    EXPECT_EQ(addedTo("raft mistake=countsUnwritten grouped=false"), "");
    EXPECT_EQ(addedTo("paxos mistake=disjointQuorums"), "q1=4 q2=2") << "nodes=5 is the default";
    EXPECT_EQ(addedTo("paxos mistake=disjointQuorums nodes=3"), "q2=2") << "q1=4 is refused";
    EXPECT_EQ(addedTo("raft"), "");
}

TEST(BugRequirements, SayWhyAnInjectedBugCannotTakeEffect)
{
    const auto why = [](const std::string& cluster) {
        return whyBugCannotTrigger(*planOf("cluster " + cluster)).value_or("");
    };
    EXPECT_EQ(
        why("replication mistake=weakQuorums strategy=chain"),
        "the injected bug weakQuorums has no effect with strategy=chain: it needs strategy=quorum");
    EXPECT_EQ(
        why("replication mistake=noFencing strategy=quorum"),
        "the injected bug noFencing has no effect with strategy=quorum: it needs another value");
    EXPECT_EQ(why("replication mistake=noFencing strategy=chain"), "");
    EXPECT_EQ(why("raft mistake=forgetsVote"), "") << "helpful settings are not needed";
}

TEST(BugRequirements, EveryCardNamesWhatExists)
{
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        for (const auto& mistake : card.mistakes) {
            SCOPED_TRACE(mistake.name);
            const auto cluster = card.id + " mistake=" + mistake.name + " ";
            const auto plan =
                planOf("cluster " + cluster + addedTo(cluster, BugSettings::Necessary));
            EXPECT_EQ(injectedBugOf(*plan), &mistake);
            EXPECT_EQ(whyBugCannotTrigger(*plan), std::nullopt);
            EXPECT_NO_THROW(planOf("cluster " + cluster + addedTo(cluster, BugSettings::Necessary)
                                   + " " + mistake.helpfulSettings));
            for (const auto& fault : mistake.faults) {
                EXPECT_EQ(std::ranges::count(budgetCards(), fault, &BudgetCard::name), 1);
            }
        }
    }
}

TEST(BugRequirements, ASearchAddsFaultsUnlessTheUserHasChosenSome)
{
    const std::string scenario = "cluster raft mistake=heartbeatsWithoutDisk\n";
    EXPECT_THAT(needsOf(scenario).faults, ElementsAre("disks"));
    for (const auto& goal : {SearchGoal{.explicitBudgets = {"disks"}},
                             SearchGoal{.budget = noBudget, .strategy = Strategy::All}}) {
        EXPECT_THAT(needsOf(scenario, goal).faults, IsEmpty());
        EXPECT_THAT(needsOf(scenario, goal).missingFaults, ElementsAre("disks"));
    }
}

TEST(BugRequirements, ASearchAddsRequestsUnlessTheUserHasChosenSome)
{
    const std::string scenario = "cluster raft mistake=changesMembersTooEarly\n";
    EXPECT_THAT(needsOf(scenario).requests, ElementsAre("removeServer"));
    EXPECT_THAT(needsOf(scenario, {.requests = {"put"}}).requests, IsEmpty());
}

TEST(BugRequirements, ASearchKeepsTheLinesAndTheQuestionWorking)
{
    const std::string cluster = "cluster raft mistake=countsUnwritten\n";
    EXPECT_EQ(needsOf(cluster).settings, "grouped=true nodes=3");
    EXPECT_EQ(needsOf(cluster + "at 5ms crash n5\n").settings, "grouped=true");
    EXPECT_EQ(needsOf(cluster + "until count(up) == 5 within 1s\ncrash n1\n").settings,
              "grouped=true");
    EXPECT_EQ(needsOf(cluster, {.question = "count(up) == 9"}).settings, "grouped=true");
    const auto inert = needsOf("cluster replication mistake=weakQuorums\nat 5ms crash monitor\n");
    EXPECT_EQ(inert.settings, "");
    EXPECT_THAT(inert.cannotAct, testing::HasSubstr("it needs strategy=quorum"));
}

} // namespace
} // namespace lightcone::search::find
