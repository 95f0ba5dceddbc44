#include "engine/analysis/query/static_type.h"

#include "engine/analysis/query/vocabulary.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace lightcone::analysis::query {

using describe::Shape;
using describe::ShapeKind;
using describe::ShapePtr;

StaticType staticTypeOf(const ShapePtr& shape)
{
    if (!shape) {
        return StaticType::Anything;
    }
    switch (shape->kind) {
    case ShapeKind::Bool:
        return StaticType::Boolean;
    case ShapeKind::Int:
    case ShapeKind::UInt:
    case ShapeKind::Real:
        return StaticType::Number;
    case ShapeKind::Duration:
    case ShapeKind::Instant:
        return StaticType::Time;
    case ShapeKind::Enum:
        return StaticType::Word;
    case ShapeKind::Node:
        return StaticType::Node;
    case ShapeKind::Optional:
        return staticTypeOf(shape->of);
    default:
        return StaticType::Anything;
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
    TypeMask type;
    StaticType sort;
    std::string_view name;
};

constexpr std::array typeNames{
    TypeName{types::truth, StaticType::Boolean, "a condition"},
    TypeName{types::number, StaticType::Number, "a number"},
    TypeName{types::time, StaticType::Time, "a time such as 20ms"},
    TypeName{types::word, StaticType::Word, "a word"},
    TypeName{types::node, StaticType::Node, "a node"},
    TypeName{types::text, StaticType::Anything, "a string"},
    TypeName{types::list, StaticType::Anything, "a list"},
    TypeName{types::map, StaticType::Anything, "a map"},
    TypeName{types::record, StaticType::Anything, "a record"},
    TypeName{types::number | types::time, StaticType::Anything, "a number or a time"},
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

/// Adds the field names of a record shape, or those of all alternatives of a variant.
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

TypeMask typesOf(const ShapePtr& shape)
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
        TypeMask all = 0;
        for (const auto& alternative : shape->fields) {
            all |= typesOf(alternative.shape);
        }
        return all;
    }
    default:
        return typesOf(staticTypeOf(shape));
    }
}

TypeMask typesAt(const ShapePtr& shape, std::string_view path)
{
    TypeMask all = 0;
    forEachAt(shape, path, [&](const ShapePtr& found) { all |= typesOf(found); });
    return all;
}

TypeMask typesOf(StaticType sort)
{
    const auto found = std::ranges::find(typeNames, sort, &TypeName::sort);
    return sort == StaticType::Anything || found == typeNames.end() ? types::any : found->type;
}

TypeMask numericTypesOf(TypeMask given)
{
    const TypeMask own = given & (types::number | types::time);
    return (given & types::text) != 0 ? own | types::number : own;
}

std::string withNodeNumbers(const ShapePtr& state, std::string_view path,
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

PathError pathErrorOf(const ShapePtr& shape, std::string_view path)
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
            "expected " + alternativesText(names, step) + " of '" + before + "', found '" + step
                + "'"};
}

const Shape* enumOf(const ShapePtr& shape)
{
    const auto* found = shape.get();
    while (found != nullptr && found->kind == ShapeKind::Optional) {
        found = found->of.get();
    }
    return found != nullptr && found->kind == ShapeKind::Enum ? found : nullptr;
}

std::string_view nameOf(StaticType sort)
{
    return nameOf(typesOf(sort));
}

std::string_view nameOf(TypeMask given)
{
    const auto found = std::ranges::find(typeNames, given, &TypeName::type);
    return found != typeNames.end() ? found->name : "a value";
}

} // namespace lightcone::analysis::query
