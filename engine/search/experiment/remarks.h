#pragma once

#include "engine/search/experiment/summary_text.h"

namespace lightcone::search::experiment {

/// Returns the notes that accompany the verdict: runs that are counted separately, warnings of
/// single runs, and what the experiment has changed or omitted.
std::vector<std::string> remarksBesideVerdict(const ExperimentResults&, const TextTranslator&);

} // namespace lightcone::search::experiment
