#include "engine/core/dice.h"
#include "engine/render/timeline/timeline.h"

#include <gtest/gtest.h>

namespace lightcone::render {

namespace {

using namespace std::chrono_literals;

TEST(FoldedScale, MapsPixelsAndInstantsBothWays)
{
    Dice dice(1);
    TimeScale scale;
    scale.folds = {{Instant(100ms), Instant(900ms)}, {Instant(950ms), Instant(5s)}};
    for (int i = 0; i < 2000; ++i) {
        scale.first = Instant(1ms * static_cast<int>(dice.below(6000)));
        scale.nanosecondsPerPixel = static_cast<double>(1000U << dice.below(18));
        const double x = static_cast<double>(dice.below(4000)) - 2000;
        ASSERT_NEAR(scale.x(scale.at(x)), x, 0.01);
        ASSERT_NEAR(scale.zoomed(x, 0.5).x(scale.at(x)), x, 0.01);
    }
    const auto whole = scale.fitted({}, Instant(5100ms));
    EXPECT_NEAR(whole.x(Instant(5100ms)), whole.width - 24, 0.5);
    EXPECT_NEAR(whole.x(Instant(5s)) - whole.x(Instant(950ms)), FoldedInterval::width, 0.01);
}

} // namespace

} // namespace lightcone::render
