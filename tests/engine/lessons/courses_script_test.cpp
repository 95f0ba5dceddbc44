#include "tests/resources/lessons.h"

#include <gtest/gtest.h>

#include <map>

/// What makes the shipped lessons a course.
namespace lightcone::session {
namespace {

class LessonPath : public testing::TestWithParam<std::string>
{
protected:
    LessonPath()
    {
        for (const auto& entry : loadLibrary(scenarioFolder())) {
            if (entry.folder == GetParam() && isLesson(entry)) {
                lessons.emplace_back(entry, loadPlan(entry.file.string()).value()->scenario);
            }
        }
    }

    std::vector<std::pair<LibraryEntry, scenario::parser::Scenario>> lessons;
};

std::vector<std::string> pathNames()
{
    std::set<std::string> names;
    for (const auto& lesson : onlySimulated(lessonNames())) {
        names.insert(lesson.substr(0, lesson.find('/')));
    }
    return {names.begin(), names.end()};
}

INSTANTIATE_TEST_SUITE_P(Shipped, LessonPath, testing::ValuesIn(pathNames()),
                         [](const auto& each) { return testName(each.param); });

TEST_P(LessonPath, BeginsWithTheProblemAndAtMostEightCoreLessons)
{
    const auto isCore = [](const auto& lesson) { return lesson.first.core; };
    EXPECT_TRUE(std::ranges::is_partitioned(lessons, isCore));
    EXPECT_GE(std::ranges::count_if(lessons, isCore), 4);
    EXPECT_LE(std::ranges::count_if(lessons, isCore), 9);
    EXPECT_EQ(lessons.at(0).second.text.find("§"), std::string::npos);
}

TEST_P(LessonPath, HasButtonsTasksAndAControl)
{
    std::size_t tasks = 0;
    std::size_t controls = 0;
    for (const auto& [entry, scenario] : lessons) {
        EXPECT_TRUE(!entry.core || !scenario.exercises.tries.empty()) << entry.file;
        for (const auto& each : scenario.exercises.tries) {
            EXPECT_TRUE(!entry.core || (!each.lines.empty() && !each.outcomeText.empty()))
                << each.text;
        }
        for (const auto& task : scenario.exercises.tasks) {
            EXPECT_FALSE(task.hint.empty() || task.solution.empty()) << task.text;
        }
        tasks += scenario.exercises.tasks.size();
        controls += scenario.exercises.controls.size();
    }
    EXPECT_GE(tasks, 3U);
    EXPECT_GE(controls, 1U);
}

TEST_P(LessonPath, HasNoPositionThatIsMostlyRight)
{
    std::map<std::ptrdiff_t, int> right;
    int questions = 0;
    for (const auto& [entry, scenario] : lessons) {
        for (const auto& line : scenario.lines) {
            const auto* ask = std::get_if<scenario::parser::Ask>(&line.statement);
            if (ask != nullptr && ask->answer) {
                ++right[std::ranges::find(ask->choices, *ask->answer) - ask->choices.begin()];
                ++questions;
            }
        }
    }
    for (const auto& [position, count] : right) {
        EXPECT_LE(2 * count, questions) << "choice " << position + 1;
    }
}

} // namespace
} // namespace lightcone::session
