#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/client/load.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/source/load_history.h"
#include "engine/scenario/parser/workload.h"
#include "tests/app/node/asked_cluster.h"
#include "tests/app/node/real_cluster.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <sys/resource.h>
#include <sys/wait.h>
#include <vector>

/// Acknowledged writes survive killed processes and disk faults.
namespace lightcone::node_program {
namespace {

using namespace std::chrono_literals;
using real::cluster::testing::runUntil;
using test::RealCluster;
using ::testing::HasSubstr;

/// A load on a real cluster, whose history is judged at the end. The test injects faults in the
/// meantime.
class UnderLoad : public ::testing::Test
{
protected:
    static real::cluster::ClientPlan clientPlan(const RealCluster& cluster)
    {
        real::cluster::ClientPlan plan;
        plan.addresses = cluster.addresses;
        plan.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
        // After a timeout, an operation may happen at any time, so timeouts should be rare.
        plan.settings.patience = 20s;
        plan.settings.timeout = 300ms;
        plan.settings.mostBackOff = 40ms;
        return plan;
    }

    void start(const std::string& options = "--no-tls")
    {
        cluster.emplace(3, options);
        cluster->startAll();
        client = test::letIn(io, clientPlan(*cluster));
        ASSERT_TRUE(client) << cluster->shownText();
        real::cluster::LoadPlan load;
        load.clients = 6;
        load.lasts = 1h; // until it is stopped
        load.workload = workload("put:4 get:3 delete:1 cas:2", 8, "mixed");
        mixed = prepared(load);
        mixed->onBegun = [this](const real::cluster::LoadOperation& each) {
            history.recordInvocation(each);
        };
        mixed->onEnded = [this](const real::cluster::LoadOperation& each) {
            history.recordCompletion(each);
        };
        // Each write has its own key, so that every one can be checked.
        load.clients = 2;
        load.workload = workload("put", std::uint64_t{1} << 50, "once");
        once = prepared(load);
        once->onEnded = [this](const real::cluster::LoadOperation& each) {
            if (each.answered.answer == node::Answer::Done) {
                const auto put = each.body->describe().held();
                acknowledged[put.find("key")->asText()] = put.find("value")->asText();
                lastBy = each.answered.by;
            }
        };
        mixed->start([this](const real::cluster::LoadResult&) { ++over; });
        once->start([this](const real::cluster::LoadResult&) { ++over; });
        goOn(20);
    }

    /// Waits until this many more operations are complete.
    void goOn(std::uint64_t operations)
    {
        const auto expected = done() + operations;
        ASSERT_TRUE(runUntil(
            io, [&] { return done() >= expected; }, 20s))
            << "the cluster does not get on: " << done() << " of " << expected << "\n"
            << cluster->shownText();
    }

    /// Ends the load. All acknowledged writes must exist, and the history must be linearizable.
    /// There are always operations to judge, even with few kills on a slow machine.
    void check()
    {
        ASSERT_TRUE(runUntil(
            io, [&] { return acknowledged.size() > 20 && mixed->result().done > 100; }, 60s))
            << acknowledged.size() << " and " << mixed->result().done << "\n"
            << cluster->shownText();
        mixed->stop();
        once->stop();
        ASSERT_TRUE(runUntil(io, [&] { return over == 2; }, 30s)) << cluster->shownText();
        for (const auto& [key, value] : acknowledged) {
            ASSERT_EQ(valueOf(key), value) << key << " was acknowledged\n" << cluster->shownText();
        }
        const auto begun = std::chrono::steady_clock::now();
        analysis::checkers::SearchLimits timeout;
        timeout.stop = [&] { return std::chrono::steady_clock::now() - begun > 20s; };
        const auto result = analysis::checkers::checkLinearizability(
            history.history(), analysis::checkers::ObjectModel::Kv, timeout);
        ASSERT_TRUE(result) << result.error().text();
        ASSERT_NE(result->status, analysis::checkers::VerdictStatus::NotChecked);
        const auto* worst = result->worstKey(history.history());
        if (worst != nullptr) {
            FAIL() << analysis::checkers::violationText(history.history(), *worst) << "\n"
                   << cluster->shownText();
        }
        EXPECT_GT(history.history().operations().size(), 100U);
    }

    /// Reads the load's keys from that node only, as part of the history. Returns whether it
    /// answered.
    bool readFrom(NodeId node, std::uint64_t key)
    {
        real::cluster::LoadOperation read;
        read.client = 1000; // not used by the load
        read.number = ++reads;
        read.body = get("mixed" + std::to_string(key));
        read.begun = real::cluster::steadyNow();
        history.recordInvocation(read);
        // The answer may arrive after the timeout.
        const auto answered = std::make_shared<std::optional<real::cluster::OperationResult>>();
        client->submit(
            client->addClient(), read.body,
            [answered](const real::cluster::OperationResult& given) { *answered = given; }, node);
        runUntil(io, [&] { return answered->has_value(); }, 200ms);
        read.ended = real::cluster::steadyNow();
        read.answered = answered->value_or(real::cluster::OperationResult{});
        history.recordCompletion(read);
        return read.answered.answer == node::Answer::Done;
    }

    [[nodiscard]] std::uint64_t done() const { return mixed->result().done + once->result().done; }

    boost::asio::io_context io;
    std::optional<RealCluster> cluster;
    std::unique_ptr<real::cluster::ClusterClient> client;
    std::unique_ptr<real::cluster::LoadGenerator> mixed;
    std::unique_ptr<real::cluster::LoadGenerator> once;
    real::cluster::LoadHistory history;
    std::map<std::string, std::string> acknowledged;
    NodeId lastBy{};
    int over = 0;
    std::uint64_t reads = 0;

private:
    [[nodiscard]] node::WorkloadPtr workload(const std::string& mix, std::uint64_t keys,
                                             const std::string& prefix) const
    {
        node::WorkloadPlan plan;
        plan.mix = *scenario::parser::parseMix(mix, client->protocol(), describe::plainNames());
        plan.keys = keys;
        plan.keyPrefix = prefix;
        plan.length = 100;
        return *node::Workload::make(client->protocol(), plan);
    }

    std::unique_ptr<real::cluster::LoadGenerator> prepared(const real::cluster::LoadPlan& plan)
    {
        auto load = real::cluster::LoadGenerator::prepare(io.get_executor(), *client, plan);
        EXPECT_TRUE(load) << load.error().text();
        return std::move(*load);
    }

    node::PayloadPtr get(const std::string& key)
    {
        const auto& protocol = client->protocol();
        return *protocol.payload(node::PayloadRole::Request,
                                 *describe::parse(protocol.card().request, "get " + key));
    }

    std::string valueOf(const std::string& key)
    {
        const auto& protocol = client->protocol();
        const auto body = protocol.payload(node::PayloadRole::Request,
                                           *describe::parse(protocol.card().request, "get " + key));
        std::optional<std::string> value;
        if (!m_reader) {
            m_reader = client->addClient();
        }
        client->submit(*m_reader, get(key), [&](const real::cluster::OperationResult& answered) {
            value = "nothing";
            if (answered.body) {
                const auto described = answered.body->describe();
                if (const auto* text = described.held().find("value");
                    text != nullptr && !text->isEmptyOptional()) {
                    value = text->held().asText();
                }
            }
        });
        runUntil(io, [&] { return value.has_value(); });
        return value.value_or("no answer");
    }

    std::optional<std::size_t> m_reader;
};

using KillTest = UnderLoad;

/// -1 if it did not end by itself.
int exitOf(test::Process& process)
{
    const auto status = process.wait();
    return status && WIFEXITED(*status) ? WEXITSTATUS(*status) : -1;
}

struct Killed
{
    std::string name;
    std::string options; ///< short times, so that there is time for many kills
    std::uint64_t kills = 50;
};

class EveryKill : public UnderLoad, public ::testing::WithParamInterface<Killed>
{
};

INSTANTIATE_TEST_SUITE_P(
    All, EveryKill,
    ::testing::Values(Killed{"raft",
                             "--protocol raft --set electionTimeoutLow=60ms "
                             "--set electionTimeoutHigh=120ms --set heartbeat=15ms"},
                      Killed{"paxos",
                             "--protocol paxos --set electionTimeoutLow=60ms "
                             "--set electionTimeoutHigh=120ms --set heartbeat=15ms"},
                      // A busy machine must not look like failed nodes: a view with one remaining
                      // node needs that node.
                      Killed{"backups",
                             "--protocol replication --set suspectAfter=1s --set lease=800ms "
                             "--set snapshotThreshold=200",
                             6},
                      Killed{"chain",
                             "--protocol replication --set suspectAfter=1s --set lease=800ms "
                             "--set strategy=chain",
                             6}),
    [](const auto& each) { return each.param.name; });

/// LIGHTCONE_SEEDS=10 kills ten times as often.
TEST_P(EveryKill, LosesNoAcknowledgedWrite)
{
    ASSERT_NO_FATAL_FAILURE(start("--no-tls " + GetParam().options));
    const auto kills = test::scaledSeeds(GetParam().kills);
    const auto* seed = std::getenv("LIGHTCONE_SEED");
    Dice dice(seed != nullptr ? std::strtoull(seed, nullptr, 10) : 1);
    std::uint64_t killed = 0;
    std::uint64_t leadersKilled = 0;
    while ((killed < kills || leadersKilled == 0) && !HasFatalFailure()) {
        std::set<std::uint32_t> victims;
        const auto chance = dice.unit();
        const std::size_t count = chance < 0.6 ? 1 : chance < 0.8 ? 2 : 3;
        while (victims.size() < count) {
            victims.insert(1 + static_cast<std::uint32_t>(dice.below(3)));
        }
        for (const auto victim : victims) {
            leadersKilled += lastBy == NodeId(victim) ? 1 : 0;
            cluster->kill(victim);
            history.recordFault(real::cluster::steadyNow(), "kill n" + std::to_string(victim));
            ++killed;
        }
        if (count == 1 && dice.chance(0.5)) {
            goOn(1 + dice.below(50)); // two of three nodes continue
        }
        for (const auto victim : victims) {
            cluster->start(victim);
        }
        goOn(1 + dice.below(100));
    }
    check();
    for (std::uint32_t node = 1; node <= cluster->addresses.size(); ++node) {
        EXPECT_TRUE(runUntil(
            io, [&] { return cluster->serves(node); }, 30s))
            << cluster->shownText();
        cluster->node(node).send(SIGTERM);
    }
    for (std::uint32_t node = 1; node <= cluster->addresses.size(); ++node) {
        EXPECT_EQ(exitOf(cluster->node(node)), 0) << cluster->shownText();
    }
}

/// Shards of a partitioned store move while routers, the map service and storage nodes are killed.
TEST_F(KillTest, MovingShardsLoseNothingInKills)
{
    ASSERT_NO_FATAL_FAILURE(
        start("--no-tls --protocol partitioning --set spares=0 --set tokens=2 --set chunk=2"));
    const auto members = static_cast<std::uint32_t>(cluster->addresses.size());
    ASSERT_EQ(members, 6U); // two routers, the map service, three storage nodes
    const auto kills = test::scaledSeeds(12);
    Dice dice(5);
    for (std::uint64_t killed = 0; killed < kills && !HasFatalFailure();) {
        const auto& protocol = client->protocol();
        const auto order = fmt::format("move {} n{}", 1 + dice.below(6), 4 + dice.below(3));
        const auto parsed = describe::parse(protocol.card().request, order);
        ASSERT_TRUE(parsed) << parsed.error().text();
        // It does not matter whether it is answered: the decision may be made, or not, or later.
        client->submit(client->addClient(), *protocol.payload(node::PayloadRole::Request, *parsed),
                       [](const real::cluster::OperationResult&) { });
        goOn(1 + dice.below(20));
        std::set<std::uint32_t> victims;
        const std::size_t count = dice.chance(0.7) ? 1 : 2;
        while (victims.size() < count) {
            victims.insert(1 + static_cast<std::uint32_t>(dice.below(members)));
        }
        for (const auto victim : victims) {
            cluster->kill(victim);
            history.recordFault(real::cluster::steadyNow(), fmt::format("kill member {}", victim));
            ++killed;
        }
        for (const auto victim : victims) {
            cluster->start(victim);
        }
        goOn(1 + dice.below(60));
    }
    check();
}

/// The file system does not let a node's files grow. The node stops with a message, the others
/// continue, and everything that it had acknowledged is there after its restart.
TEST_F(KillTest, AFullDiskStopsANodeAndLosesNothing)
{
    ASSERT_NO_FATAL_FAILURE(start());
    const auto victim = lastBy.value; // the leader
    rlimit limit{};
    ASSERT_EQ(::prlimit(cluster->node(victim).id(), RLIMIT_FSIZE, nullptr, &limit), 0);
    limit.rlim_cur = 4096; // less than a segment already has
    ASSERT_EQ(::prlimit(cluster->node(victim).id(), RLIMIT_FSIZE, &limit, nullptr), 0);
    auto& full = cluster->node(victim);
    // A node that is still preparing its next segment notices the limit there. It then refuses
    // writes, so none may fail.
    const auto refuses = [&] {
        return full.output().find("the disk is full") != std::string::npos;
    };
    ASSERT_TRUE(runUntil(io, [&] { return full.poll().has_value() || refuses(); }))
        << cluster->shownText();
    EXPECT_THAT(full.output(), HasSubstr("File too large"));
    if (refuses()) {
        cluster->kill(victim);
    } else {
        EXPECT_EQ(exitOf(full), 1);
    }
    goOn(50);
    cluster->start(victim);
    goOn(50);
    check();
}

TEST_F(KillTest, ControlPortCutsLinks)
{
    ASSERT_NO_FATAL_FAILURE(start("--no-tls --allow-faults"));
    const auto token = [&] {
        return real::cluster::readClusterFile(cluster->path("cluster/operator/cluster.toml"))
            .value()
            .token;
    }();
    Dice dice(3);
    for (int round = 0; round < 4 && !HasFatalFailure(); ++round) {
        const auto leader = lastBy;
        const auto& control = cluster->controls[leader.value - 1];
        ASSERT_EQ(test::injectFault(io, control, token, faults::network::Isolate{leader},
                                    fmt::format("isolate n{}", leader.value)),
                  "");
        ASSERT_TRUE(runUntil(io, [&] { return lastBy != leader; })) << "nobody else took over\n"
                                                                    << cluster->shownText();
        goOn(1 + dice.below(50));
        for (std::uint64_t key = 1; key <= 4; ++key) {
            EXPECT_FALSE(readFrom(leader, key)) << "who is cut off cannot know";
        }
        ASSERT_EQ(test::injectFault(io, control, token, faults::network::HealAll{}, "heal"), "");
        goOn(1 + dice.below(50));
    }
    check();
}

/// A node keeps its promises although its clock is set back by a minute, several times.
TEST_F(KillTest, AClockThatIsSetBackBreaksNothing)
{
    ASSERT_NO_FATAL_FAILURE(start("--no-tls --allow-faults"));
    const auto token =
        real::cluster::readClusterFile(cluster->path("cluster/operator/cluster.toml"))
            .value()
            .token;
    for (int round = 1; round <= 4 && !HasFatalFailure(); ++round) {
        const auto victim =
            round % 2 == 0 ? 1 + static_cast<std::uint32_t>(round % 3) : lastBy.value;
        ASSERT_EQ(test::injectFault(io, cluster->controls[victim - 1], token,
                                    faults::network::SetClock{NodeId(victim), -round * 60s, 1.0},
                                    fmt::format("skew n{} offset=-{}s", victim, round * 60)),
                  "");
        goOn(100);
    }
    check();
}

} // namespace
} // namespace lightcone::node_program
