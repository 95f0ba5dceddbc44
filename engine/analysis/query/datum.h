#pragma once

#include "engine/core/ids.h"
#include "engine/describe/text.h"
#include "engine/describe/value.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::analysis::query {

/// The result of an expression. Words point into their source: the expression or `kept`.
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
    double number = 0; ///< a time in nanoseconds
    std::string_view word{}; ///< a word of the query, as written
    NodeId node{};
    describe::Value stored{}; ///< for a Compound, and for a stored text
};

Datum truthDatum(bool truth);
Datum numberDatum(double number, Datum::Unit unit);
Datum wordDatum(std::string_view word);
Datum nodeDatum(NodeId node);
Datum datumOf(const describe::Value&);

/// The text of a Word.
std::string_view wordOf(const Datum&);

/// A value for a message: 5, 20ms, leader, "two words", missing. Long ones are shortened.
std::string displayText(const Datum&, const describe::NodeNames&);

/// Reads a decimal number: "5", "-2.50". Returns nothing for other texts.
std::optional<double> decimalOf(std::string_view text);

/// ==: a text equals a value that is written the same way, so 5 is not 5.0 there.
bool equal(const Datum&, const Datum&, const describe::NodeNames&);

/// ~: a text contains the part, a list has the element, a map has the key.
bool contains(const Datum& whole, const Datum& part, const describe::NodeNames&);

/// The number of elements, entries or characters. Missing if the value cannot be counted.
Datum sizeOf(const Datum&);

} // namespace lightcone::analysis::query
