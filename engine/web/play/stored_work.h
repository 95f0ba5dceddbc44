#pragma once

#include "engine/lessons/machine.h"

#include <string>
#include <string_view>

/// The browser keeps a student's session. If its current branch is an open attempt, a line before
/// it names the task and the choices of the controls.
namespace lightcone::web {

class PageSession;

/// Empty unless an attempt is under way that can still solve its task.
std::string attemptLineOf(const lessons::AttemptState&);

/// Takes that line from the front of what the browser kept, if it is there.
std::string_view takeAttemptLine(std::string_view& stored);

/// The session is one of lessons::restartedSession() that has kept its current branch. Returns the
/// number of the lesson's stops.
std::size_t resumeAttempt(PageSession&, std::string_view line);

/// "read" at the lesson's end, and "solved" once all its tasks are.
std::string progressOf(const lessons::LessonMachine&);

/// A text that changes whenever the session may get other grades than before.
std::string gradingFingerprintOf(const lessons::LessonMachine&);

} // namespace lightcone::web
