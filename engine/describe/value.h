#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/shape.h"

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace lightcone::describe {

/// A dynamically typed value together with its shape. For a default-constructed Value, exists() is
/// false.
class Value
{
public:
    using List = std::vector<Value>;

    Value() = default;

    static Value boolean(ShapePtr, bool);
    static Value integer(ShapePtr, std::int64_t); ///< Int, Duration, Instant
    static Value unsignedInteger(ShapePtr, std::uint64_t); ///< UInt, Node, Enum (its index)
    static Value real(ShapePtr, double);
    static Value text(ShapePtr, std::string);
    static Value request(ShapePtr, RequestId);
    static Value none(ShapePtr); ///< an empty Optional
    static Value some(ShapePtr, Value); ///< a filled Optional
    static Value list(ShapePtr,
                      List); ///< List, Set; Map as key, value, key, value, …; Record in field order
    static Value alternative(ShapePtr, std::size_t index, Value);

    [[nodiscard]] bool exists() const { return m_shape != nullptr; }
    [[nodiscard]] const ShapePtr& shape() const { return m_shape; }
    [[nodiscard]] ShapeKind kind() const { return m_shape->kind; }

    [[nodiscard]] bool asBool() const;
    [[nodiscard]] std::int64_t asInt() const;
    [[nodiscard]] std::uint64_t asUInt() const;
    [[nodiscard]] double asReal() const; ///< converts any number
    [[nodiscard]] const std::string& asText() const;
    [[nodiscard]] NodeId asNode() const;
    [[nodiscard]] RequestId asRequest() const;
    [[nodiscard]] Instant asInstant() const;
    [[nodiscard]] Duration asDuration() const;

    /// Returns the name of the enumerator, the record or the variant's alternative. Returns an
    /// empty name for other kinds.
    [[nodiscard]] std::string_view name() const;

    /// Returns the elements of a List or Set, the fields of a Record, the alternating keys and
    /// values of a Map, or the content of an Optional or Variant. Empty for other kinds.
    [[nodiscard]] const List& children() const;

    [[nodiscard]] bool isNumber() const;
    [[nodiscard]] bool isEmptyOptional() const;
    [[nodiscard]] std::size_t alternativeIndex() const;

    /// Unwraps nested optionals and variants, and returns the innermost value.
    [[nodiscard]] const Value& held() const;

    /// Returns the child that one step of a path names, or nullptr if there is none. The step is a
    /// record's field, a key of the record's Shape::contents(), a map's key as text, or a list
    /// index such as "0". Looks through optionals and variants.
    [[nodiscard]] const Value* find(std::string_view step) const;

    /// Applies find() for each step between dots: "msg.term", "nextIndex.n3".
    [[nodiscard]] const Value* findPath(std::string_view path) const;

    /// Returns the record's field with the facet. Looks through optionals and variants.
    [[nodiscard]] const Value* findFacet(Facet) const;

    friend bool operator==(const Value&, const Value&);

private:
    friend void encode(const Value&, Bytes&);

    ShapePtr m_shape;
    std::variant<std::monostate, bool, std::int64_t, std::uint64_t, double, std::string, RequestId,
                 List>
        m_data;
    std::size_t m_alternative = 0;
};

/// Writes the same bytes as describe::encode() does for the typed value.
void encode(const Value&, Bytes&);

/// Decodes what encode() wrote for that shape. Any input is safe; invalid bytes give an error.
Result<Value> decodeValue(const ShapePtr&, BytesView);
Value decodeValue(const ShapePtr&, ByteReader&);

/// Returns the shared shape of a built-in kind.
ShapePtr shapeOfKind(ShapeKind);

} // namespace lightcone::describe
