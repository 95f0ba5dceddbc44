#pragma once

#include "engine/scenario/parser/scenario.h"
#include "engine/session/runner/recording.h"
#include "engine/session/session.h"

#include <filesystem>
#include <optional>
#include <vector>

/// A real system cannot pause for the reader. So a lesson on a real system first runs to its last
/// line, and then its recording is played with the narration.
namespace lightcone::session {

/// The files that belong to the NAME.scenario of a lesson on a real system.
struct RealSystemLesson
{
    scenario::parser::Scenario scenario;
    std::filesystem::path recording; ///< recordings/NAME.lightcone: one recorded run
    std::filesystem::path twin; ///< twins/NAME.scenario: the simulated version; may be empty
};

/// Returns nullopt unless the file is a scenario for a real system, and has a recording.
std::optional<RealSystemLesson> realLessonAt(const std::filesystem::path&);

/// Returns true if the file is the simulated twin of a lesson on a real system.
bool isTwin(const std::filesystem::path&);

/// Returns the scenario of a real system's recording, or nullopt for other runs.
std::optional<scenario::parser::Scenario> realScenarioOf(const Recording&);

/// Returns the scenario's texts and questions as they occurred in the recording, with their focus
/// and the events that decide them. A question has no `userAnswer`, because the reader answers it
/// during playback.
std::vector<LineResult> recordedLessonLines(const Recording&, const scenario::parser::Scenario&);

} // namespace lightcone::session
