#pragma once

#include "engine/search/experiment/summary_text.h"

namespace lightcone::search::experiment {

/// Returns the notes that accompany the verdict: runs that are counted separately, warnings of
/// single runs, and what the experiment has changed or omitted.
std::vector<std::string> remarksBesideVerdict(const ExperimentResults&, const TextTranslator&);

/// Returns the number of clients, or a range if the cases differ, as in a sweep of the load.
std::string clientCountText(const Experiment&, const TextTranslator&);

} // namespace lightcone::search::experiment
