#pragma once

#include "engine/core/ids.h"
#include "engine/describe/text.h"
#include "engine/describe/value.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::analysis::query {

/// The result of an expression. The text of a Word is either in `word`, which points into the
/// expression, or in `stored`.
struct Datum
{
    enum class Kind : std::uint8_t {
        Missing, ///< absent: equal to nothing, not even to itself
        None, ///< an empty optional, or node 0: equal to the word none
        Boolean,
        Number,
        Word, ///< a text or an enumerator
        Node,
        Compound,
    };

    /// Numbers and times cannot be combined. A plain number in a query can be either.
    enum class Unit : std::uint8_t { Plain, Number, Time };

    Kind kind = Kind::Missing;
    Unit unit = Unit::Plain;
    bool truth = false;
    double number = 0; ///< for a time, in nanoseconds
    std::string_view word{}; ///< a word of the query, as written
    NodeId node{};
    describe::Value stored{}; ///< for a Compound, and for a text from a state or message
};

Datum truthDatum(bool truth);
Datum numberDatum(double number, Datum::Unit unit);
Datum wordDatum(std::string_view word);
Datum nodeDatum(NodeId node);
Datum datumOf(const describe::Value&);

/// Returns the text of a Word.
std::string_view wordOf(const Datum&);

/// Formats a value for an error or explanation: 5, 20ms, leader, "two words", missing. Long values
/// are shortened.
std::string displayText(const Datum&, const describe::NodeNames&);

/// Parses a decimal number such as "5" or "-2.50". Returns nullopt for other texts.
std::optional<double> decimalOf(std::string_view text);

/// Implements `==`. A text equals a value only if both are written the same way, so the text "5.0"
/// does not equal 5.
bool equal(const Datum&, const Datum&, const describe::NodeNames&);

/// Implements `~`: a text contains the substring, a list has the element, or a map has the key.
bool contains(const Datum& whole, const Datum& part, const describe::NodeNames&);

/// Returns the number of elements, entries or characters, or Missing if the value has no size.
Datum sizeOf(const Datum&);

} // namespace lightcone::analysis::query
