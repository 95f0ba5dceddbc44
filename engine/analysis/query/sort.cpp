#include "engine/analysis/query/sort.h"

#include "engine/analysis/query/vocabulary.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace lightcone::analysis::query {

using describe::Shape;
using describe::ShapeKind;
using describe::ShapePtr;

Sort sortOf(const ShapePtr& shape)
{
    if (!shape) {
        return Sort::Anything;
    }
    switch (shape->kind) {
    case ShapeKind::Bool:
        return Sort::Truth;
    case ShapeKind::Int:
    case ShapeKind::UInt:
    case ShapeKind::Real:
        return Sort::Number;
    case ShapeKind::Duration:
    case ShapeKind::Instant:
        return Sort::Time;
    case ShapeKind::Enum:
        return Sort::Word;
    case ShapeKind::Node:
        return Sort::Node;
    case ShapeKind::Optional:
        return sortOf(shape->of);
    default:
        return Sort::Anything;
    }
}

ShapePtr shapeAt(ShapePtr shape, std::string_view path)
{
    while (shape && !path.empty()) {
        while (shape->kind == ShapeKind::Optional) {
            shape = shape->of;
        }
        const auto dot = path.find('.');
        const auto step = path.substr(0, dot);
        if (shape->kind == ShapeKind::Record) {
            const auto index = shape->fieldIndex(step);
            const auto contents = shape->contents();
            shape = index  ? shape->fields[*index].shape
                : contents ? shape->fields[*contents].shape->of
                           : nullptr;
        } else {
            shape = shape->kind == ShapeKind::List || shape->kind == ShapeKind::Map ? shape->of
                                                                                    : nullptr;
        }
        path = dot == std::string_view::npos ? std::string_view{} : path.substr(dot + 1);
    }
    return shape;
}

namespace {

struct TypeName
{
    Types type;
    Sort sort;
    std::string_view name;
};

constexpr std::array typeNames{
    TypeName{types::truth, Sort::Truth, "a condition"},
    TypeName{types::number, Sort::Number, "a number"},
    TypeName{types::time, Sort::Time, "a time such as 20ms"},
    TypeName{types::word, Sort::Word, "a word"},
    TypeName{types::node, Sort::Node, "a node"},
    TypeName{types::text, Sort::Anything, "a string"},
    TypeName{types::list, Sort::Anything, "a list"},
    TypeName{types::map, Sort::Anything, "a map"},
    TypeName{types::record, Sort::Anything, "a record"},
    TypeName{types::number | types::time, Sort::Anything, "a number or a time"},
};

/// Splits a path into its first step and the rest.
std::pair<std::string_view, std::string_view> parted(std::string_view path)
{
    const auto dot = path.find('.');
    return {path.substr(0, dot),
            dot == std::string_view::npos ? std::string_view{} : path.substr(dot + 1)};
}

bool isIndexStep(std::string_view step)
{
    return !step.empty() && step.find_first_not_of("0123456789") == std::string_view::npos;
}

/// The names of the fields that records of a shape have, in any alternative.
void addFieldNames(const ShapePtr& shape, std::vector<std::string>& names)
{
    if (!shape) {
        return;
    }
    if (shape->kind == ShapeKind::Optional) {
        addFieldNames(shape->of, names);
    } else if (shape->kind == ShapeKind::Variant) {
        for (const auto& alternative : shape->fields) {
            addFieldNames(alternative.shape, names);
        }
    } else if (shape->kind == ShapeKind::Record) {
        for (const auto& field : shape->fields) {
            if (std::ranges::find(names, field.name) == names.end()) {
                names.push_back(field.name);
            }
        }
    }
}

/// Calls function(shape) for each shape that a path can lead to, like describe::Value::find.
template <class Function>
void forEachAt(const ShapePtr& shape, std::string_view path, const Function& function)
{
    if (!shape || path.empty()) {
        function(shape);
        return;
    }
    const auto [step, rest] = parted(path);
    switch (shape->kind) {
    case ShapeKind::Optional:
        forEachAt(shape->of, path, function);
        return;
    case ShapeKind::Variant:
        for (const auto& alternative : shape->fields) {
            forEachAt(alternative.shape, path, function);
        }
        return;
    case ShapeKind::Record:
        if (const auto index = shape->fieldIndex(step)) {
            forEachAt(shape->fields[*index].shape, rest, function);
        } else if (const auto contents = shape->contents()) {
            forEachAt(shape->fields[*contents].shape, path, function);
        }
        return;
    case ShapeKind::List:
    case ShapeKind::Set:
        if (isIndexStep(step)) {
            forEachAt(shape->of, rest, function);
        }
        return;
    case ShapeKind::Map:
        forEachAt(shape->of, rest, function);
        return;
    default:
        return;
    }
}

} // namespace

Types typesOf(const ShapePtr& shape)
{
    if (!shape) {
        return types::any;
    }
    switch (shape->kind) {
    case ShapeKind::Text:
        return types::text;
    case ShapeKind::List:
    case ShapeKind::Set:
        return types::list;
    case ShapeKind::Map:
        return types::map;
    case ShapeKind::Record:
        return shape->contents() ? types::map : types::record;
    case ShapeKind::Request:
        return types::record;
    case ShapeKind::Optional:
        return typesOf(shape->of);
    case ShapeKind::Variant: {
        Types all = 0;
        for (const auto& alternative : shape->fields) {
            all |= typesOf(alternative.shape);
        }
        return all;
    }
    default:
        return typesOf(sortOf(shape));
    }
}

Types typesAt(const ShapePtr& shape, std::string_view path)
{
    Types all = 0;
    forEachAt(shape, path, [&](const ShapePtr& found) { all |= typesOf(found); });
    return all;
}

Types typesOf(Sort sort)
{
    const auto found = std::ranges::find(typeNames, sort, &TypeName::sort);
    return sort == Sort::Anything || found == typeNames.end() ? types::any : found->type;
}

Types numbersOf(Types given)
{
    const Types own = given & (types::number | types::time);
    return (given & types::text) != 0 ? own | types::number : own;
}

std::string withNumbers(const ShapePtr& state, std::string_view path,
                        const describe::NodeNames& names)
{
    std::string numbered;
    for (std::size_t from = 0; from < path.size();) {
        const auto to = std::min(path.find('.', from), path.size());
        auto shape = shapeAt(state, path.substr(0, from == 0 ? 0 : from - 1));
        while (shape && shape->kind == ShapeKind::Optional) {
            shape = shape->of;
        }
        const auto step = path.substr(from, to - from);
        const bool byNode = shape && shape->kind == ShapeKind::Map && shape->key
            && shape->key->kind == ShapeKind::Node;
        const auto node = byNode ? names.find(step) : std::nullopt;
        numbered += from == 0 ? "" : ".";
        numbered += node ? describe::plainNames().name(*node) : std::string(step);
        from = to + 1;
    }
    return numbered;
}

WrongStep wrongStepOf(const ShapePtr& shape, std::string_view path)
{
    std::size_t end = 0;
    auto next = std::min(path.find('.'), path.size());
    while (next < path.size() && typesAt(shape, path.substr(0, next)) != 0) {
        end = next;
        next = std::min(path.find('.', end + 1), path.size());
    }
    const auto before = std::string(path.substr(0, end));
    const auto step = std::string(path.substr(end + 1, next - end - 1));
    std::vector<std::string> names;
    forEachAt(shape, before, [&](const ShapePtr& found) { addFieldNames(found, names); });
    if (names.empty()) {
        return {end + 1,
                "'" + before + "' is " + std::string(nameOf(typesAt(shape, before)))
                    + ": it has no '" + step + "'"};
    }
    return {end + 1,
            "expected " + oneOf(names, step) + " of '" + before + "', found '" + step + "'"};
}

const Shape* enumOf(const ShapePtr& shape)
{
    const auto* found = shape.get();
    while (found != nullptr && found->kind == ShapeKind::Optional) {
        found = found->of.get();
    }
    return found != nullptr && found->kind == ShapeKind::Enum ? found : nullptr;
}

std::string_view nameOf(Sort sort)
{
    return nameOf(typesOf(sort));
}

std::string_view nameOf(Types given)
{
    const auto found = std::ranges::find(typeNames, given, &TypeName::type);
    return found != typeNames.end() ? found->name : "a value";
}

} // namespace lightcone::analysis::query
