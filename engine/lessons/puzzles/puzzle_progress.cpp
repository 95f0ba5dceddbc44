#include "engine/lessons/puzzles/puzzle_progress.h"

#include "engine/lessons/puzzles/named_choices.h"

#include <algorithm>

namespace lightcone::lessons {

PuzzleProgress puzzleProgressOf(const std::vector<std::string>& solution,
                                const session::AllowedChoices& allowed, const trace::Trace& trace,
                                EventId last, const TaskStatus& status)
{
    if (status.state == TaskStatus::State::Solved) {
        last = std::min(last, status.event);
    }
    const auto known = namedChoicesOf(solution, allowed);
    PuzzleProgress progress{namedChoicesIn(trace, allowed, last), known.size()};
    const auto shared = static_cast<std::size_t>(std::ranges::mismatch(known, progress.choices).in1
                                                 - known.begin());
    progress.choicesOnSolution = shared;
    progress.lastOnSolution = progress.hasLeftSolution()
        ? EventId(allowed.choiceActsIn(trace, last)[shared].value - 1)
        : last;
    if (!progress.hasLeftSolution() && shared < known.size()) {
        progress.nextLine = lineOfNamedChoice(known[shared], trace, allowed, last);
    }
    return progress;
}

} // namespace lightcone::lessons
