#pragma once

#include "engine/describe/value.h"

#include <string>
#include <vector>

namespace lightcone::describe {

/// One difference between two values: the most deeply nested part that differs, or an element that
/// was added or removed. For such an element, exists() is false on the missing side.
struct Change
{
    std::string path; ///< as Value::findPath takes it: "votes", "log.3", "nextIndex.n3"
    Value before;
    Value after;
};

/// Returns the differences between two values; empty if they are equal. Compares fields by name,
/// lists by position, sets by element and maps by key.
std::vector<Change> diff(const Value& before, const Value& after);

} // namespace lightcone::describe
