#pragma once

#include "engine/lessons/attempt_formatter.h"
#include "views/common/theme/theme.h"

namespace lightcone::pages::lesson {

/// Returns the compared metrics as HTML, or an empty string for nullopt. The better value of each
/// metric is green.
QString comparisonHtml(const std::optional<lessons::ComparedChoices>&, const common::theme::Theme&);

/// Returns a bar as HTML. `share` is the filled fraction, from 0 to 1.
QString barHtml(double share, render::ColorRole, const common::theme::Theme&);

} // namespace lightcone::pages::lesson
