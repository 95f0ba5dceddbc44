#include "engine/core/dice.h"
#include "engine/session/library/library.h"
#include "engine/session/library/real_lesson.h"
#include "engine/web/play/page_session.h"
#include "tests/engine/web/reader.h"
#include "tests/support/sample.h"
#include "tests/support/seeds.h"

namespace lightcone::web {
namespace {

std::vector<session::LibraryEntry> simulatedLessons()
{
    auto lessons = session::loadLibrary(LIGHTCONE_SOURCE_DIR "/resources/scenarios");
    std::erase_if(lessons, [](const auto& each) {
        return session::realLessonAt(each.file.string()).has_value();
    });
    return lessons;
}

ExportSource sourceOfLesson(const session::LibraryEntry& lesson)
{
    return sourceFor(session::openRecording(lesson.file.string()).value());
}

TEST(PlayedLessons, EndWhereTheirStillsDoAndShowTheirMistakes)
{
    int mistakes = 0;
    for (const auto& lesson : test::sampleOf(simulatedLessons())) {
        SCOPED_TRACE(lesson.file.string());
        const auto source = sourceOfLesson(lesson);
        Reader reader(source);
        reader.send("step 999");
        EXPECT_EQ(reader.last.at("step"), storyboardOf(source)->steps.size());
        EXPECT_THAT(reader.texts("narration"),
                    ::testing::Not(::testing::HasSubstr("no longer matches")));
        for (const auto& input : reader.inputs()) {
            if (input.starts_with("mistake ")) {
                reader.send(input);
                EXPECT_THAT(reader.texts("narration"),
                            ::testing::ContainsRegex("Violated: |The lesson expected: "));
                ++mistakes;
            }
        }
    }
    EXPECT_GE(mistakes, static_cast<int>(11 / test::sampleStride()));
}

/// Whatever a reader presses, the session that the page saves opens again as it was.
TEST(PlayedLessons, SurviveARandomReader)
{
    const auto lessons = simulatedLessons();
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(12); ++seed) {
        Dice dice(seed);
        const auto& lesson = lessons[dice.below(lessons.size())];
        Reader reader(sourceOfLesson(lesson), seed % 2 == 0 ? "390 400" : "940 800");
        std::string done = fmt::format("seed {}: {}", seed, lesson.file.string());
        for (int turn = 0; turn < 50; ++turn) {
            auto inputs = reader.inputs();
            const auto point = [&] {
                return fmt::format("{} {}", dice.below(400), dice.below(400));
            };
            inputs.insert(inputs.end(),
                          {"step 99", "step 99", "tap " + point(), "click " + point(),
                           "point " + point(), "undo", "back", "drop " + point() + " " + point(),
                           fmt::format("motion {}", turn % 2),
                           fmt::format("seek {}", dice.below(1000)), "key Space"});
            const auto input = inputs[dice.below(inputs.size())];
            done += "; " + input;
            reader.send(input);
            reader.pass(std::chrono::milliseconds(dice.below(300)));
        }
        const auto again = restoreForPage(reader.session(), lesson.protocol);
        ASSERT_TRUE(again) << done << "\n" << again.error().text();
        EXPECT_EQ(again->problem, "") << done;
    }
}

/// Answers, acts, tries, takes back and reloads at random, and remembers what the page has said.
struct RandomStudent
{
    void move(Dice& dice)
    {
        static const std::vector<std::vector<std::string>> moves{
            {"step 2", "answer 0"},
            {"step 2", "answer 1"},
            {"step 99", "askAgain 1", "answer 1"},
            {"step 99", "task 0"},
            {"step 99", "try 0"},
            {"step 99", "free"},
            {"step 99", "task 0", "act isolate n1", "skip"},
            {"act isolate leader", "skip"},
            {"act disk n2 slow=2"},
            {"choose 0 1"},
            {"choose 0 0"},
            {"solution"},
            {"skip"},
            {"seek 300"},
            {"undo"},
            {"back"},
            {"restart"}};
        if (dice.below(6) == 0) {
            reader = Reader(quiz());
            send("work " + work);
            return;
        }
        for (const auto& input : moves[dice.below(moves.size())]) {
            send(input);
        }
    }

    void send(const std::string& input)
    {
        if (reader.shownText("mode") == "asking" && input.starts_with("answer") && !wasRight) {
            wasRight = input == "answer 1";
        }
        done += "; " + input.substr(0, input.find('#'));
        reader.send(input);
        reader.send("pause");
        work = reader.last.contains("work") ? reader.shownText("work") : work;
        sawSolved = sawSolved || reader.shownText("progress") == "solved";
    }

    Reader reader{quiz()};
    std::string work; ///< in the browser's storage
    std::string done;
    std::optional<bool> wasRight;
    bool sawSolved = false;
};

TEST(PlayedLessons, KeepAnOpenAttemptOverAReload)
{
    using ::testing::HasSubstr;
    for (const auto* choice : {"pause", "choose 0 1"}) {
        RandomStudent student;
        for (const auto* input : {"step 99", "task 0", choice, "act isolate leader"}) {
            student.send(input);
        }
        for (int reload = 0; reload < 2; ++reload) {
            student.reader = Reader(quiz());
            student.reader.send("work " + student.work);
            student.send("step 5");
            EXPECT_THAT(student.reader.texts("narration"), HasSubstr("Not solved yet")) << choice;
        }
        student.send("skip");
        EXPECT_TRUE(student.sawSolved) << choice;
        student.send("undo");
        EXPECT_THAT(student.reader.texts("narration"), HasSubstr("You solved it before"));
        const auto lesson = quiz().recording.run->planPtr();
        EXPECT_EQ(lessons::grade(lesson, student.reader.session(), {})->tasks.at(0).outcome,
                  lessons::TaskGrade::Outcome::Solved);
    }
}

TEST(PlayedLessons, GiveRandomStudentsTheGradesThatTheySaw)
{
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(40); ++seed) {
        Dice dice(seed);
        RandomStudent student;
        for (int turn = 0; turn < 14; ++turn) {
            student.move(dice);
        }
        const auto saved = student.reader.session();
        student.send("step 99");
        SCOPED_TRACE(fmt::format("seed {}{}", seed, student.done));
        const auto grades = lessons::grade(quiz().recording.run->planPtr(), saved, {}).value();
        EXPECT_EQ(grades.tasks.at(0).outcome == lessons::TaskGrade::Outcome::Solved,
                  student.sawSolved);
        EXPECT_EQ(student.reader.shownText("progress") == "solved", student.sawSolved);
        EXPECT_EQ(grades.answers.at(0).isRight, student.wasRight);
        EXPECT_THAT(student.reader.texts("narration"),
                    ::testing::HasSubstr(!student.wasRight       ? "Lesson complete"
                                             : *student.wasRight ? "Every answer"
                                                                 : "0 of 1"));
    }
}

} // namespace
} // namespace lightcone::web
