#pragma once

#include "engine/search/experiment/mitigations.h"

#include <set>

/// The values that the search for mitigations tries.
namespace lightcone::search::experiment {

/// Returns a count, or a time in nanoseconds; nullopt for other values.
std::optional<std::int64_t> countOrTimeOf(const std::string& value);

/// Returns true if `one` changes the same setting in the same direction as `other`, but by less.
bool isSmallerChange(const Mitigation& one, const Mitigation& other);

/// Returns a few values around the variable's baseline value, without that value.
std::set<std::string> otherValuesOf(const Variable&, const scenario::parser::Plan& cluster);

/// Returns ten times the baseline value, if that is a count or a time.
std::optional<std::string> tenfoldValueOf(const Variable&);

} // namespace lightcone::search::experiment
