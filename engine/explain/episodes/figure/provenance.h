#pragma once

#include "engine/explain/episodes/figure/figure.h"

namespace lightcone::explain::episodes {

/// What others need to repeat a run. The scenario loses its solutions and its other branches.
FigureProvenance provenanceOf(const trace::RunInfo&, const std::string& scenario,
                              const std::string& version, const render::Vocabulary&);

} // namespace lightcone::explain::episodes
