#include "tests/resources/lessons.h"

#include <gtest/gtest.h>

#include <fstream>
#include <set>
#include <string>

namespace lightcone::session {
namespace {

std::vector<CourseLesson> shippedCourses()
{
    std::ifstream in(scenarioFolder() / "courses.txt");
    return courseLessons(in);
}

TEST(Courses, ListEveryShippedLessonOnce)
{
    std::set<std::string> listed;
    std::set<std::string> protocols; ///< a new protocol needs no path
    for (const auto& lesson : shippedCourses()) {
        const auto name = lesson.folder + "/" + lesson.name;
        EXPECT_TRUE(lesson.folder != lesson.pathId || listed.insert(name).second)
            << name << " is listed twice";
        EXPECT_TRUE(std::filesystem::exists(scenarioFolder() / (name + ".scenario")))
            << name << " has no file";
        protocols.insert(lesson.pathId);
    }
    for (const auto& name : scenarioNames()) {
        const bool hasPath = protocols.contains(name.substr(0, name.find('/')));
        EXPECT_TRUE(!hasPath || listed.contains(name)) << "courses.txt does not list " << name;
    }
    EXPECT_GE(protocols.size(), 7U);
}

TEST(Courses, KeepTheLessonsOfAPathTogether)
{
    std::set<std::string> begun;
    std::string current;
    for (const auto& lesson : shippedCourses()) {
        if (lesson.pathId != current) {
            current = lesson.pathId;
            EXPECT_TRUE(begun.insert(current).second) << current << " begins twice";
        }
    }
    EXPECT_LE(begun.size(), folderNames().size());
}

} // namespace
} // namespace lightcone::session
