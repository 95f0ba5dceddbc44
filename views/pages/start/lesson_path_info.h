#pragma once

#include <QStringList>

#include <algorithm>
#include <span>
#include <vector>

namespace lightcone::pages::start {

struct LessonInfo
{
    QString title;
    QString question; ///< what it asks, in one sentence
    QString file;
    int minutes = 0; ///< zero: not known
    bool finished = false;
    bool core = false; ///< one of the few that its path teaches first; the others go deeper
    QStringList topics{};
    QString englishTitle{};
    QString summary{};
    bool borrowed = false; ///< it belongs to another path, which lists it too
};

/// The nodes of a cluster as a small picture shows them.
struct ClusterThumbnail
{
    bool ring = true; ///< otherwise in columns, from left to right
    std::vector<int> columns{5}; ///< the nodes of each column; a ring has one
};

/// The lessons of a protocol or of a subject, in the order in which they build on each other.
struct LessonPathInfo
{
    QString title;
    QString summary;
    std::vector<LessonInfo> lessons;
    ClusterThumbnail cluster{};
    bool holdsChallenges = false; ///< its lessons are tasks for a person's own program
    QString id{}; ///< the same in all languages
    bool holdsExperiments = false; ///< its lessons are questions, in any order

    /// The first lesson that the person has not finished; the number of lessons if there is none.
    [[nodiscard]] int nextLessonIndex() const
    {
        const auto found = std::ranges::find(lessons, false, &LessonInfo::finished);
        return static_cast<int>(found - lessons.begin());
    }

    /// The lessons that the path teaches first: all, if none is marked.
    [[nodiscard]] std::span<const LessonInfo> coreLessons() const
    {
        const auto deeper = std::ranges::find(lessons, false, &LessonInfo::core);
        return {lessons.begin(), deeper == lessons.begin() ? lessons.end() : deeper};
    }

    /// Of the core lessons.
    [[nodiscard]] int finishedCount() const
    {
        return static_cast<int>(std::ranges::count(coreLessons(), true, &LessonInfo::finished));
    }

    /// Of the core lessons.
    [[nodiscard]] int minutes() const
    {
        int sum = 0;
        for (const auto& lesson : coreLessons()) {
            sum += lesson.minutes;
        }
        return sum;
    }
};

} // namespace lightcone::pages::start
