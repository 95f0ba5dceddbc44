#include "engine/analysis/query/operands.h"

#include "engine/analysis/query/datum.h"
#include "engine/analysis/query/static_type.h"

namespace lightcone::analysis::query {

namespace {

constexpr TypeMask countable = types::list | types::map;
constexpr TypeMask searchable = types::text | types::word | countable | types::record;

/// Values of these types are compared as text, so they can be tested for equality with any type.
constexpr TypeMask readable = types::text | countable | types::record;

bool isSettled(StaticType sort)
{
    return sort != StaticType::Anything;
}

const std::string& written(const Expression& expression)
{
    return expression.sourceText.empty() ? expression.text : expression.sourceText;
}

bool isNone(const Expression& expression)
{
    return expression.operation == Operator::Literal && expression.text == "none";
}

std::string expectedTypeMessage(TypeMask type, const Expression& left, const std::string& found)
{
    return "expected " + std::string(nameOf(type)) + " to compare " + quote(left) + " with, found "
        + found;
}

/// Returns an error message such as "'n1.log' is a list: expected a number such as size(n1.log)
/// before '<'".
std::string notANumber(const Expression& expression, std::string_view where)
{
    const bool counts = (typesOf(expression) & ~countable) == 0;
    return quote(expression) + " is " + describeType(expression) + ": expected a number"
        + (counts ? " such as size(" + written(expression) + ")" : "") + " " + std::string(where);
}

std::optional<std::string> whyNotOrdered(const Expression& left, const Expression& right,
                                         std::string_view symbol, const std::string& found)
{
    const auto mine = numericTypesOf(typesOf(left));
    const auto other = numericTypesOf(typesOf(right));
    if ((mine & other) != 0) {
        return std::nullopt;
    }
    if (mine == 0 && isSettled(left.staticType)) {
        return quote(left) + " is " + describeType(left)
            + ": it can only be compared with == or !=";
    }
    return mine == 0 ? notANumber(left, "before '" + std::string(symbol) + "'")
                     : expectedTypeMessage(mine, left, found);
}

std::optional<std::string> whyNotSearched(const Expression& whole, const Expression& part,
                                          const std::string& found)
{
    if ((typesOf(whole) & searchable) == 0) {
        return quote(whole) + " is " + describeType(whole)
            + ": '~' searches only in a string, a list or a map";
    }
    if ((typesOf(part) & ~countable) == 0) {
        return "expected a single value to search for in " + quote(whole) + ", found " + found;
    }
    return std::nullopt;
}

} // namespace

TypeMask typesOf(const Expression& expression)
{
    if (expression.operation != Operator::Literal) {
        return expression.types;
    }
    switch (expression.staticType) {
    case StaticType::Number:
        return types::number | types::time; // a number compared with a time means nanoseconds
    case StaticType::Word:
    case StaticType::Anything:
        return decimalOf(expression.text) ? types::text : types::word;
    default:
        return typesOf(expression.staticType);
    }
}

std::string describeType(const Expression& expression)
{
    return std::string(isSettled(expression.staticType) ? nameOf(expression.staticType)
                                                        : nameOf(typesOf(expression)));
}

std::string quote(const Expression& expression)
{
    return "'" + written(expression) + "'";
}

std::optional<std::string> comparisonTypeError(const Expression& left, const Expression& right,
                                               Operator operation, std::string_view symbol,
                                               const std::string& found)
{
    if (operation == Operator::Contains) {
        return whyNotSearched(left, right, found);
    }
    if (isSettled(left.staticType) && isSettled(right.staticType)
        && left.staticType != right.staticType) {
        return expectedTypeMessage(typesOf(left.staticType), left, found);
    }
    if (operation != Operator::Equal && operation != Operator::Unequal) {
        return whyNotOrdered(left, right, symbol, found);
    }
    const auto mine = typesOf(left);
    const auto other = typesOf(right);
    const bool may = (mine & other) != 0 || ((mine | other) & readable) != 0;
    return may || isNone(left) || isNone(right)
        ? std::nullopt
        : std::optional(expectedTypeMessage(mine, left, found));
}

std::optional<std::string> arithmeticTypeError(const Expression& left, const Expression& right,
                                               std::string_view symbol)
{
    const auto mine = numericTypesOf(typesOf(left));
    const auto other = numericTypesOf(typesOf(right));
    if ((mine & other) != 0) {
        return std::nullopt;
    }
    const auto sides = "expected numbers on both sides of '" + std::string(symbol) + "'";
    return mine == 0 || other == 0 ? sides : sides + ", or times on both";
}

std::optional<std::string> argumentTypeError(Operator function, std::string_view name,
                                             const Expression& argument)
{
    const auto given = typesOf(argument);
    if (function == Operator::Size) {
        return (given & (countable | types::text | types::word)) != 0
            ? std::nullopt
            : std::optional(quote(argument) + " is " + describeType(argument)
                            + ": size() expects a list, a map or a string");
    }
    if (numericTypesOf(given) != 0) {
        return std::nullopt;
    }
    return function == Operator::Sum
        ? "expected a number to sum, found " + quote(argument)
        : notANumber(argument, "to take the " + std::string(name) + " of");
}

} // namespace lightcone::analysis::query
