#include "engine/render/drawing/svg.h"
#include "engine/render/timeline/recent.h"
#include "engine/render/timeline/steps.h"
#include "engine/render/timeline/timeline_svg.h"
#include "tests/engine/render/sample.h"
#include "tests/support/layout_defects.h"

#include <gmock/gmock.h>

namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::IsEmpty;
using testing::Not;
using trace::Kind;

/// n1 asks the others, n2 refuses, and n1 wins. After a second of heartbeats it crashes.
class TimelineOnSteps : public testing::Test
{
protected:
    TimelineOnSteps()
    {
        using node::Voice;
        auto about = sample::about(7);
        about.card.pictures.messages = {{"Ask", "", "asks for votes"},
                                        {"Copy", "", "heartbeat", Voice::Routine},
                                        {"Copied", "", "yes", Voice::Consent}};
        about.card.pictures.roles = {{"leader", "log", "never: a timeline knows no states"},
                                     {"leader", "", "chief"}};
        author = sample::Author(std::move(about));
        for (std::uint32_t i = 1; i <= 7; ++i) {
            author.is(author.put(0ms, NodeId(i), Kind::Start), NodeId(i), sample::Role::Follower,
                      0);
        }
        election = round(150ms, sample::Ask{3}, true);
        author.is(EventId(author.size()), NodeId(1), sample::Role::Leader, 3);
        for (auto at = 200ms; at < 1200ms; at += 50ms) {
            beats.push_back(round(at, sample::Copy{3}, false));
        }
        beforeCrash = EventId(author.size());
        crash = author.put(1200ms, NodeId(1), Kind::Crash);
        author.put(1200ms, {}, Kind::Say, {}, {}, 0, node::makePayload(node::Text{"It is gone."}));
        author.put(1200ms, {}, Kind::Rule, {}, {}, 1, node::makePayload(node::Text{"to == n2"}));
        author.put(1201ms, clientId(1), Kind::Request, {}, NodeId(1));
        index.emplace(author.trace());
        index->grow();
        options.steps = true;
        options.showCursor = false;
        options.lanes = allLanes(*index, options);
    }

    /// Returns its first message.
    EventId round(Duration at, const sample::Message& message, bool withReasons)
    {
        const NodeId leader(1);
        const auto asks = node::makePayload(message);
        const auto yes = node::makePayload(sample::Message(sample::Copied{3}));
        const auto timer = author.put(at, leader, Kind::Timer);
        std::vector<EventId> answers;
        for (std::uint32_t i = 2; i <= 7; ++i) {
            author.put(at, leader, Kind::Send, timer, NodeId(i), 0, asks);
        }
        for (std::uint32_t i = 2; i <= 7; ++i) {
            const auto step = author.put(at + 1ms + i * 10us, NodeId(i), Kind::Deliver,
                                         EventId(timer.value + i - 1), leader, 0, asks);
            if (withReasons && i == 2) {
                author.trace()->recordReason(step,
                                             {node::Reason::Kind::Refuses, "its log is longer"});
                refusal = EventId(step.value + 1);
            }
            if (withReasons && i == 3) {
                author.trace()->recordReason(step, {node::Reason::Kind::Ignores, "term 3 is over"});
                ignoring = step;
                continue;
            }
            answers.push_back(author.put(at, NodeId(i), Kind::Send, step, leader, 0, yes));
        }
        for (const auto answer : answers) {
            author.put(at + 3ms, leader, Kind::Deliver, answer, trace()[answer].node, 0, yes);
        }
        return EventId(timer.value + 1);
    }

    [[nodiscard]] const trace::Trace& trace() const { return *author.trace(); }

    [[nodiscard]] StepAxisPicture steps(const StepAxisView& view = {}, double width = 940) const
    {
        return drawStepTimeline(*index, {.width = width, .height = 330}, view, options, measure);
    }

    [[nodiscard]] Drawing inTime(Duration from, Duration to) const
    {
        const TimeScale size{.width = 940, .height = 330};
        return drawTimeline(*index, size.fitted(Instant(from), Instant(to)), options, measure);
    }

    /// The last line of a message: its arrow.
    static const DrawingItem* arrow(const Drawing& drawing, EventId message)
    {
        const DrawingItem* found = nullptr;
        for (const auto& item : drawing.items) {
            if (item.hitTarget.event == message && std::holds_alternative<LineItem>(item.shape)) {
                found = &item;
            }
        }
        return found;
    }

    static Stroke strokeOf(const Drawing& drawing, EventId message)
    {
        const auto* item = arrow(drawing, message);
        return item != nullptr ? std::get<LineItem>(item->shape).stroke : Stroke{.width = 0};
    }

    sample::Author author{1};
    std::optional<TimelineIndex> index;
    TimelineOptions options;
    SvgMeasure measure;
    EventId election, refusal, ignoring, beforeCrash, crash;
    std::vector<EventId> beats;
};

TEST_F(TimelineOnSteps, TellsAnElectionAndACrashOnALaptop)
{
    const auto picture = steps();
    EXPECT_TRUE(picture.scale.steps->showsEnd);
    EXPECT_THAT(diagnosticsOf(picture.drawing, measure), IsEmpty());
    const auto texts = allTexts(picture.drawing);
    EXPECT_THAT(texts,
                testing::IsSupersetOf({"n1", "n7", "c1", "refused: its log is longer", "yes",
                                       "ignored: term 3 is over", "chief, term 3", "crashes"}));
    EXPECT_EQ(std::ranges::count(texts, "asks for votes"), 1) << "one label for a broadcast";
    EXPECT_EQ(strokeOf(picture.drawing, refusal).color, ColorRole::Bad);
}

TEST_F(TimelineOnSteps, HeartbeatsFoldIntoABandWithItsLength)
{
    const auto folded = steps();
    EXPECT_THAT(allTexts(folded.drawing), Contains("1.05 s"));
    EXPECT_EQ(arrow(folded.drawing, beats[0]), nullptr);
    const auto& band = folded.scale.steps->idle.back();
    EXPECT_TRUE(band.hides);
    EXPECT_FALSE(folded.scale.steps->idle.front().hides) << "nothing happens before the election";
    const auto open = steps({.anchor = beats[0], .x = 400, .unfolded = {{band.from.event, crash}}});
    EXPECT_EQ(strokeOf(open.drawing, beats[0]).color, ColorRole::Faint);
}

TEST_F(TimelineOnSteps, AQuietRunShowsItsLastHeartbeatsAndStandsStill)
{
    const auto earlier = steps({.last = EventId(beats[5].value + 8)}, 600);
    const auto later = steps({.last = beforeCrash}, 600);
    EXPECT_NE(arrow(later.drawing, beats.back()), nullptr);
    EXPECT_EQ(arrow(later.drawing, beats[5]), nullptr);
    EXPECT_THAT(allTexts(later.drawing), Not(Contains("crashes"))) << "that comes later";
    EXPECT_EQ(earlier.scale.x(refusal, trace()[refusal].at),
              later.scale.x(refusal, trace()[refusal].at));
}

TEST_F(TimelineOnSteps, RetriesToACrashedNodeFold)
{
    const auto asks = node::makePayload(sample::Message(sample::Ask{4}));
    std::vector<EventId> tries;
    for (auto at = 2s; at < 20s; at += 1s) {
        const auto timer = author.put(at, NodeId(2), Kind::Timer);
        tries.push_back(author.put(at, NodeId(2), Kind::Send, timer, NodeId(1), 0, asks));
        author.put(at + 1ms, NodeId(2), Kind::Drop, tries.back(), NodeId(1),
                   static_cast<std::uint8_t>(trace::DropReason::Down), asks);
    }
    index->grow();
    const auto drawing = steps().drawing;
    EXPECT_THAT(allTexts(drawing), Contains("crashes"));
    EXPECT_TRUE(arrow(drawing, tries.front()) && arrow(drawing, tries.back()));
    EXPECT_EQ(arrow(drawing, tries[5]), nullptr);
}

TEST_F(TimelineOnSteps, AMessageIsUnderWayUntilItsEndIsShown)
{
    EXPECT_EQ(strokeOf(steps({.last = refusal}).drawing, refusal).dash, Dash::Dashed);
    EXPECT_EQ(strokeOf(steps().drawing, refusal).dash, Dash::Solid);
    EXPECT_EQ(arrow(steps({.last = refusal}).drawing, refusal)->key,
              arrow(steps().drawing, refusal)->key);
}

TEST_F(TimelineOnSteps, WhatIsLitOrMatchesIsNotFolded)
{
    options.highlight.messages = {beats[3]};
    EXPECT_GT(strokeOf(steps().drawing, beats[3]).width, 1.5);
    options.highlight = {.links = {{NodeId(2), NodeId(1)}}};
    const EventId newest(index->routes().at({NodeId(2), NodeId(1)}).back());
    EXPECT_GT(strokeOf(steps().drawing, newest).width, 1.5);
    options.highlight = {};
    const std::vector matches{static_cast<std::uint32_t>(beats[7].value)};
    options.matches = &matches;
    const auto drawing = steps().drawing;
    ASSERT_TRUE(arrow(drawing, beats[7]) && arrow(drawing, refusal));
    EXPECT_FALSE(arrow(drawing, beats[7])->dimmed);
    EXPECT_TRUE(arrow(drawing, refusal)->dimmed);
}

TEST_F(TimelineOnSteps, HasConesAndAnnotations)
{
    options.lightCone = true;
    options.cone = CausalCone::of(*index, refusal).past();
    ASSERT_TRUE(trace().annotations().put({refusal, {}, "look here"}));
    const auto drawing = steps().drawing;
    EXPECT_FALSE(arrow(drawing, election)->dimmed);
    EXPECT_TRUE(arrow(drawing, EventId(election.value + 3))->dimmed);
    EXPECT_THAT(allTexts(drawing), Contains("look here"));
}

TEST_F(TimelineOnSteps, ALessonHasNoNarrationAndNoQueryOnEitherAxis)
{
    EXPECT_THAT(allTexts(inTime(1190ms, 1210ms)), Contains("×2"));
    options.lesson = true;
    for (const auto& drawing : {inTime(1190ms, 1210ms), steps().drawing}) {
        EXPECT_THAT(allTexts(drawing), Contains("some messages are affected"));
        EXPECT_EQ(drawing.items.end(),
                  std::ranges::find_if(drawing.items, [&](const DrawingItem& item) {
                      return item.hitTarget.kind == HitTarget::Kind::Fault
                          && trace()[item.hitTarget.event].kind == Kind::Say;
                  }));
    }
}

TEST_F(TimelineOnSteps, TimeHasRefusalsRolesAndFaultsToo)
{
    const auto near = inTime(149ms, 154ms);
    EXPECT_THAT(allTexts(near),
                testing::IsSupersetOf({"refused: its log is longer", "ignored: term 3 is over"}));
    EXPECT_EQ(strokeOf(near, refusal).color, ColorRole::Bad);
    const auto far = inTime(0ms, 1500ms);
    EXPECT_THAT(allTexts(far), testing::IsSupersetOf({"chief, term 3", "n1 crashed"}));
    EXPECT_EQ(strokeOf(far, beats[2]).color, ColorRole::Faint);
    EXPECT_TRUE(std::ranges::any_of(far.items, [](const DrawingItem& item) {
        const auto* band = std::get_if<RectItem>(&item.shape);
        return band != nullptr && band->fill.color == termColor(3) && band->rect.width > 500;
    }));
}

TEST_F(TimelineOnSteps, AnExportIsAsWideAsItsSteps)
{
    const auto drawing =
        timelinePicture(author.trace(), {.timelineOptions = options}, measure).value();
    EXPECT_THAT(allTexts(drawing),
                testing::IsSupersetOf({"asks for votes", "crashes", "1.05 s", "150 ms"}));
    EXPECT_LT(drawing.width, 1200);
}

TEST(TimelineStepsOfALongRun, CostWhatThePictureCostsAndAgreeWhereverTheyBegin)
{
    TimelineIndex index(sample::longRun(5, 200'000));
    index.grow();
    TimelineOptions options;
    options.lanes = allLanes(index);
    const auto around = [&](std::uint64_t anchor) {
        return drawStepTimeline(index, {}, {.anchor = EventId(anchor), .x = 400}, options,
                                sample::FixedMeasure());
    };
    const auto one = around(100'000);
    const auto other = around(100'010);
    EXPECT_LT(one.scale.steps->positions.size(), 2000U);
    EXPECT_LT(one.drawing.items.size(), 500U);
    const auto width = [&](const TimeScale& scale) {
        const auto x = [&](EventId id) { return scale.x(id, index.trace()[id].at); };
        return x(EventId(100'030)) - x(EventId(99'980));
    };
    EXPECT_NEAR(width(one.scale), width(other.scale), 0.01);
    EXPECT_NEAR(one.scale.x(EventId(100'000), index.trace()[EventId(100'000)].at), 400, 0.01);
}

TEST(TimelineStepsOfNoEvents, AreOnlyLanes)
{
    const TimelineIndex index(std::make_shared<trace::Trace>(sample::about(2)));
    EXPECT_THAT(allTexts(drawRecentSteps(index, {}, SvgMeasure())),
                testing::ElementsAre("n1", "n2"));
}

} // namespace
} // namespace lightcone::render
