#include "tests/engine/protocols/load_balancer/cluster.h"
#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::load_balancer {
namespace {

using namespace std::chrono_literals;

test::UsefulReplies balancedReplies(const std::string& rest)
{
    return test::usefulRepliesOf("cluster load_balancer " + rest);
}

TEST(BalancerOverload, OneSecondOfItStartsNoSpiralOfEjections)
{
    const std::string run = R"(clients=100
load loop=open rate=800/s
run 1s
load loop=open rate=280/s
run 15s
expect a1.queue < 30 and lb1.ejections < 8
)";
    const auto replies = balancedReplies(run);
    EXPECT_THAT(replies.failures, testing::IsEmpty());
    EXPECT_GT(replies.perSecond(6s, 16s), 0.9 * 280);
    EXPECT_GT(replies.maxBacklog, 100U) << "the spike overloads the backends";
}

TEST(BalancerOverload, EndsWhenTwoBackendsAreBack)
{
    const std::string run = R"(service=logNormal spread=0.5 clientTimeout=1s clientPatience=1s
  clients=242
load loop=open rate=240/s keys=64
at 3.6s crash b1
at 6.6s pause b3
at 10.7s restart b1
at 13.6s resume b3
at 20s stop
)";
    const auto replies = balancedReplies(run);
    EXPECT_THAT(replies.failures, testing::IsEmpty());
    EXPECT_GT(replies.perSecond(15s, 20s), 0.9 * 240);
    EXPECT_LT(replies.perSecond(7s, 10s), 0.9 * 240) << "two backends are too few";
}

TEST(BalancerOverload, ABackendThatIsSlowOrFarAwayIsStillEjected)
{
    for (const std::string fault :
         {"request slow 8 from c100 to b1", "link lb1 b1 latency=150ms", "pause b1"}) {
        const auto replies = balancedReplies(
            "clients=100 unhealthyAfter=0\nload loop=open rate=200/s clients=99\nrun 500ms\n"
            + fault + "\nrun 1s\nexpect lb1.ejections == 1\n");
        EXPECT_THAT(replies.failures, testing::IsEmpty()) << fault;
    }
}

TEST(BalancerOverload, AnAgentStopsWhenItsClientHasLeft)
{
    const std::string run = R"(
crash lb1
request fetch x
run 500ms
expect a1.queue == 0 and a1.retries == 0
)";
    EXPECT_THAT(balancedReplies("clientTimeout=100ms clientPatience=100ms" + run).failures,
                testing::IsEmpty());
    EXPECT_THAT(balancedReplies("clientTimeout=1s clientPatience=1s" + run).failures,
                testing::SizeIs(1));
}

} // namespace
} // namespace lightcone::protocols::load_balancer
