#include "engine/node/catalog.h"
#include "tests/engine/search/find/plans.h"
#include "tests/support/sample.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

namespace lightcone::search::find {
namespace {

std::vector<std::string> clustersWithMistakes()
{
    std::vector<std::string> clusters;
    for (const auto* protocol : node::catalog()) {
        for (const auto& mistake : protocol->card().mistakes) {
            clusters.push_back(protocol->card().id + " mistake=" + mistake.name);
        }
    }
    return clusters;
}

class EachInjectedBug : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(OfAllProtocols, EachInjectedBug,
                         testing::ValuesIn(test::sampleOf(clustersWithMistakes())),
                         [](const auto& each) {
                             const auto& text = each.param;
                             return text.substr(0, text.find(' ')) + "_"
                                 + text.substr(text.find('=') + 1);
                         });

TEST_P(EachInjectedBug, IsFoundFromItsNameAlone)
{
    const SearchGoal goal{.steps = 20'000'000, .shrinks = false, .threads = 1};
    const auto findings = search(planOf("cluster " + GetParam() + "\n"), goal).value();
    ASSERT_EQ(findings.list.size(), 1U);
    EXPECT_TRUE(shows(findings.list.front().scenario, findings.list.front().violation));
}

TEST(HeldElection, FindsAVoteThatBreaksALease)
{
    for (const auto* cluster : {"seed=1", "seed=100", "seed=200", "nodes=5"}) {
        SCOPED_TRACE(cluster);
        const auto plan =
            planOf(fmt::format("cluster raft mistake=leaseGuardsOnlyHigherTerms {}\n", cluster));
        const auto found = search(plan, {.steps = 5'000'000, .threads = 1}).value().list.at(0);
        EXPECT_EQ(found.violation.what, "fresh reads");
        EXPECT_THAT(found.scenario, testing::HasSubstr(" delay "));
        const auto lesson = scenario::parser::parseScenario(found.scenario).value();
        EXPECT_TRUE(runUntilViolation(preparePlan(lesson).value()).violation);
        EXPECT_FALSE(
            runUntilViolation(preparePlan(lesson, {{"mistake", "none"}}).value()).violation);
    }
}

TEST(HeldElection, BreaksNoCorrectLease)
{
    for (const auto* cluster : {"raft nodes=3 readMode=lease", "paxos nodes=3 reads=lease"}) {
        const auto plan = planOf(fmt::format("cluster {}\n", cluster));
        const auto findings = search(plan, {.steps = 1'000'000, .threads = 1}).value();
        EXPECT_TRUE(findings.list.empty()) << findings.list.front().scenario;
        EXPECT_EQ(findings.unreproduced, 0U);
    }
}

TEST(LostVote, BreaksOnlyACandidateThatCountsIt)
{
    const SearchGoal goal{
        .budget = {.replaced = 1}, .steps = 300'000, .shrinks = false, .threads = 1};
    for (const std::string cluster : {"cluster raft", "cluster paxos"}) {
        const auto broken = search(planOf(cluster + " mistake=countsLostVotes\n"), goal).value();
        EXPECT_THAT(broken.list.at(0).scenario, testing::HasSubstr(" replace"));
        const auto correct = search(planOf(cluster + "\n"), goal).value();
        EXPECT_TRUE(correct.list.empty()) << correct.list.front().scenario;
        EXPECT_EQ(correct.unreproduced, 0U);
    }
}

} // namespace
} // namespace lightcone::search::find
