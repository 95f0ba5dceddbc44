#include "engine/lessons/puzzles/puzzle_library.h"

#include "engine/language/pairs.h"
#include "engine/scenario/parser/scenario.h"

#include <algorithm>
#include <map>

namespace lightcone::lessons {

std::vector<session::LibraryEntry> loadPuzzles(const std::filesystem::path& folder)
{
    std::multimap<std::size_t, session::LibraryEntry> byLength;
    for (auto& entry : session::loadLibrary(folder)) {
        const auto scenario = scenario::parser::parseScenario(language::readText(entry.file));
        if (!scenario) {
            continue;
        }
        const auto& tasks = scenario->exercises.tasks;
        if (const auto puzzle = std::ranges::find_if(tasks, &scenario::parser::Task::isPuzzle);
            puzzle != tasks.end()) {
            byLength.emplace(puzzle->solution.size(), std::move(entry));
        }
    }
    std::vector<session::LibraryEntry> puzzles;
    puzzles.reserve(byLength.size());
    for (auto& [length, entry] : byLength) {
        puzzles.push_back(std::move(entry));
    }
    return puzzles;
}

} // namespace lightcone::lessons
