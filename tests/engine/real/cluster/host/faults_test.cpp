#include "engine/real/cluster/host/faults.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using trace::DropReason;

const NodeId first(1);
const NodeId second(2);
const NodeId third(3);

LinkFaults faultsOf(NodeId self)
{
    return {self, {first, second, third}, 42};
}

TEST(Faults, ChangeNothingByDefault)
{
    auto faults = faultsOf(first);
    EXPECT_TRUE(faults.isEmpty());
    const auto outcome = faults.deliveryOutcomeOf(second, "Vote");
    EXPECT_FALSE(outcome.lost || outcome.heldBy != 0 || outcome.isDuplicated);
    EXPECT_EQ(outcome.due, Instant());
}

TEST(Faults, CutLinkDropsMessagesInItsDirection)
{
    auto sender = faultsOf(first);
    auto receiver = faultsOf(second);
    auto other = faultsOf(third);
    for (auto* each : {&sender, &receiver, &other}) {
        ASSERT_TRUE(each->apply(faults::network::Cut{first, second, trace::Direction::OneWay}));
    }
    EXPECT_EQ(sender.deliveryOutcomeOf(second, "Vote").lost, DropReason::Cut);
    EXPECT_FALSE(sender.deliveryOutcomeOf(third, "Vote").lost);
    EXPECT_FALSE(sender.dropsMessagesFrom(second));
    EXPECT_TRUE(receiver.dropsMessagesFrom(first));
    EXPECT_FALSE(receiver.deliveryOutcomeOf(first, "Vote").lost);
    EXPECT_FALSE(other.dropsMessagesFrom(first) || other.deliveryOutcomeOf(second, "Vote").lost);
    ASSERT_TRUE(sender.apply(faults::network::Heal{first, second, trace::Direction::OneWay}));
    EXPECT_TRUE(sender.isEmpty());
}

TEST(Faults, CutIsBidirectionalByDefault)
{
    auto faults = faultsOf(second);
    ASSERT_TRUE(faults.apply(faults::network::Cut{first, second}));
    EXPECT_TRUE(faults.dropsMessagesFrom(first));
    EXPECT_EQ(faults.deliveryOutcomeOf(first, "Vote").lost, DropReason::Cut);
    ASSERT_TRUE(faults.apply(faults::network::Heal{second, first}));
    EXPECT_TRUE(faults.isEmpty());
}

TEST(Faults, APartitionCutsBetweenAndHealsWithinItsGroups)
{
    auto faults = faultsOf(first);
    ASSERT_TRUE(faults.apply(faults::network::Cut{first, second}));
    ASSERT_TRUE(faults.apply(faults::network::Partition{{{first, second}}}));
    EXPECT_FALSE(faults.deliveryOutcomeOf(second, "Vote").lost);
    EXPECT_EQ(faults.deliveryOutcomeOf(third, "Vote").lost, DropReason::Cut);
    EXPECT_TRUE(faults.dropsMessagesFrom(third));
    ASSERT_TRUE(faults.apply(faults::network::HealAll{}));
    EXPECT_TRUE(faults.isEmpty());
}

TEST(Faults, AnIsolatedNodeReachesNobody)
{
    auto inside = faultsOf(first);
    auto outside = faultsOf(second);
    for (auto* each : {&inside, &outside}) {
        ASSERT_TRUE(each->apply(faults::network::Isolate{first}));
    }
    EXPECT_EQ(inside.deliveryOutcomeOf(second, "Vote").lost, DropReason::Cut);
    EXPECT_EQ(inside.deliveryOutcomeOf(third, "Vote").lost, DropReason::Cut);
    EXPECT_EQ(outside.deliveryOutcomeOf(first, "Vote").lost, DropReason::Cut);
    EXPECT_FALSE(outside.deliveryOutcomeOf(third, "Vote").lost);
    ASSERT_TRUE(outside.apply(faults::network::Rejoin{first}));
    EXPECT_TRUE(outside.isEmpty());
}

TEST(Faults, TheFirstRuleThatMatchesDecides)
{
    auto faults = faultsOf(first);
    ASSERT_TRUE(faults.apply(faults::network::AddRule{
        {faults::network::RuleAction::Delay, "Vote", {}, second, 1, 20ms, 0}, "late"}));
    ASSERT_TRUE(faults.apply(faults::network::AddRule{
        {faults::network::RuleAction::Drop, "", {}, second, 1, {}, 0}, "gone"}));
    ASSERT_TRUE(faults.apply(faults::network::AddRule{
        {faults::network::RuleAction::Hold, "Vote", first, third, 1, {}, 0}, ""}));
    ASSERT_TRUE(faults.apply(faults::network::AddRule{
        {faults::network::RuleAction::Drop, "Vote", second, {}, 1, {}, 0}, "else"}));
    EXPECT_EQ(faults.deliveryOutcomeOf(second, "Vote").due, Instant(20ms));
    EXPECT_EQ(faults.deliveryOutcomeOf(second, "AppendEntries").lost, DropReason::Rule);
    EXPECT_TRUE(faults.deliveryOutcomeOf(third, "Vote").heldBy);
    EXPECT_FALSE(faults.deliveryOutcomeOf(third, "AppendEntries").heldBy);
    const auto gone = faults.apply(faults::network::RemoveRule{"3"});
    ASSERT_TRUE(gone);
    EXPECT_EQ(gone->size(), 1u);
    EXPECT_FALSE(faults.deliveryOutcomeOf(third, "Vote").heldBy);
    EXPECT_EQ(faults.apply(faults::network::ClearRules{})->size(), 3u);
    EXPECT_TRUE(faults.isEmpty());
}

TEST(Faults, RuleStopsAtItsLimit)
{
    auto faults = faultsOf(first);
    ASSERT_TRUE(faults.apply(faults::network::AddRule{
        {faults::network::RuleAction::Duplicate, "", {}, {}, 1, {}, 2}, "twice"}));
    EXPECT_TRUE(faults.deliveryOutcomeOf(second, "Vote").isDuplicated);
    EXPECT_TRUE(faults.deliveryOutcomeOf(third, "Vote").isDuplicated);
    EXPECT_FALSE(faults.deliveryOutcomeOf(second, "Vote").isDuplicated);
}

TEST(Faults, ChancesHaveTheGivenProbability)
{
    auto faults = faultsOf(first);
    ASSERT_TRUE(faults.apply(AdjustLink{first, second, false, 10ms, 5ms, 0.25}));
    int lost = 0;
    for (int i = 0; i < 10'000; ++i) {
        const auto outcome = faults.deliveryOutcomeOf(second, "Vote");
        if (outcome.lost) {
            EXPECT_EQ(*outcome.lost, DropReason::Loss);
            ++lost;
        } else {
            EXPECT_GE(outcome.due, Instant(10ms));
            EXPECT_LE(outcome.due, Instant(15ms));
        }
    }
    EXPECT_NEAR(lost, 2500, 200);
    ASSERT_TRUE(faults.apply(ResetLinks{first, second}));
    EXPECT_TRUE(faults.isEmpty());
}

TEST(Faults, NetworkChangeAffectsAllLinks)
{
    auto faults = faultsOf(second);
    ASSERT_TRUE(faults.apply(AdjustLink{{}, {}, false, 10ms, {}, 0}));
    EXPECT_EQ(faults.deliveryOutcomeOf(first, "Vote").due, Instant(10ms));
    EXPECT_EQ(faults.deliveryOutcomeOf(third, "Vote").due, Instant(10ms));
}

TEST(Faults, AnAdjustmentKeepsWhatItDoesNotName)
{
    auto faults = faultsOf(first);
    ASSERT_TRUE(faults.apply(AdjustLink{.from = first, .to = second, .latency = 50ms}));
    ASSERT_TRUE(faults.apply(AdjustLink{.latency = 10ms}));
    ASSERT_TRUE(faults.apply(AdjustLink{.from = first, .to = second, .loss = 1}));
    ASSERT_TRUE(faults.apply(AdjustLink{.loss = 0}));
    EXPECT_EQ(faults.deliveryOutcomeOf(second, "Vote").due, Instant(50ms));
    EXPECT_TRUE(faults.deliveryOutcomeOf(second, "Vote").lost);
    EXPECT_EQ(faults.deliveryOutcomeOf(third, "Vote").due, Instant(10ms));
    EXPECT_EQ(faults.addedRoundTrip(second), 100ms);
    EXPECT_FALSE(faults.apply(AdjustLink{.loss = 2}));
}

TEST(Faults, InvalidFaultsChangeNothing)
{
    auto faults = faultsOf(first);
    const auto refused = [](const auto& result, const std::string& part) {
        ASSERT_FALSE(result);
        EXPECT_THAT(result.error().message, HasSubstr(part));
    };
    refused(faults.apply(faults::network::Cut{first, NodeId(9)}), "node 9 is not a member");
    refused(faults.apply(faults::network::Cut{first, first}), "two different ends");
    refused(faults.apply(faults::network::Partition{{{first}, {first, second}}}), "in two groups");
    refused(faults.apply(AdjustLink{first, second, false, {}, {}, 1.5}), "loss from 0 to 1");
    refused(faults.apply(AdjustLink{first, second, false, -1ms, {}, 0}), "not negative");
    refused(faults.apply(faults::network::AddRule{
                {faults::network::RuleAction::Drop, "", {}, {}, -1, {}, 0}, ""}),
            "chance");
    refused(faults.apply(faults::network::RemoveRule{"nobody"}), "no rule 'nobody'");
    EXPECT_TRUE(faults.isEmpty());
    ASSERT_TRUE(faults.apply(
        faults::network::AddRule{{faults::network::RuleAction::Drop, "", {}, {}, 1, {}, 0}, "a"}));
    refused(faults.apply(faults::network::AddRule{
                {faults::network::RuleAction::Drop, "", {}, {}, 1, {}, 0}, "a"}),
            "already");
}

} // namespace
} // namespace lightcone::real::cluster
