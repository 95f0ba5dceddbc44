#include "tests/engine/search/experiment/studied.h"

#include <fmt/format.h>
#include <numeric>

namespace lightcone::search::experiment {
namespace {

/// Three cases with made-up figures.
ExperimentResults madeUp(std::size_t seeds,
                         const std::function<double(std::size_t which, std::size_t seed)>& figure,
                         const char* measure = "p99")
{
    ExperimentResults results{
        prepare(parseDesign(
                    fmt::format("cluster saga\nrun 1s\nvary retries=1,2,3\nseeds {}\nmeasure {}",
                                seeds, measure),
                    {})
                    .value())
            .value()};
    for (std::size_t run = 0; run < results.experiment.runs(); ++run) {
        results.samples.push_back({Sample::State::Measured, 1, figure(run % 3, run / 3)});
    }
    results.outcome = outcomeOf(results.experiment, results.samples, CompareCases::Now);
    return results;
}

TEST(Statistics, IntervalsHaveTheirKnownValues)
{
    std::vector<double> ranks(100);
    std::iota(ranks.begin(), ranks.end(), 1);
    EXPECT_THAT(intervalOfMedian(ranks).value(), testing::FieldsAre(40, 61));
    EXPECT_FALSE(intervalOfMedian(std::span(ranks).first(5)));
    EXPECT_THAT(intervalOfMedian(std::span(ranks).first(6)).value(), testing::FieldsAre(1, 6));
    EXPECT_NEAR(intervalOfMean(ranks, false).value().high, 50.5 + 1.98422 * 2.90115, 1e-3);
    EXPECT_NEAR(intervalOfShare(0, 200, significanceLevel).high, 1 - std::pow(0.025, 1.0 / 200),
                1e-6);
    EXPECT_NEAR(intervalOfShare(5, 10, significanceLevel).low, 0.187086, 1e-6);
    ranks.resize(1'000'000);
    std::iota(ranks.begin(), ranks.end(), 1);
    EXPECT_EQ(intervalOfMedian(ranks).value().low, 499'020);
}

TEST(Statistics, PairsShowASmallGainAmongLargeOnesOfTheSeeds)
{
    const auto figure = [](std::size_t which, std::size_t seed) {
        return static_cast<double>(seed * 1000 + which);
    };
    // Nine wins of nine would do for one pair of cases, but not for three.
    EXPECT_THAT(summaryTextOf(madeUp(9, figure), {}).result,
                testing::HasSubstr("needs at least 10 seeds, not 9"));
    EXPECT_THAT(summaryTextOf(madeUp(10, figure), {}).result,
                testing::ContainsRegex("p99 latency, retries=1.* is better, but by under 5 %"));
    EXPECT_THAT(madeUp(10, figure), hasRemark("retries=1 is the lowest value tried"));
    EXPECT_THAT(summaryTextOf(madeUp(10, [](auto, auto) { return 1.0; }), {}).result,
                testing::HasSubstr("all 3 cases tie in 10 seeds"));
    EXPECT_THAT(summaryTextOf(madeUp(10, figure, "throughput"), {}).result,
                testing::ContainsRegex("per second, retries=3.* is better"));
}

TEST(Statistics, NeverIsWorseThanAnyFigure)
{
    const auto study = madeUp(40, [](std::size_t which, std::size_t seed) {
        return seed < 5 || (which == 0 && seed < 37) ? never : which == 0 ? 1 : 9e9;
    });
    EXPECT_EQ(study.outcome.cases[0].median, never);
    EXPECT_THAT(study.outcome.cases[0].againstBest, testing::FieldsAre(40, 32, 3, testing::_));
    EXPECT_THAT(summaryTextOf(study, {}).result,
                testing::ContainsRegex(
                    "retries=2.* and retries=3 tie in 40 seeds: a median of 9 s, against never"));
    const auto chart = chartOf(study, ChartKind::Curve, {});
    EXPECT_EQ(chart.yTicks.back().text, "never");
    EXPECT_EQ(std::ranges::count(chart.dots, 1.0, [](const auto& dot) { return dot.at.y; }), 47);
}

TEST(Statistics, RareDisastersAndBrokenChecksKeepAValueFromWinning)
{
    const auto figure = [](std::size_t which, std::size_t seed) {
        return which > 0 ? 10.0 : seed == 0 ? 1e6 : 9;
    };
    EXPECT_FALSE(madeUp(40, figure, "mean p99").outcome.winner());
    auto study = madeUp(40, figure);
    EXPECT_TRUE(study.outcome.winner());
    EXPECT_FALSE(outcomeOf(study.experiment, study.samples, CompareCases::NotYet).winner());
    study.samples[6].trouble =
        std::make_shared<const Sample::Problems>(Sample::Problems{"a check"});
    study.outcome = outcomeOf(study.experiment, study.samples, CompareCases::Now);
    EXPECT_FALSE(study.outcome.winner());
    EXPECT_EQ(study.outcome.worst, 6U);
}

TEST(Statistics, AValueThatWinsMostSeedsButHasTheWorseTailIsToldAsThat)
{
    const auto figure = [](std::size_t which, std::size_t seed) {
        return which != 1 ? 10.0 : seed % 5 == 0 ? 100 : 9;
    };
    const auto reported = summaryTextOf(madeUp(100, figure, "mean p99"), {});
    EXPECT_THAT(reported.result,
                testing::ContainsRegex("retries=2.* is usually better, but worse in the worst "
                                       "runs. It is ahead of retries=1 in 80 of 100 seeds"));
    EXPECT_EQ(reported.table[2].back(), "usually ahead");
    EXPECT_THAT(reported.remarks,
                testing::Contains(testing::HasSubstr("retries=1 and retries=3 tie in 100 seeds")));
    EXPECT_THAT(madeUp(100, figure), hasRemark("But retries=2 is worse in the worst runs"));
    const auto tidy = [](std::size_t which, std::size_t seed) {
        return static_cast<double>(seed + which);
    };
    EXPECT_THAT(madeUp(100, tidy, "throughput"), testing::Not(hasRemark("worst runs")));
}

TEST(FalseWinners, AreRareAmongEqualDistributions)
{
    Dice dice(1);
    int winners = 0;
    for (int round = 0; round < 1000; ++round) {
        winners +=
            madeUp(100,
                   [&](auto, auto) {
                       return dice.below(10) == 0 ? never : static_cast<double>(dice.below(50));
                   })
                .outcome.winner()
            ? 1
            : 0;
    }
    RecordProperty("winners", winners);
    EXPECT_THAT(winners, testing::Le(50));
}

TEST(FalseWinners, StayRareWithALookAfterEachSeed)
{
    Dice dice(1);
    int winners = 0;
    for (int round = 0; round < 1000; ++round) {
        std::vector<double> gains;
        bool differs = false;
        while (!differs && gains.size() < 120) {
            gains.push_back(dice.below(2) == 0 ? 1 : -1);
            const auto test = signTest(gains, significanceLevel);
            differs = test.gain && test.gain->low == test.gain->high;
            const auto share =
                sequentialIntervalOfShare(test.wins, gains.size(), significanceLevel);
            ASSERT_EQ(differs, share.low > 0.5 || share.high < 0.5);
        }
        winners += differs ? 1 : 0;
    }
    EXPECT_THAT(winners, testing::AllOf(testing::Gt(10), testing::Le(50)));
}

TEST(FalseWinners, AreRareIfASettingOnlyReshufflesChance)
{
    int winners = 0;
    for (int round = 0; round < 100; ++round) {
        const auto study = studied(
            fmt::format("cluster two_phase_commit seed={} clients=4\nload loop=open rate=100/s "
                        "mix=read\nrun 100ms\nvary load.seed=1,2\nseeds 20\nmeasure latency",
                        round * 20));
        const auto& test =
            study.outcome.cases[1 - study.outcome.comparisons.at(0).best.value()].againstBest;
        ASSERT_GE(test.wins + test.losses, 15U);
        winners += study.outcome.winner() ? 1 : 0;
    }
    RecordProperty("winners", winners);
    EXPECT_LE(winners, 9); // the 97 % point of 100 tries with a chance of 5 %
}

} // namespace
} // namespace lightcone::search::experiment
