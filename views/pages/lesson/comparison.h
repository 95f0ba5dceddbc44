#pragma once

#include "engine/lessons/attempt_formatter.h"
#include "views/common/theme/theme.h"

namespace lightcone::pages::lesson {

/// The figures as HTML; empty for nothing. The better one of each figure is green.
QString comparisonHtml(const std::optional<lessons::ComparedChoices>&, const common::theme::Theme&);

/// A bar as HTML, filled from 0 to 1.
QString barHtml(double share, render::ColorRole, const common::theme::Theme&);

} // namespace lightcone::pages::lesson
