#pragma once

#include "engine/search/experiment/summary_text.h"

namespace lightcone::search::experiment {

/// What people should know besides the verdict: runs that are counted apart, the remarks of single
/// runs, and what the experiment has changed or left out.
std::vector<std::string> remarksBesideVerdict(const ExperimentResults&, const TextTranslator&);

} // namespace lightcone::search::experiment
