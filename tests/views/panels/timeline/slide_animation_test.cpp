#include "views/panels/timeline/canvas/slide_animation.h"

#include <QPainter>

#include <gtest/gtest.h>

#include <algorithm>

namespace lightcone::panels::timeline {
namespace {

constexpr int glideGutter = 40;
constexpr int glideWidth = 640;

/// A picture that begins with this event. The colour of each column is the number of its event.
RenderedTimelinePtr stepsFrom(int first, int spacing)
{
    render::StepAxis axis;
    auto made = std::make_shared<RenderedTimeline>();
    made->image = QImage(glideWidth, 1, QImage::Format_RGB32);
    for (int x = 0; x < glideWidth; ++x) {
        made->image.setPixel(x, 0, x < glideGutter ? 0 : first + (x - glideGutter) / spacing);
    }
    for (int i = -20; i < glideWidth / spacing + 20; ++i) {
        axis.positions.push_back({EventId(first + i), Instant(Duration(first + i)),
                                  static_cast<double>(glideGutter + i * spacing)});
    }
    made->scale = {.width = glideWidth, .height = 1, .gutter = glideGutter};
    made->scale.steps = std::make_shared<render::StepAxis>(std::move(axis));
    made->glides = true;
    return made;
}

/// Glides through pictures that begin with these events, faster than the glide catches up.
/// Each frame must show consecutive events from left to right.
void expectWholeFrames(const std::vector<int>& firsts, const std::vector<int>& spacings)
{
    SlideAnimation glide;
    RenderedTimelinePtr before;
    double farthest = 0;
    for (std::size_t i = 0; i < firsts.size(); ++i) {
        const auto newest = stepsFrom(firsts[i], spacings[i % spacings.size()]);
        glide.start(std::exchange(before, newest), *newest);
        farthest = std::max(farthest, std::abs(glide.offset()));
        QImage frame(glideWidth, 1, QImage::Format_RGB32);
        QPainter painter(&frame);
        glide.paint(painter, *newest);
        painter.end();
        for (int x = glideGutter + 1; x < glideWidth; ++x) {
            ASSERT_LE(frame.pixel(x, 0) - frame.pixel(x - 1, 0), 1U)
                << "frame " << i << " tears at column " << x;
        }
    }
    EXPECT_GT(farthest, glideWidth / 2) << "it still glides";
}

std::vector<int> everyThird(int first, int direction)
{
    std::vector<int> firsts;
    for (int i = 0; i < 60; ++i) {
        firsts.push_back(first + 3 * i * direction);
    }
    return firsts;
}

TEST(SlideAnimation, ShowsEachEventOnceAndInOrder)
{
    expectWholeFrames(everyThird(1000, 1), {10});
    expectWholeFrames(everyThird(1000, -1), {10});
}

TEST(SlideAnimation, JoinsPicturesWhoseLayoutsDiffer)
{
    expectWholeFrames(everyThird(1000, 1), {10, 11, 10, 9});
    expectWholeFrames(everyThird(1000, -1), {10, 11, 10, 9});
}

TEST(SlideAnimation, DoesNotJoinPicturesWithOtherLanes)
{
    auto newest = *stepsFrom(1003, 10);
    newest.lanes = {NodeId(1)};
    SlideAnimation glide;
    glide.start(stepsFrom(1000, 10), newest);
    EXPECT_EQ(glide.offset(), 0);
}

TEST(SlideAnimation, ReversesWithoutTearing)
{
    expectWholeFrames({1000, 1010, 1020, 1035, 1015, 995, 980, 990, 1005}, {10});
}

} // namespace
} // namespace lightcone::panels::timeline
