#pragma once

#include "engine/core/error.h"

#include <cstddef>
#include <string>
#include <vector>

namespace lightcone::faults::actions {

/// A position in a scenario's text; line and column start at 1.
struct SourcePosition
{
    std::size_t line = 1;
    std::size_t column = 1;
    friend bool operator==(const SourcePosition&, const SourcePosition&) = default;
};

inline Error failAt(SourcePosition place, std::string message)
{
    return fail(std::move(message), place.line, place.column);
}

/// A part of a scenario that is passed to another parser, such as a query or a request's body.
/// Continuation lines are joined in `text`, so each segment records its source position.
struct SourceText
{
    struct Segment
    {
        std::size_t offset; ///< offset in `text`
        SourcePosition position;
    };
    std::string text;
    std::vector<Segment> segments{};

    /// Returns the source position of the byte at this offset of `text`.
    [[nodiscard]] SourcePosition positionAt(std::size_t offset) const;
    [[nodiscard]] SourcePosition position() const { return positionAt(0); }
    friend bool operator==(const SourceText& a, const SourceText& b) { return a.text == b.text; }
};

/// A reference to a node: a name, a role ("leader") or a query in parentheses. When the line is
/// executed, the reference selects the first matching node. A role selects the node with the
/// highest epoch.
struct NodeReference
{
    SourceText source; ///< a query is stored without its parentheses
    bool query = false;
    friend bool operator==(const NodeReference&, const NodeReference&) = default;
};

/// A `key=value` pair in a scenario line.
struct Setting
{
    std::string key;
    std::string value; ///< without quotes
    SourcePosition position{};
    SourcePosition valuePosition{};
    SourceText rawValue{}; ///< the value as written, with its quotes

    /// Returns the source position of the byte at this offset of the value.
    [[nodiscard]] SourcePosition positionAt(std::size_t offset) const;
    friend bool operator==(const Setting& a, const Setting& b)
    {
        return a.key == b.key && a.value == b.value;
    }
};

} // namespace lightcone::faults::actions
