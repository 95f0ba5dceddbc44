#include "engine/session/playback/playback.h"

#include <gtest/gtest.h>

#include <thread>

namespace lightcone::session {
namespace {

TEST(RareFrames, SleepLongerAndKeepThePace)
{
    using std::chrono::milliseconds;
    Playback playback;
    playback.setPace({Pace::Kind::Scaled, 1});
    playback.start({PlaybackGoal::Kind::Play}, {}, {});
    EXPECT_EQ(playback.sleepBefore({}), milliseconds(1));
    playback.setMinSleep(milliseconds(300));
    EXPECT_EQ(playback.sleepBefore({}), milliseconds(300));
    std::this_thread::sleep_for(milliseconds(50));
    playback.fallBehind(Instant(milliseconds(10)));
    EXPECT_GE(playback.limit(), Instant(milliseconds(50))) << "the rest of the sleep is still due";
}

} // namespace
} // namespace lightcone::session
