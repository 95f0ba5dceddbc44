#pragma once

#include "engine/session/library/library.h"
#include "views/panels/library/library_view.h"

namespace lightcone::window {

/// A scenario of the library as the window shows it in that language ("en", "zh_CN").
panels::library::LibraryItem itemOf(const session::LibraryEntry&, const QString& language);

/// A path with the title and summary that the file courses.txt in `folder` gives it.
panels::library::LessonGroup lessonGroupOf(const session::LearningPath&, const QString& folder,
                                           const QString& language);

/// The lessons on real systems among the entries, as one path.
panels::library::LessonGroup realSystemsGroup(const std::vector<session::LibraryEntry>&,
                                              const QString& language);

} // namespace lightcone::window
