#include "tests/support/waiting.h"
#include "tests/views/pages/lesson/played_lesson.h"

#include <QTest>

namespace lightcone::pages::lesson {
namespace {

using Phase = LessonPlayer::Phase;

TEST(LessonOutline, HasAStopPointForEachTextQuestionAndVerdict)
{
    auto asked = askLine(5, "Who leads?", EventId(7));
    asked.userAnswer = "n2";
    asked.decidedAt = EventId(12);
    LineResult expected;
    expected.at = EventId(8);
    const LessonOutline::Lines lines{sayLine(2, "One.", EventId(4)), asked, expected,
                                     sayLine(9, "Two.", EventId(10)), sayLine(11, "Three.")};
    const LessonOutline outline(lines, 20);
    const std::vector<StopPoint> stops{{StopPoint::Kind::Text, 0, EventId(4)},
                                       {StopPoint::Kind::Question, 1, EventId(7)},
                                       {StopPoint::Kind::Text, 3, EventId(10)},
                                       {StopPoint::Kind::Verdict, 1, EventId(12)}};
    EXPECT_EQ(outline.stops(), stops);
    EXPECT_EQ(outline.texts(), (std::vector<std::size_t>{0, 1, 3, 4}));
    EXPECT_TRUE(outline.hasMore());
    EXPECT_EQ(outline.stopIndexAt(EventId(3)), stops.size());
    EXPECT_EQ(outline.stopIndexAt(EventId(4)), 0U);
    EXPECT_EQ(outline.stopIndexAt(EventId(11)), 2U);
    EXPECT_EQ(LessonOutline(lines, 9).stops().size(), 2U) << "what is hidden is not told";
}

TEST(LessonOutline, CountsAnswersThatWereDecided)
{
    auto right = askLine(1, "a", EventId(1));
    right.userAnswer = "n1";
    right.decidedAt = EventId(2);
    auto wrong = right;
    wrong.userAnswer = "n2";
    auto open = right;
    open.decidedAt = {};
    const LessonOutline::Lines lines{right, wrong, open, sayLine(9, "b", EventId(9))};
    const auto score = lessons::scoreOf(lines, {});
    EXPECT_EQ(score.decided, 2U);
    EXPECT_EQ(score.right, 1U);
    EXPECT_EQ(score.wrong, std::vector<std::size_t>{1});
    EXPECT_EQ(lessons::scoreOf(lines, {{1, "n1"}}).right, 2U);
}

TEST(LessonOutline, SkippedTimeHasTwoDigits)
{
    EXPECT_EQ(roundedToTwoDigits(std::chrono::microseconds(162'820)),
              std::chrono::milliseconds(160));
    EXPECT_EQ(roundedToTwoDigits(std::chrono::microseconds(11'988)), std::chrono::milliseconds(12));
    EXPECT_EQ(roundedToTwoDigits(Duration(7)), Duration(7));
}

TEST(LessonOutline, TimeLeftShrinksWithEachText)
{
    const LessonOutline::Lines lines{sayLine(1, "One two three four.", EventId(1)),
                                     sayLine(2, "One two three four."), askLine(3, "Who leads?")};
    const LessonOutline outline(lines, 9);
    const lessons::Translate same = [](const std::string& text) { return text; };
    EXPECT_GT(timeLeft(outline, lines, 0, same), timeLeft(outline, lines, 1, same));
    EXPECT_GT(timeLeft(outline, lines, 1, same), timeLeft(outline, lines, 2, same));
    EXPECT_EQ(timeLeft(outline, lines, 3, same), Duration{});
}

TEST_F(LessonPlayerTest, WaitsAtEachTextUntilTheUserContinues)
{
    EXPECT_FALSE(player.isNarrating());
    player.goTo(0);
    player.startOrResume();
    EXPECT_EQ(player.phase(), Phase::Reading);
    EXPECT_EQ(player.currentLine()->text, "Three nodes wait.");
    EXPECT_EQ(cursor.event(), EventId(4));
    session->log.clear();
    settle();
    EXPECT_TRUE(session->log.empty());
    player.goForward();
    EXPECT_EQ(last(), "tell on");
    EXPECT_EQ(player.phase(), Phase::Moving);
}

TEST_F(LessonPlayerTest, EventsAppearOnlyWhenTheNarrationReachesThem)
{
    player.startOrResume();
    player.goForward();
    const auto end = reach(1, 40);
    EXPECT_EQ(player.phase(), Phase::Moving);
    EXPECT_LT(run.eventCount(), end.value);
    EXPECT_TRUE(QTest::qWaitFor([&] { return run.eventCount() > 20; }, test::longestWait.count()));
    EXPECT_EQ(cursor.event(), EventId(run.eventCount())) << "the cursor moves with the story";
    player.goForward();
    EXPECT_EQ(run.eventCount(), end.value) << "going on while the picture moves jumps to the text";
    EXPECT_EQ(player.phase(), Phase::Asking);
}

TEST_F(LessonPlayerTest, AnswerLeadsToTheEventThatDecides)
{
    player.startOrResume();
    player.goForward();
    reach(1, 5);
    skip();
    ASSERT_EQ(player.phase(), Phase::Asking);
    EXPECT_EQ(player.coveredFields(), std::vector<std::string>{"role"});
    session->log.clear();
    player.goForward();
    EXPECT_TRUE(session->log.empty()) << "a question waits for its answer";
    player.answer("n2");
    EXPECT_EQ(session->log, (std::vector<std::string>{"answer n2", "tell on"}));
    const auto decided = decide(1, "n2");
    EXPECT_TRUE(player.coveredFields().empty());
    skip();
    ASSERT_NE(player.currentStop(), nullptr);
    EXPECT_EQ(player.currentStop()->kind, StopPoint::Kind::Verdict);
    EXPECT_EQ(cursor.event(), decided);
    EXPECT_EQ(player.score().wrong, std::vector<std::size_t>{1});
}

TEST_F(LessonPlayerTest, QuestionCanBeRetriedWithoutSeeingLaterEvents)
{
    player.startOrResume();
    player.goForward();
    const auto asked = reach(1, 5);
    skip();
    player.answer("n2");
    decide(1, "n2");
    skip();
    const auto end = run.eventCount();
    player.askAgain(1);
    EXPECT_EQ(player.phase(), Phase::Asking);
    EXPECT_EQ(run.eventCount(), asked.value);
    EXPECT_EQ(player.coveredFields(), std::vector<std::string>{"role"});
    session->log.clear();
    player.answer("n1");
    EXPECT_TRUE(session->log.empty()) << "the run is known";
    skip();
    EXPECT_EQ(player.currentStop()->kind, StopPoint::Kind::Verdict);
    EXPECT_EQ(player.latestAnswer(1), "n1");
    EXPECT_EQ(player.score().right, 0U) << "the first answer counts";
    EXPECT_EQ(run.eventCount(), end);
}

TEST_F(LessonPlayerTest, BackShowsThePreviousText)
{
    player.startOrResume();
    player.goForward();
    reach(1, 5);
    skip();
    player.goBack();
    EXPECT_EQ(player.currentLine()->text, "Three nodes wait.");
    EXPECT_EQ(cursor.event(), EventId(4));
    player.goBack();
    EXPECT_EQ(player.currentLine()->text, "Three nodes wait.") << "there is nothing before it";
    player.goForward();
    EXPECT_EQ(player.phase(), Phase::Moving);
    player.goBack();
    EXPECT_EQ(player.currentLine()->text, "Three nodes wait.") << "back from the way";
}

TEST_F(LessonPlayerTest, EndsAfterTheLastText)
{
    player.startOrResume();
    player.goForward();
    reach(2, 5);
    skip();
    player.goForward();
    session->change([](auto& snapshot) { snapshot.finished = true; });
    EXPECT_TRUE(
        QTest::qWaitFor([&] { return player.phase() == Phase::Over; }, test::longestWait.count()));
    player.goBack();
    EXPECT_EQ(player.currentLine()->text, "That was all.");
}

TEST_F(LessonPlayerTest, ExploringReturnsToTheSamePosition)
{
    player.goTo(0);
    player.startOrResume();
    player.explore();
    EXPECT_FALSE(player.isNarrating());
    cursor.setEvent(EventId(12), run.now());
    player.startOrResume();
    EXPECT_EQ(player.phase(), Phase::Reading);
    EXPECT_EQ(cursor.event(), EventId(4));
}

TEST_F(LessonPlayerTest, ReturningLeavesWhatTheUserTriedOnItsBranch)
{
    player.goTo(0);
    player.startOrResume();
    player.explore();
    run.act("crash n1");
    settle();
    player.startOrResume();
    EXPECT_EQ(last(), "fork @18 lesson");
    settle();
    EXPECT_EQ(player.phase(), Phase::Reading);
    EXPECT_EQ(player.currentLine()->text, "Three nodes wait.");
}

TEST_F(LessonPlayerTest, AutomaticPaceGivesATextItsTime)
{
    player.goTo(0);
    player.startOrResume();
    EXPECT_EQ(player.readingProgress(), 0);
    player.setAutomatic(true);
    EXPECT_TRUE(
        QTest::qWaitFor([&] { return player.readingProgress() > 0; }, test::longestWait.count()));
    EXPECT_EQ(player.phase(), Phase::Reading);
    EXPECT_TRUE(QTest::qWaitFor([&] { return player.phase() == Phase::Moving; },
                                test::longestWait.count()));
}

TEST_F(LessonPlayerTest, ReducedMotionJumps)
{
    theme.setReducedMotion(true);
    player.startOrResume();
    player.goForward();
    reach(1, 40);
    EXPECT_EQ(player.phase(), Phase::Asking);
}

} // namespace
} // namespace lightcone::pages::lesson
