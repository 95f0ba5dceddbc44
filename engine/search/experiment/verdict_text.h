#pragma once

#include "engine/search/experiment/summary_text.h"

namespace lightcone::search::experiment {

/// Sets the summary's result and method, and adds the remarks that qualify the result. The cases
/// must have been compared.
void addVerdict(const ExperimentResults&, const TextTranslator&, SummaryText&);

/// Returns true if the cases differ only in their load. No load is "better" than another.
bool variesOnlyLoad(const Experiment&);

} // namespace lightcone::search::experiment
