#include "tests/engine/search/experiment/studied.h"

namespace lightcone::search::experiment {
namespace {

using testing::HasSubstr;
using testing::Not;

/// An experiment with 20 seeds, in which each case always has its given value.
ExperimentResults withValues(const std::string& text, const std::vector<double>& values)
{
    ExperimentResults results{prepare(parseDesign(text + "\nseeds 20", {}).value()).value()};
    for (std::size_t run = 0; run < results.experiment.runs(); ++run) {
        results.samples.push_back(
            {Sample::State::Measured, 1, values.at(run % results.experiment.cases.size())});
    }
    results.outcome = outcomeOf(results.experiment, results.samples, CompareCases::Now);
    return results;
}

std::string conclusionOf(const ExperimentResults& results)
{
    return summaryTextOf(results, {}).result;
}

const std::string loadedRaft = "cluster raft nodes=3\nload loop=open rate=20/s\nrun 1s\n";
const std::string loadedStore = "cluster replication\nload loop=open rate=20/s\nrun 1s\n";

TEST(Conclusion, CallsATieATie)
{
    const auto study =
        withValues(loadedRaft + "vary nodes=3,5,7\nmeasure unavailable", {3e9, 5e8, 5e8});
    EXPECT_EQ(conclusionOf(study),
              "For outage, nodes=5 and nodes=7 tie in 20 seeds: a median of 500 ms, against 3 s "
              "with nodes=3 (yours).");
    EXPECT_THAT(study, Not(hasRemark("may lie")));
    EXPECT_EQ(summaryTextOf(study, {}).briefTable.back().back(), "tied");
    EXPECT_EQ(study.outcome.suggested, 1U) << "the nearer of the two";
    const auto own = withValues(loadedRaft + "vary nodes=3,5,7\nmeasure p99", {5e6, 5e6, 9e6});
    EXPECT_THAT(conclusionOf(own), HasSubstr("nodes=3 (yours) and nodes=5 tie"));
    EXPECT_FALSE(own.outcome.suggested);
}

TEST(Conclusion, NamesOnlyTheSettingThatDecidesATie)
{
    const auto study = withValues(
        loadedStore + "vary acknowledge=async,semiSync,sync\nvary nodes=2,3,5\nmeasure lostWrites",
        {3, 0, 0, 3, 0, 0, 3, 0, 0});
    EXPECT_THAT(conclusionOf(study),
                HasSubstr("all 6 cases with acknowledgement semiSync and sync tie"));
    EXPECT_THAT(study, Not(hasRemark("may lie")));
}

TEST(Conclusion, SuggestsAWiderRangeOnlyWhereABetterValueIsPossible)
{
    const auto wider = hasRemark("may lie");
    const auto nodes = loadedRaft + "vary nodes=3,5,7\nmeasure ";
    EXPECT_THAT(withValues(nodes + "unavailable", {3e9, 2e9, 1e9}), wider);
    EXPECT_THAT(withValues(nodes + "unavailable", {3e9, 2e9, 0}), Not(wider));
    EXPECT_THAT(withValues(nodes + "throughput", {5, 10, 15}), wider);
    EXPECT_THAT(withValues(nodes + "throughput", {5, 10, 20}), Not(wider)) << "all is served";
    EXPECT_THAT(withValues(loadedStore + "vary w=1,2,3\nmeasure staleReads", {3, 2, 1}), Not(wider))
        << "there are only three replicas";
    EXPECT_THAT(withValues(loadedRaft + "vary loss=1%,2%,5%\nmeasure p99", {1, 2, 3}), Not(wider));
}

TEST(Conclusion, ComparesSettingsWithinEachWorkload)
{
    const std::string start = "cluster 2pc\nload loop=open rate=40/s\nrun 1s\nmeasure throughput\n";
    const std::string expected =
        "For successful requests per second: with load.keys=10, deadlocks waitDie is better (38/s "
        "against 26/s); with load.keys=100, deadlocks waitDie and timeout tie (39/s).";
    const auto study = withValues(start + "vary deadlocks=waitDie,timeout\nvary load.keys=10,100",
                                  {38, 26, 39, 39});
    EXPECT_EQ(conclusionOf(study), expected);
    EXPECT_FALSE(study.outcome.winner());
    EXPECT_FALSE(study.outcome.cases[0].isWorse) << "only the other workload is easier";
    EXPECT_EQ(study.outcome.pairs, 2U);
    EXPECT_EQ(
        conclusionOf(withValues(start + "vary load.keys=10,100\nvary deadlocks=waitDie,timeout",
                                {38, 39, 26, 39})),
        expected);
    EXPECT_THAT(exportResults(study, "json", {}),
                HasSubstr(R"([{"cases":[0,1],"top":[0]},{"cases":[2,3],"top":[2,3]}])"));
}

TEST(Conclusion, ReportsTheHighestLoadThatMeetsABound)
{
    const auto sweep = loadedRaft + "vary load.rate=400/s,100/s,200/s\n";
    for (const std::string measure :
         {"measure p99 < 50ms", "measure p99 under 50 ms", "measure p99<50ms"}) {
        const auto study = withValues(sweep + measure, {9e7, 1e7, 3e7});
        EXPECT_EQ(conclusionOf(study),
                  "The highest load tried with p99 latency < 50 ms is 200/s: a median of 30 ms, "
                  "against 90 ms with 400/s.");
        EXPECT_EQ(prepare(parseDesign(textOf(study.experiment.design), {}).value())
                      .value()
                      .bound.value()
                      .value,
                  5e7);
    }
    const auto bounded = sweep + "measure p99 < 50ms";
    EXPECT_THAT(conclusionOf(withValues(bounded, {4e7, 1e7, 3e7})),
                testing::StartsWith("Even the highest load tried, 400/s"));
    EXPECT_THAT(conclusionOf(withValues(bounded, {never, 5e7, 6e7})),
                testing::StartsWith("No load that was tried"));
    EXPECT_THAT(withValues(bounded, {9e7, 6e7, 3e7}), hasRemark("a lower load, 100/s, misses"));
    EXPECT_THAT(
        conclusionOf(withValues(bounded + "\nvary nodes=3,5", {4e7, 1e7, 3e7, 9e7, 1e7, 9e7})),
        HasSubstr("at least 400/s with nodes=3; 100/s with nodes=5"));
    EXPECT_THAT(conclusionOf(withValues(sweep + "measure p99", {9e7, 1e7, 3e7})),
                Not(HasSubstr("better")));
    EXPECT_THAT(prepare(parseDesign(sweep + "measure p99 > 50ms", {}).value()).error().message,
                HasSubstr("a bound such as '< 50ms'"));
}

TEST(Conclusion, SaysThatTheFasterSettingWeakensAGuarantee)
{
    const auto study =
        withValues(loadedStore + "vary acknowledge=async,sync\nmeasure p50", {6e6, 12e6});
    EXPECT_THAT(conclusionOf(study), HasSubstr("But it weakens durability"));
    EXPECT_THAT(study, hasRemark("fewer failures can lose it"));
}

TEST(SpreadClients, RevealStaleReadsAndAreNamedInTheResult)
{
    const auto with = [](const std::string& settings) {
        return studied(
            "cluster replication strategy=quorum r=1 w=1 clients=8 latency=\"long 3ms 1\" "
            + settings
            + "\nload loop=open rate=200/s mix=\"put:1 get:1\" keys=1\nrun 1s\nseeds 3\nmeasure "
              "staleReads");
    };
    const auto together = with("spreadClients=false");
    EXPECT_EQ(together.outcome.cases[0].mean, 0);
    EXPECT_THAT(summaryTextOf(together, {}).clients,
                testing::StartsWith("All clients ask n1 first; spreadClients=true"));
    const auto spread = with("");
    EXPECT_GT(spread.outcome.cases[0].mean, 0);
    EXPECT_EQ(summaryTextOf(spread, {}).clients, "The clients are spread over n1, n2 and n3.");
}

TEST(LoadSweep, ReportsTheClientsOfAllCases)
{
    const auto results = withValues("cluster load_balancer\nload loop=open rate=50/s\nrun 2s\n"
                                    "vary load.rate=50, 450\nmeasure p99",
                                    {1e6, 2e6});
    EXPECT_THAT(summaryTextOf(results, {}).cluster, HasSubstr("clients: 50 to 450"));
}

} // namespace
} // namespace lightcone::search::experiment
