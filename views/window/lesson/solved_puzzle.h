#pragma once

#include "views/pages/compare/puzzle_page.h"
#include "views/pages/lesson/lesson_player.h"
#include "views/window/window_context.h"

namespace lightcone::window {

/// Runs the choices of the player's attempt on the correct protocol. The caller adds the title and
/// whether another puzzle follows. The player must be in an attempt at a puzzle.
Result<pages::compare::SolvedPuzzle> compareAttempt(const WindowContext& shared,
                                                    const pages::lesson::LessonPlayer& player,
                                                    QWidget& window);

} // namespace lightcone::window
