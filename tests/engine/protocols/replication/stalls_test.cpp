#include "tests/engine/protocols/replication/cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Writes that wait although the monitor hears every member: too few backups, and cut links.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;
using trace::Direction;

Parameters semiSync(std::uint32_t k, std::uint32_t nodes, bool fallBack = false)
{
    auto parameters = primaryBackup(Acknowledge::SemiSync, nodes);
    parameters.k = k;
    parameters.fallBack = fallBack;
    return parameters;
}

sim::Settings patientClients()
{
    auto settings = Cluster::steady();
    settings.clientPatience = 60s;
    return settings;
}

void cutLink(Cluster& cluster, std::uint32_t from, std::uint32_t to,
             Direction direction = Direction::Both)
{
    cluster.act(sim::Cut{NodeId(from), NodeId(to), direction});
}

bool isDoneSoon(Cluster& cluster)
{
    return cluster.until([&] { return cluster.outcome().has_value(); }, 3s)
        && cluster.outcome()->answer == node::Answer::Done;
}

std::string membersOf(const Cluster& cluster)
{
    return namesOf(cluster.at(cluster.monitor()).view().members);
}

TEST(TooFewBackups, AWriteWaitsUntilKAreBack)
{
    for (const auto k : {1U, 2U, 3U}) {
        Cluster cluster(semiSync(k, 4), patientClients());
        ASSERT_TRUE(cluster.begin());
        for (auto backup = k + 1; backup <= 4; ++backup) {
            cluster.crash(backup);
        }
        cluster.run(500ms);
        EXPECT_TRUE(cluster.noted(fmt::format("writes wait, because it has {} of {}", k - 1, k)));
        cluster.ask(kv::Put{"x", "1"});
        cluster.run(3s);
        EXPECT_FALSE(cluster.outcome()) << k;
        EXPECT_EQ(cluster.get("x", 1, 2), "none") << "reads go on";
        EXPECT_GT(cluster.watch().unavailable, 2800ms) << "counted while it lasts";
        cluster.restart(4);
        EXPECT_TRUE(isDoneSoon(cluster)) << k;
        EXPECT_EQ(cluster.at(4).lastIndex(), 1U);
        cluster.run(200ms);
        EXPECT_EQ(cluster.watch().recovery, cluster.watch().unavailable);
        EXPECT_LT(cluster.watch().unavailable, 3400ms) << "and counted once";
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST(TooFewBackups, ANewPrimaryAdmitsOneBeforeItHasCommittedAnything)
{
    Cluster cluster(semiSync(1, 2), patientClients());
    ASSERT_TRUE(cluster.begin());
    cluster.ask(kv::Put{"x", "1"});
    ASSERT_TRUE(cluster.until([&] { return cluster.at(2).lastIndex() == 1; }));
    cluster.crash(1);
    cluster.run(1s);
    ASSERT_EQ(cluster.at(2).role(), Role::Primary);
    ASSERT_EQ(cluster.at(2).commitIndex(), 0U);
    cluster.restart(1);
    EXPECT_TRUE(isDoneSoon(cluster));
    EXPECT_EQ(cluster.problem(), "");
}

TEST(TooFewBackups, FallingBackAcknowledgesAndSaysSo)
{
    Cluster cluster(semiSync(1, 2, true));
    ASSERT_TRUE(cluster.begin());
    EXPECT_FALSE(cluster.noted("falls back"));
    cluster.crash(2);
    EXPECT_TRUE(cluster.put("x", "1"));
    EXPECT_TRUE(cluster.noted("falls back, and acknowledges writes with 0 of 1 backups"));
    EXPECT_EQ(cluster.problem(), "");
}

TEST(TooFewBackups, AKThatCannotBeReachedIsNamed)
{
    const auto refused = validate(semiSync(3, 3));
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message,
                testing::StartsWith("k: expected at most the number of backups (2)"));
    EXPECT_FALSE(validate(semiSync(1, 1)));
    EXPECT_TRUE(validate(semiSync(2, 3)));
    EXPECT_TRUE(validate(semiSync(3, 3, true)));
    auto chain = semiSync(3, 3);
    chain.strategy = Strategy::Chain;
    EXPECT_TRUE(validate(chain)) << "a chain has no k";
}

void expectToGetPastCut(const Parameters& parameters, std::uint32_t from, std::uint32_t to,
                        Direction direction)
{
    SCOPED_TRACE(fmt::format("n{} {} n{}", from, direction == Direction::Both ? "and" : "to", to));
    Cluster cluster(parameters, patientClients());
    ASSERT_TRUE(cluster.begin());
    ASSERT_TRUE(cluster.put("x", "1"));
    cluster.run(100ms);
    cutLink(cluster, from, to, direction);
    const auto asked = cluster.world().instant();
    cluster.ask(kv::Put{"x", "2"});
    ASSERT_TRUE(isDoneSoon(cluster));
    const auto waited = cluster.world().instant() - asked;
    cluster.run(1s);
    const auto epoch = cluster.at(cluster.monitor()).epoch();
    EXPECT_GT(epoch, 1U);
    EXPECT_GT(cluster.watch().unavailable, 800ms);
    EXPECT_LT(cluster.watch().unavailable, waited + 200ms);
    EXPECT_TRUE(cluster.put("x", "3"));
    cluster.run(2s);
    EXPECT_EQ(cluster.at(cluster.monitor()).epoch(), epoch) << "the view stays";
    EXPECT_EQ(cluster.get("x"), "3");
    cluster.heal();
    EXPECT_TRUE(cluster.whole());
    EXPECT_EQ(cluster.problem(), "");
}

void expectToGetPastEachCut(const Parameters& parameters, std::uint32_t from, std::uint32_t to)
{
    expectToGetPastCut(parameters, from, to, Direction::Both);
    expectToGetPastCut(parameters, from, to, Direction::OneWay);
    expectToGetPastCut(parameters, to, from, Direction::OneWay);
}

TEST(CutLink, SynchronousBackupsGoOnWithoutOne)
{
    expectToGetPastEachCut(primaryBackup(), 1, 2);
    expectToGetPastEachCut(primaryBackup(Acknowledge::Sync, 2), 1, 2);
}

TEST(CutLink, AChainGoesOnWithoutTheLinkBehindIt)
{
    for (const auto reads : {Reads::Single, Reads::Any}) {
        auto parameters = chainOf(4);
        parameters.reads = reads;
        for (const auto link : {1U, 2U, 3U}) {
            expectToGetPastEachCut(parameters, link, link + 1);
        }
    }
}

TEST(CutLink, APrimaryThatReachesFewerThanKStepsDown)
{
    expectToGetPastEachCut(semiSync(2, 3), 1, 2);
    expectToGetPastEachCut(semiSync(2, 3), 1, 3);
}

TEST(CutLink, APrimaryThatMayFallBackGoesOnWithoutTheBackup)
{
    expectToGetPastEachCut(semiSync(1, 2, true), 1, 2);
}

TEST(CutLink, APrimaryThatReachesNobodyDoesNotGoOnAlone)
{
    for (const auto& parameters : {primaryBackup(), semiSync(1, 3), semiSync(1, 3, true)}) {
        Cluster cluster(parameters, patientClients());
        ASSERT_TRUE(cluster.begin());
        ASSERT_TRUE(cluster.put("x", "1"));
        cutLink(cluster, 1, 2);
        cutLink(cluster, 1, 3);
        cluster.ask(kv::Put{"y", "2"});
        EXPECT_TRUE(isDoneSoon(cluster));
        EXPECT_EQ(membersOf(cluster), "n2 n3");
        EXPECT_EQ(cluster.get("x"), "1");
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST(CutLink, APrimaryDoesNotStepDownForBackupsThatLackAWrite)
{
    Cluster cluster(semiSync(1, 4), patientClients());
    ASSERT_TRUE(cluster.begin());
    cutLink(cluster, 1, 3);
    cutLink(cluster, 1, 4);
    ASSERT_TRUE(cluster.put("x", "1"));
    cluster.crash(2);
    cluster.ask(kv::Put{"y", "2"});
    cluster.run(3s);
    EXPECT_EQ(membersOf(cluster), "n1 n3 n4");
    EXPECT_EQ(cluster.get("x", 1, 2), "1");
    EXPECT_GT(cluster.watch().unavailable, 2s);
}

TEST(CutLink, TheRoleDoesNotGoRoundWhileABackupIsCutOffFromAll)
{
    Cluster cluster(semiSync(2, 3), patientClients());
    ASSERT_TRUE(cluster.begin());
    cutLink(cluster, 1, 3);
    cutLink(cluster, 2, 3);
    cluster.ask(kv::Put{"x", "1"});
    cluster.run(6s);
    EXPECT_EQ(cluster.watch().failovers, 1U);
    EXPECT_GT(cluster.watch().unavailable, 5500ms);
    cluster.heal();
    EXPECT_TRUE(isDoneSoon(cluster));
    EXPECT_EQ(cluster.problem(), "");
}

TEST(CutLink, ChangesNothingIfNoWriteWaitsForLong)
{
    for (const auto& parameters : {primaryBackup(), chainOf(3), semiSync(1, 3)}) {
        Cluster cluster(parameters, patientClients());
        ASSERT_TRUE(cluster.begin());
        cluster.run(100ms);
        cutLink(cluster, 1, 2);
        cluster.run(2s);
        cluster.ask(kv::Put{"x", "1"});
        cluster.run(isSemiSync(parameters) ? 2000ms : 400ms);
        cluster.heal();
        EXPECT_TRUE(isDoneSoon(cluster));
        cluster.run(1s);
        EXPECT_EQ(cluster.at(cluster.monitor()).epoch(), 1U);
        EXPECT_EQ(cluster.watch().unavailable, Duration{});
    }
}

TEST(CutLink, AChainDropsANewTailThatItCannotReach)
{
    Cluster cluster(chainOf(3), patientClients());
    ASSERT_TRUE(cluster.begin());
    ASSERT_TRUE(cluster.put("x", "1"));
    cutLink(cluster, 1, 2);
    cluster.crash(3);
    cluster.run(2s);
    EXPECT_EQ(cluster.get("x"), "1");
}

TEST(CutLink, TheMemberStaysIfThePrimaryFailsMeanwhile)
{
    Process monitor(4);
    monitor.pass(200ms);
    for (const std::uint32_t node : {2, 3}) {
        monitor.receive(node, Alive{1, Instant{}, 0, 0, false, {}});
    }
    monitor.receive(1, Lease{viewOf(1, {1, 2}), std::nullopt});
    monitor.receive(3, Alive{1, Instant{}, 0, 0, false, {}});
    EXPECT_FALSE(monitor.sentTo<Lease>(3)->at);
    monitor.pass(100ms);
    monitor.fire(Timer::Watch);
    EXPECT_EQ(monitor.sent<Seal>().size(), 2U);
}

TEST(CutLink, TheMonitorHeedsOnlyMembersOfItsView)
{
    Process monitor(4);
    monitor.receive(1, Lease{viewOf(7, {1}), std::nullopt});
    monitor.receive(9, Lease{viewOf(1, {1}), std::nullopt});
    monitor.receive(1, Lease{viewOf(1, {}), std::nullopt});
    EXPECT_FALSE(monitor.machine().monitorState()->sealing);
}

TEST(CutLink, MayBeLeftAlone)
{
    auto parameters = primaryBackup();
    parameters.dropAfter = 0s;
    Cluster cluster(parameters, patientClients());
    ASSERT_TRUE(cluster.begin());
    cutLink(cluster, 1, 2);
    cluster.ask(kv::Put{"x", "1"});
    EXPECT_FALSE(isDoneSoon(cluster));
    EXPECT_EQ(membersOf(cluster), "n1 n2 n3");
}

TEST(Outages, AreCountedWhileTheyLast)
{
    Cluster cluster(Parameters{.dropAfter = 0s});
    ASSERT_TRUE(cluster.begin());
    cluster.run(100ms);
    cutLink(cluster, cluster.monitor(), 1, Direction::OneWay);
    cluster.run(2s);
    EXPECT_GT(cluster.watch().unavailable, 1700ms);
    EXPECT_EQ(cluster.watch().recovery, Duration{});
    cluster.heal();
    cluster.run(300ms);
    EXPECT_EQ(cluster.watch().recovery, cluster.watch().unavailable);
}

} // namespace
} // namespace lightcone::protocols::replication
