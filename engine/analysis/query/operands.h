#pragma once

#include "engine/analysis/query/expression.h"

#include <optional>
#include <string>
#include <string_view>

/// Type rules of operators: a query that could never be true is an error.
namespace lightcone::analysis::query {

/// The possible types of an expression's value.
TypeMask typesOf(const Expression&);

/// Why two sides cannot be compared, for an error message; nothing if they can. `found` is the
/// start of the right side.
std::optional<std::string> comparisonTypeError(const Expression& left, const Expression& right,
                                               Operator operation, std::string_view symbol,
                                               const std::string& found);

/// The same for + and -.
std::optional<std::string> arithmeticTypeError(const Expression& left, const Expression& right,
                                               std::string_view symbol);

/// Why max, min, sum or size cannot be taken of something.
std::optional<std::string> argumentTypeError(Operator function, std::string_view name,
                                             const Expression& argument);

/// "a list": what an expression is, for an error message.
std::string describeType(const Expression&);

/// "'n1.log'", as the query writes it.
std::string quote(const Expression&);

} // namespace lightcone::analysis::query
