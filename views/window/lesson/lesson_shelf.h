#pragma once

#include "views/pages/lesson/lesson_card.h"
#include "views/panels/library/library_view.h"
#include "views/window/lesson/scenario_translation.h"

#include <string>
#include <vector>

namespace lightcone::window {

/// Builds a lesson's card from the library and the scenario's text. The lesson's number and the
/// next lesson come from the learning path with the id `followed`, if that path lists the lesson.
/// Otherwise they come from the lesson's own path, whose id is then stored in `followed`.
pages::lesson::LessonCard lessonCard(const std::vector<panels::library::LessonGroup>& shelves,
                                     const QString& path, const std::string& scenario,
                                     const ScenarioTranslation& translation, QString& followed);

} // namespace lightcone::window
