#pragma once

#include "engine/describe/shape.h"

#include <string>
#include <vector>

namespace lightcone::describe {

/// Describes the valid input for a shape, for use in error messages: "a node such as n3".
std::string expectation(const Shape&);

/// Joins the names as alternatives: "key, value or term".
std::string choice(const std::vector<std::string>& names);

} // namespace lightcone::describe
