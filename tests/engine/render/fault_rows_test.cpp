#include "engine/faults/actions/verbs.h"
#include "engine/render/drawing/utilisation.h"
#include "engine/render/timeline/overview_frame.h"
#include "engine/trace/node_conditions.h"
#include "tests/engine/render/free_run.h"
#include "tests/engine/render/sample.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::render {

namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

/// The editable rows of a run, on a scale from 0 s to 20 s.
struct DrawnFaultRows
{
    explicit DrawnFaultRows(const std::string& text,
                            const std::vector<ScheduledFault>& schedule = {})
        : run(text)
        , index(run.trace)
        , scale(overviewScale(run.trace->about(), {{}, Instant(20s)}, {}, measure))
    {
        index.grow();
        const OverviewOptions options;
        OverviewFrame frame{index,   index.about(),           scale, options, options.vocabulary,
                            measure, run.recording.run->now()};
        bars = drawEditableFaultRows(frame, 20, 4, schedule).bars;
        drawing = std::move(frame.drawing);
    }

    /// Returns each bar's label, and the milliseconds of its first occurrence.
    [[nodiscard]] std::vector<std::string> summaries() const
    {
        std::vector<std::string> all;
        all.reserve(bars.size());
        for (const auto& bar : bars) {
            all.push_back(
                fmt::format("{} {}-{}", bar.label, bar.from.time_since_epoch() / 1ms,
                            bar.to ? std::to_string(bar.to->time_since_epoch() / 1ms) : ""));
        }
        return all;
    }

    [[nodiscard]] std::ptrdiff_t dashedCount() const
    {
        return std::ranges::count_if(drawing.items, [](const DrawingItem& item) {
            const auto* rect = std::get_if<RectItem>(&item.shape);
            return rect != nullptr && rect->stroked && rect->stroke.dash == Dash::Dashed;
        });
    }

    const SvgMeasure measure{};
    FreeRun run;
    OverviewIndex index;
    TimeScale scale;
    std::vector<FaultBar> bars;
    Drawing drawing;
};

ScheduledFault scheduledFault(std::size_t line, const std::string& text, Duration from, Duration to)
{
    return {line, faults::actions::parseAct(text).value(), Instant(from), Instant(to)};
}

TEST(RowsOfFaults, ACrashWithItsCloseIsOneBar)
{
    const DrawnFaultRows rows(
        "cluster raft nodes=3\nat 2s crash n3\nclose n3\nat 5s restart n3\nrun 1s\n");
    ASSERT_THAT(rows.summaries(), ElementsAre("n3 is down 2000-5000"));
    EXPECT_EQ(rows.bars[0].fault, rows.index.faults()->all().front().id());
    EXPECT_EQ((*rows.run.trace)[rows.bars[0].hitTarget.event].kind, trace::Kind::Crash);
}

TEST(RowsOfFaults, TheNodesOfARegionShareOneBar)
{
    const DrawnFaultRows rows(
        "cluster raft nodes=5\nregions eu {n1 n2} us {n3 n4 n5} eu-us=40ms\nat 1s "
        "crash eu for 4s\nrun 5s\n");
    EXPECT_THAT(rows.summaries(), ElementsAre("n1 n2 are down 1000-5000"));
}

TEST(RowsOfFaults, ARepeatedFaultIsOneRowOfSegmentsWithOneLabel)
{
    std::string written;
    for (int second = 2; second < 14; ++second) {
        written += fmt::format("at {}s isolate n2 for 400ms\n", second);
    }
    for (const auto& lines :
         {written, std::string("at 2s isolate n2 for 400ms every 1s times 12\n")}) {
        const DrawnFaultRows rows("cluster raft nodes=3\n" + lines + "at 15s stop\n");
        ASSERT_THAT(rows.summaries(), ElementsAre("n2 is cut off, 12 times 2000-2400"));
        ASSERT_EQ(rows.bars[0].segments.size(), 12U);
        EXPECT_NEAR(rows.bars[0].segments.back().x, rows.scale.x(Instant(13s)), 1);
        EXPECT_THAT(allTexts(rows.drawing), ElementsAre("faults", "n2 is cut off, 12 times"));
        EXPECT_THAT(allTexts(rows.run.whole()), Contains("n2 is cut off, 12 times").Times(1));
    }
}

TEST(RowsOfFaults, ARepeatedFaultNamesAllNodesThatItHits)
{
    const DrawnFaultRows rows(
        "cluster raft nodes=3\nat 2s crash leader for 1s every 2s times 4\nat 10s stop\n");
    ASSERT_EQ(rows.bars.size(), 1U);
    EXPECT_THAT(rows.bars[0].label, testing::MatchesRegex("crash:( n[1-3]){2,3}, 4 times"));
}

TEST(RowsOfFaults, OverlappingFaultsHaveTheirOwnLabelsAndEnds)
{
    const DrawnFaultRows rows(
        "cluster raft nodes=3\nat 1s network loss=30% for 6s\nat 2s network latency=20ms for 1s\n"
        "at 8s isolate n1 for 3s\nat 9s cut n1 n2 for 3s\n"
        "at 13s disk n1 slow=10 for 3s\nat 14s disk n1 slow=20 for 1s\nat 17s stop\n");
    ASSERT_THAT(rows.summaries(),
                ElementsAre(testing::EndsWith("loss=30% 1000-7000"),
                            "network: latency=20ms 2000-3000", "n1 is cut off 8000-11000",
                            "the link n1–n2 is cut 9000-12000", "n1 · disk: slow=10 13000-16000",
                            "n1 · disk: slow=20 14000-15000"));
    EXPECT_NE(rows.bars[0].rect.y, rows.bars[1].rect.y);
}

TEST(RowsOfFaults, APartitionWithinAnotherCutNamesItsOwnSides)
{
    const DrawnFaultRows rows("cluster raft nodes=5\nat 1s isolate n5 for 4s\nat 2s partition {n4 "
                              "n3} for 1s\nat 6s stop\n");
    EXPECT_THAT(rows.summaries(), Contains("n3 n4 are cut off 2000-3000"));
}

TEST(RowsOfFaults, ACutThatAWallRenewsKeepsItsRowAndIsNamedOnce)
{
    const DrawnFaultRows rows("cluster raft nodes=5\nat 1s cut n1 n5\nat 9s partition {n2 n3}\n"
                              "cut n1 n5\nat 18s stop\n");
    ASSERT_THAT(rows.summaries(),
                ElementsAre("the link n1–n5 is cut 1000-9000", "n2 n3 are cut off 9000-",
                            "the link n1–n5 is cut 9000-"));
    EXPECT_EQ(rows.bars[2].rect.y, rows.bars[0].rect.y);
    EXPECT_NE(rows.bars[1].rect.y, rows.bars[0].rect.y);
    EXPECT_THAT(allTexts(rows.drawing), Contains("the link n1–n5 is cut").Times(1));
}

TEST(RowsOfFaults, AViolationAtTheEndKeepsItsLabelAfterALongFault)
{
    sample::Author author(sample::about(3));
    author.put(0s, NodeId(1), trace::Kind::Start);
    author.put(100ms, NodeId(1), trace::Kind::Crash);
    author.put(2900ms, NodeId(1), trace::Kind::Restart);
    author.put(3s, NodeId(1), trace::Kind::Violation);
    EXPECT_THAT(allTexts(drawOverview(author.trace(), {{}, Instant(3s)}, {}, SvgMeasure())),
                Contains(testing::HasSubstr("violated")));
}

TEST(RowsOfFaults, AllLinksOfANodeAreOneBar)
{
    const DrawnFaultRows rows("cluster raft nodes=3\nat 1s link n1 latency=50ms for 2s\nrun 3s\n");
    EXPECT_THAT(rows.summaries(), ElementsAre("links of n1: latency=50ms 1000-3000"));
    const DrawnFaultRows lossy("cluster raft nodes=3\nat 1s link n1 loss=3% for 2s\nrun 3s\n");
    EXPECT_THAT(lossy.summaries(), ElementsAre(testing::MatchesRegex("links of n1: .*loss=3% .*")));
}

TEST(RowsOfFaults, TwoFaultsThatShareARowAreBothNamed)
{
    const DrawnFaultRows rows(
        "cluster raft nodes=5\nat 1s pause n1\nat 2s pause n2\nat 3s pause n3\n"
        "at 4s crash n4\nat 5s link n5 latency=50ms\nat 19s stop\n");
    EXPECT_THAT(allTexts(rows.drawing), Contains("n4 is down, links of n5"));
}

TEST(RowsOfFaults, PlannedFaultsAreDashedAndContinueTheirBars)
{
    auto repeated = scheduledFault(5, "cut n1 n2", 10s, 10'500ms);
    repeated.repetition = {1s, 5};
    const DrawnFaultRows rows(
        "cluster raft nodes=3\nat 1s pause n1 for 500ms\nat 2s crash n3\nrun 1s\n",
        {scheduledFault(2, "pause n1", 1s, 1500ms), scheduledFault(3, "crash n3", 2s, 6s),
         scheduledFault(4, "crash leader", 7s, 9s), repeated});
    ASSERT_THAT(rows.summaries(),
                ElementsAre("n1 is paused 1000-1500", "n3 is down 2000-", "crash leader 7000-9000",
                            "cut n1 n2, 5 times 10000-10500"));
    EXPECT_EQ(rows.bars[0].line, 0U);
    EXPECT_EQ(rows.bars[1].line, 3U);
    EXPECT_NEAR(rows.bars[1].rect.x + rows.bars[1].rect.width, rows.scale.x(Instant(6s)), 1.5);
    EXPECT_FALSE(rows.bars[2].fault);
    EXPECT_EQ(rows.dashedCount(), 1 + 1 + 5);
}

TEST(RowsOfFaults, ThousandsOfOccurrencesNeedFewItems)
{
    auto planned = scheduledFault(3, "cut n1 n3", 10s, 10s + 1us);
    planned.repetition = {2us, 4'000'000};
    const DrawnFaultRows rows(
        "cluster raft nodes=3\nat 1s cut n1 n2 for 1ms every 2ms times 2000\nat 6s stop\n",
        {planned});
    EXPECT_EQ(rows.bars.size(), 2U);
    EXPECT_LT(rows.drawing.items.size(), 20U);
}

TEST(RowsOfFaults, TheSpansOfImpactAreTheOutagesExactTimes)
{
    const DrawnFaultRows rows("cluster raft nodes=3\nrun 5s\n");
    const OverviewOptions options{.outages = {{Instant(1001ms), Instant(1003ms)}}};
    OverviewFrame frame{rows.index,         rows.index.about(), rows.scale, options,
                        options.vocabulary, rows.measure,       Instant(5s)};
    const auto spans = drawResponseStrip(frame, {60, 0, 800, 30});
    ASSERT_EQ(spans.size(), 1U);
    EXPECT_EQ(spans[0].from, Instant(1001ms));
    EXPECT_EQ(spans[0].to, Instant(1003ms));
}

TEST(RowsOfFaults, ACpuIsSlowUntilItsLastFaultEnds)
{
    const FreeRun run("cluster raft nodes=3\nat 1s cpu n2 slow=1ms for 3s\nat 2s cpu n2 slow=2ms "
                      "for 1s\nat 5s stop\n");
    const auto slowedAt = [&](Duration at) {
        return slowedNodesAt(*run.trace, trace::eventAt(*run.trace, Instant(at)));
    };
    EXPECT_THAT(slowedAt(500ms), IsEmpty());
    EXPECT_THAT(slowedAt(3500ms), ElementsAre(NodeId(2)));
    EXPECT_THAT(slowedAt(4500ms), IsEmpty());
}

TEST(NodeConditionCards, EachHasAVerbAMenuAndALabelledBar)
{
    for (const auto& card : trace::nodeConditionCards()) {
        const auto* verb = faults::actions::findVerb(card.word);
        ASSERT_TRUE(verb != nullptr && !verb->entries.empty()) << card.word;
        const auto settings = verb->entries.front().arguments;
        const DrawnFaultRows rows(fmt::format(
            "cluster raft nodes=3\nat 1s {} n2 {} for 1s\nrun 2s\n", card.word, settings));
        EXPECT_THAT(rows.summaries(),
                    ElementsAre(fmt::format("n2 · {}: {} 1000-2000", card.noun, settings)));
        EXPECT_EQ(rows.index.faultSeries().conditionsOf(NodeId(2)).size(), 1U);
    }
}

} // namespace

} // namespace lightcone::render
