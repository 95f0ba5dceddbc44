#include "engine/session/runner/recording.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

/// Rare interleavings in which a protocol's reply must agree with the request's effect.
namespace lightcone::session {
namespace {

using testing::IsEmpty;

std::vector<std::string> failuresOfInterleaving(const std::string& text)
{
    const auto plan = preparePlan(scenario::parser::parseScenario(text).value()).value();
    const auto recording = recordScenario(plan).value();
    std::vector<std::string> texts;
    for (const auto& failure : recording.run->failures()) {
        texts.push_back(failure.text);
    }
    return texts;
}

TEST(RepliesWithoutEffect, NameAReplyAndAnInvariant)
{
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        // A backend may have executed a request that its client sees fail.
        EXPECT_TRUE(card.withoutEffect.empty() == (card.id == "load_balancer"));
        for (const auto& answer : card.withoutEffect) {
            const auto reply = card.reply->fieldIndex(answer.reply);
            ASSERT_TRUE(reply) << card.id;
            const auto field = answer.when.substr(0, answer.when.find('='));
            EXPECT_TRUE(field.empty() || card.reply->fields[*reply].shape->fieldIndex(field));
            EXPECT_TRUE(
                answer.heldBy == "linearizable"
                || std::ranges::count(card.invariants, answer.heldBy, &node::InvariantCard::name))
                << card.id;
        }
    }
}

TEST(RareInterleavings, AnAbortedTransferMovesNoMoney)
{
    const std::string afterANoVote = R"(
cluster two_phase_commit data="p1: a=5; p2: b=100" participants=2 clients=2 latency=1ms
rule hold Transfer from c1 times 1 as late
request transfer a b 10 from c1
until replied
request transfer b a 50 from c2
until replied
run 100ms
crash tm1
restart tm1
run 50ms
unrule
run 1s
expect p1.store.a == 55
)";
    const std::string afterATimeout = R"(
cluster two_phase_commit participants=2 data="p1: a=100; p2: b=0" latency=2ms
run 10ms
rule drop VoteYes as votes
request transfer a b 10
duplicate Transfer from c1 to tm1
delay Transfer from c1 to tm1 number 2 1s
until replied within 1s
unrule votes
run 100ms
crash tm1
restart tm1
run 3s
expect p1.store.a == 100
)";
    for (const auto& text : {afterANoVote, afterATimeout}) {
        EXPECT_THAT(failuresOfInterleaving(text), IsEmpty());
    }
}

TEST(RareInterleavings, ASlowCoordinatorForgetsTheCopyOnAReplacedDisk)
{
    const std::string text = R"(
cluster replication strategy=quorum nodes=7 latency=2ms clients=2 antiEntropy=100ms clientTimeout=5s
clock n1 drift=0.1
rule drop StoreVersions to n6
rule hold StoreVersions to n5 as late
request put x 1 from c1 to n1
run 20ms
disk n4 replace
run 3s
unrule late
run 10ms
cut n1 n5
request get x from c2 to n1
run 100ms
)";
    EXPECT_THAT(failuresOfInterleaving(text), IsEmpty());
}

TEST(RareInterleavings, ATimeoutOnAFastClockIsAReasonToAbort)
{
    EXPECT_THAT(failuresOfInterleaving(R"(
cluster two_phase_commit seed=4 clients=30
load loop=open rate=20/s keys=300
at 1s clock tm1 drift=5
at 2s link tm1 p2 latency=12ms
until kind == reply and msg.reason == silence within 5s
run 2s
)"),
                IsEmpty());
}

} // namespace
} // namespace lightcone::session
