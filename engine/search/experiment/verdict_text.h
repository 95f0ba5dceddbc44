#pragma once

#include "engine/search/experiment/summary_text.h"

namespace lightcone::search::experiment {

/// Sets the summary's result and method, and adds the remarks that qualify the result. The cases
/// must have been compared.
void addVerdict(const ExperimentResults&, const TextTranslator&, SummaryText&);

/// Returns true if the cases differ only in their load. No load is "better" than another.
bool variesOnlyLoad(const Experiment&);

/// Formats the experiment's bound, such as "< 50 ms"; empty if there is none.
std::string boundText(const Experiment&, const TextTranslator&);

/// Formats the confidence interval of the test's median gain; empty if there is none.
std::string leadText(const SignTest&, analysis::metrics::Unit, const TextTranslator&);

} // namespace lightcone::search::experiment
