// The timeline's clocks, and what the path "Time and order" says of its pictures.

#include "engine/render/timeline/logical_clocks.h"
#include "engine/render/timeline/steps.h"
#include "engine/trace/causality.h"
#include "tests/engine/lessons/staged_stops.h"

#include <set>
#include <stdexcept>

namespace lightcone::render {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::IsSupersetOf;
using testing::Not;

trace::TracePtr troubledRaft()
{
    const auto plan = scenario::parser::preparePlan(
        scenario::parser::parseScenario(
            "cluster raft nodes=3 clients=2 seed=4 loss=10% duplicate=10% "
            "reorder=30%\nload rate=50/s\nrun 400ms\ncrash n1\nrun 100ms\n"
            "restart n1\nrun 100ms\n")
            .value());
    return session::recordScenario(plan.value()).value().trace;
}

/// The events with a stamp of their own.
std::vector<EventId> stampedEvents(const LogicalClocks& clocks, const TimelineIndex& index)
{
    std::vector<EventId> events;
    for (EventId id(1); id.value <= index.size(); ++id.value) {
        if (clocks.timestampOf(id).event == id) {
            events.push_back(id);
        }
    }
    return events;
}

TEST(LogicalClocksOfARun, AgreeWithHappensBeforeAlsoIfMessagesAreHidden)
{
    const auto trace = troubledRaft();
    trace::Causality causality(trace);
    for (const auto& hidden : {MessageTypes{}, MessageTypes{"AppendEntries"}}) {
        TimelineIndex index(trace, hidden);
        LogicalClocks clocks({NodeId(1), NodeId(2), NodeId(3), clientId(1), clientId(2)}, {});
        for (const auto last : {EventId(100), trace::newestEvent}) {
            index.grow(last);
            clocks.grow(index);
        }
        const auto events = stampedEvents(clocks, index);
        int concurrent = 0;
        for (std::size_t i = 0; i < events.size(); ++i) {
            EXPECT_FALSE(index.hides((*trace)[events[i]]));
            for (auto j = i + 1; j < std::min(events.size(), i + 12); ++j) {
                const auto one = clocks.timestampOf(events[i]);
                const auto other = clocks.timestampOf(events[j]);
                const bool before = causality.order(events[i], events[j]) == trace::Order::Before;
                ASSERT_EQ(std::ranges::equal(one.vector, other.vector, std::less_equal()), before)
                    << events[i].value << " and " << events[j].value;
                ASSERT_TRUE(!before || one.lamport < other.lamport);
                concurrent += before ? 0 : 1;
            }
        }
        EXPECT_GT(concurrent, 20);
    }
}

TEST(LogicalClocksOfARun, StayReadableOnWideAndOnNarrowLanes)
{
    TimelineIndex index(troubledRaft());
    index.grow();
    TimelineOptions options;
    options.steps = true;
    options.lanes = allLanes(index, options);
    for (const double height : {180.0, 240.0, 400.0}) {
        const auto draw = [&](ClockKind clocks) {
            options.clocks = clocks;
            return drawStepTimeline(index, {.width = 900, .height = height}, {}, options,
                                    SvgMeasure())
                .drawing;
        };
        const auto vector = testing::MatchesRegex("([0-9]+,){4}[0-9]+");
        EXPECT_THAT(allTexts(draw(ClockKind::None)), Not(Contains(vector)));
        EXPECT_THAT(allTexts(draw(ClockKind::Vector)), Contains(vector));
        EXPECT_THAT(diagnosticsOf(draw(ClockKind::Vector), SvgMeasure()), IsEmpty()) << height;
        EXPECT_THAT(diagnosticsOf(draw(ClockKind::Lamport), SvgMeasure()), IsEmpty()) << height;
    }
}

Drawing timelineWhere(const std::string& lesson, std::string_view message)
{
    StagedLesson staged("time/" + lesson, false);
    for (const auto& text : staged.texts) {
        if (text.text.find(message) != std::string::npos) {
            return staged.picturesAt(text.at, laptop, &text).back();
        }
    }
    throw std::invalid_argument("no text of the lesson says " + std::string(message));
}

std::vector<std::string> stampsOn(const Drawing& drawing, std::uint32_t node)
{
    std::vector<std::string> stamps;
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && text->face == Typeface::Data
            && item.hitTarget.node == NodeId(node)) {
            stamps.push_back(text->text);
        }
    }
    return stamps;
}

TEST(TimeAndOrder, TheStampsAreThoseThatTheTextsName)
{
    const auto lamport = timelineWhere("lamport_clocks", "The reverse fails");
    EXPECT_THAT(stampsOn(lamport, 1), ElementsAre("2", "3", "4", "7"));
    EXPECT_THAT(stampsOn(lamport, 2), ElementsAre("4", "5", "6"));
    EXPECT_THAT(stampsOn(lamport, 3), ElementsAre("1", "2", "6"));
    const auto vectors = timelineWhere("vector_clocks", "the vectors alone");
    EXPECT_THAT(stampsOn(vectors, 1), ElementsAre("1,0,1", "2,0,1", "3,0,2", "4,3,2"));
    EXPECT_THAT(stampsOn(vectors, 2), ElementsAre("2,1,1", "2,2,1", "2,3,1"));
    EXPECT_THAT(stampsOn(vectors, 3), ElementsAre("0,0,1", "0,0,2", "2,2,3"));
    const auto own = timelineWhere("clocks_disagree", "each server's own clock");
    EXPECT_THAT(stampsOn(own, 1), Contains("510 ms"));
    EXPECT_THAT(stampsOn(own, 2), ElementsAre("320 ms"));
}

TEST(TimeAndOrder, TheTimelineHasOnlyWhatTheLessonShowsAndIsLarge)
{
    const auto drawing = timelineWhere("two_generals", "The third try");
    auto texts = allTexts(drawing);
    std::ranges::move(allTexts(timelineWhere("two_generals", "Red confirms")),
                      std::back_inserter(texts));
    EXPECT_THAT(std::set(texts.begin(), texts.end()),
                ElementsAre("Blue", "I have that too", "I have your answer", "Red", "agreed",
                            "attack at dawn?"));
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        EXPECT_TRUE(text == nullptr || text->size > 15);
    }
}

auto arrowsAndAreasOf(const Drawing& drawing)
{
    std::vector<LineItem> arrows;
    std::vector<PathItem> areas;
    for (const auto& item : drawing.items) {
        if (const auto* line = std::get_if<LineItem>(&item.shape); line != nullptr && line->arrow) {
            arrows.push_back(*line);
        } else if (const auto* area = std::get_if<PathItem>(&item.shape)) {
            areas.push_back(*area);
        }
    }
    return std::pair(arrows, areas);
}

TEST(TimeAndOrder, TheConeEndsAtTheLastCausesAndBeginsAtTheFirstEffects)
{
    const auto drawing = timelineWhere("happens_before", "Look at the sending of d");
    const auto [arrows, areas] = arrowsAndAreasOf(drawing); // the arrows a to e
    ASSERT_EQ(arrows.size(), 5U);
    ASSERT_EQ(areas.size(), 2U);
    const auto edgeOf = [](const PathItem& area) {
        return std::vector{area.points[0].x, area.points[1].x, area.points[2].x};
    };
    // A cone surrounds its outermost steps with a small margin.
    const auto justAfter = [](double x) { return testing::DoubleNear(x + 3, 3); };
    const auto justBefore = [](double x) { return testing::DoubleNear(x - 3, 3); };
    EXPECT_THAT(edgeOf(areas[0]),
                ElementsAre(justAfter(arrows[2].from.x), justAfter(arrows[3].from.x),
                            justAfter(arrows[0].from.x)));
    EXPECT_THAT(edgeOf(areas[1]),
                ElementsAre(justBefore(arrows[4].to.x),
                            testing::DoubleNear(arrows[3].from.x - 8, 8),
                            justBefore(arrows[3].to.x)));
}

TEST(TimeAndOrder, TheConeContainsAnArrowThatCrossesALane)
{
    StagedLesson lesson("time/happens_before", false);
    auto text = lesson.texts.back();
    text.focus = {.links = {{NodeId(1), NodeId(2)}}}; // the message c
    const auto [arrows, areas] = arrowsAndAreasOf(lesson.picturesAt(text.at, laptop, &text).back());
    // On the middle lane, the past ends between a, which only crosses it, and the arrival of c.
    EXPECT_GT(areas.at(0).points[1].x, (arrows.at(0).from.x + arrows.at(0).to.x) / 2);
    EXPECT_LT(areas.at(0).points[1].x, arrows.at(2).to.x);
}

TEST(TimeAndOrder, PinsStandInTheOrderThatExplainsTheReads)
{
    const auto pinsWhere = [](std::string_view text) {
        std::map<double, std::uint32_t> clients; // by the pin's place
        for (const auto& item : timelineWhere("linearizable_or_not", text).items) {
            if (const auto* pin = std::get_if<PathItem>(&item.shape)) {
                clients[pin->points.front().x] = item.hitTarget.node.value - firstClient;
            }
        }
        std::vector<std::uint32_t> order;
        for (const auto& [x, client] : clients) {
            order.push_back(client);
        }
        return order;
    };
    EXPECT_THAT(pinsWhere("Could a single copy"), IsEmpty());
    EXPECT_THAT(pinsWhere("Give each operation"), ElementsAre(1, 2, 1, 3));
    const auto broken = timelineWhere("linearizable_or_not", "But Carol got 2");
    EXPECT_THAT(allTexts(broken), IsSupersetOf({"Alice", "Bob", "Carol"}));
    EXPECT_EQ(std::ranges::count_if(broken.items,
                                    [](const DrawingItem& item) {
                                        return std::holds_alternative<IconItem>(item.shape)
                                            && item.hitTarget.node == clientId(3);
                                    }),
              1);
}

} // namespace
} // namespace lightcone::render
