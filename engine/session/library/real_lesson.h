#pragma once

#include "engine/scenario/parser/scenario.h"
#include "engine/session/runner/recording.h"
#include "engine/session/session.h"

#include <filesystem>
#include <optional>
#include <vector>

/// A lesson on a real system cannot stop for its reader. So it runs to its last line first, and
/// then its recording is told.
namespace lightcone::session {

/// What belongs to such a lesson's NAME.scenario.
struct RealSystemLesson
{
    scenario::parser::Scenario scenario;
    std::filesystem::path recording; ///< recordings/NAME.lightcone: one run of it
    std::filesystem::path twin; ///< twins/NAME.scenario: the same story, simulated; may be empty
};

/// Nothing unless the file is a scenario for a real system, and has a recording.
std::optional<RealSystemLesson> realLessonAt(const std::filesystem::path&);

/// Whether the file is the twin of a lesson.
bool isTwin(const std::filesystem::path&);

/// The scenario of a recording of a real system; nothing for other runs.
std::optional<scenario::parser::Scenario> realScenarioOf(const Recording&);

/// The scenario's texts and questions as they came in the recording, with what they are about and
/// the events that decide them. A question has an empty `given`: the reader answers it while the
/// recording is told.
std::vector<LineResult> recordedLessonLines(const Recording&, const scenario::parser::Scenario&);

} // namespace lightcone::session
