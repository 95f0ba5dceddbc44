#pragma once

#include "engine/node/catalog.h"
#include "engine/session/library/library.h"
#include "views/panels/library/library_view.h"

#include <QString>

#include <vector>

namespace lightcone::desktop {

/// The folder with the lessons and the manual.
QString resources();

/// The protocols in the order of the library, then those without a scenario.
std::vector<const node::Protocol*> inCourseOrder(const std::vector<session::LibraryEntry>& entries);

/// The learning paths, with texts in that language.
std::vector<panels::library::LessonGroup> libraryGroups(const QString& language);

} // namespace lightcone::desktop
