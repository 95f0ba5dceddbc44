#pragma once

#include "engine/node/catalog.h"
#include "engine/session/library/library.h"
#include "views/panels/library/library_view.h"

#include <QString>

#include <vector>

namespace lightcone::desktop {

/// Returns the folder with the lessons and the manual.
QString resources();

/// Returns the protocols in the order of the library, followed by those without a scenario.
std::vector<const node::Protocol*> inCourseOrder(const std::vector<session::LibraryEntry>& entries);

/// Returns the learning paths, with texts in that language.
std::vector<panels::library::LessonGroup> libraryGroups(const QString& language);

} // namespace lightcone::desktop
