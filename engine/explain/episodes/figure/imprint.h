#pragma once

#include "engine/explain/episodes/figure/figure.h"

namespace lightcone::session {

/// What others need to repeat a run. The scenario loses its solutions and its other branches.
episodes::Imprint imprintOf(const trace::About&, const std::string& scenario,
                            const std::string& version, const picture::Words&);

} // namespace lightcone::session
