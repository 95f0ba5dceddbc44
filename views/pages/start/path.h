#pragma once

#include <QStringList>

#include <algorithm>
#include <span>
#include <vector>

namespace lightcone::pages::start {

struct Lesson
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
struct Cluster
{
    bool ring = true; ///< otherwise in columns, from left to right
    std::vector<int> columns{5}; ///< the nodes of each column; a ring has one
};

/// The lessons of a protocol or of a subject, in the order in which they build on each other.
struct Path
{
    QString title;
    QString summary;
    std::vector<Lesson> lessons;
    Cluster cluster{};
    bool ofChallenges = false; ///< its lessons are tasks for a person's own program
    QString id{}; ///< the same in all languages
    bool ofExperiments = false; ///< its lessons are questions, in any order

    /// The first lesson that the person has not finished; the number of lessons if there is none.
    [[nodiscard]] int next() const
    {
        const auto found = std::ranges::find(lessons, false, &Lesson::finished);
        return static_cast<int>(found - lessons.begin());
    }

    /// The lessons that the path teaches first: all, if none is marked.
    [[nodiscard]] std::span<const Lesson> core() const
    {
        const auto deeper = std::ranges::find(lessons, false, &Lesson::core);
        return {lessons.begin(), deeper == lessons.begin() ? lessons.end() : deeper};
    }

    /// Of the core lessons.
    [[nodiscard]] int finished() const
    {
        return static_cast<int>(std::ranges::count(core(), true, &Lesson::finished));
    }

    /// Of the core lessons.
    [[nodiscard]] int minutes() const
    {
        int sum = 0;
        for (const auto& lesson : core()) {
            sum += lesson.minutes;
        }
        return sum;
    }
};

} // namespace lightcone::pages::start
