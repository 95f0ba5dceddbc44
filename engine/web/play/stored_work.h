#pragma once

#include "engine/lessons/machine.h"

#include <string>
#include <string_view>

/// The browser stores a student's session. If the current branch is an open attempt, an "attempt
/// line" before the session names the task and the choices of the controls.
namespace lightcone::web {

class PageSession;

/// Returns the scenario of a saved session's current branch, without what a user did in it.
Result<scenario::parser::Scenario> withoutActs(const std::string& session);

/// Returns the attempt line; empty unless the reader's own actions are an attempt at a task.
std::string attemptLineOf(const lessons::AttemptState&);

/// Removes the attempt line from the front of the stored text, if present, and returns it.
std::string_view takeAttemptLine(std::string_view& stored);

/// Resumes the attempt that the line names. The session must come from lessons::restartedSession()
/// with `keepsCurrent`. Returns the number of the lesson's stops.
std::size_t resumeAttempt(PageSession&, std::string_view line);

/// Returns "read" at the lesson's end, and "solved" once all its tasks are solved.
std::string progressOf(const lessons::LessonMachine&);

/// Returns a text that changes whenever the session's grades may have changed.
std::string gradingFingerprintOf(const lessons::LessonMachine&);

} // namespace lightcone::web
