// The layout and the painting of message diagrams, in figures and in the window.

#include "engine/render/diagram/choice_chips.h"
#include "engine/render/diagram/diagram_emphasis.h"
#include "engine/render/diagram/diagram_painter.h"
#include "engine/render/diagram/row_breaks.h"
#include "engine/render/drawing/svg.h"
#include "engine/render/timeline/figure_content.h"
#include "tests/engine/render/diagram_defects.h"
#include "tests/support/random_runs.h"

#include <gmock/gmock.h>

#include <bit>

namespace lightcone::render::diagram_layout_test {
namespace {

/// Returns the number of arrows that the breaks cut, or nullopt if a row is too wide. Bit i of
/// `breaks` is a break before step i.
std::optional<std::size_t> cutsOf(const std::vector<BreakCandidate>& steps, unsigned breaks,
                                  double maxWidth)
{
    std::size_t cuts = 0;
    double left = steps.front().left;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if ((breaks >> i & 1U) != 0) {
            cuts += steps[i].cutArrows;
            left = steps[i].left;
        }
        if (steps[i].right - left > maxWidth) {
            return std::nullopt;
        }
    }
    return cuts;
}

TEST(RowBreaks, NoDivisionIntoAsFewRowsCutsFewerArrows)
{
    constexpr std::size_t count = 11;
    constexpr double maxWidth = 400;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        Dice dice(seed);
        std::vector<BreakCandidate> steps;
        for (double x = 0; steps.size() < count; x += static_cast<double>(10 + dice.below(150))) {
            steps.push_back({x, x + static_cast<double>(6 + dice.below(200)), dice.below(5)});
        }
        unsigned chosen = 0;
        for (const auto step : chooseRowBreaks(steps, maxWidth, maxWidth)) {
            chosen |= 1U << step;
        }
        const auto cuts = cutsOf(steps, chosen, maxWidth);
        ASSERT_TRUE(cuts) << seed;
        for (unsigned other = 0; other < 1U << count; other += 2) {
            if (std::popcount(other) <= std::popcount(chosen)) {
                const std::size_t hasFewerRows =
                    std::popcount(other) < std::popcount(chosen) ? 1 : 0;
                // A division with fewer rows may lose only because it cuts more arrows.
                ASSERT_GE(cutsOf(steps, other, maxWidth).value_or(100), *cuts + hasFewerRows)
                    << seed;
            }
        }
    }
}

TEST(RowBreaks, ARowIsOverlongOnlyToKeepAnArrowWhole)
{
    std::vector<BreakCandidate> steps{{0, 200}, {200, 300, 2}, {300, 420, 1}, {420, 600, 0}};
    EXPECT_THAT(chooseRowBreaks(steps, 400, 440), testing::ElementsAre(3));
    steps[2].cutArrows = 0;
    EXPECT_THAT(chooseRowBreaks(steps, 400, 440), testing::ElementsAre(2));
}

TEST(RowBreaks, AFurtherRowKeepsARoundWhole)
{
    // The third and the fourth step are inside a round, which begins with the second.
    const std::vector<BreakCandidate> steps{
        {0, 200}, {200, 300, 1}, {300, 390, 1, 1}, {390, 500, 1, 1}, {500, 700}};
    EXPECT_THAT(chooseRowBreaks(steps, 400, 400), testing::ElementsAre(1, 4));
}

struct LaidOutFigure
{
    explicit LaidOutFigure(const std::string& scenario)
        : recording(test::recordText(scenario))
        , index(recording.trace)
    {
        index.grow();
        TimelineOptions options{.states = recording.states};
        options.lanes = allLanes(index, options);
        const StepFigure figure{.last = EventId(index.size()), .maxEvents = 50'000};
        auto content = figureContentOf(index, figure, options, SvgMeasure()).value();
        diagram = std::move(content.diagram);
        geometry = diagramGeometryFor(content.options.lanes.size(), 160, 56, 4000,
                                      content.options.roundRows.value());
        geometry.rowWidth = 1000;
        layout = layOutDiagram(diagram, geometry, SvgMeasure());
    }

    session::Recording recording;
    TimelineIndex index;
    MessageDiagram diagram;
    DiagramGeometry geometry;
    DiagramLayout layout;
};

TEST(FigureLayout, BreaksBetweenRequestsAndNotInsideAnArrow)
{
    std::string scenario = "cluster replication strategy=quorum antiEntropy=60s\nrun 1ms\n";
    for (int i = 0; i < 5; ++i) {
        scenario += fmt::format("request get k{}\nuntil replied\nrun 100ms\n", i);
    }
    const LaidOutFigure figure(scenario);
    const auto& rows = figure.layout.rows;
    ASSERT_GT(rows.size(), 1U);
    for (const auto& path : figure.layout.arrows) {
        EXPECT_TRUE(std::ranges::any_of(rows, [&](const PlacedRow& row) {
            return path.front().x >= row.left && path.back().x <= row.right;
        }));
    }
}

TEST(FigureLayout, ACutArrowLeavesBetweenTwoLanesAndHasALetter)
{
    const LaidOutFigure figure(
        "cluster saga\nrun 1ms\nrequest start trip {price=9000}\nuntil replied within 1s\n");
    ASSERT_GT(figure.layout.rows.size(), 1U);
    const auto& cuts = figure.layout.rows.front().cutArrows;
    ASSERT_EQ(cuts.size(), 1U) << "a saga has one message under way at a time";
    EXPECT_EQ(cuts.front().letter, 'a');
    for (std::size_t lane = 0; lane < figure.geometry.lanes.count; ++lane) {
        EXPECT_GT(std::abs(figure.geometry.lanes.y(lane) - cuts.front().y), 20);
    }
}

TEST(FigureLayout, WorkGrowsInProportionToTheEvents)
{
    const auto workPerEvent = [](int nodes) {
        const LaidOutFigure figure(fmt::format(
            "cluster paxos mode=single nodes={} learning=everyone\nrequest propose blue\n"
            "until replied\nrun 20ms\n",
            nodes));
        EXPECT_GT(figure.diagram.arrows.size(), static_cast<std::size_t>(nodes * nodes / 2));
        return static_cast<double>(figure.layout.comparisons)
            / static_cast<double>(figure.index.size());
    };
    // Three times the events, of which nearly all are arrows in flight at the same time.
    EXPECT_LE(workPerEvent(43), 1.5 * workPerEvent(25));
}

TEST(FigureLayout, AFaultStandsRightOfTheMessagesThatWereSentBeforeIt)
{
    MessageDiagram diagram;
    diagram.steps = {{.event = EventId(1), .lane = 1, .texts = {{"a question with a long label"}}},
                     {.event = EventId(2),
                      .lane = 0,
                      .hitTarget = {HitTarget::Kind::Fault},
                      .texts = {{"restarts"}},
                      .icon = IconKind::Restart}};
    const auto layout =
        layOutDiagram(diagram, diagramGeometryFor(2, 60, 50, 200, {}), SvgMeasure());
    EXPECT_GT(layout.steps[1].rect.x, layout.steps[0].right());
}

TEST(DiagramEmphasis, OnlyAMessageWithoutConsequencesStaysFaint)
{
    const Stroke routine{ColorRole::Faint, 1};
    const StepText change{"x=1", {HitTarget::Kind::Event}};
    MessageDiagram diagram;
    diagram.steps = {
        {}, {.color = ColorRole::Faint, .prominence = Prominence::Faint}, {.texts = {change}}, {}};
    // A late refusal, the heartbeat with which its receiver repairs a log, and that heartbeat's
    // reply.
    diagram.arrows = {{.source = 0,
                       .target = 1,
                       .stroke = {ColorRole::Bad, 1.4},
                       .prominence = Prominence::Faint},
                      {.source = 1, .target = 2, .stroke = routine},
                      {.source = 2, .target = 3, .stroke = routine}};
    emphasizeConsequentialMessages(diagram);
    EXPECT_EQ(diagram.arrows[0].prominence, Prominence::Normal);
    EXPECT_EQ(diagram.steps[1].prominence, Prominence::Normal);
    EXPECT_NE(diagram.steps[1].color, ColorRole::Faint);
    EXPECT_NE(diagram.arrows[1].stroke.color, ColorRole::Faint);
    EXPECT_EQ(diagram.arrows[2].stroke, routine);
}

TEST(ChoiceChips, FourVotesStayClickableInANarrowColumn)
{
    auto geometry = diagramGeometryFor(1, 50, 24, 100, {});
    std::vector<DiagramChoice> choices;
    for (const std::string number : {"1", "2", "3", "4"}) {
        choices.push_back({.label = number + " · Vote from n2",
                           .shortLabel = number + " · from n2",
                           .numberLabel = number});
    }
    for (const auto& [width, text] : {std::pair(150.0, "4"), std::pair(340.0, "4 · from n2"),
                                      std::pair(500.0, "4 · Vote from n2")}) {
        geometry.choicesWidth = width;
        const auto last = placeChoiceChips(choices, geometry, 0, SvgMeasure()).back();
        ASSERT_TRUE(last) << width;
        EXPECT_LE(last->right(), width);
        EXPECT_EQ(last->texts.front().item.text, text);
    }
}

/// Scrolls the window's diagram across a run, so that its edges cut boxes and the bands of roles.
TEST(DiagramInTheWindow, HasNoBlankBoxAndNoRoleBetweenTheLanes)
{
    const auto recording = test::recordText(
        "cluster raft nodes=3\nuntil any(role == leader)\nrun 50ms\nrequest put x 1\n"
        "until replied\nrequest put y 2\nuntil replied\n");
    TimelineIndex index(recording.trace);
    index.grow();
    TimelineOptions options{.showCursor = false, .steps = true, .states = recording.states};
    options.lanes = allLanes(index, options);
    const auto lanes = layOutLanes(recording.trace->about(), options, 330);
    int roles = 0;
    for (int x = 600; x > -900; x -= 17) {
        const auto items = drawStepTimeline(index, {.width = 700, .height = 330},
                                            {.anchor = EventId(index.size() / 2), .x = 1.0 * x},
                                            options, SvgMeasure())
                               .drawing.items;
        const auto hasTextIn = [&](const Rect& box) {
            return std::ranges::any_of(items, [&](const DrawingItem& item) {
                const auto* text = std::get_if<TextItem>(&item.shape);
                return text != nullptr && box.contains(text->at);
            });
        };
        for (const auto& item : items) {
            if (const auto* box = std::get_if<RectItem>(&item.shape);
                box != nullptr && box->stroked && item.hitTarget.kind == HitTarget::Kind::Event) {
                EXPECT_TRUE(hasTextIn(box->rect)) << x;
            } else if (const auto* text = std::get_if<TextItem>(&item.shape);
                       text != nullptr && text->text.starts_with("leader")) {
                ++roles;
                const double y = textBounds(SvgMeasure(), *text).centre().y;
                EXPECT_NEAR(std::remainder(y - lanes.top, lanes.spacing), 0, 1.5) << x;
            }
        }
    }
    EXPECT_GT(roles, 40);
}

} // namespace
} // namespace lightcone::render::diagram_layout_test
