#pragma once

#include "views/pages/lesson/lesson_card.h"
#include "views/panels/library/library_view.h"
#include "views/window/lesson/scenario_translation.h"

#include <string>
#include <vector>

namespace lightcone::window {

/// What the library and the scenario's text say about a lesson. Its number and the next lesson
/// follow the path with the id `followed` if that lists it. Otherwise they follow the lesson's own
/// path, which is then the followed one.
pages::lesson::LessonCard lessonCard(const std::vector<panels::library::LessonGroup>& shelves,
                                     const QString& path, const std::string& scenario,
                                     const ScenarioTranslation& translation, QString& followed);

} // namespace lightcone::window
