#include "engine/describe/text.h"
#include "engine/scenario/parser/plan.h"
#include "engine/session/runner/runner.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <vector>

namespace lightcone::sim {
namespace {

using namespace std::chrono_literals;

/// The successful requests of a run, and the requests that were shed.
class SuccessSink final : public trace::EventSink
{
public:
    void record(EventId id, trace::Event event) override
    {
        if (event.kind == trace::Kind::Request) {
            m_begun[id] = event.at;
            offered += event.at >= countsFrom ? 1 : 0;
        } else if (event.kind == trace::Kind::Reply && isSuccess(event)) {
            latencies.push_back(event.at - m_begun.at(event.cause));
            served += m_begun.at(event.cause) >= countsFrom ? 1 : 0;
        } else if (event.kind == trace::Kind::Drop && event.detail == trace::droppedByAdmission) {
            ++shed;
        }
    }

    /// A request that needs a crashed node does not succeed, and so does not count.
    [[nodiscard]] Duration p95()
    {
        std::ranges::sort(latencies);
        return latencies.empty() ? Duration::zero() : latencies[latencies.size() * 95 / 100];
    }

    std::vector<Duration> latencies;
    std::size_t shed = 0;
    Instant countsFrom{}; ///< `offered` and `served` count the requests that begin from here on
    std::size_t offered = 0;
    std::size_t served = 0;

private:
    static bool isSuccess(const trace::Event& reply)
    {
        return static_cast<node::Answer>(reply.detail) == node::Answer::Done
            && reply.payload->name() != "Aborted"
            && (reply.payload->name() != "Ended"
                || describe::toText(*reply.payload->describe().find("state")) != "compensated");
    }

    std::map<EventId, Instant> m_begun;
};

void runInto(SuccessSink& sink, const std::string& text, bool hasAdmissionControl = true)
{
    auto plan = std::make_shared<scenario::parser::Plan>(
        *scenario::parser::preparePlan(scenario::parser::parseScenario(text).value()).value());
    plan->settings.hasAdmissionControl = hasAdmissionControl;
    session::ScenarioRunner runner(plan);
    while (!runner.isOver() && runner.advance({&sink})) { }
}

constexpr std::string_view twoSagaTypes = R"(saga script="service a x=0 service b y=0
  saga one step s on a: add x 1 pivot  saga two step s on b: add y 1 pivot")";

struct UnsaturatedCluster
{
    std::string_view name;
    std::string_view cluster;
    std::string_view load;
    std::string_view spareNode; ///< a node that some or all requests can do without
    bool someRequestsNeedSpareNode = false;
};

constexpr UnsaturatedCluster unsaturatedClusters[] = {
    {"raft", "raft nodes=3", "keys=200", "follower"},
    {"paxos", "paxos nodes=3 preVote=true window=64", "keys=200", "follower"},
    {"commit", "two_phase_commit", "keys=20000", "p3", true},
    {"saga", twoSagaTypes, R"(mix="{start one}:1 {start two}:1")", "b", true},
    {"primary", "replication", "keys=200", "n3"},
    {"chain", "replication strategy=chain", "keys=200", "n2"},
    {"quorum", "replication strategy=quorum", "keys=200", "n3"},
    {"partitioning", "partitioning", "keys=200", "s3", true},
    {"balancer", "load_balancer concurrency=8", "keys=200", "b1"},
};

/// Any 4 consecutive seeds have all conditions, with a long and a short deadline in turn.
std::string unsaturatedScenario(const UnsaturatedCluster& cluster, std::uint64_t seed)
{
    Dice dice(seed);
    const auto latency = 20 + dice.below(30);
    const auto rise = fmt::format("network latency={}ms..{}ms", latency, latency + 10);
    const std::array<std::string, 4> conditions{"crash target\nrun 0s\n" + rise, rise,
                                                "crash target",
                                                fmt::format("network latency=1ms..{}ms", latency)};
    const bool isShort = (seed + seed / conditions.size()) % 2 == 0;
    return fmt::format("cluster {} clients=400 seed={} {}\n"
                       "at 1s load loop=open rate={}/s {}\nat 2s let target = {}\n{}\n"
                       "at 6s load stop\nrun 1s\n",
                       cluster.cluster, seed,
                       isShort ? "clientTimeout=600ms clientPatience=600ms" : "",
                       100 + dice.below(100), cluster.load, cluster.spareNode,
                       conditions.at(seed % conditions.size()));
}

/// Returns the scenario of each seed.
template <class Cluster>
std::vector<std::string> scenariosOf(std::string scenarioOf(const Cluster&, std::uint64_t),
                                     const Cluster& cluster)
{
    std::uint64_t first = 1;
    auto last = test::scaledSeeds(16);
    if (const auto* only = std::getenv("LIGHTCONE_SEED")) {
        first = last = std::strtoull(only, nullptr, 10);
    }
    std::vector<std::string> texts;
    for (auto seed = first; seed <= last; ++seed) {
        texts.push_back(scenarioOf(cluster, seed));
    }
    return texts;
}

/// Compares the run with one that has no admission control.
void expectNoHarm(const std::string& text)
{
    SuccessSink with;
    SuccessSink without;
    runInto(with, text);
    runInto(without, text, false);
    EXPECT_FALSE(without.latencies.empty()) << text;
    EXPECT_GE(100 * with.latencies.size(), 99 * without.latencies.size()) << text;
    EXPECT_LE(with.p95().count(), without.p95().count() * 11 / 10) << text;
}

/// The offered load is the control: a cluster that is not saturated can serve all of it.
void expectAllServed(const std::string& text, Instant from)
{
    SuccessSink sink;
    sink.countsFrom = from;
    runInto(sink, text);
    EXPECT_GT(sink.offered, 100U) << text;
    EXPECT_GE(100 * sink.served, 99 * sink.offered) << text;
}

using WithoutSaturation = ::testing::TestWithParam<UnsaturatedCluster>;

TEST_P(WithoutSaturation, AdmissionControlDoesNoHarm)
{
    std::ranges::for_each(scenariosOf(unsaturatedScenario, GetParam()), expectNoHarm);
}

TEST_P(WithoutSaturation, TheLimitsOfTheProtocolDoNoHarm)
{
    for (const auto& text : scenariosOf(unsaturatedScenario, GetParam())) {
        if (!text.contains("crash")) {
            expectAllServed(text, {});
        } else if (!GetParam().someRequestsNeedSpareNode) {
            expectAllServed(text, Instant(std::chrono::seconds(4))); // after the failover
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Protocols, WithoutSaturation, ::testing::ValuesIn(unsaturatedClusters),
                         [](const auto& each) { return std::string(each.param.name); });

/// A cluster whose timeouts allow requests of several seconds.
struct PatientCluster
{
    std::string_view name;
    std::string cluster;
    std::string_view load;
    std::vector<std::string_view> links; ///< the links whose latency rises
    std::uint64_t hops; ///< how often a request crosses these links, one after the other
};

std::vector<PatientCluster> patientClusters()
{
    const std::vector<std::string_view> replicas{"n1 n2", "n1 n3", "n2 n3"};
    const std::string elections = " electionTimeoutLow=8s electionTimeoutHigh=9s";
    const std::string replication = "replication suspectAfter=9s lease=8s dropAfter=9s "
                                    "giveUpAfter=5s hintAfter=4s strategy=";
    return {
        {"raft", "raft nodes=3" + elections, "mix=put:1", replicas, 2},
        {"paxos", "paxos nodes=3 window=1000 retry=4s" + elections, "mix=put:1", replicas, 2},
        {"commit",
         "two_phase_commit workTimeout=4s voteTimeout=4s retry=4s inquiry=4s",
         "keys=200000",
         {"tm1 p1", "tm1 p2", "tm1 p3"},
         6},
        {"saga",
         std::string(twoSagaTypes) + " timeout=4s",
         R"(mix="{start two}:1")",
         {"orchestrator b"},
         2},
        {"primary", replication + "primaryBackup", "mix=put:1", replicas, 2},
        {"chain", replication + "chain", "mix=put:1", replicas, 4},
        {"quorum", replication + "quorum", "mix=put:1 keys=2000", replicas, 4},
        {"partitioning", "partitioning retry=4s", "keys=200", {"s1", "s2", "s3"}, 2},
        {"balancer",
         "load_balancer concurrency=1000 maxInFlight=1000 upstreamTimeout=4s "
         "timeout=4500ms deadline=5s unhealthyAfter=0",
         "keys=200",
         {"b1", "b2", "b3"},
         2},
    };
}

/// Requests slow down to 2 to 3.5 s within 2 to 8 s. Their deadline is 5 s, and a shed request gets
/// no second attempt. Any 4 consecutive seeds have few steps, many steps, a ramp, and even
/// arrivals.
std::string risingLatencyScenario(const PatientCluster& cluster, std::uint64_t seed)
{
    Dice dice(seed);
    constexpr std::array<std::uint64_t, 4> stepCounts{5, 20, 100, 10};
    const auto steps = stepCounts.at(seed % stepCounts.size());
    const auto finalMicroseconds = (2'000'000 + dice.below(1'500'000)) / cluster.hops;
    const auto riseMilliseconds = 2000 + dice.below(6000);
    auto text = fmt::format("cluster {} clients=400 clientTimeout=5s seed={}\n"
                            "at 10s load loop=open rate={}/s arrivals={} {}\n",
                            cluster.cluster, seed, 20 + dice.below(60),
                            seed % stepCounts.size() == 3 ? "even" : "poisson", cluster.load);
    for (std::uint64_t step = 1; step <= steps; ++step) {
        const auto latency = finalMicroseconds * step / steps;
        for (const auto link : cluster.links) {
            text += fmt::format("at {}ms link {} latency={}us..{}us\n",
                                11'000 + riseMilliseconds * step / steps, link, latency,
                                latency + latency / 20);
        }
    }
    return text + "at 24s load stop\nrun 5s\n";
}

using WithRisingLatency = ::testing::TestWithParam<PatientCluster>;

TEST_P(WithRisingLatency, AdmissionControlDoesNoHarm)
{
    std::ranges::for_each(scenariosOf(risingLatencyScenario, GetParam()), expectNoHarm);
}

TEST_P(WithRisingLatency, TheLimitsOfTheProtocolDoNoHarm)
{
    for (const auto& text : scenariosOf(risingLatencyScenario, GetParam())) {
        expectAllServed(text, {});
    }
}

INSTANTIATE_TEST_SUITE_P(Protocols, WithRisingLatency, ::testing::ValuesIn(patientClusters()),
                         [](const auto& each) { return std::string(each.param.name); });

void expectNoShedding(const std::string& cluster, const std::string& lines)
{
    SuccessSink with;
    SuccessSink without;
    runInto(with, cluster + lines);
    runInto(without, cluster + lines, false);
    EXPECT_EQ(with.shed, 0U);
    EXPECT_EQ(with.latencies.size(), without.latencies.size());
    EXPECT_EQ(with.served, with.offered);
}

TEST(SimulatedAdmission, ABackendThatSlowsDownHasNoQueue)
{
    expectNoShedding("cluster load_balancer backends=1 clients=200 concurrency=1000 "
                     "maxInFlight=1000 service=constant serviceTime=300ms upstreamTimeout=4s "
                     "timeout=4500ms deadline=5s",
                     "\nload clients=199 loop=open rate=20/s\nat 3s request slow 10 from c200 to b1"
                     "\nat 20s load stop\nrun 6s\n");
}

TEST(SimulatedAdmission, AServiceThatMovesAwayHasNoQueue)
{
    expectNoShedding(fmt::format("cluster {} clients=200 timeout=4s", twoSagaTypes),
                     "\nlink orchestrator b latency=150ms\n"
                     "load loop=open rate=20/s mix=\"{start two}:1\"\n"
                     "at 3s link orchestrator b latency=1400ms\nat 20s load stop\nrun 6s\n");
}

TEST(SimulatedAdmission, AServiceThatMovesAwayInStepsHasNoQueue)
{
    std::string lines = "\nload loop=open rate=40/s mix=\"{start two}:1\"\n";
    for (int step = 1; step <= 5; ++step) {
        lines += fmt::format("at {}s link orchestrator b latency={}ms\n", 1 + step, 300 * step);
    }
    expectNoShedding(fmt::format("cluster {} clients=300 timeout=4s seed=2", twoSagaTypes),
                     lines + "at 12s load stop\nrun 6s\n");
}

TEST(SimulatedAdmission, LateHealthChecksAreNoQueue)
{
    expectNoShedding("cluster load_balancer concurrency=8 clients=400 latency=45ms..55ms",
                     "\nrun 1500ms\nload loop=open rate=200/s\nat 10s load stop\nrun 2s\n");
}

TEST(SimulatedAdmission, AQuickSagaTypeDoesNotHideAnOverloadedOne)
{
    const auto successesWith = [](bool hasAdmissionControl) {
        SuccessSink sink;
        runInto(sink,
                fmt::format("cluster {} clients=1000\ncpu b slow=30ms\n"
                            "load loop=open rate=120/s mix=\"{{start one}}:1 {{start two}}:1\"\n"
                            "run 30s\n",
                            twoSagaTypes),
                hasAdmissionControl);
        return sink.latencies.size();
    };
    // About 1,800 sagas are quick, and steps of 30 ms allow 1,000 of the others.
    EXPECT_GT(successesWith(true), 2700U);
    EXPECT_LT(successesWith(false), 2300U);
}

} // namespace
} // namespace lightcone::sim
