#pragma once

#include <QStringList>

#include <algorithm>
#include <span>
#include <vector>

namespace lightcone::pages::start {

struct LessonInfo
{
    QString title;
    QString question; ///< the question that the lesson answers, in one sentence
    QString file;
    int minutes = 0; ///< 0 if unknown
    bool finished = false;
    /// True for the few lessons that the path teaches first; the others are advanced.
    bool core = false;
    QStringList topics{};
    QString englishTitle{};
    QString summary{};
    bool borrowed = false; ///< true if the lesson belongs to another path, which also lists it
};

/// The arrangement of a cluster's nodes in a thumbnail.
struct ClusterThumbnail
{
    bool ring = true; ///< if false, the nodes are in columns, from left to right
    std::vector<int> columns{5}; ///< the node count of each column; one entry for a ring
};

/// The lessons of a protocol or of a subject, in the order in which they build on each other.
struct LessonPathInfo
{
    QString title;
    QString summary;
    std::vector<LessonInfo> lessons;
    ClusterThumbnail cluster{};
    bool holdsChallenges = false; ///< true if the lessons are tasks for the user's own program
    QString id{}; ///< the same in all languages
    bool holdsExperiments = false; ///< true if the lessons are experiments, in any order
    bool holdsPuzzles = false; ///< true if the lessons are puzzles, which count once solved
    bool hasCluster = false; ///< true if `id` names a protocol, of which a cluster can be run

    /// Returns the index of the first unfinished lesson, or the number of lessons if all are
    /// finished.
    [[nodiscard]] int nextLessonIndex() const
    {
        const auto found = std::ranges::find(lessons, false, &LessonInfo::finished);
        return static_cast<int>(found - lessons.begin());
    }

    /// Returns the lessons that the path teaches first, or all lessons if none is marked as core.
    [[nodiscard]] std::span<const LessonInfo> coreLessons() const
    {
        const auto deeper = std::ranges::find(lessons, false, &LessonInfo::core);
        return {lessons.begin(), deeper == lessons.begin() ? lessons.end() : deeper};
    }

    /// Returns how many core lessons are finished.
    [[nodiscard]] int finishedCount() const
    {
        return static_cast<int>(std::ranges::count(coreLessons(), true, &LessonInfo::finished));
    }

    /// Returns the total duration of the core lessons.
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
