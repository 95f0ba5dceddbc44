#include "engine/render/timeline/overview.h"
#include "engine/render/timeline/timeline.h"
#include "engine/render/timeline/timeline_svg.h"
#include "engine/trace/origins.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"
#include "tests/engine/render/free_run.h"
#include "tests/engine/render/sample.h"

#include <gmock/gmock.h>

namespace lightcone::render {

namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;
using testing::StartsWith;

const std::string troubledRaft =
    "cluster raft nodes=5 seed=1 clients=3\nrun 1s\nload rate=20/s\nrun 3s\n"
    "crash n3\nrun 5s\nrestart n3\nrun 4s\npartition {n1 n2} {n3 n4 n5}\nrun 7s\n";

/// The bar or band on which the text stands or that it names.
Rect barNamed(const Drawing& drawing, const std::string& message)
{
    for (const auto& label : drawing.items) {
        const auto* text = std::get_if<TextItem>(&label.shape);
        for (const auto& item : drawing.items) {
            const auto* rect = std::get_if<RectItem>(&item.shape);
            if (text != nullptr && text->text == message && rect != nullptr
                && item.hitTarget == label.hitTarget) {
                return rect->rect;
            }
        }
    }
    ADD_FAILURE() << "no bar is named " << message << " in "
                  << testing::PrintToString(allTexts(drawing));
    return {};
}

void expectBar(const FreeRun& run, const Drawing& drawing, const std::string& text, Duration from,
               Duration to)
{
    const auto scale = overviewScale(run.trace->about(), run.room(), {}, SvgMeasure());
    const auto bar = barNamed(drawing, text);
    EXPECT_NEAR(bar.x, scale.x(Instant(from)), 2) << text;
    EXPECT_NEAR(bar.x + bar.width, scale.x(Instant(to)), 3.5) << text;
}

TEST(Overview, TheFirstStallMovesNoLaneOfAPane)
{
    const FreeRun run("cluster raft nodes=3\nrun 1s\n");
    OverviewIndex index(run.trace);
    index.grow(run.state.event);
    const auto lanesWith = [&](std::vector<LabelledSpan> stalls) {
        const OverviewOptions options{
            .now = run.state.now, .fillsHeight = true, .stalls = std::move(stalls)};
        const auto scale = overviewScale(index.about(), run.room(), {}, SvgMeasure());
        std::vector<std::string> tips;
        std::vector<double> ys;
        for (const auto& item : drawLanesOnly(index, scale, options, SvgMeasure(), &tips).items) {
            if (const auto* text = std::get_if<TextItem>(&item.shape);
                text != nullptr && index.about().names().find(text->text)) {
                ys.push_back(text->at.y);
            }
        }
        return ys;
    };
    ASSERT_EQ(lanesWith({}).size(), 3U);
    EXPECT_EQ(lanesWith({{{}, {Instant(100ms), Instant(300ms)}, "election"}}), lanesWith({}));
}

TEST(Overview, TheLanesOfAPaneKeep24Pixels)
{
    for (const std::size_t nodes : {3U, 5U, 7U, 9U}) {
        const FreeRun run("cluster raft nodes=" + std::to_string(nodes) + "\nrun 1s\n");
        OverviewIndex index(run.trace);
        index.grow(run.state.event);
        auto scale = overviewScale(index.about(), run.room(), {}, SvgMeasure());
        scale.height = 200;
        std::vector<std::string> tips;
        std::vector<double> ys;
        const OverviewOptions options{.now = run.state.now, .fillsHeight = true};
        for (const auto& item : drawLanesOnly(index, scale, options, SvgMeasure(), &tips).items) {
            if (const auto* text = std::get_if<TextItem>(&item.shape);
                text != nullptr && text->at.x < scale.gutter && text->text.starts_with("n")) {
                ys.push_back(text->at.y);
            }
        }
        EXPECT_TRUE(ys.size() == nodes || nodes > 7) << nodes;
        for (std::size_t i = 1; i < ys.size(); ++i) {
            EXPECT_GE(ys[i] - ys[i - 1], 23.99) << nodes;
        }
    }
}

TEST(Overview, HasBandsAndOneBarForEachFaultButNoArrow)
{
    const FreeRun run(troubledRaft);
    const auto drawing = run.whole();
    EXPECT_THAT(allTexts(drawing), Contains("n1 n2 are cut off").Times(1));
    EXPECT_THAT(allTexts(drawing), IsSupersetOf({"leader, term 1", "leader, term 2"}));
    EXPECT_THAT(allTexts(drawing), Not(Contains(HasSubstr("follower"))));
    expectBar(run, drawing, "n3 is down", 4s, 9s);
    expectBar(run, drawing, "crashed", 4s, 9s);
    expectBar(run, drawing, "n1 n2 are cut off", 13s, 20s);
    EXPECT_LE(barNamed(drawing, "leader, term 1").x + barNamed(drawing, "leader, term 1").width,
              barNamed(drawing, "crashed").x)
        << "a crash ends the role";
    for (const auto& item : drawing.items) {
        const auto* line = std::get_if<LineItem>(&item.shape);
        EXPECT_FALSE(line != nullptr && line->arrow);
    }
}

TEST(Overview, TheMessagesOfAPartitionHaveOneLabelToo)
{
    const FreeRun run(troubledRaft);
    TimelineIndex index(run.trace);
    index.grow();
    TimelineOptions options;
    options.lanes = allLanes(index);
    TimeScale scale;
    scale.width = 900;
    scale.height = 400;
    const auto drawing = drawTimeline(index, scale.fitted(Instant(12'900ms), Instant(13'100ms)),
                                      options, SvgMeasure());
    EXPECT_THAT(allTexts(drawing), Contains("6 links are cut").Times(1));
    EXPECT_THAT(allTexts(drawing), Not(Contains(HasSubstr("is cut"))));
}

TEST(Overview, EachKindOfFaultEndsWithItsRepair)
{
    const std::vector<std::array<std::string, 3>> faults{
        {"pause n2", "resume n2", "n2 is paused"},
        {"crash n1\ncrash n2", "restart n1\nrestart n2", "n1 n2 are down"},
        {"isolate n2", "heal n2", "n2 is cut off"},
        {"cut n1 -> n2", "heal", "the link n1→n2 is cut"},
        {"cut n1 n2\ncut n2 n3", "heal", "2 links are cut"},
        {"link n1 n2 latency=9ms", "link n2 n1 reset", "n1–n2: latency=9ms"},
        {"link n1 n2 latency=9ms", "network reset", "n1–n2: latency=9ms"},
        {"network latency=9ms", "network reset", "network: latency=9ms"},
        {"rule drop any from n1 to n2", "unrule", "messages are lost: n1→n2"},
        {"disk n2 slow=10", "disk n2 ok", "n2 · disk: slow=10"},
        {"clock n2 skew=+200ms", "clock n2 skew=+0ms", "n2 · clock: skew=+200ms"}};
    for (const auto& [fault, repair, label] : faults) {
        const FreeRun run(fmt::format(
            "cluster raft nodes=5 seed=1\nrun 1s\n{}\nrun 2s\n{}\nrun 1s\n", fault, repair));
        const auto drawing = run.whole();
        expectBar(run, drawing, label, 1s, 3s);
        const auto labelsInRow = std::ranges::count_if(drawing.items, [](const DrawingItem& item) {
            const auto* text = std::get_if<TextItem>(&item.shape);
            return text != nullptr && item.hitTarget.kind == HitTarget::Kind::Fault
                && text->at.y < 48;
        });
        EXPECT_EQ(labelsInRow, 1) << "a repair is no fault: " << repair;
    }
}

TEST(Overview, ShowsTheGapsThatItIsGivenAndNoAnswerInThem)
{
    const FreeRun run(troubledRaft);
    const auto drawing = run.whole({.outages = {{Instant(4s), Instant(4212ms), "212 ms"},
                                                {Instant(13s), Instant(18s), "5.0 s"}}});
    expectBar(run, drawing, "outage of 212 ms", 4s, 4212ms);
    expectBar(run, drawing, "outage of 5.0 s", 13s, 18s);
    const auto gap = barNamed(drawing, "outage of 5.0 s").grown(-1);
    std::size_t columns = 0;
    for (const auto& item : drawing.items) {
        if (const auto* rect = std::get_if<RectItem>(&item.shape);
            rect != nullptr && rect->fill.color == ColorRole::Good) {
            ++columns;
            EXPECT_FALSE(rect->rect.overlaps(gap));
        }
    }
    EXPECT_GT(columns, 60U);
    EXPECT_THAT(allTexts(run.whole()), Not(Contains(StartsWith("outage of"))));
}

TEST(Overview, AnAbortIsNotGreenAndIsDrawnInItsGap)
{
    const FreeRun run("cluster two_phase_commit seed=1\ncrash p2\n"
                      "request transact [write a 1, write b 2, write c 3]\nrun 3s\n");
    const auto columnsOf = [](const Drawing& drawing, ColorRole color) {
        return std::ranges::count_if(drawing.items, [color](const auto& item) {
            const auto* rect = std::get_if<RectItem>(&item.shape);
            return rect != nullptr && rect->fill.color == color
                && (item.hitTarget.kind == HitTarget::Kind::Operation
                    || item.hitTarget.kind == HitTarget::Kind::None);
        });
    };
    EXPECT_EQ(columnsOf(run.whole(), ColorRole::Good), 0);
    const auto drawing = run.whole({.outages = {{Instant{}, Instant(3s), "3.0 s"}}});
    EXPECT_EQ(columnsOf(drawing, ColorRole::Cursor), 1);
    EXPECT_THAT(allTexts(drawing), Contains("outage of 3.0 s"));
}

TEST(Overview, TwoBranchesShareAnAxisAndTheFork)
{
    const FreeRun one(troubledRaft);
    const FreeRun other("cluster raft nodes=5 seed=1 clients=3\nrun 6s\n");
    const auto forkIn = [&](const FreeRun& run) {
        const auto drawing =
            drawOverview(run.trace, one.room(), {.fork = Instant(4s)}, SvgMeasure());
        EXPECT_THAT(allTexts(drawing), Contains("identical up to here"));
        return std::get<LineItem>(drawing.items.back().shape).from.x;
    };
    EXPECT_EQ(forkIn(one), forkIn(other));
    EXPECT_EQ(forkIn(one),
              overviewScale(one.trace->about(), one.room(), {}, SvgMeasure()).x(Instant(4s)));
}

TEST(Overview, DoesNotDependOnHowTheTraceGrew)
{
    const FreeRun run(troubledRaft);
    OverviewIndex index(run.trace);
    for (EventId id(1); id.value <= run.trace->size(); ++id.value) {
        index.grow(id);
    }
    const auto scale = overviewScale(run.trace->about(), run.room(), {}, SvgMeasure());
    EXPECT_EQ(toSvg(drawOverview(index, scale, {}, SvgMeasure()), {}, ""),
              toSvg(run.whole(), {}, ""));
}

TEST(Overview, OfManyEventsHasNoMoreItemsThanItsWidthAllows)
{
    const auto trace = sample::longRun(5, 400'000);
    const auto end = (*trace)[EventId(trace->size())].at;
    for (const int part : {1, 3, 10, 30, 100}) {
        const auto drawing =
            drawOverview(trace, {{}, Instant(end.time_since_epoch() / part)}, {}, SvgMeasure());
        EXPECT_LT(drawing.items.size(), 2'000U) << part;
        EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), testing::IsEmpty()) << part;
    }
}

TEST(Overview, CallsAWatchedMemberSilentAndNotCrashed)
{
    auto about = sample::about(3);
    about.origin = trace::watchedOrigin;
    sample::Author author(about);
    author.put(0s, NodeId(2), trace::Kind::Start);
    author.put(1s, NodeId(2), trace::Kind::Crash);
    author.put(3s, NodeId(1), trace::Kind::Timer);
    const auto texts = allTexts(drawOverview(author.trace(), {{}, Instant(3s)}, {}, SvgMeasure()));
    EXPECT_THAT(texts, IsSupersetOf({"n2 is unresponsive", "no response"}));
    EXPECT_THAT(texts, Not(Contains("responses"))) << "its clients are not seen";
}

TEST(Overview, ShowsALostConnectionWithoutADirection)
{
    auto about = sample::about(3);
    about.origin = trace::realNodesOrigin;
    sample::Author author(about);
    const trace::SymptomNote lost{{trace::disconnectedSymptom, "n1", "n2"}};
    author.put(1s, {}, trace::Kind::Note, {}, {}, 0, node::makePayload(node::Text{lost.text()}));
    author.put(3s, NodeId(1), trace::Kind::Timer);
    EXPECT_THAT(allTexts(drawOverview(author.trace(), {{}, Instant(3s)}, {}, SvgMeasure())),
                Contains("the connection n1–n2 is lost"));
}

TEST(Overview, TellsARealNodesSilenceFromItsCrash)
{
    auto about = sample::about(3);
    about.origin = trace::realNodesOrigin;
    sample::Author author(about);
    const auto note = [&](Duration at, std::uint32_t node, bool isHeard) {
        return author.put(at, NodeId(node), trace::Kind::Note, {}, {}, 0,
                          node::makePayload(node::Text{trace::contactNoteText(isHeard, "reset")}));
    };
    author.put(0s, NodeId(1), trace::Kind::Start);
    author.put(0s, NodeId(2), trace::Kind::Start);
    note(1s, 1, false);
    note(1s, 2, false);
    note(1s, 3, false); // it was never heard
    author.put(1200ms, NodeId(1), trace::Kind::Crash);
    const auto back = note(4s, 2, true);
    author.put(6s, NodeId(2), trace::Kind::Timer);
    const auto trace = author.trace();
    EXPECT_THAT(allTexts(drawOverview(trace, {{}, Instant(6s)}, {}, SvgMeasure())),
                testing::AllOf(IsSupersetOf({"n1 is down", "no contact"}),
                               testing::Not(testing::Contains("n2 is unresponsive"))));
    OverviewIndex index(trace);
    index.grow();
    EXPECT_EQ(index.absencesOf(NodeId(1), trace::Life::Crashed).size(), 1U);
    EXPECT_EQ(index.absencesOf(NodeId(2), trace::Life::Crashed).at(0).to, Instant(4s));
    TimelineIndex steps(trace);
    steps.grow(back);
    const auto& lane = steps.lanes().at(NodeId(2));
    ASSERT_GE(lane.size(), 3U);
    EXPECT_EQ(lane[lane.size() - 2].life, trace::Life::Crashed);
    EXPECT_EQ(lane.back().life, trace::Life::Up);
}

TEST(Overview, NamesAStateAndNotTheFixedRole)
{
    const FreeRun doubt("cluster two_phase_commit participants=2 seed=1 clients=3\nrule hold "
                        "VoteYes\nload rate=5/s\nrun 150ms\n");
    EXPECT_THAT(allTexts(doubt.whole()), Contains(StartsWith("collecting")));
    const FreeRun balancer("cluster load_balancer seed=1\nrun 1s\n");
    EXPECT_THAT(allTexts(balancer.whole()), Not(Contains("balancer").Times(testing::Gt(1))));
}

TEST(Overview, IsExportedInsteadOfTheMessages)
{
    const FreeRun run(troubledRaft);
    const auto drawing = timelinePicture(run.trace, {.overview = OverviewOptions{}}, SvgMeasure());
    EXPECT_THAT(allTexts(drawing.value()), IsSupersetOf({"n3 is down", "responses"}));
}

} // namespace

} // namespace lightcone::render
