#include "engine/search/experiment/timed_run.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/trace/index.h"
#include "tests/engine/explain/incidents/explained_run.h"
#include "tests/engine/search/experiment/studied.h"
#include "tests/support/sample.h"

#include <regex>

namespace lightcone::search::experiment {
namespace {

using explain::incidents::ImpactMetric;

/// The saved session of somebody who has clicked these acts, each after that many milliseconds.
std::string clickedSession(const std::string& start, const std::map<int, std::string>& clicks,
                           int end)
{
    const auto plan =
        scenario::parser::preparePlan(scenario::parser::parseScenario(start).value()).value();
    session::TracedSimulation simulation(plan);
    for (const auto& [time, line] : clicks) {
        simulateUntil(simulation, Instant(std::chrono::milliseconds(time)), {}).value();
        simulation.intervene(scenario::parser::readAct(*plan, line).value()).value();
    }
    simulateUntil(simulation, Instant(std::chrono::milliseconds(end)), {}).value();
    return session::scenarioOf(*plan, simulation.view());
}

MitigationResults mitigationsOf(const explain::incidents::ReportedRun& run)
{
    return findMitigations(session::RunPrefix::from(run.recording),
                           run.incidents.at(run.incidents.size() - 1), {},
                           [](const MitigationResults&) {})
        .value();
}

explain::incidents::Impact plainImpactOf(const std::string& scenario,
                                         const explain::incidents::ImpactRange& range)
{
    const auto run = recorded(scenario);
    EXPECT_TRUE(run.run->failures().empty()) << scenario;
    return impactOf(*run.trace, range, run.run->now());
}

const Mitigation* mitigationIn(const MitigationResults& found, const std::string& name)
{
    const auto each = std::ranges::find(
        found.ranked, name, [](const Mitigation& one) { return one.variable.card.name; });
    return each != found.ranked.end() ? &*each : nullptr;
}

struct ClickedFault
{
    const char* protocol;
    const char* settings;
    const char* load;
    const char* victim;
    const char* clients = "clients=12 clientTimeout=100ms clientPatience=400ms";
};

class MitigationsIn : public testing::TestWithParam<ClickedFault>
{
};

INSTANTIATE_TEST_SUITE_P(
    Shipped, MitigationsIn,
    testing::ValuesIn(test::sampleOf(std::vector{
        ClickedFault{"raft", "nodes=3 electionTimeoutLow=300ms electionTimeoutHigh=400ms", "",
                     "leader"},
        ClickedFault{"paxos", "nodes=3 electionTimeoutLow=300ms electionTimeoutHigh=400ms", "",
                     "leader"},
        ClickedFault{"replication", "", "", "n1"},
        ClickedFault{"partitioning", "", "keys=64", "s1"},
        ClickedFault{"two_phase_commit", "", "keys=300", "tm1"},
        ClickedFault{"saga", "latency=100us..500us", "", "orchestrator",
                     "clients=2 clientTimeout=1100ms"},
        ClickedFault{"load_balancer", "attempts=1 backends=2", "", "b1"}})),
    [](const auto& each) { return std::string(each.param.protocol); });

TEST_P(MitigationsIn, AClickedFaultHaveTheFiguresOfPlainRuns)
{
    const auto& [protocol, settings, load, victim, clients] = GetParam();
    const auto saved =
        clickedSession(fmt::format("cluster {} {} {}\n"
                                   "at 800ms load loop=open arrivals=even rate=20/s {}\n",
                                   protocol, settings, clients, load),
                       {{1220, fmt::format("crash {}", victim)}, {1920, "restart (not up)"}}, 2500);
    ASSERT_THAT(saved, testing::ContainsRegex("at #[0-9]+ crash"));
    const explain::incidents::ReportedRun run(saved);
    const auto found = mitigationsOf(run);
    EXPECT_EQ(found.baseline.impact, run.incidents.back().impact);
    EXPECT_EQ(recorded(found.baseline.scenario).trace->size(), run.trace().size());
    ASSERT_NE(found.winner(), nullptr);
    for (const auto& each : found.ranked) {
        EXPECT_EQ(plainImpactOf(each.scenario, found.range), each.impact) << each.scenario;
        EXPECT_LT(each.impact.valueOf(found.impactMetric),
                  found.baseline.impact.valueOf(found.impactMetric));
    }
}

TEST(Remedy, FreshSeedsAndCostsAreThoseOfScenariosWrittenByHand)
{
    const auto text = [](const std::string& settings, std::size_t seed, const char* fault) {
        return fmt::format("cluster raft {} seed={}\nat 1s load loop=open arrivals=even "
                           "rate=20/s\n{}\nat 2510ms stop\n",
                           settings, seed, fault);
    };
    const std::string own =
        "nodes=3 clients=20 clientTimeout=50ms electionTimeoutLow=300ms electionTimeoutHigh=400ms";
    const auto* fault = "at 1510ms crash leader";
    const auto found = mitigationsOf(explain::incidents::ReportedRun(text(own, 7, fault)));
    ASSERT_EQ(found.impactMetric, ImpactMetric::Outage);
    ASSERT_NE(found.winner(), nullptr);
    const auto& winner = *found.winner();
    EXPECT_EQ(mitigationIn(found, "grouped"), nullptr) << "a faster answer is no shorter outage";
    EXPECT_THAT(mitigationsText(found, {}).conclusion,
                testing::StartsWith("With election timeout = 150 ms (was 300 ms): outage down"));
    const std::string better =
        "nodes=3 clients=20 clientTimeout=50ms electionTimeoutLow=150ms electionTimeoutHigh=200ms";
    double before = 0;
    double after = 0;
    std::size_t wins = 0;
    for (std::size_t i = 1; i <= found.freshSeeds; ++i) {
        const auto outage = [&](const std::string& settings) {
            return static_cast<double>(
                plainImpactOf(text(settings, 7 + screeningSeeds + i, fault), found.range)
                    .valueOf(ImpactMetric::Outage));
        };
        const auto with = outage(better);
        const auto without = outage(own);
        wins += with < without ? 1 : 0;
        after += with;
        before += without;
    }
    EXPECT_EQ(winner.wins, wins);
    EXPECT_DOUBLE_EQ(winner.meanImpact, after / static_cast<double>(found.freshSeeds));
    EXPECT_DOUBLE_EQ(found.baseline.meanImpact, before / static_cast<double>(found.freshSeeds));
    for (std::size_t i = 0; i < costMeasures.size(); ++i) {
        double sum = 0;
        for (std::size_t seed = 7; seed <= 7 + screeningSeeds; ++seed) {
            const auto calm = recorded(text(better, seed, ""));
            const auto from = found.range.from;
            sum += analysis::metrics::definitionOf(costMeasures[i])
                       .read(analysis::metrics::totalsBetween(
                           calm.trace, trace::eventAt(*calm.trace, from - Duration(1)), from,
                           calm.run->now()))
                       .value();
        }
        EXPECT_DOUBLE_EQ(winner.costs[i].value(), sum / (screeningSeeds + 1));
    }
}

TEST(Remedy, NoneHelpsIfTheOnlyOrchestratorStaysDown)
{
    const auto found = mitigationsOf(explain::incidents::ReportedRun(
        "cluster saga clients=20 clientPatience=300ms\nload loop=open "
        "arrivals=even rate=10/s\nat 590ms crash orchestrator\nat 2s stop\n"));
    EXPECT_EQ(found.winner(), nullptr);
    EXPECT_THAT(mitigationsText(found, {}).conclusion,
                testing::StartsWith("None of these settings helps"));
    EXPECT_FALSE(found.tried.empty());
    EXPECT_EQ(found.untried.at(0).card.name, "mode") << "a choreography only lacks the victim";
}

TEST(Remedy, LostWritesAreMeasuredIfTheyWereSeen)
{
    const auto found = mitigationsOf(explain::incidents::ReportedRun(
        "cluster replication acknowledge=async clients=20\nload loop=open arrivals=even rate=20/s "
        "mix=put:1\nat 400ms cut n1 n2\ncut n1 n3\nat 600ms crash n1\nat 1500ms stop\n"));
    EXPECT_EQ(found.impactMetric, ImpactMetric::LostWrites);
    const auto* waits = mitigationIn(found, "acknowledge");
    ASSERT_TRUE(waits != nullptr && waits->isConfirmed);
    EXPECT_EQ(waits->impact.lostWrites, 0U);
    EXPECT_GT(waits->costs.front(), found.baseline.costs.front());
    EXPECT_EQ(mitigationIn(found, "failoverTimeout"), nullptr) << "it only puts the loss off";
}

TEST(Remedy, AShorterOutageIsNotBoughtWithLostWrites)
{
    const auto found = mitigationsOf(explain::incidents::ReportedRun(
        "cluster replication clients=20\nload loop=open arrivals=even rate=20/s mix=put:1\nat "
        "400ms cut n1 n2\ncut n1 n3\nat 800ms crash n1\nat 1700ms stop\n"));
    EXPECT_EQ(std::ranges::count(found.ranked, "async", &Mitigation::value), 0);
    const auto async = std::ranges::find(found.rejected, "async", &Mitigation::value);
    ASSERT_NE(async, found.rejected.end());
    EXPECT_EQ(async->drawback, Mitigation::Drawback::LostWrites);
}

TEST(Remedy, ARetryStormIsEnded)
{
    const auto found = mitigationsOf(explain::incidents::ReportedRun(
        "cluster load_balancer release=0.5 backends=1 service=constant serviceTime=50ms "
        "cancels=false retryBudget=10 clients=40 clientTimeout=2s clientPatience=2s\n"
        "load loop=open arrivals=even rate=15/s\nat 500ms pause b1\nat 900ms resume b1\nat 3s "
        "stop\n"));
    ASSERT_NE(found.winner(), nullptr);
    const auto helped = plainImpactOf(found.winner()->scenario, found.range);
    EXPECT_LT(2 * helped.valueOf(found.impactMetric),
              found.baseline.impact.valueOf(found.impactMetric));
    for (const auto& each : found.tried) {
        EXPECT_THAT(each.card.name,
                    testing::Not(testing::AnyOf("serviceTime", "release", "mistake")));
    }
}

TEST(Remedy, OverlappingFaultsFollowRolesAndTheirRepairsFollowNodes)
{
    const auto run =
        session::RunPrefix::from(recorded("cluster raft\nat 1s pause follower for 500ms\nat 1100ms "
                                          "crash leader for 200ms\nat 1600ms stop\n"));
    const auto timed = timedRunOf(run, run.end, {}).value();
    const std::regex lines(R"(pause (n\d)\n.* crash (n\d)\n.* restart \2\n.* resume \1\n)");
    std::set<std::string> leaders;
    for (std::uint64_t seed = 0; seed < 8; ++seed) {
        const auto text = rerun(timed, *timed.cluster, seed, FaultMode::Kept, {}).value().scenario;
        std::smatch hit;
        ASSERT_TRUE(std::regex_search(text, hit, lines)) << text;
        EXPECT_NE(hit.str(1), hit.str(2));
        const auto check = fmt::format("{}\nat 1s expect {}.role == leader\n",
                                       text.substr(0, text.find('\n')), hit.str(2));
        EXPECT_TRUE(recorded(check).run->failures().empty()) << text;
        leaders.insert(hit.str(2));
    }
    EXPECT_GT(leaders.size(), 1U);
}

TEST(Remedy, GivingTheVictimsKeysToAnotherNodeIsNoHelp)
{
    const auto found = mitigationsOf(explain::incidents::ReportedRun(
        "cluster partitioning tokens=6 clientTimeout=100ms clientPatience=200ms clients=20\n"
        "load loop=open rate=60/s arrivals=even keys=64\nat 300ms crash s3\nat 1200ms stop\n"));
    EXPECT_EQ(mitigationIn(found, "routers"), nullptr) << "their number only shifts the ring";
    EXPECT_NE(mitigationIn(found, "nodes"), nullptr) << "each node owns fewer keys";
}

TEST(Remedy, IsTheSmallestSufficientChangeInTheOwnText)
{
    const std::string cluster = "# Mine\ncluster load_balancer service=constant serviceTime=20ms "
                                "upstreamTimeout=40ms clients=9 clientPatience=300ms backends=";
    const std::string lines =
        "\nload loop=open arrivals=even rate=5/s\nat 0.5s crash b1 for 1s # why\nat 9s stop\n";
    const auto found = mitigationsOf(explain::incidents::ReportedRun(cluster + "1" + lines));
    const auto* more = mitigationIn(found, "backends");
    ASSERT_NE(more, nullptr);
    EXPECT_EQ(more->scenario, cluster + "2" + lines);

    auto slight = found;
    slight.ranked.front().impact = found.baseline.impact;
    EXPECT_THAT(mitigationsText(found, {}).conclusion, testing::EndsWith("that it helps."));
    EXPECT_THAT(mitigationsText(slight, {}).conclusion,
                testing::EndsWith("most of the impact remains."));
}

TEST(Remedy, StartingOnlyAfterTheFaultIsNoHelp)
{
    const auto found = mitigationsOf(explain::incidents::ReportedRun(
        "cluster raft nodes=3 clients=9 clientTimeout=50ms electionTimeoutLow=300ms "
        "electionTimeoutHigh=400ms\nat 800ms load loop=open arrivals=even rate=20/s\nat 1220ms "
        "crash leader\nat 2220ms stop\n"));
    ASSERT_NE(found.winner(), nullptr);
    EXPECT_EQ(found.winner()->value, "150ms") << "with 1.2 s, there is no leader to crash yet";
}

} // namespace
} // namespace lightcone::search::experiment
