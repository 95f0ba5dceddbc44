#pragma once

#include "engine/explain/episodes/figure/figure.h"

namespace lightcone::explain::episodes {

/// Returns what identifies a run, the most specific part first: the scenario's title, the protocol,
/// the seed and the version. Only the version is always there.
std::vector<std::string> provenancePartsOf(const trace::RunInfo&, const std::string& scenario,
                                           const std::string& version, const render::Vocabulary&);

/// Returns the information that a reader needs to reproduce a run. Solutions and other branches are
/// removed from the scenario.
DiagramSource provenanceOf(const trace::RunInfo&, const std::string& scenario,
                           const std::string& version, const render::Vocabulary&);

} // namespace lightcone::explain::episodes
