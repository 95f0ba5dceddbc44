#include "engine/real/systems/haproxy/statistics.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::real::systems::haproxy {
namespace {

using namespace std::chrono_literals;

constexpr std::string_view twoProxies =
    "# pxname,svname,last_chk,qcur,scur,stot,status,weight,type,check_status,check_code,rtime_max,"
    "hrsp_5xx,wretr,algo,\n"
    "front,FRONTEND,,,9,900,OPEN,,0,,,,90,,,\n"
    "web,s1,,0,0,0,MAINT (resolution),1,2,,,0,,,,\n"
    "web,s2,\"wrong, \"\"very\"\"\",1,2,30,UP 1/3,5,2,* L7STS,503,250,,,,\n"
    "web,BACKEND,,4,2,30,UP,5,1,,,250,3,2,leastconn,\n"
    "api,s2,,0,0,10,DOWN 1/2,1,2,L4OK,,0,,,,\n"
    "api,BACKEND,,0,0,10,DOWN,0,1,,,0,10,0,roundrobin,\n"
    "stats,BACKEND,,0,0,77,UP,0,1,,,0,0,0,roundrobin,\n\n";

TEST(HaproxyStatistics, AreReadByTheNamesOfTheirColumns)
{
    const auto read = readStatistics(twoProxies).value();
    const auto& balancer = read.balancer;
    const auto& servers = read.servers;
    ASSERT_EQ(servers.size(), 3U);
    EXPECT_EQ(servers[2].identity(), "web/s1") << "maintenance comes last";
    const auto& late = servers[0].metrics;
    EXPECT_EQ(late.standing, Standing::Suspect);
    EXPECT_EQ(late.check, "L7STS 503");
    EXPECT_EQ(late.peakTime, 250ms);
    EXPECT_THAT((std::array{late.queued, late.inFlight, late.chosen, late.weight}),
                testing::ElementsAre(1, 2, 30, 5));
    EXPECT_EQ(servers[1].metrics.standing, Standing::Down);
    EXPECT_EQ(servers[1].metrics.check, "");
    EXPECT_THAT((std::array{balancer.queue, balancer.requests, balancer.failed, balancer.retries}),
                testing::ElementsAre(4, 40, 13, 2));
    EXPECT_THAT(balancer.alarms, testing::ElementsAre("api has no server"));
    EXPECT_EQ(balancer.algorithm, "");
}

TEST(HaproxyStatistics, CanBeLimitedToOneBackend)
{
    const auto web = readStatistics(twoProxies, "web").value();
    EXPECT_EQ(web.servers.size(), 2U);
    EXPECT_EQ(web.balancer.algorithm, "leastconn");
    EXPECT_THAT(web.balancer.alarms, testing::IsEmpty());
    EXPECT_FALSE(readStatistics(twoProxies, "stats"));
    EXPECT_FALSE(readStatistics("<html>"));
}

TEST(HaproxyStatistics, CallNoServerHealthyThatIsNotChecked)
{
    for (const auto& [status, verdictStatus] :
         {std::pair("UP", Standing::Up), std::pair("no check", Standing::Unchecked),
          std::pair("UP 1/3,INI", Standing::Unchecked), std::pair("UP 2/3,L7OK", Standing::Up),
          std::pair("NOLB 1/2", Standing::Drained), std::pair("DRAIN (agent)", Standing::Drained),
          std::pair("MAINT(via)", Standing::Maintenance), std::pair("", Standing::Unchecked)}) {
        const auto csv =
            fmt::format("# pxname,svname,type,status,check_status\r\na,b,2,{}\r\n", status);
        EXPECT_EQ(readStatistics(csv).value().servers.at(0).metrics.standing, verdictStatus)
            << status;
    }
}

TEST(HaproxyStatistics, SharesForgetOldRequestsAndSurviveAReload)
{
    RecentShares shares;
    const auto shareOfFirst = [&](std::uint64_t first, std::uint64_t second) {
        std::vector<ServerStatistics> servers{{"web", "a", "", {.chosen = first}},
                                              {"web", "b", "", {.chosen = second}}};
        shares.updateShares(servers);
        return servers[0].metrics.share;
    };
    EXPECT_EQ(shareOfFirst(0, 0), 0);
    EXPECT_EQ(shareOfFirst(500, 500), 0.5);
    EXPECT_EQ(shareOfFirst(525, 575), 0.25);
    EXPECT_EQ(shareOfFirst(525, 575), 0.25);
    EXPECT_EQ(shareOfFirst(3, 1), 0.75);
}

TEST(HaproxyStatistics, OnlyNewerRequestsBeginAndEndFailures)
{
    RecentFailures failures;
    const auto fails = [&](Duration at, std::uint64_t all, std::uint64_t failed) {
        return !failures.find({{"web", {all, failed}}}, Instant(at)).empty();
    };
    EXPECT_FALSE(fails(0s, 1000, 900)) << "before the watch";
    EXPECT_FALSE(fails(1s, 1100, 905));
    EXPECT_TRUE(fails(2s, 1200, 1005));
    EXPECT_TRUE(fails(1h, 1200, 1005));
    EXPECT_FALSE(fails(2h, 1210, 1005));
    EXPECT_TRUE(fails(3h, 5, 5)) << "after a reload";
}

} // namespace
} // namespace lightcone::real::systems::haproxy
