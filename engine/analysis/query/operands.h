#pragma once

#include "engine/analysis/query/expression.h"

#include <optional>
#include <string>
#include <string_view>

/// Type rules of operators: a query that could never be true is an error.
namespace lightcone::analysis::query {

/// Returns the possible types of an expression's value.
TypeMask typesOf(const Expression&);

/// Returns an error message if the two sides cannot be compared, and otherwise nullopt. `found` is
/// the start of the right side.
std::optional<std::string> comparisonTypeError(const Expression& left, const Expression& right,
                                               Operator operation, std::string_view symbol,
                                               const std::string& found);

/// Like comparisonTypeError(), for + and -.
std::optional<std::string> arithmeticTypeError(const Expression& left, const Expression& right,
                                               std::string_view symbol);

/// Returns an error message if max, min, sum or size cannot be applied to the argument, and
/// otherwise nullopt.
std::optional<std::string> argumentTypeError(Operator function, std::string_view name,
                                             const Expression& argument);

/// Describes an expression's type for an error message, such as "a list".
std::string describeType(const Expression&);

/// Returns the expression as written in the query, in quotes: "'n1.log'".
std::string quote(const Expression&);

} // namespace lightcone::analysis::query
