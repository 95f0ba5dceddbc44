#pragma once

#include "engine/lessons/puzzles/named_choices.h"
#include "engine/lessons/puzzles/puzzle_library.h"
#include "engine/lessons/puzzles/puzzle_run.h"
#include "engine/scenario/parser/stage_director.h"
#include "engine/session/runner/recording.h"

#include <gtest/gtest.h>

/// The folder resources/puzzles.
namespace lightcone::lessons {

constexpr const char* shippedPuzzleFolder = LIGHTCONE_SOURCE_DIR "/resources/puzzles";

inline std::vector<std::string> shippedPuzzleNames()
{
    std::vector<std::string> names;
    for (const auto& entry : session::loadLibrary(shippedPuzzleFolder)) {
        names.push_back(entry.file.stem().string());
    }
    return names;
}

inline std::string pathOfPuzzle(const std::string& name)
{
    return std::string(shippedPuzzleFolder) + "/" + name + ".scenario";
}

/// A puzzle's file, with its stored solution.
struct LoadedPuzzle
{
    explicit LoadedPuzzle(const std::string& name)
        : plan(session::loadPlan(pathOfPuzzle(name)).value())
    {
    }

    [[nodiscard]] const scenario::parser::Scenario& lesson() const { return plan->scenario; }
    [[nodiscard]] const scenario::parser::Task& task() const
    {
        return lesson().exercises.tasks.at(0);
    }

    /// Throws if a choice is impossible.
    [[nodiscard]] PuzzleRun runAfter(const std::vector<std::string>& choices) const
    {
        auto run = PuzzleRun::start(lesson(), task()).value();
        for (const auto& choice : choices) {
            if (!run.choose(choice)) {
                throw std::runtime_error("impossible: " + choice);
            }
        }
        return run;
    }

    scenario::parser::PlanPtr plan;
};

inline bool isSolvedRun(const PuzzleRun& run)
{
    return run.status().value().state == TaskStatus::State::Solved;
}

/// Returns true if a `draw` line of the puzzle is red.
inline bool showsHarm(const PuzzleRun& run)
{
    const auto point = run.point();
    scenario::parser::StageDirector director(point.trace);
    director.setFinished(true);
    return std::ranges::count(director.gaugesAt(point.states->at(point.event), point.now),
                              render::ColorRole::Bad, &render::Gauge::color)
        > 0;
}

} // namespace lightcone::lessons
