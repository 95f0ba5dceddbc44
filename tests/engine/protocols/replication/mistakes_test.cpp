#include "tests/engine/protocols/replication/cluster.h"
#include "tests/support/mistakes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

// Each known mistake in a run that shows it: the invariant on its card detects it, and the correct
// protocol passes the same run.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;
using Case = test::MistakeCase<Mistake>;

Parameters with(Parameters parameters, Mistake mistake)
{
    parameters.mistake = mistake;
    return parameters;
}

// n1 is cut off from the others and the monitor, but not from its clients.
std::string serveTwice(Mistake mistake)
{
    Cluster cluster(with(primaryBackup(Acknowledge::Async), mistake));
    EXPECT_TRUE(cluster.begin());
    EXPECT_TRUE(cluster.put("x", "1"));
    cluster.split({{1}, {2, 3, 4}});
    EXPECT_TRUE(cluster.until([&] { return cluster.at(2).role() == Role::Primary; }));
    cluster.ask(kv::Put{"x", "2"}, 2, 2);
    EXPECT_EQ(cluster.answered(2).answer, node::Answer::Done);
    cluster.ask(kv::Put{"x", "3"}, 1, 1);
    cluster.run(300ms);
    return cluster.problem();
}

std::string acknowledgeEarly(Mistake mistake)
{
    auto settings = Cluster::steady();
    settings.sync = sim::LatencyModel::constant(20ms);
    Cluster cluster(with(primaryBackup(), mistake), settings);
    EXPECT_TRUE(cluster.begin());
    cluster.ask(kv::Put{"x", "1"});
    cluster.answered();
    return cluster.problem();
}

// n2 receives n1's entries, n3 does not, and n1 crashes.
std::string promoteOneOfTwo(Mistake mistake)
{
    Cluster cluster(with(primaryBackup(Acknowledge::Async), mistake));
    EXPECT_TRUE(cluster.begin());
    cluster.drop("Ship", 1, 3);
    EXPECT_TRUE(cluster.put("x", "1"));
    EXPECT_TRUE(cluster.until([&] { return cluster.at(2).lastIndex() == 1; }));
    cluster.crash(1);
    cluster.until([&] { return cluster.watch().failovers > 0; });
    cluster.run(50ms);
    return cluster.problem();
}

// n3 lacks the newest write, and gets a read alone.
std::string readAlone(Mistake mistake)
{
    Cluster cluster(with(quorumOf(3), mistake));
    EXPECT_TRUE(cluster.begin());
    EXPECT_TRUE(cluster.put("x", "1"));
    cluster.split({{1, 2}, {3}});
    cluster.ask(kv::Put{"x", "2"}, 1, 1);
    EXPECT_EQ(cluster.answered(1).answer, node::Answer::Done);
    cluster.ask(kv::Get{"x"}, 3, 2);
    cluster.run(300ms);
    return cluster.problem();
}

// n2's clock is slow: its writes seem older than acknowledged ones.
std::string writeInThePast(Mistake mistake)
{
    auto parameters = with(quorumOf(3), mistake);
    parameters.versions = Versioning::LastWriterWins;
    Cluster cluster(parameters);
    EXPECT_TRUE(cluster.begin());
    cluster.run(500ms);
    cluster.act(sim::SetClock{NodeId(2), -400ms, std::nullopt});
    cluster.ask(kv::Put{"x", "1"}, 1, 1);
    EXPECT_EQ(cluster.answered(1).answer, node::Answer::Done);
    cluster.ask(kv::Put{"x", "2"}, 2, 2);
    EXPECT_EQ(cluster.answered(2).answer, node::Answer::Done);
    cluster.ask(kv::Get{"x"}, 3, 1);
    cluster.answered(1);
    return cluster.problem();
}

// In a new view, n2 passes a write on to n3. It overtakes a heartbeat from n2's empty log.
std::string overtakeAHeartbeat(Mistake mistake)
{
    Cluster cluster(with(chainOf(3), mistake));
    EXPECT_TRUE(cluster.begin());
    cluster.drop("Ship", 1, 2);
    cluster.ask(kv::Put{"x", "1"});
    cluster.run(20ms);
    cluster.crash(3);
    EXPECT_TRUE(cluster.until([&] { return cluster.at(2).epoch() == 2; }));
    cluster.restart(3);
    EXPECT_TRUE(cluster.whole());
    sim::Rule late;
    late.action = sim::RuleAction::Delay;
    late.delay = 300ms;
    late.message = "Ship";
    late.from = NodeId(2);
    late.to = NodeId(3);
    late.limit = 1;
    cluster.act(sim::AddRule{late, {}});
    cluster.run(60ms);
    cluster.dropNoMore();
    EXPECT_EQ(cluster.answered().answer, node::Answer::Done);
    cluster.run(400ms);
    return cluster.problem();
}

std::vector<Case> cases()
{
    return {{"noFencing", serveTwice},
            {"acknowledgesOnReceipt", acknowledgeEarly},
            {"promotesLaggard", promoteOneOfTwo},
            {"weakQuorums", readAlone},
            {"trustsClocks", writeInThePast},
            {"trustsOldHeartbeats", overtakeAHeartbeat}};
}

class ReplicationInjectedBugs : public testing::TestWithParam<Case>
{
};

TEST_P(ReplicationInjectedBugs, TheNamedInvariantCatchesEachBug)
{
    test::expectCaught(replicationProtocol(), GetParam());
}

TEST_P(ReplicationInjectedBugs, CorrectProtocolPassesTheSameRun)
{
    EXPECT_EQ(GetParam().run(Mistake::None), "");
}

INSTANTIATE_TEST_SUITE_P(Replication, ReplicationInjectedBugs, testing::ValuesIn(cases()),
                         Case::name);

TEST(ReplicationMistakeCards, EveryInjectedBugNamesAnExistingInvariant)
{
    test::expectEveryMistakeShown(replicationProtocol(), cases());
}

} // namespace
} // namespace lightcone::protocols::replication
