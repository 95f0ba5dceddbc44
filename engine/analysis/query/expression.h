#pragma once

#include "engine/core/ids.h"
#include "engine/describe/shape.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::analysis::query {

enum class Operator : std::uint8_t {
    Literal,
    EventAttribute, ///< text: kind, node, …
    /// Whether the event belongs to the request of client `node` with the sequence `number`.
    MadeFor,
    HasKey, ///< whether the event's message has the key `text`, in batches too
    Message, ///< text: a path into the event's payload; empty: its type's name
    NodeField, ///< text: a path into the state of the current node
    NodeAttribute, ///< text: up, crashed, … of the current node
    OfNode, ///< evaluates its only child on `node`
    Now,
    And,
    Or,
    Not,
    Equal,
    Unequal,
    Less,
    LessEqual,
    Greater,
    GreaterEqual,
    Contains,
    Plus,
    Minus,
    Count,
    Any,
    All,
    Max,
    Min,
    Sum,
    Size,
    PrecededBy,
    Applies, ///< whether the event is a step that followed the rule `text`
};

/// The kind of an expression's result, as far as it is known before evaluation.
enum class StaticType : std::uint8_t { Anything, Boolean, Number, Time, Word, Node };

/// The possible types of an expression's value, one bit each (namespace types). There are several
/// if a field has different types in different messages.
using TypeMask = std::uint32_t;

namespace types {

constexpr TypeMask truth = 1;
constexpr TypeMask number = 2;
constexpr TypeMask time = 4;
constexpr TypeMask text = 8; ///< any text; a stored one may be a number
constexpr TypeMask word = 16; ///< an enumerator
constexpr TypeMask node = 32;
constexpr TypeMask list = 64; ///< a list or a set
constexpr TypeMask map = 128; ///< a map, or a record with a single map
constexpr TypeMask record = 256;
constexpr TypeMask any = 511;

} // namespace types

struct Expression
{
    Operator operation = Operator::Literal;
    std::size_t column = 0;
    std::size_t begin = 0; ///< the offset of the expression's first byte in the query
    std::size_t end = 0; ///< the offset of the token after the expression
    StaticType staticType = StaticType::Anything;
    std::string text{}; ///< a literal word, a path, or the source text
    double number = 0;
    bool truth = false;
    NodeId node{};
    std::uint32_t precededByIndex = 0; ///< the index among the query's PrecededBy operators
    describe::ShapePtr shape{}; ///< for a field, if known
    TypeMask types = types::any;
    /// For a field: the path as written, whereas `text` has node numbers instead of names.
    std::string sourceText{};
    std::vector<Expression> children{};
};

} // namespace lightcone::analysis::query
