#pragma once

#include "engine/session/library/library.h"
#include "views/panels/library/library_view.h"

namespace lightcone::window {

/// Converts a library entry for display in the given language ("en", "zh_CN").
panels::library::LibraryItem itemOf(const session::LibraryEntry&, const QString& language);

/// Converts a learning path, with its title and summary from courses.txt in `folder`.
panels::library::LessonGroup lessonGroupOf(const session::LearningPath&, const QString& folder,
                                           const QString& language);

/// Returns the entries that are lessons on real systems, as one learning path.
panels::library::LessonGroup realSystemsGroup(const std::vector<session::LibraryEntry>&,
                                              const QString& language);

/// Returns the puzzles among the resources in that folder, as one learning path.
panels::library::LessonGroup puzzlesGroup(const QString& resources, const QString& language);

} // namespace lightcone::window
