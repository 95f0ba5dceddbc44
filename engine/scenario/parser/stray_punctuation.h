#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario.h"

#include <string>

/// Marks that people write from habit and that become part of a word: `put x, 5` writes the key
/// `x,`. They are allowed, so they get a warning.
namespace lightcone::scenario::parser {

/// A sentence about the first such word in the requests of an act; empty if there is none.
std::string punctuationWarning(const Act&, const Plan&);

/// The same for the texts of a cluster line.
std::string punctuationWarning(const ClusterLine&);

} // namespace lightcone::scenario::parser
