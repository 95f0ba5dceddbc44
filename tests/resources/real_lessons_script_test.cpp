#include "engine/lessons/lesson_schedule.h"
#include "engine/session/library/real_lesson.h"
#include "engine/session/library/twin.h"
#include "engine/session/native/open.h"
#include "engine/trace/event_text.h"
#include "tests/resources/lessons.h"

#include <gmock/gmock.h>

/// What comes with a lesson on a real system. tests/engine/real/systems runs the lessons
/// themselves.
namespace lightcone::session {
namespace {

std::vector<std::string> realLessonNames()
{
    auto names = scenarioNames();
    std::erase_if(names, std::not_fn(isOfRealSystem));
    return names;
}

class RealLessonFiles : public testing::TestWithParam<std::string>
{
protected:
    const std::filesystem::path file = scenarioFolder() / (GetParam() + ".scenario");
    const RealSystemLesson lesson = realLessonAt(file).value();
};

INSTANTIATE_TEST_SUITE_P(Shipped, RealLessonFiles, testing::ValuesIn(realLessonNames()),
                         [](const auto& each) { return testName(each.param); });

TEST_P(RealLessonFiles, HaveASmallRecordingOfThisText)
{
    EXPECT_EQ(performScenario(GetParam()).trace->about().scenario, lesson.scenario.text)
        << "record it again: lightcone-cli run --allow-program " << file << " --record "
        << lesson.recording;
    EXPECT_LT(std::filesystem::file_size(lesson.recording), 100'000U);
}

TEST_P(RealLessonFiles, OpenWithAllTheirTextsAndQuestions)
{
    std::size_t texts = 0;
    for (const auto& line : openFile(file.string()).value()->snapshot().lineResults) {
        EXPECT_THAT(line.state,
                    testing::AnyOf(LineResult::State::Narrated, LineResult::State::Passed))
            << line.text;
        if (line.kind == LineResult::Kind::Ask) {
            EXPECT_GT(line.decidedAt, line.at) << line.text;
            EXPECT_THAT(line.choices, testing::Contains(line.correctAnswer.value_or("")));
            ++texts;
        }
        texts += line.kind == LineResult::Kind::Expect ? 0 : 1;
    }
    EXPECT_EQ(lessons::scheduleOf(performScenario(GetParam())).texts.size(), texts);
    EXPECT_GE(texts, 4U);
}

TEST_P(RealLessonFiles, HaveATwinThatPassesAndIsNoLessonOfItsOwn)
{
    const auto real = performScenario(GetParam()).trace;
    const auto twin = recordTwin(lesson.twin.string(), *real);
    ASSERT_TRUE(twin) << twin.error().text();
    const auto firstAct = [](const trace::Trace& trace) {
        EventId id(1);
        while (trace[id].kind != trace::Kind::Act || trace::textOf(trace[id]).starts_with("fire")) {
            ++id.value;
        }
        return trace[id].at;
    };
    EXPECT_EQ(firstAct(*twin->trace), firstAct(*real)) << "it keeps step with the real one";
    for (const auto& failure : twin->run->failures()) {
        ADD_FAILURE() << failure.line << ": " << failure.text;
    }
    EXPECT_EQ(std::ranges::count(loadLibrary(scenarioFolder()), lesson.twin, &LibraryEntry::file),
              0);
}

TEST(RealLessons, SayWhyTheirRecordingCannotContinue)
{
    const auto session = openFile((scenarioFolder() / "etcd/a_new_leader.scenario").string());
    EXPECT_EQ(session.value()->whyNot("heal"),
              "this trace was recorded from a real system, so it cannot be continued");
}

TEST(RealLessons, PointAtTheNodesThatTheirQueriesMet)
{
    const auto recording = performScenario("etcd/a_stale_read");
    const auto texts = recordedLessonLines(recording, scenarioNamed("etcd/a_stale_read"));
    const auto oldLeader = texts.at(1).about.nodes;
    ASSERT_EQ(oldLeader.size(), 1U);
    EXPECT_THAT(texts.at(2).about.nodes,
                testing::AllOf(testing::SizeIs(2), testing::Not(testing::Contains(oldLeader[0]))));
    EXPECT_THAT(texts.at(3).about.nodes, testing::ElementsAre(clientId(2), oldLeader[0]));
    EXPECT_EQ((*recording.trace)[texts.at(3).decidedAt].peer, oldLeader[0]);
}

} // namespace
} // namespace lightcone::session
