#pragma once

#include "engine/lessons/trial_wording.h"
#include "views/common/theme/theme.h"

namespace lightcone::lessons {

/// The figures as HTML; empty for nothing. The better one of each figure is green.
QString comparisonOf(const std::optional<course::ComparedChoices>&, const theme::Theme&);

/// A bar as HTML, filled from 0 to 1.
QString barOf(double share, picture::Ink, const theme::Theme&);

} // namespace lightcone::lessons
