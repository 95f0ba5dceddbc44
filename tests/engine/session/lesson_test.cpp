#include "engine/lessons/lesson_schedule.h"
#include "engine/trace/hash.h"
#include "tests/engine/session/ring_plan.h"
#include "tests/engine/session/watched.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

/// Texts that point at something, and questions that an event decides.
namespace lightcone::session {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using Texts = std::vector<std::string>;

constexpr NodeId n1(1);
constexpr NodeId n2(2);
constexpr NodeId n3(3);

const std::string question = "ask \"Who crashes?\" choices n1 | n2 answer n2 ";

Performed ran(const std::string& lines)
{
    return performed(ringPlan("cluster ring seed=3\n" + lines));
}

Texts questionFailures(const std::string& lines)
{
    Texts all;
    for (const auto& failure : ran(lines).run->failures()) {
        all.push_back(std::to_string(failure.line) + ": " + failure.text);
    }
    return all;
}

const trace::Event& eventOf(const Performed& done, EventId id)
{
    return (*done.trace)[id];
}

TEST(Question, IsDecidedByTheFirstEventAfterIt)
{
    const auto done = ran("run 20ms\ncrash n1\n" + question
                          + "when kind == crash within 1s\nrun 5ms\ncrash n2\ncrash n3\n");
    EXPECT_TRUE(done.run->failures().empty()) << done.run->failures().front().text;
    const auto& line = done.run->lines()[2];
    EXPECT_EQ(line.status, scenario::interpreter::LineState::Status::Passed);
    EXPECT_EQ(eventOf(done, line.decidedAt).kind, trace::Kind::Crash);
    EXPECT_EQ(eventOf(done, line.decidedAt).node, n2) << "not the crash before the question";
    EXPECT_EQ(eventOf(done, line.at).kind, trace::Kind::Ask);
    const auto& verdict = eventOf(done, line.verdictAt);
    EXPECT_EQ(verdict.kind, trace::Kind::Expect);
    EXPECT_EQ(verdict.detail, 1);
    EXPECT_EQ(verdict.cause, line.decidedAt);
    EXPECT_EQ(verdict.at, eventOf(done, line.decidedAt).at);
}

TEST(Question, CanBeDecidedByTheStatesAfterAStepOrAnAct)
{
    const auto step = ran(question + "when n2.round >= 1\nrun 20ms\n");
    const auto decided = step.run->lines()[0].decidedAt;
    ASSERT_TRUE(decided);
    EXPECT_TRUE(trace::isStep(eventOf(step, decided)));
    EXPECT_EQ(eventOf(step, decided).node, n2);
    const auto act = ran(question + "when n2.crashed\nrun 5ms\ncrash n2\nrun 5ms\n");
    const auto& crash = eventOf(act, act.run->lines()[0].decidedAt);
    EXPECT_EQ(crash.kind, trace::Kind::Crash);
    EXPECT_EQ(crash.node, n2);
}

TEST(Question, TheRunWaitsForTheEventAfterItsLastLine)
{
    const auto done = ran(question + "when n2.round >= 4\n");
    EXPECT_TRUE(done.run->failures().empty());
    EXPECT_EQ(done.run->lines()[0].status, scenario::interpreter::LineState::Status::Passed);
}

TEST(Question, FailsWithoutADecidingEvent)
{
    EXPECT_EQ(
        questionFailures(question + "when n2.crashed within 50ms\nrun 1s\n"),
        Texts{"2: nothing decides the question \"Who crashes?\": 'n2.crashed' was not true in "
              "time at 50 ms"});
    EXPECT_EQ(questionFailures(question + "when n2.crashed\nrun 50ms\nstop\n"),
              Texts{"2: nothing decides the question \"Who crashes?\": 'n2.crashed' was not true "
                    "when the run stopped at 50 ms"});
    EXPECT_EQ(questionFailures("run 5ms\ncrash n2\n" + question + "when n2.crashed\n"),
              Texts{"4: nothing decides the question \"Who crashes?\": 'n2.crashed' holds already "
                    "when the question is asked, at 5 ms"});
}

TEST(Question, WithoutWhenIsNeverJudged)
{
    const auto done = ran(question + "\nrun 5ms\n");
    EXPECT_TRUE(done.run->failures().empty());
    EXPECT_EQ(done.run->lines()[0].status, scenario::interpreter::LineState::Status::Done);
    EXPECT_FALSE(done.run->lines()[0].verdictAt);
}

TEST(Question, AFailedRunForgetsOpenQuestions)
{
    const auto failures = questionFailures(question + "when n2.crashed\nrestart n1\ncrash n2\n");
    ASSERT_EQ(failures.size(), 1U) << "what follows a failed line is not done";
    EXPECT_TRUE(failures[0].starts_with("3: cannot restart n1")) << failures[0];
}

TEST(Question, ErrorsOfItsQueryHaveAPlace)
{
    const auto plan = tryPlan("cluster ring\n" + question + "\n  when n2.rond > 1");
    ASSERT_FALSE(plan);
    EXPECT_EQ(plan.error().line, 3U);
    EXPECT_EQ(plan.error().column, 11U) << plan.error().text();
}

scenario::pacing::Focus aboutOf(const std::string& about, const std::string& before = "run 20ms\n")
{
    const auto done = ran(before + "say \"Look.\" about " + about + "\n");
    EXPECT_TRUE(done.run->failures().empty());
    return *done.run->lines().back().about;
}

TEST(About, NamesNodesAndLinks)
{
    EXPECT_EQ(aboutOf("n2"), (scenario::pacing::Focus{{n2}, {}, {}}));
    EXPECT_EQ(aboutOf("n3 n1 n3 c1"), (scenario::pacing::Focus{{n3, n1, clientId(1)}, {}, {}}));
    EXPECT_EQ(aboutOf("n2 -> n3 n1"), (scenario::pacing::Focus{{n1}, {{n2, n3}}, {}}));
    EXPECT_EQ(aboutOf("n2", "run 5ms\ncrash n2\n"), (scenario::pacing::Focus{{n2}, {}, {}}))
        << "also a crashed node";
}

TEST(About, SelectsAllNodesThatFit)
{
    EXPECT_EQ(aboutOf("(up)", "run 5ms\ncrash n2\n").nodes, (std::vector{n1, n3}));
    EXPECT_TRUE(aboutOf("(round > 99)").empty());
}

TEST(About, SelectsTheNewestEventsSinceTheLastText)
{
    const auto done = ran("run 1s\nsay \"Before.\"\nuntil kind == send and msg is Token\n"
                          "say \"Look.\" about (kind == send and msg is Token)\n"
                          "say \"And?\" about (kind == send and msg is Token)\n");
    const auto& line = done.run->lines()[3];
    ASSERT_EQ(line.about->messages.size(), 1U) << "the earlier ones have arrived before the text";
    EXPECT_EQ(eventOf(done, line.about->messages[0]).kind, trace::Kind::Send);
    EXPECT_TRUE(done.run->lines()[4].about->empty()) << "nothing happened since then";
    EXPECT_FALSE(done.run->lines()[1].about);
    const auto many = aboutOf("(kind == send)", "run 2s\n");
    EXPECT_LE(many.messages.size() + many.links.size(), scenario::pacing::maxFocusEvents);
    EXPECT_FALSE(many.empty());
}

TEST(About, UnknownNamesAreErrors)
{
    const auto error = [](const std::string& about) {
        const auto plan = tryPlan("cluster ring\nsay \"Look.\" about " + about);
        return plan ? "fine" : plan.error().text();
    };
    EXPECT_EQ(error("n9"), "test.scenario:2:19: unknown node 'n9': did you mean 'n1'?");
    EXPECT_EQ(error("n1 -> n9"), "test.scenario:2:25: unknown node 'n9': did you mean 'n1'?");
    EXPECT_TRUE(error("(kind == snd)").starts_with("test.scenario:2:28: "))
        << error("(kind == snd)");
    EXPECT_TRUE(error("(up and rond > 2)").starts_with("test.scenario:2:34: "))
        << error("(up and rond > 2)");
}

const std::string lessonText = R"(# A lesson
cluster ring seed=5
say "The token begins." about n1
until n2.round >= 1
ask "Where does it go?" about n2 choices n1 | n3 answer n3
  when n3.round >= 2 within 1s because "The ring has one direction."
say "It goes on."
run 200ms
say "That was it."
)";

const LineResult& resultOf(const Snapshot& snapshot, std::size_t line)
{
    return *std::ranges::find(snapshot.lineResults, line, &LineResult::line);
}

/// Continues the lesson and waits for the next stop.
Snapshot narrationOn(Watched& watched)
{
    watched.session->runToNextText();
    return watched.rest();
}

TEST(LessonSchedule, StopsAtEachTextQuestionAndVerdict)
{
    Watched watched(lessonText);
    auto snapshot = narrationOn(watched);
    EXPECT_EQ(resultOf(snapshot, 3).at, EventId(snapshot.branch().events));
    EXPECT_EQ(resultOf(snapshot, 3).about.nodes, std::vector{n1});
    EXPECT_EQ(resultOf(snapshot, 5).state, LineResult::State::NotReached);

    snapshot = narrationOn(watched);
    ASSERT_TRUE(snapshot.question);
    auto asked = resultOf(snapshot, 5);
    EXPECT_EQ(asked.state, LineResult::State::Waiting);
    EXPECT_EQ(asked.choices, (Texts{"n1", "n3"}));
    EXPECT_EQ(asked.correctAnswer, "n3");
    EXPECT_EQ(asked.because, "The ring has one direction.");
    EXPECT_TRUE(asked.isDecidedByEvent);
    EXPECT_EQ(asked.about.nodes, std::vector{n2});
    EXPECT_EQ(asked.hiddenFields, Texts{"round"});
    EXPECT_EQ(asked.userAnswer, std::nullopt);
    EXPECT_EQ(narrationOn(watched).problem, "Answer the question first");

    watched.session->answer("n1");
    snapshot = watched.rest();
    EXPECT_FALSE(snapshot.question);
    EXPECT_EQ(resultOf(snapshot, 5).state, LineResult::State::Waiting) << "for its event";
    EXPECT_EQ(resultOf(snapshot, 5).userAnswer, "n1");

    snapshot = narrationOn(watched);
    EXPECT_TRUE(resultOf(snapshot, 7).at) << "the next text comes before the event";
    EXPECT_FALSE(resultOf(snapshot, 5).decidedAt);
    snapshot = narrationOn(watched);
    asked = resultOf(snapshot, 5);
    EXPECT_EQ(asked.state, LineResult::State::Failed);
    EXPECT_TRUE(asked.decidedAt);
    EXPECT_LT(asked.decidedAt.value, snapshot.branch().events) << "the verdict is recorded";
    EXPECT_FALSE(resultOf(snapshot, 9).at);

    snapshot = narrationOn(watched);
    EXPECT_TRUE(resultOf(snapshot, 9).at);
    snapshot = narrationOn(watched);
    EXPECT_EQ(snapshot.status.kind, Status::Kind::Over);
    const auto events = snapshot.branch().events;
    EXPECT_EQ(narrationOn(watched).branch().events, events) << "there is nothing more to tell";
    watched.session->runFor(seconds(1));
    EXPECT_GT(watched.rest().branch().events, events) << "but the run can go on";
}

TEST(LessonSchedule, AnswersBelongToTheirBranch)
{
    Watched watched(lessonText);
    narrationOn(watched);
    const auto first = watched.session->snapshot().branch().events;
    const auto main = narrationOn(watched).current;
    const auto atQuestion = watched.session->snapshot().branch().events;
    watched.session->answer("n3");
    narrationOn(watched);
    EXPECT_EQ(resultOf(narrationOn(watched), 5).state, LineResult::State::Passed);

    watched.session->fork(EventId(first), "before");
    EXPECT_EQ(resultOf(watched.rest(), 5).userAnswer, std::nullopt);
    EXPECT_TRUE(narrationOn(watched).question) << "it is asked again";
    watched.session->answer("n1");
    EXPECT_EQ(resultOf(watched.rest(), 5).userAnswer, "n1");
    watched.session->switchTo(main);
    EXPECT_EQ(resultOf(watched.rest(), 5).userAnswer, "n3");

    watched.session->fork(EventId(atQuestion), "after");
    const auto snapshot = watched.rest();
    EXPECT_FALSE(snapshot.question) << "it was answered there";
    EXPECT_EQ(resultOf(snapshot, 5).userAnswer, "n3");
}

TEST(LessonSchedule, UndoKeepsAQuestionAndItsAnswer)
{
    Watched watched(lessonText);
    narrationOn(watched);
    ASSERT_TRUE(narrationOn(watched).question);
    ASSERT_TRUE(watched.act("cut n1 n2"));
    EXPECT_TRUE(watched.rest().question);
    watched.session->undo();
    EXPECT_TRUE(watched.rest().question) << "it still waits";
    watched.session->answer("n3");
    ASSERT_TRUE(watched.act("cut n1 n2"));
    watched.rest();
    watched.session->undo();
    const auto snapshot = watched.rest();
    EXPECT_FALSE(snapshot.question);
    EXPECT_EQ(resultOf(snapshot, 5).userAnswer, "n3");
    watched.session->redo();
    EXPECT_EQ(resultOf(watched.rest(), 5).userAnswer, "n3");
}

TEST(LessonSchedule, DoesNotChangeTheRun)
{
    const auto expected = performed(ringPlan(lessonText));
    Watched watched(lessonText);
    for (int i = 0; i < 10 && watched.session->snapshot().status.kind != Status::Kind::Over; ++i) {
        if (narrationOn(watched).question) {
            watched.session->answer("n1");
        }
    }
    const auto reported = watched.rest();
    EXPECT_EQ(traceHash(*reported.branch().trace), traceHash(*expected.trace));
    const auto scenario = watched.session->toScenarioText();
    ASSERT_TRUE(scenario) << scenario.error().text();
    EXPECT_EQ(traceHash(*performed(ringPlan(*scenario)).trace), traceHash(*expected.trace));
}

TEST(LessonSchedule, SavesALessonInTheMiddle)
{
    Watched watched(lessonText);
    narrationOn(watched);
    narrationOn(watched);
    ASSERT_TRUE(watched.act("crash n3"));
    watched.session->answer("n1");
    narrationOn(watched);
    const auto reported = watched.rest();
    const auto scenario = watched.session->toScenarioText();
    ASSERT_TRUE(scenario);
    const auto replayed = performed(ringPlan(*scenario));
    EXPECT_EQ(traceHash(*replayed.trace), traceHash(*reported.branch().trace)) << *scenario;
    EXPECT_TRUE(replayed.run->failures().empty()) << "the question is still open";
}

Recording recordingOf(const std::string& text)
{
    return recordScenario(ringPlan(text)).value();
}

TEST(LessonSchedule, GivesEachTextItsReadingTime)
{
    const auto schedule = lessons::scheduleOf(recordingOf(lessonText));
    ASSERT_EQ(schedule.texts.size(), 5U);
    EXPECT_EQ(schedule.texts[0].text, "The token begins.");
    EXPECT_EQ(schedule.texts[0].displayTime, milliseconds(1900));
    EXPECT_EQ(schedule.texts[1].kind, lessons::ScheduledText::Kind::Question);
    EXPECT_EQ(schedule.texts[1].displayTime, milliseconds(1000 + 6 * 300)) << "with its choices";
    EXPECT_EQ(schedule.texts[2].text, "It goes on.");
    EXPECT_EQ(schedule.texts[3].kind, lessons::ScheduledText::Kind::Verdict);
    EXPECT_EQ(schedule.texts[3].text, "The ring has one direction.");
    EXPECT_EQ(schedule.texts[3].displayTime, milliseconds(1000 + 6 * 300)) << "with the answer";
    for (std::size_t i = 1; i < schedule.texts.size(); ++i) {
        EXPECT_GE(schedule.texts[i].appearsAfter,
                  schedule.texts[i - 1].appearsAfter + schedule.texts[i - 1].displayTime);
    }
    EXPECT_LE(schedule.longestWait, seconds(3));
    EXPECT_LT(schedule.length, seconds(60));
}

TEST(LessonSchedule, IsTranslated)
{
    const auto narration =
        scenario::parser::ScenarioTranslation::parse("It goes on.\n= 它继续。\n");
    ASSERT_TRUE(narration);
    const auto schedule = lessons::scheduleOf(recordingOf(lessonText), *narration);
    EXPECT_EQ(schedule.texts[2].text, "它继续。");
    EXPECT_EQ(schedule.texts[2].displayTime, milliseconds(1600));
}

} // namespace
} // namespace lightcone::session
