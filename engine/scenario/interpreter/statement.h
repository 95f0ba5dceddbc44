#pragma once

#include "engine/core/time.h"
#include "engine/scenario/parser/plan.h"

#include <chrono>
#include <variant>

namespace lightcone::script {

/// The statement of a line if it is of that type, otherwise nullptr.
template <class T>
const T* statementOf(const scenario::PlannedLine& line)
{
    return std::get_if<T>(&line.line.statement);
}

} // namespace lightcone::script
