#include "engine/search/find/narration.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

using testing::HasSubstr;

std::string narrationOf(const std::string& lines)
{
    const auto parsed =
        scenario::parser::parseScenario("cluster raft nodes=3\nrun 5ms\n" + lines).value();
    return narratedScenario({parsed.cluster, parsed.lines}, {"expect any(up)", false});
}

/// What is said about the last line.
std::string lastSentenceOf(const std::string& lines)
{
    const auto reported = scenario::parser::parseScenario(narrationOf(lines)).value();
    return std::get<scenario::parser::Say>(reported.lines.at(reported.lines.size() - 2).statement)
        .text;
}

TEST(Narration, TheNetworkIsRepairedOnlyWhenItIs)
{
    EXPECT_EQ(lastSentenceOf("cut n1 n2\nheal n1 n2"), "The network is repaired.");
    EXPECT_EQ(lastSentenceOf("isolate n1\nheal n1 n2"),
              "The link between n1 and n2 is healed. Other links are still cut.");
    EXPECT_EQ(lastSentenceOf("cut n2 n3\nisolate n1\nheal n1"),
              "The links of n1 are healed. Other links are still cut.");
    for (const std::string fault : {"rule drop Vote", "link n1 n3 loss=50%"}) {
        EXPECT_EQ(lastSentenceOf(fault + "\ncut n1 n2\nheal"),
                  "All cut links are healed, but other network faults are still active.");
    }
}

TEST(Narration, TellsWhichConnectionsClose)
{
    EXPECT_EQ(lastSentenceOf("close n1"), "All connections of n1 close.");
    EXPECT_EQ(lastSentenceOf("close n1 n2"), "The connections between n1 and n2 close.");
    EXPECT_EQ(lastSentenceOf("close n1 -> n2"), "The connection from n1 to n2 closes.");
}

TEST(Narration, MessagesTravelAsUsualOnlyWhenTheyDo)
{
    EXPECT_EQ(lastSentenceOf("rule drop Vote as a\nunrule a"), "Messages travel as usual again.");
    EXPECT_EQ(lastSentenceOf("rule drop Vote as a\nrule hold any\nunrule a"), "The rule a ends.");
    EXPECT_EQ(lastSentenceOf("rule drop Vote\ncut n1 n2\nunrule"), "All rules for messages end.");
    EXPECT_EQ(lastSentenceOf("rule drop Vote chance 0.5"),
              "From now on each Vote is lost, with a chance of 50%.");
    EXPECT_EQ(lastSentenceOf("fire n1 election\ncut n1 n2\ndeliver RequestPreVote from n1 to n2"),
              "RequestPreVote from n1 to n2 cannot reach its receiver.");
}

TEST(Narration, ARepairedClockIsNotCalledWrong)
{
    EXPECT_EQ(lastSentenceOf("clock n1 drift=1"), "The clock of n1 runs at the right speed.");
    EXPECT_EQ(lastSentenceOf("clock n1 skew=+9ms drift=1.1"),
              "The clock of n1 is set 9 ms ahead and runs at 1.1 times the right speed.");
}

TEST(Narration, SaysWhatChangesAndToWhat)
{
    EXPECT_EQ(lastSentenceOf("network latency=400ms"), "Each link now has latency=400ms.");
    EXPECT_EQ(lastSentenceOf("link n1 n2 loss=5% bandwidth=2kB/s"),
              "The link between n1 and n2 now has loss=5% bandwidth=2kB/s.");
    EXPECT_EQ(lastSentenceOf("link n1 -> n2 reset"),
              "The link from n1 to n2 gets its usual settings back.");
    EXPECT_EQ(lastSentenceOf("clock n1 skew=-20ms"), "The clock of n1 is set 20 ms behind.");
    EXPECT_EQ(lastSentenceOf("disk n1 slow=10"), "The disk of n1 becomes 10 times slower.");
    EXPECT_EQ(lastSentenceOf("disk n1 slow=5ms"), "The disk of n1 now takes 5 ms for a sync.");
    EXPECT_EQ(lastSentenceOf("disk n1 forgets=3"),
              "The disk of n1 will lose its 3 newest writes in a crash.");
    EXPECT_EQ(lastSentenceOf("disk n1 replace"), "The disk of n1 is replaced by an empty one.");
    EXPECT_EQ(lastSentenceOf("load rate=50/s keys=2 mix=\"put:1 get:1\""),
              "Clients begin to send requests, with rate=50/s keys=2 mix=\"put:1 get:1\".");
    EXPECT_THAT(lastSentenceOf("fire n1 election\ndelay RequestPreVote from n1 to n2 30ms"),
                HasSubstr("RequestPreVote from n1 to n2 is late by 30 ms."));
    EXPECT_THAT(lastSentenceOf("fire n1 election\ndrop #7"),
                HasSubstr("RequestPreVote from n1 to n2 is lost."));
}

TEST(Narration, ASentenceDoesNotDoubleAWait)
{
    EXPECT_THAT(narrationOf("at +7ms crash n1"),
                HasSubstr("at +7ms say \"n1 crashes.\"\ncrash n1\n"));
}

} // namespace
} // namespace lightcone::search::find
