#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/describe/facet.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace lightcone::describe {

enum class ShapeKind : std::uint8_t {
    Bool,
    Int,
    UInt,
    Real,
    Text,
    Duration,
    Instant,
    Node,
    Request,
    Enum,
    Optional,
    List,
    Set,
    Map,
    Record,
    Variant,
};

struct Shape;
using ShapePtr = std::shared_ptr<const Shape>;

/// A field of a record or an alternative of a variant.
struct FieldShape
{
    std::string name;
    ShapePtr shape;
    Facet facet = Facet::None;
};

struct EnumeratorShape
{
    std::string name;
    Tone tone = Tone::Neutral;
};

/// A run-time description of a type. Files, other builds and views need a value's shape to
/// interpret the value.
struct Shape
{
    ShapeKind kind = ShapeKind::Bool;
    std::string name{}; ///< for records and enums; empty for others
    Tone tone = Tone::Neutral; ///< for message records: constexpr Tone tone(Tag<RequestVote>)
    std::vector<FieldShape> fields{}; ///< for records; for variants, the alternatives
    std::vector<EnumeratorShape> enumerators{};
    ShapePtr of{}; ///< the element of an Optional, List or Set; the mapped type of a Map
    ShapePtr key{}; ///< for a Map

    [[nodiscard]] std::optional<std::size_t> fieldIndex(std::string_view field) const;

    /// Returns the index of the first field with the facet, or nullopt if there is none.
    [[nodiscard]] std::optional<std::size_t> fieldWith(Facet) const;

    /// Returns the index of the field that a path may skip, as "store.x" skips `entries`. That
    /// field is the record's only map, not counting fields with Facet::Detail.
    [[nodiscard]] std::optional<std::size_t> contents() const;
};

/// Returns a hash of the shape's structure, names, facets and tones.
std::uint64_t fingerprint(const Shape&);

/// Encodes shapes, each once, children before parents. engine/describe/README.md describes the
/// format.
class ShapeTable
{
public:
    /// Returns the shape's number in this table. Adds the shape and its parts if necessary.
    std::uint32_t add(const ShapePtr&);

    [[nodiscard]] const std::vector<ShapePtr>& shapes() const { return m_shapes; }
    [[nodiscard]] ShapePtr at(std::uint64_t number) const;
    [[nodiscard]] Bytes encode() const;
    static Result<ShapeTable> decode(BytesView);

private:
    [[nodiscard]] std::optional<std::uint32_t> numberOf(const ShapePtr&) const;
    void keep(ShapePtr, std::uint64_t fingerprint);

    std::vector<ShapePtr> m_shapes;
    // Only for look-ups, never for iteration.
    std::unordered_map<const Shape*, std::uint32_t> m_numbers;
    std::unordered_map<std::uint64_t, std::uint32_t> m_numbersByFingerprint;
};

} // namespace lightcone::describe
