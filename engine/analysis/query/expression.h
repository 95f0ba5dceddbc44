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
    MadeFor, ///< whether the event was made for the request of `node` with the sequence `number`
    HasKey, ///< whether the event's message has the key `text`, in batches too
    Message, ///< text: a path into the event's payload; empty: its type's name
    NodeField, ///< text: a path into the state of the current node
    NodeAttribute, ///< text: up, crashed, … of the current node
    OfNode, ///< node, then one child that is evaluated on it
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
enum class Sort : std::uint8_t { Anything, Truth, Number, Time, Word, Node };

/// The possible types of an expression's value, one bit each (namespace types). There are several
/// if a field has different types in different messages.
using Types = std::uint32_t;

namespace types {

constexpr Types truth = 1;
constexpr Types number = 2;
constexpr Types time = 4;
constexpr Types text = 8; ///< any text; a stored one may be a number
constexpr Types word = 16; ///< one of several names: an enumerator
constexpr Types node = 32;
constexpr Types list = 64; ///< or a set
constexpr Types map = 128; ///< or a record with a single map
constexpr Types record = 256;
constexpr Types any = 511;

} // namespace types

struct Expression
{
    Operator operation = Operator::Literal;
    std::size_t column = 0;
    std::size_t begin = 0; ///< the offset of its first byte in the query
    std::size_t end = 0; ///< the offset of the token after it
    Sort sort = Sort::Anything;
    std::string text{}; ///< a literal word, a path, or the source text
    double number = 0;
    bool truth = false;
    NodeId node{};
    std::uint32_t past = 0; ///< for PrecededBy: its index among them
    describe::ShapePtr shape{}; ///< for a field, if known
    Types types = types::any;
    std::string written{}; ///< for a field: as the query writes it; `text` has node numbers
    std::vector<Expression> children{};
};

} // namespace lightcone::analysis::query
