#include "engine/real/programs/maelstrom/shapes.h"

#include "engine/core/ascii.h"
#include "engine/describe/text.h"
#include "engine/real/programs/maelstrom/message.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::programs {

namespace json = boost::json;
using describe::Facet;
using describe::Shape;
using describe::ShapeKind;
using describe::ShapePtr;
using describe::Value;

namespace {

// These limits stay below those of the file format: 20,000 types, 10,000 parts per type, and a
// nesting depth of 64.
constexpr std::size_t maxShapes = 4000;
constexpr std::uint64_t maxParts = 1000;
constexpr unsigned deepest = 12;
constexpr std::size_t maxFields = 64;
constexpr std::size_t longestName = 60;

/// Whether a key is a field name, such as `term`, rather than data, such as `n1` or `17`.
bool isFieldName(std::string_view key)
{
    const auto isWord = [](unsigned char c) { return ascii::isAlnum(c) || c == '_'; };
    return !key.empty() && key.size() <= longestName && std::ranges::all_of(key, isWord)
        && !ascii::isDigit(key.front()) && !ascii::isDigit(key.back());
}

/// Returns the facet for a well-known field name of Maelstrom's messages.
Facet facetOf(std::string_view field)
{
    constexpr std::array details{"msg_id", "in_reply_to", "create_if_not_exists"};
    constexpr std::array contents{"value", "message", "element", "delta", "echo",
                                  "from",  "to",      "id",      "ts"};
    if (std::ranges::find(details, field) != details.end()) {
        return Facet::Detail;
    }
    if (std::ranges::find(contents, field) != contents.end()) {
        return Facet::Content;
    }
    return field == "key" ? Facet::Key : field == "term" ? Facet::Epoch : Facet::None;
}

std::string shapeKey(const Shape& shape)
{
    auto key =
        fmt::format("{}/{}/{}/{}:{}", static_cast<int>(shape.kind), static_cast<int>(shape.tone),
                    fmt::ptr(shape.of.get()), shape.name.size(), shape.name);
    for (const auto& field : shape.fields) {
        key += fmt::format("/{}:{}/{}/{}", field.name.size(), field.name,
                           static_cast<int>(field.facet), fmt::ptr(field.shape.get()));
    }
    return key;
}

bool isNumeric(const Shape& shape)
{
    return shape.kind == ShapeKind::Int || shape.kind == ShapeKind::UInt
        || shape.kind == ShapeKind::Real;
}

double realOf(const json::value& value)
{
    if (const auto* whole = value.if_int64()) {
        return static_cast<double>(*whole);
    }
    if (const auto* large = value.if_uint64()) {
        return static_cast<double>(*large);
    }
    const auto* real = value.if_double();
    return real != nullptr ? *real : 0;
}

std::string stringOf(const json::value& value)
{
    if (analysis::checkers::isWideNumber(value)) {
        return analysis::checkers::jsonText(value);
    }
    const auto* text = value.if_string();
    return text != nullptr ? std::string(text->data(), text->size()) : std::string();
}

} // namespace

ShapeInferrer::ShapeInferrer()
{
    for (const auto kind :
         {ShapeKind::Bool, ShapeKind::Int, ShapeKind::UInt, ShapeKind::Real, ShapeKind::Text}) {
        m_parts[describe::shapeOfKind(kind).get()] = 1;
    }
    m_json = std::make_shared<const Shape>(Shape{ShapeKind::Text});
    m_nothing = std::make_shared<const Shape>(Shape{ShapeKind::Record});
    m_parts[m_json.get()] = 1;
    m_parts[m_nothing.get()] = 1;
    m_null = container(ShapeKind::Optional, m_nothing);
    m_empty = container(ShapeKind::Map, m_nothing);
}

ShapePtr ShapeInferrer::intern(Shape shape)
{
    std::uint64_t parts = 1 + (shape.key ? 1 : 0) + (shape.of ? m_parts.at(shape.of.get()) : 0);
    for (const auto& field : shape.fields) {
        parts += m_parts.at(field.shape.get());
    }
    if (parts > maxParts) {
        return m_json;
    }
    auto key = shapeKey(shape);
    if (const auto known = m_known.find(key); known != m_known.end()) {
        return known->second;
    }
    if (m_known.size() >= maxShapes) {
        return m_json;
    }
    auto kept = std::make_shared<const Shape>(std::move(shape));
    m_parts[kept.get()] = parts;
    m_known.emplace(std::move(key), kept);
    return kept;
}

ShapePtr ShapeInferrer::container(ShapeKind kind, const ShapePtr& of)
{
    Shape shape{kind};
    shape.of = of;
    if (kind == ShapeKind::Map) {
        shape.key = describe::shapeOfKind(ShapeKind::Text);
    }
    return intern(std::move(shape));
}

ShapePtr ShapeInferrer::optional(const ShapePtr& shape)
{
    return shape->kind == ShapeKind::Optional ? shape : container(ShapeKind::Optional, shape);
}

ShapePtr ShapeInferrer::infer(const json::value& value)
{
    return any(value, deepest);
}

ShapePtr ShapeInferrer::any(const json::value& value, unsigned depth)
{
    switch (value.kind()) {
    case json::kind::null:
        return m_null;
    case json::kind::bool_:
        return describe::shapeOfKind(ShapeKind::Bool);
    case json::kind::int64:
        return describe::shapeOfKind(ShapeKind::Int);
    case json::kind::uint64:
        return describe::shapeOfKind(ShapeKind::UInt);
    case json::kind::double_:
        return describe::shapeOfKind(ShapeKind::Real);
    case json::kind::string:
        return describe::shapeOfKind(ShapeKind::Text);
    case json::kind::array:
    case json::kind::object:
        break;
    }
    if (depth == 0) {
        return m_json;
    }
    if (const auto* members = value.if_object()) {
        return object(*members, depth - 1);
    }
    auto element = m_nothing;
    for (const auto& each : value.get_array()) {
        element = join(element, any(each, depth - 1));
        if (element == m_json) {
            break;
        }
    }
    return container(ShapeKind::List, element);
}

ShapePtr ShapeInferrer::object(const json::object& members, unsigned depth)
{
    if (members.empty()) {
        return m_empty;
    }
    const auto names = [](const auto& member) { return isFieldName(member.key()); };
    if (members.size() <= maxFields && std::ranges::all_of(members, names)) {
        Shape shape{ShapeKind::Record};
        for (const auto& member : members) {
            shape.fields.push_back({std::string(member.key()), any(member.value(), depth)});
        }
        return intern(std::move(shape));
    }
    auto element = m_nothing;
    for (const auto& member : members) {
        element = join(element, any(member.value(), depth));
    }
    return container(ShapeKind::Map, element);
}

ShapePtr ShapeInferrer::record(std::string_view name, const json::object& members)
{
    Shape shape{ShapeKind::Record, std::string(name)};
    shape.tone = name == "error" ? describe::Tone::Bad : describe::Tone::Neutral;
    for (const auto& member : members) {
        const std::string_view key = member.key();
        if (key.size() > longestName || shape.fields.size() == maxFields) {
            return opaqueRecord(name);
        }
        if (key != "type") {
            shape.fields.push_back({std::string(key), infer(member.value()), facetOf(key)});
        }
    }
    auto kept = intern(std::move(shape));
    return kept == m_json ? opaqueRecord(name) : kept;
}

ShapePtr ShapeInferrer::opaqueRecord(std::string_view name)
{
    Shape shape{ShapeKind::Record, std::string(name)};
    shape.fields.push_back({"json", m_json});
    auto key = shapeKey(shape);
    auto& known = m_known[key];
    if (!known) {
        known = std::make_shared<const Shape>(std::move(shape));
        m_parts[known.get()] = 2;
    }
    return known;
}

ShapePtr ShapeInferrer::join(const ShapePtr& one, const ShapePtr& other)
{
    if (one == other || other == m_nothing) {
        return one;
    }
    if (one == m_nothing) {
        return other;
    }
    const auto kind = one->kind;
    if (kind == ShapeKind::Optional || other->kind == ShapeKind::Optional) {
        const auto held = [](const ShapePtr& shape) {
            return shape->kind == ShapeKind::Optional ? shape->of : shape;
        };
        return optional(join(held(one), held(other)));
    }
    if (isNumeric(*one) && isNumeric(*other)) {
        return describe::shapeOfKind(ShapeKind::Real);
    }
    if (kind == other->kind && (kind == ShapeKind::List || kind == ShapeKind::Map)) {
        return container(kind, join(one->of, other->of));
    }
    if (kind == ShapeKind::Record && other->kind == kind) {
        return joinRecords(*one, *other);
    }
    if (kind == ShapeKind::Record && other == m_empty) {
        return joinRecords(*one, Shape{ShapeKind::Record});
    }
    if (one == m_empty && other->kind == ShapeKind::Record) {
        return joinRecords(*other, Shape{ShapeKind::Record});
    }
    return m_json;
}

/// Merges two record shapes. A field that only one of them has becomes optional.
ShapePtr ShapeInferrer::joinRecords(const Shape& one, const Shape& other)
{
    Shape joined{ShapeKind::Record, one.name, one.tone};
    for (const auto& field : one.fields) {
        const auto index = other.fieldIndex(field.name);
        joined.fields.push_back(
            {field.name,
             index ? join(field.shape, other.fields[*index].shape) : optional(field.shape),
             field.facet});
    }
    for (const auto& field : other.fields) {
        if (!one.fieldIndex(field.name)) {
            joined.fields.push_back({field.name, optional(field.shape), field.facet});
        }
    }
    return intern(std::move(joined));
}

Value ShapeInferrer::value(const json::object& members, const ShapePtr& shape) const
{
    Value::List fields;
    fields.reserve(shape->fields.size());
    for (const auto& field : shape->fields) {
        const auto* member = members.if_contains(field.name);
        if (member != nullptr) {
            fields.push_back(value(*member, field.shape));
        } else if (field.shape == m_json) {
            fields.push_back(Value::text(m_json, analysis::checkers::jsonText(members)));
        } else {
            fields.push_back(describe::zero(field.shape));
        }
    }
    return Value::list(shape, std::move(fields));
}

Value ShapeInferrer::value(const json::value& from, const ShapePtr& shape) const
{
    if (shape == m_json) {
        return Value::text(shape, analysis::checkers::jsonText(from));
    }
    Value::List children;
    switch (shape->kind) {
    case ShapeKind::Optional:
        return from.is_null() ? Value::none(shape) : Value::some(shape, value(from, shape->of));
    case ShapeKind::Bool:
        return Value::boolean(shape, from.is_bool() && from.get_bool());
    case ShapeKind::Int:
        return Value::integer(shape, from.is_int64() ? from.get_int64() : 0);
    case ShapeKind::UInt:
        return Value::unsignedInteger(shape, from.is_uint64() ? from.get_uint64() : 0);
    case ShapeKind::Real:
        return Value::real(shape, realOf(from));
    case ShapeKind::Text:
        return Value::text(shape, stringOf(from));
    case ShapeKind::List:
        if (const auto* elements = from.if_array()) {
            for (const auto& each : *elements) {
                children.push_back(value(each, shape->of));
            }
        }
        return Value::list(shape, std::move(children));
    case ShapeKind::Map:
        if (const auto* members = from.if_object()) {
            for (const auto& member : *members) {
                children.push_back(Value::text(shape->key, std::string(member.key())));
                children.push_back(value(member.value(), shape->of));
            }
        }
        return Value::list(shape, std::move(children));
    default:
        break;
    }
    const auto* members = from.if_object();
    return members != nullptr ? value(*members, shape) : describe::zero(shape);
}

} // namespace lightcone::real::programs
