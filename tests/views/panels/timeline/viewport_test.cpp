#include "views/panels/timeline/canvas/viewport.h"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <vector>

namespace lightcone::panels::timeline {
namespace {

Instant atMillisecond(int milliseconds)
{
    return Instant(std::chrono::milliseconds(milliseconds));
}

/// The plot is 1,000 pixels wide, and shows the first 100 ms.
Viewport viewportOf100Milliseconds()
{
    Viewport viewport;
    viewport.setGutter(50);
    viewport.resize(1050, 400, std::nullopt);
    return viewport;
}

TEST(Viewport, SharesSpanThePlot)
{
    const auto viewport = viewportOf100Milliseconds();
    EXPECT_DOUBLE_EQ(viewport.xAt(0.25), 300);
    EXPECT_DOUBLE_EQ(viewport.shareAt(300), 0.25);
    EXPECT_FALSE(viewport.isInPlot(49));
    EXPECT_TRUE(viewport.isInPlot(1050));
}

TEST(Viewport, ScrollsToAnInstantButNotFarBeforeTheBeginning)
{
    auto viewport = viewportOf100Milliseconds();
    viewport.scrollTo(atMillisecond(500), 0.4);
    EXPECT_NEAR(viewport.scale().x(atMillisecond(500)), 450, 0.01);
    viewport.scrollTo(atMillisecond(1), 0.85);
    EXPECT_NEAR(viewport.scale().x(Instant{}), 58, 0.01);
}

TEST(Viewport, KeepsAPartOfTheRunInView)
{
    auto viewport = viewportOf100Milliseconds();
    const auto end = atMillisecond(500);
    viewport.setScaleWithinRun(viewport.scale().panned(1e6), end);
    EXPECT_TRUE(viewport.isInPlot(viewport.scale().x(end)));
    viewport.setScaleWithinRun(viewport.scale().panned(-1e6), end);
    EXPECT_TRUE(viewport.isInPlot(viewport.scale().x(Instant{})));
}

TEST(Viewport, NarrowingKeepsOnlyAVisibleInstantVisible)
{
    auto viewport = viewportOf100Milliseconds();
    viewport.resize(850, 400, atMillisecond(200));
    EXPECT_EQ(viewport.scale().first, Instant{});
    viewport.resize(550, 400, atMillisecond(70));
    EXPECT_NEAR(viewport.shareAt(viewport.scale().x(atMillisecond(70))), 0.85, 0.001);
}

TEST(Viewport, FoldingGivesTheRemainingTimeMoreRoom)
{
    const auto viewport = viewportOf100Milliseconds();
    const auto folded =
        viewport.scaleWithFolds({{atMillisecond(20), atMillisecond(80)}}, atMillisecond(500));
    EXPECT_LT(folded.nanosecondsPerPixel, Viewport::defaultResolution / 2);
    EXPECT_GE(folded.x(Instant{}), folded.gutter);
    EXPECT_LE(folded.x(atMillisecond(100)), folded.width);
}

TEST(Viewport, TheTimeAxisShowsTheIntervalOfTheSteps)
{
    auto viewport = viewportOf100Milliseconds();
    auto rendered = viewport.scale();
    rendered.first = atMillisecond(300);
    rendered.steps = std::make_shared<render::StepAxis>(
        render::StepAxis{.positions = {{EventId(1), atMillisecond(300), 50},
                                       {EventId(2), atMillisecond(900), 1050}}});
    viewport.adoptStepAxis(rendered);
    viewport.convertToTimeAxis();
    EXPECT_FALSE(viewport.scale().steps);
    EXPECT_NEAR(viewport.scale().x(atMillisecond(300)), 74, 0.01);
    EXPECT_NEAR(viewport.scale().x(atMillisecond(900)), 1026, 0.01);
}

TEST(Viewport, ScrollsOnlyToALaneThatIsOutOfView)
{
    std::vector<NodeId> lanes;
    for (std::uint32_t i = 1; i <= 40; ++i) {
        lanes.emplace_back(i);
    }
    Viewport viewport;
    const auto layout = render::layOutLanes({}, {.lanes = lanes}, 400);
    viewport.revealLane(NodeId(2), lanes, layout, 400);
    viewport.revealLane(NodeId(41), lanes, layout, 400);
    EXPECT_EQ(viewport.laneScroll(), 0);
    viewport.revealLane(NodeId(25), lanes, layout, 400);
    EXPECT_NEAR(layout.y(24, viewport.laneScroll()), 200, 0.01);
    viewport.scrollLanesBy(-1e6, 100);
    EXPECT_EQ(viewport.laneScroll(), 0);
}

} // namespace
} // namespace lightcone::panels::timeline
