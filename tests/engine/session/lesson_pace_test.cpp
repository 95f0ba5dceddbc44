#include "engine/scenario/pacing/pacing.h"
#include "engine/session/playback/playback.h"
#include "tests/engine/scenario/pacing/story.h"
#include "tests/engine/session/watched.h"

#include <gtest/gtest.h>

namespace lightcone::session {
namespace {

using namespace std::chrono_literals;

/// The seconds on the wall clock that these runs take between two instants, frame by frame.
double secondsOnScreen(const std::vector<trace::TracePtr>& traces, Duration from, Duration to)
{
    constexpr auto frame = 10ms;

    int frames = 0;
    for (Instant now(from); now < Instant(to) && frames < 100'000; ++frames) {
        now = scenario::pacing::replayedUntil(traces, now, Instant(to), frame);
    }
    return frames * 0.01;
}

/// Three messages, one after another, of which the first two are of one kind.
trace::TracePtr threeMessages(Duration flight, Duration pause)
{
    scenario::pacing::Story story;
    Duration now{};
    EventId step{};
    for (const int kind : {0, 0, 1}) {
        const auto sent = story.send(now, 1, 2, static_cast<std::uint16_t>(kind), step);
        step = story.deliver(now + flight, sent);
        now += flight + pause;
    }
    return story.trace;
}

TEST(LessonPace, AMessageCanBeFollowedOnAnyNetwork)
{
    for (const Duration flight : {Duration(50us), Duration(3ms), Duration(400ms)}) {
        const auto trace = threeMessages(flight, 1s);
        const auto period = flight + 1s;
        EXPECT_NEAR(secondsOnScreen({trace}, {}, flight), 1.0, 0.05) << toText(flight);
        EXPECT_NEAR(secondsOnScreen({trace}, period, period + flight), 0.5, 0.05) << "known";
        EXPECT_NEAR(secondsOnScreen({trace}, 2 * period, 2 * period + flight), 1.0, 0.05) << "new";
    }
}

TEST(LessonPace, IdleTimePassesInAMoment)
{
    for (const Duration pause : {Duration(150ms), Duration(1h)}) {
        EXPECT_NEAR(secondsOnScreen({threeMessages(3ms, pause)}, 3ms, 3ms + pause), 0.8, 0.05);
    }
}

TEST(LessonPace, NobodyWaitsForAHeldMessage)
{
    scenario::pacing::Story story;
    story.deliver(3ms, story.send(0ms, 1, 2));
    const auto held = story.send(3ms, 2, 1, 1);
    for (int second = 1; second <= 5; ++second) {
        story.happen(std::chrono::seconds(second), trace::Kind::Timer, 1);
    }
    story.deliver(6s, held);
    EXPECT_LT(secondsOnScreen({story.trace}, 3ms, 6s), 4.0);
}

/// Two seconds of requests, each with one message. After the first second a person acts, and the
/// next message is of that kind.
trace::TracePtr requestsEvery(Duration period, std::uint16_t kindAfterAct = 0)
{
    scenario::pacing::Story story;
    for (Duration now{}; now < 2s; now += period) {
        if (now == 1s) {
            story.happen(now, trace::Kind::Act, 0);
        }
        const auto request = story.happen(now, trace::Kind::Request, 1);
        story.deliver(now + 1ms, story.send(now, 1, 2, now == 1s ? kindAfterAct : 0, request));
    }
    return story.trace;
}

TEST(LessonPace, AStreamShowsFifteenRequestsASecond)
{
    EXPECT_NEAR(secondsOnScreen({requestsEvery(5ms)}, 500ms, 1500ms), 200 / 15.0, 0.5);
    EXPECT_NEAR(secondsOnScreen({requestsEvery(25ms)}, 500ms, 1500ms), 4, 0.3) << "a quarter";
    EXPECT_NEAR(secondsOnScreen({requestsEvery(100ms)}, 1500ms, 1501ms), 0.5, 0.05) << "no stream";
}

TEST(LessonPace, ANewKindOfMessageIsFollowedWithinAStream)
{
    EXPECT_NEAR(secondsOnScreen({requestsEvery(5ms, 1)}, 1s, 1001ms), 1.0, 0.05);
    EXPECT_LT(secondsOnScreen({requestsEvery(5ms)}, 1s, 1001ms), 0.05);
}

TEST(LessonPace, OfTwoRunsTheBusyOneDecides)
{
    scenario::pacing::Story idle;
    idle.happen(1s, trace::Kind::Timer, 1);
    EXPECT_LT(secondsOnScreen({idle.trace}, {}, 3ms), 0.05);
    EXPECT_NEAR(secondsOnScreen({idle.trace, threeMessages(3ms, 1s)}, {}, 3ms), 1.0, 0.05);
}

TEST(LessonPace, ASessionPassesAnIdleHourAndMakesTheSameRun)
{
    const std::string text = "cluster ring\nrun 1ms\ncrash n1\ncrash n2\ncrash n3\nrun 3600s";
    const auto played = [&](Pace pace) {
        Watched watched(text);
        watched.session->play(pace);
        return watched
            .until([](const auto& each) { return each.status.kind == Status::Kind::Over; })
            .branch();
    };
    const auto followed = played(lessonPace);
    EXPECT_GT(followed.now, Instant(1h));
    EXPECT_EQ(followed.events, played(unbounded).events);
}

} // namespace
} // namespace lightcone::session
