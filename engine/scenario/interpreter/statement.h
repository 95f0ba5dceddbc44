#pragma once

#include "engine/core/time.h"
#include "engine/scenario/parser/plan.h"

#include <algorithm>
#include <chrono>
#include <variant>

namespace lightcone::scenario::interpreter {

/// Adds without an overflow.
inline Instant laterBy(Instant from, Duration time)
{
    return from + std::min(time, Instant::max() - from);
}

/// Returns the line's statement if it has the type `T`, otherwise nullptr.
template <class T>
const T* statementOf(const parser::PlannedLine& line)
{
    return std::get_if<T>(&line.line.statement);
}

} // namespace lightcone::scenario::interpreter
