#pragma once

#include "engine/lessons/tasks/task_status.h"
#include "engine/session/stepping/allowed_choices.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::lessons {

/// The player's choices in an attempt at a puzzle, measured against the stored solution.
struct PuzzleProgress
{
    /// The named choices so far, or up to the goal. Their number is the score.
    std::vector<std::string> choices{};
    std::size_t shortestKnown = 0; ///< 0 if the puzzle has no stored solution
    /// How many of the first choices are those of the stored solution.
    std::size_t choicesOnSolution = 0;
    EventId lastOnSolution{}; ///< the last event before the first other choice
    /// The act that makes the solution's next choice; nullopt if the player has left the solution.
    std::optional<std::string> nextLine{};

    [[nodiscard]] bool hasLeftSolution() const { return choicesOnSolution < choices.size(); }
};

PuzzleProgress puzzleProgressOf(const std::vector<std::string>& solution,
                                const session::AllowedChoices&, const trace::Trace&, EventId last,
                                const TaskStatus&);

} // namespace lightcone::lessons
