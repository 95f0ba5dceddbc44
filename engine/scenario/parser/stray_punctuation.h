#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario.h"

#include <string>

/// Punctuation that users type from habit becomes part of a word: `put x, 5` writes the key `x,`.
/// That is valid, so it only causes a warning.
namespace lightcone::scenario::parser {

/// Returns a warning about the first word with stray punctuation in an act's requests; empty if
/// there is none.
std::string punctuationWarning(const Act&, const Plan&);

/// Returns such a warning for the texts of a cluster line.
std::string punctuationWarning(const ClusterLine&);

} // namespace lightcone::scenario::parser
