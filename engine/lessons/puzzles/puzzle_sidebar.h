#pragma once

#include "engine/lessons/sidebar.h"

namespace lightcone::lessons {

/// Returns the sidebar of an attempt at a puzzle: the position, the goal, the bug, the score and
/// the hints.
std::vector<SidebarEntry> puzzleSidebarOf(const LessonMachine&, const PuzzleProgress&,
                                          const SidebarContext&);

/// Returns the sentence that says what the run's code does wrongly; empty without an injected bug.
std::string bugSentenceOf(const trace::RunInfo&, const render::Vocabulary&);

} // namespace lightcone::lessons
