#include "engine/node/parameters.h"

#include "engine/core/check.h"
#include "engine/describe/printable.h"
#include "engine/describe/shape.h"
#include "engine/describe/text.h"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <utility>

namespace lightcone::node {

namespace {

const ParameterCard* find(const Card& card, std::string_view name)
{
    const auto found = std::ranges::find(card.parameters, name, &ParameterCard::name);
    return found == card.parameters.end() ? nullptr : &*found;
}

std::string numberText(const describe::Value& value)
{
    switch (value.kind()) {
    case describe::ShapeKind::Duration:
        return value.asDuration() == std::chrono::hours(24) ? "a day" : toText(value.asDuration());
    case describe::ShapeKind::Real:
        return fmt::format("{}", value.asReal());
    default:
        return describe::toText(value);
    }
}

bool hasEnd(const RangeEnd& end)
{
    return !std::holds_alternative<std::monostate>(end);
}

/// Converts a bound of a range to the parameter's shape. Returns an empty Value if the types do not
/// match.
describe::Value valueOf(const RangeEnd& end, const describe::ShapePtr& shape,
                        const describe::Value& parameters)
{
    using describe::ShapeKind;
    using describe::Value;
    if (const auto* other = std::get_if<std::string>(&end)) {
        const auto* value = parameters.find(*other);
        return value != nullptr && value->kind() == shape->kind ? *value : Value{};
    }
    if (const auto* duration = std::get_if<Duration>(&end)) {
        return shape->kind == ShapeKind::Duration ? Value::integer(shape, duration->count())
                                                  : Value{};
    }
    const auto* whole = std::get_if<std::int64_t>(&end);
    switch (shape->kind) {
    case ShapeKind::Real:
        return Value::real(shape,
                           whole != nullptr ? static_cast<double>(*whole) : std::get<double>(end));
    case ShapeKind::Int:
        return whole != nullptr ? Value::integer(shape, *whole) : Value{};
    case ShapeKind::UInt:
        return whole != nullptr && *whole >= 0
            ? Value::unsignedInteger(shape, static_cast<std::uint64_t>(*whole))
            : Value{};
    default:
        return {};
    }
}

/// Compares two numbers of the same kind. Returns false if either is NaN.
bool isLessOrEqual(const describe::Value& low, const describe::Value& high)
{
    switch (low.kind()) {
    case describe::ShapeKind::UInt:
        return low.asUInt() <= high.asUInt();
    case describe::ShapeKind::Real:
        return low.asReal() <= high.asReal();
    default:
        return low.asInt() <= high.asInt();
    }
}

/// Formats a range as "from 1 to 99", "at least 1" or "at most 99". `textOf` formats each bound.
template <class TextOf>
std::string phraseOf(const Range& range, TextOf textOf)
{
    if (hasEnd(range.from) && hasEnd(range.to)) {
        return "from " + textOf(range.from) + " to " + textOf(range.to);
    }
    return hasEnd(range.from) ? "at least " + textOf(range.from)
        : hasEnd(range.to)    ? "at most " + textOf(range.to)
                              : std::string{};
}

} // namespace

std::string valuesText(const ParameterCard& parameter)
{
    const auto& shape = parameter.byDefault.shape();
    if (shape->kind == describe::ShapeKind::Enum) {
        std::string all;
        for (const auto& each : shape->enumerators) {
            all += (all.empty() ? "" : ", ") + each.name;
        }
        return all;
    }
    return phraseOf(parameter.range, [&](const RangeEnd& end) {
        const auto* other = std::get_if<std::string>(&end);
        return other != nullptr ? *other : numberText(valueOf(end, shape, {}));
    });
}

Result<void> checkRanges(const Card& card, const describe::Value& parameters)
{
    for (const auto& parameter : card.parameters) {
        const auto& range = parameter.range;
        const auto* value = parameters.find(parameter.name);
        if (value == nullptr || !(hasEnd(range.from) || hasEnd(range.to))) {
            continue;
        }
        const auto endOf = [&](const RangeEnd& end) {
            return valueOf(end, value->shape(), parameters);
        };
        for (const auto* end : {&range.from, &range.to}) {
            if (hasEnd(*end) && !endOf(*end).exists()) {
                return fail(fmt::format(
                    "{}: the bounds of the range must have the parameter's type", parameter.name));
            }
        }
        const bool inside = (!hasEnd(range.from) || isLessOrEqual(endOf(range.from), *value))
            && (!hasEnd(range.to) || isLessOrEqual(*value, endOf(range.to)));
        if (inside) {
            continue;
        }
        const auto expected = phraseOf(range, [&](const RangeEnd& end) {
            const auto limit = numberText(endOf(end));
            const auto* name = std::get_if<std::string>(&end);
            return name == nullptr ? limit : fmt::format("{} ({})", *name, limit);
        });
        return fail(fmt::format(
            "{}: expected {}{}, found {}", parameter.name,
            value->kind() == describe::ShapeKind::Duration ? "a duration " : "a number ",
            (expected.starts_with("from") ? "" : "of ") + expected, numberText(*value)));
    }
    return {};
}

Result<describe::Value> parseParameter(const Card& card, std::string_view name,
                                       const std::string& text)
{
    const auto* parameter = find(card, name);
    if (parameter == nullptr) {
        std::string all;
        for (const auto& each : card.parameters) {
            all += (all.empty() ? "" : ", ") + each.name;
        }
        return fail("'" + std::string(name) + "' is not a parameter of " + card.id
                    + ": expected one of " + all);
    }
    const auto& shape = parameter->byDefault.shape();
    // A string parameter is taken verbatim, because its quotes have already been removed.
    if (shape->kind == describe::ShapeKind::Text) {
        return describe::Value::text(shape, text);
    }
    auto value = describe::parse(shape, text);
    const bool isWhole =
        shape->kind == describe::ShapeKind::Int || shape->kind == describe::ShapeKind::UInt;
    if (!value && isWhole && hasEnd(parameter->range.from) && hasEnd(parameter->range.to)) {
        return fail(fmt::format("{}: expected a whole number {}, found '{}'", name,
                                valuesText(*parameter), describe::printableLine(text)));
    }
    if (!value) {
        return fail(std::string(name) + ": " + value.error().message);
    }
    return value;
}

Parameters::Parameters(const Card& card)
    : m_card(&card)
    , m_values(card.parameters.size())
{
}

Result<void> Parameters::set(std::string_view name, const std::string& text)
{
    auto value = parseParameter(*m_card, name, text);
    if (!value) {
        return value.error();
    }
    m_values[static_cast<std::size_t>(find(*m_card, name) - m_card->parameters.data())] =
        std::move(*value);
    return {};
}

describe::Value Parameters::value() const
{
    auto shape = std::make_shared<describe::Shape>();
    shape->kind = describe::ShapeKind::Record;
    shape->name = "Parameters";
    const auto& cards = m_card->parameters;
    auto values = m_values;
    for (std::size_t i = 0; i < cards.size(); ++i) {
        shape->fields.push_back({cards[i].name, cards[i].byDefault.shape()});
        if (!values[i].exists()) {
            values[i] = cards[i].byDefault;
        }
    }
    return describe::Value::list(describe::ShapePtr(std::move(shape)), std::move(values));
}

std::vector<std::pair<std::string, std::string>>
changedParameters(const Card& card, const describe::Value& parameters)
{
    std::vector<std::pair<std::string, std::string>> changed;
    for (const auto& parameter : card.parameters) {
        const auto* value = parameters.find(parameter.name);
        if (value != nullptr && *value != parameter.byDefault) {
            const bool isText = value->kind() == describe::ShapeKind::Text;
            changed.emplace_back(parameter.name,
                                 isText ? value->asText() : describe::toText(*value));
        }
    }
    return changed;
}

} // namespace lightcone::node
