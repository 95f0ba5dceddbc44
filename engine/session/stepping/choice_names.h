#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

/// The names of choices, for the list, the Undo history, branches and the solutions of tasks.
namespace lightcone::session {

/// Returns the label of a Send or a Duplicate, also if a lesson hides that label in its pictures.
std::string labelOfMessage(const trace::Trace&, EventId message, const render::Vocabulary&);

/// Returns the label of a timer as scenarios name it: "election timer", or "disk sync" for "disk".
std::string labelOfTimer(std::string_view timer, const render::Vocabulary&);

/// Returns the name of the choice that consists of these acts: "Deliver yes from n2 to n1" for
/// "pick #21". The disk syncs that complete a choice are not named. Returns an empty text unless
/// the acts are about messages, a timer or a request.
std::string nameOfChoice(const trace::Trace&, const std::vector<std::string>& lines,
                         const render::Vocabulary&);

/// Like nameOfChoice() for one act, but also names a crash or a restart, and is never empty.
std::string nameOfPuzzleChoice(const trace::Trace&, const std::string& line,
                               const render::Vocabulary&);

/// Returns the line with which the list of choices does what a recorded act has done. For example,
/// "deliver Prepare from n1 to n3" becomes "pick #21".
std::string choiceLineOf(const trace::Trace&, EventId act);

/// Returns true if the line only finishes a disk sync.
bool finishesSync(std::string_view line);

} // namespace lightcone::session
