#include "engine/analysis/requests/request_model.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/trace/hash.h"
#include "engine/trace/index.h"
#include "tests/engine/search/experiment/studied.h"

namespace lightcone::search::experiment {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

/// A run in which somebody clicks.
class Clicked
{
public:
    explicit Clicked(const std::string& text)
        : m_plan(
              scenario::parser::preparePlan(scenario::parser::parseScenario(text).value()).value())
        , m_simulation(m_plan)
    {
    }

    void runTo(Duration time)
    {
        while (m_simulation.nextAt() <= Instant(time) && m_simulation.advance()) { }
        m_simulation.waitUntil(Instant(time));
    }

    EventId click(Duration time, const std::string& line)
    {
        runTo(time);
        const EventId act(m_simulation.run().last().value + 1);
        m_simulation.intervene(readAct(*m_plan, line).value()).value();
        return act;
    }

    [[nodiscard]] std::string saved() const
    {
        return session::scenarioOf(*m_plan, m_simulation.view());
    }

private:
    scenario::parser::PlanPtr m_plan;
    session::TracedSimulation m_simulation;
};

TEST(Experiment, ARunHasTheFigureOfItsPoint)
{
    const std::string text =
        "cluster replication acknowledge=async reads=any guarantees=none clients=9 "
        "cpuTime=0s spreadClients=false\n"
        "load loop=open rate=80/s duration=1s keys=2 mix=\"put:3 get:1\"\nat 400ms isolate "
        "primary\nat 3s heal\nvary nodes=3,4\nseeds 2\nmeasure ";
    const auto run = recorded(scenarioOf(studied(text + "p50").experiment, 3));
    ASSERT_EQ(run.trace->about().seed, 2U);
    const auto totals = analysis::metrics::totalsBetween(run.trace, {}, {}, run.run->now());
    using namespace std::chrono_literals;
    const auto from = analysis::requests::RequestModel(*run.trace).endOfStartUpRequests() + 1ns;
    ASSERT_LT(from, Instant(100ms));
    const auto started = analysis::metrics::totalsBetween(
        run.trace, trace::eventAt(*run.trace, from - 1ns), from, run.run->now());
    const auto share = [](auto part, auto whole) {
        return static_cast<double>(part) / static_cast<double>(whole);
    };
    const std::map<std::string, double> figures{
        {"unavailable", totals.outageTime.count()},
        {"p50", started.latency.quantile(0.5).count()},
        {"p99", started.latency.quantile(0.99).count()},
        {"latency", started.latency.mean().count()},
        {"throughput", started.throughput()},
        {"failed", started.errorRate()},
        {"messages", share(totals.messages, totals.done)},
        {"forcedWrites", share(totals.forcedWrites, totals.done)},
        {"staleReads", analysis::metrics::countStaleReads(*run.trace, {}, run.run->last())},
        {"count kind == drop", totals.dropped}};
    for (const auto& [name, figure] : figures) {
        const auto sample = studied(text + name).samples[3];
        EXPECT_TRUE(sample.isMeasured()) << name;
        EXPECT_NEAR(sample.value, figure, 1e-6) << name;
        EXPECT_EQ(sample.events, run.trace->size());
    }
}

TEST(Experiment, LatenciesUseOpenLoadAndCountUnansweredRequests)
{
    const auto study = studied("cluster two_phase_commit clients=2\nload rate=20/s\nat 1s crash "
                               "tm1\nrun 2s\nvary clientPatience=300ms,5s\nseeds 3\nmeasure p90");
    EXPECT_THAT(study, hasRemark("The load is open"));
    EXPECT_EQ(study.outcome.cases[0].median, never) << "giving up sooner is no gain";
    EXPECT_NEAR(study.outcome.cases[1].median, 1.7e9, 0.3e9);
}

TEST(Experiment, WarnsOfLatenciesThatAreShortByFailing)
{
    EXPECT_THAT(studied("cluster two_phase_commit\nload rate=10/s\nrun 1s\nvary "
                        "voteTimeout=1,100ms\nseeds 2\nmeasure p50"),
                hasRemark("100 % with 1 ms and 0 % with 100 ms"));
}

TEST(Experiment, TheBalancerLearnsOfOtherRegions)
{
    const auto study =
        studied("cluster load_balancer geography=twoRegions regions=\"eu us eu us\" distances=\"eu "
                "us 40ms\"\nrun 1ms\nvary geography=threeZones\nvary backends=3\nseeds 1");
    EXPECT_THAT(scenarioOf(study.experiment, 0), HasSubstr("regions=\"east north west\""));
}

TEST(Experiment, SaysWhatCouldNotRunAndWhatNeverHappened)
{
    const auto study = studied(
        "cluster raft nodes=2\nat 1s crash leader\nuntil any(up and role == leader) within 1s\n"
        "vary electionTimeout=20,100,2000 ms\nvary nodes=2,3\nseeds 4\nmeasure until any(up and "
        "role == leader)");
    EXPECT_THAT(study, hasRemark("20 ms · nodes=2 cannot run: electionTimeoutLow"));
    EXPECT_THAT(study, hasRemark("excluded: 4 with 2 s · nodes=2"));
    EXPECT_EQ(study.outcome.cases[1].nevers, 4U);
    EXPECT_NEAR(study.outcome.cases[4].median, 150e6, 90e6) << "from the crash on";
    EXPECT_THAT(scenarioOf(study.experiment, 4),
                HasSubstr("electionTimeoutLow=100ms electionTimeoutHigh=200ms"));
}

TEST(Experiment, ProposesAMeasureThatSeesTheFaults)
{
    const auto measureOf = [](const std::string& lines) {
        return prepare(parseDesign("cluster raft\nload rate=9/s\nrun 1s\n" + lines, {}).value())
            .value()
            .measure.name;
    };
    EXPECT_EQ(measureOf("vary nodes=3,5"), "p50");
    EXPECT_EQ(measureOf("crash leader\nvary nodes=3,5"), "unavailable");
    EXPECT_EQ(measureOf("crash leader\nvary sync=1ms,2ms"), "p99");
}

TEST(Experiment, AFailedExpectationSaysWhatWasFound)
{
    const auto study =
        studied("cluster raft\nrun 1s\nvary electionTimeout=20,150 ms\nseeds 1\nmeasure ever "
                "all(up)\nexpect result mean > 50%\nexpect result mean < 50%");
    EXPECT_THAT(study.outcome.expectationsMet, testing::ElementsAre(false, false));
    EXPECT_THAT(study, hasRemark("does not hold: 20 ms cannot run."));
    EXPECT_THAT(study, hasRemark("and 100 % with 150 ms."));
}

TEST(Experiment, NamesTheDistancesThatItAssumes)
{
    EXPECT_THAT(
        summaryTextOf(studied("cluster saga\nrun 1ms\nvary geography=oneSite,twoRegions\nseeds 1"),
                      {})
            .assumptions,
        testing::AllOf(HasSubstr("eu-us 40 ms"), HasSubstr("keep their values for one site")));
}

TEST(Experiment, AnOpenLoadGetsItsClientsInAFileAsInTheWindow)
{
    const std::string run = "cluster raft nodes=3\nat 1s load rate=40/s\nrun 1s\n";
    const std::string lines = "vary latency=20ms\nseeds 2\nmeasure p50";
    const auto study = studied(run + lines);
    EXPECT_NEAR(study.outcome.cases[0].median, 81e6, 2e6);
    EXPECT_THAT(study, hasRemark("has 40 clients here"));
    auto ofWindow = designOfRun(run, {}).value();
    ofWindow.measure.name = "p50";
    EXPECT_EQ(prepare(ofWindow).value().cluster->settings.clients, 40U);

    const auto written = studied("cluster raft clients=1" + run.substr(12) + lines);
    EXPECT_GT(written.outcome.cases[0].median, 200e6);
    EXPECT_THAT(written,
                hasRemark("In 2 of 2 runs, first with 20 ms and seed 1: most requests waited"));

    const auto scenarioWith = [](const std::string& text) {
        return scenarioOf(prepare(parseDesign("cluster raft\n" + text, {}).value()).value(), 0);
    };
    EXPECT_THAT(scenarioWith("load\nrun 1s\nmeasure failed"), testing::Not(HasSubstr("clients")));
    EXPECT_THAT(scenarioWith("load rate=max\nrun 1s\nload loop=open rate=9/s\nmeasure failed"),
                testing::AllOf(HasSubstr("raft clients=9"), HasSubstr("rate=max clients=1")));
    EXPECT_THAT(scenarioWith("load rate=9/s\nrun 1s\nvary load.rate=90"), HasSubstr("clients=90"));
    EXPECT_THAT(scenarioWith("load rate=9/s\nrun 1s\nvary clients=2"), HasSubstr("clients=2"));
}

TEST(Experiment, ARunWhoseFaultComesLatePassesNothing)
{
    const auto with = [](const std::string& lines) {
        return studied("cluster raft nodes=3\nload loop=open rate=9/s\n" + lines
                       + "\nseeds 2\nmeasure unavailable\nexpect result median < 5s");
    };
    for (const auto* lines :
         {"run 1s\nat 500ms crash leader", "run 1s\nat 500ms let old = leader\ncrash old\nrun 1s",
          "until now >= 1s\nat 500ms pause n1 for 1s"}) {
        const auto study = with(lines);
        EXPECT_EQ(study.outcome.cases[0].notApplied, 2U) << lines;
        EXPECT_THAT(study.outcome.expectationsMet, testing::ElementsAre(false));
        EXPECT_THAT(study, hasRemark("ran late: it was scheduled for 500 ms, but ran at 1"));
    }
    const auto harmless = with("run 1s\nat 500ms say \"Now.\"\nat 1s crash leader\nrun 1s");
    EXPECT_THAT(harmless.outcome.expectationsMet, testing::ElementsAre(true));
    EXPECT_THAT(harmless, hasRemark("In 2 of 2 runs, first with these settings and seed 1: 'say"));
    EXPECT_THAT(with("at 1s crash leader"), hasRemark("the run ends with 'crash leader'"));
    EXPECT_THAT(with("at 1s crash leader for 1s"), testing::Not(hasRemark("the run ends")));
}

TEST(Experiment, RemarksOfRunsComeBackFromShards)
{
    const auto study =
        studied("cluster raft nodes=3\nrun 500ms\nrule drop Vote from c1\nrun 1ms\nseeds "
                "2\nmeasure ever any(up)");
    EXPECT_THAT(study, hasRemark("'rule drop Vote from c1' did nothing"));
    std::optional<ExperimentResults> merged;
    mergeShard(merged, exportResults(study, "json", {})).value();
    merged->outcome = outcomeOf(merged->experiment, merged->samples, CompareCases::Now);
    EXPECT_EQ(summaryTextOf(*merged, {}).remarks, summaryTextOf(study, {}).remarks);
}

TEST(Experiment, ReadsShortListsOfValuesUnlessTheyAreInDoubt)
{
    const auto valuesOf = [](const std::string& list) {
        const auto made =
            prepare(parseDesign("cluster raft\nload\nrun 1s\nvary " + list, {}).value());
        return made ? valuesText(made->design.variations[0].values) : made.error().message;
    };
    EXPECT_EQ(valuesOf("nodes=1..3, 7"), "1, 2, 3, 7");
    EXPECT_EQ(valuesOf("load.keys=2..3"), "2, 3");
    EXPECT_EQ(valuesOf("latency=1ms..3ms"), "1ms..3ms");
    EXPECT_THAT(valuesOf("nodes=1..4000000000"), HasSubstr("an ascending range of at most 64"));
    EXPECT_EQ(valuesOf("loss=0, 1, 2, 5%"), "0%, 1%, 2%, 5%");
    EXPECT_EQ(valuesOf("loss=0, 0.01, 0.05"), "0%, 1%, 5%");
    EXPECT_EQ(valuesOf("loss=0, 5%"), "0%, 5%");
    EXPECT_EQ(valuesOf("loss=0, 0.5, 1, 5%"),
              "'0.5' may mean 0.5% or 50%: expected % after each value, as in 'loss=0%, 0.5%, 1%, "
              "5%', or after none");
    for (const std::string mixed : {"1, 0.5%", "0.01, 5%", "5%, 0.5"}) {
        const auto design = parseDesign("cluster raft\nload\nrun 1s\nvary loss=" + mixed, {});
        EXPECT_FALSE(prepare(design.value())) << mixed;
    }
}

TEST(Experiment, KnowsMeasuresAsPeopleWriteThem)
{
    const auto with = [](const std::string& measure) {
        return studied(
            "cluster raft nodes=3\nat 1s load loop=open rate=200/s\nrun 1s\nseeds 1\nmeasure "
            + measure);
    };
    EXPECT_THAT(with("p95").samples[0].value,
                testing::AllOf(testing::Gt(with("p90").samples[0].value),
                               testing::Lt(with("p99").samples[0].value)));
    EXPECT_EQ(with("forced writes").experiment.measure.name, "forcedWrites");
    EXPECT_THAT(with("stale reads"), hasRemark("To send reads, give the load mix="));
}

TEST(Experiment, AMeasureKnowsTheNamesOfLetLines)
{
    const auto with = [](const std::string& measure) {
        return studied("cluster raft\nat 1s let old = leader\ncrash old for 300ms\nrun "
                       "500ms\nseeds 4\nmeasure "
                       + measure)
            .outcome.cases[0]
            .band;
    };
    EXPECT_THAT(with("until old.up"), testing::FieldsAre(300e6, 300e6));
    EXPECT_THAT(with("count kind == crash and node == old"), testing::FieldsAre(1, 1));
}

TEST(Transfer, AFaultWithALengthKeepsItsEnd)
{
    const auto design =
        designOfRun("cluster raft seed=1\nat 2s crash leader for 1s\nat 2500ms pause n1\nrun 2s",
                    {})
            .value();
    EXPECT_THAT(textOf(design),
                testing::AllOf(HasSubstr("crash leader_1\nat 2.5s "),
                               HasSubstr("at 3s restart leader_1\n")));
    EXPECT_TRUE(prepare(
        designOfRun("cluster raft\nat 1s let old = leader\ncrash old\nuntil old.crashed", {})
            .value()));
}

TEST(Experiment, WrongInputGetsItsLine)
{
    for (const auto* line : {"vary",
                             "vary nodes=3,5",
                             "vary retries=1,,2",
                             "vary retries=x",
                             "vary timeout=1s,1000ms",
                             "vary retries=500",
                             "vary seed=1,2",
                             "seeds 0",
                             "seeds 99999999999999999999",
                             "measure p98",
                             "measure p99,throughput",
                             "measure until",
                             "measure until nobody",
                             "measure p99 x",
                             "measure lostWrites",
                             "measure from -1s",
                             "if a=1 heal",
                             "if a=1 nonsense",
                             "published 5 \"x\"",
                             "expect result median ~ 1s",
                             "expect result worst < 1s with a=1",
                             "run 100000m",
                             "load rate=max",
                             "let flights = hotels",
                             "let x = nobody",
                             "restart x\nlet x = flights"}) {
        const auto design = parseDesign(std::string("cluster saga\nrun 1s\n") + line, "a.scenario");
        const auto prepared = design ? prepare(*design) : design.error();
        ASSERT_FALSE(prepared) << line;
        EXPECT_THAT(prepared.error().text(), testing::StartsWith("a.scenario:3:")) << line;
    }
}

TEST(Experiment, EachProtocolProposesValuesThatRun)
{
    for (const auto* protocol : node::catalog()) {
        auto design = designOfRun("cluster " + protocol->card().id, {}).value();
        design.seeds = 1;
        design.takesProposal = true;
        design.measure.name = "unavailable";
        EXPECT_TRUE(studied(design).samples[0].isMeasured()) << textOf(design);
        design.measure = {};
        const auto cluster = clusterOf(design).value();
        for (const auto& variable : variablesOf(design, *cluster)) {
            design.variations = {{variable.card.name, proposedValues(variable, *cluster)}};
            if (!variable.card.words.empty()) {
                const auto cases = prepare(design).value().cases;
                EXPECT_GE(cases.size(), 2U) << textOf(design);
                EXPECT_EQ(std::ranges::count(cases, true, &ExperimentCase::isBaseline), 1)
                    << textOf(design);
                EXPECT_TRUE(std::ranges::none_of(cases, std::logical_not(), &ExperimentCase::plan))
                    << textOf(design);
            }
        }
    }
}

TEST(Experiment, DropsRetiredSettingsWithTheLinesThatReferToThem)
{
    const auto design = parseDesign("cluster replication release=0.4 seed=3\n"
                                    "load rate=20/s\n"
                                    "if dropsDeaf=false at 1s crash n1\n"
                                    "if nodes=5 at 1s crash n2\n"
                                    "vary dropsDeaf=true, false\n"
                                    "vary nodes=3, 5\n"
                                    "expect result better dropsDeaf=true than dropsDeaf=false\n"
                                    "expect result better nodes=3 than nodes=5\n",
                                    {})
                            .value();
    EXPECT_THAT(design.retiredSettings, testing::ElementsAre("release", "dropsDeaf"));
    EXPECT_EQ(toText(design.cluster), "cluster replication seed=3");
    ASSERT_EQ(design.variations.size(), 1U);
    EXPECT_EQ(design.variations[0].key, "nodes");
    EXPECT_EQ(design.lines.size(), 2U);
    EXPECT_EQ(design.expectations.size(), 1U);
}

TEST(Transfer, FaultsKeepTheirMeaning)
{
    Clicked run("cluster raft seed=1\nload loop=open rate=50/s arrivals=even"); // n3 leads
    run.click(2s, "partition {n1 n2} {n3 n4 n5}");
    run.click(2100ms, "heal");
    run.click(3s, "crash n3");
    run.click(3001ms, "fire n1 election");
    run.click(4s, "restart n3");
    const auto study = studied(run.saved() + "vary nodes=3,7\nseeds 6\nmeasure unavailable");
    EXPECT_THAT(
        textOf(study.experiment.design),
        HasSubstr("at 2s let follower_1 = follower\nlet follower_2 = follower except follower_1\n"
                  "partition {follower_1 follower_2}\nat 2.1s heal\nat 3s let leader_1 = "
                  "leader\ncrash leader_1\nat 4s restart leader_1\n"));
    EXPECT_THAT(study, hasRemark("left out: fire n1 election"));
    for (const auto& sample : study.samples) {
        EXPECT_GT(sample.value, 1e8);
    }
}

TEST(Transfer, ScriptsThatWaitForACertainLeaderStillCrashOne)
{
    for (const std::string start : {"", "at 10ms fire n3 election\n"}) {
        auto design =
            designOfRun("cluster raft\n" + start + "until n3.role == leader\ncrash n3", {}).value();
        design.seeds = 6;
        design.measure = {"ever", {"any(term > 1)"}};
        EXPECT_EQ(studied(design).outcome.cases[0].aboveZero, 6U) << textOf(design);
    }
}

TEST(Transfer, AnEarlyClickWaitsForSlowerSettings)
{
    Clicked run("cluster raft seed=1");
    run.click(300ms, "crash n3");
    const auto study = studied(run.saved() + "vary electionTimeout=600ms\nseeds 3");
    EXPECT_EQ(study.outcome.cases[0].ranked.size(), 3U);
    EXPECT_THAT(study, hasRemark("delayed by 2 s"));
}

TEST(Transfer, ASlowStartIsNoOutage)
{
    auto design = designOfRun("cluster raft seed=1\nload loop=open rate=30/s", {}).value();
    design.variations = {{"electionTimeout", {"1200ms"}}};
    design.seeds = 3;
    const auto outcome = studied(design).outcome.cases[0];
    EXPECT_EQ(outcome.ranked.size(), 3U);
    EXPECT_EQ(outcome.aboveZero, 0U) << textOf(design);
}

TEST(Transfer, AWhatIfRunsOverManySeedsFromItsFork)
{
    Clicked run("cluster replication acknowledge=async clients=9\nload loop=open rate=80/s\nsay "
                "\"Go.\"\nrun 3s");
    run.click(200ms, "disk n3 slow=2");
    const auto cut = run.click(500ms, "isolate n1");
    run.click(1200ms, "heal");
    run.click(1300ms, "disk n3 ok");
    run.runTo(2s);
    const auto past = recorded(run.saved());
    auto design = designOfFork(run.saved(),
                               session::runWithout(session::RunPrefix::from(past), cut).value(), {})
                      .value();
    design.seeds = 12;
    EXPECT_THAT(textOf(design), HasSubstr("if act=with at 1.2s heal\nat 1.3s disk n3 ok\n"));
    const auto study = studied(textOf(design));
    EXPECT_EQ(summaryTextOf(study, {}).result,
              "With “isolate n1”, 12 of 12 runs lose a write; without it, none.");
    EXPECT_THAT(study, hasRemark("the pending timers"));
    EXPECT_THAT(runText(study, 1, {}), HasSubstr("Seed 1 with no “isolate n1”"));
    EXPECT_LT(study.outcome.cases[0].band.low, study.outcome.cases[0].band.high);
    const auto again = recorded(scenarioOf(study.experiment, 6));
    EXPECT_EQ(
        trace::firstDifference(*past.trace, past.run->last(), *again.trace, again.run->last()),
        cut);
    EXPECT_EQ(again.trace->size(), study.samples[6].events);
}

} // namespace
} // namespace lightcone::search::experiment
