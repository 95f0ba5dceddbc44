#pragma once

#include "engine/core/ids.h"
#include "engine/describe/value.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::describe {

/// Maps node ids to names and back. The names are like "n3" and "c1" unless the plan assigns
/// others.
struct NodeNames
{
    std::function<std::string(NodeId)> name;
    std::function<std::optional<NodeId>(std::string_view)> find;
};

const NodeNames& plainNames();

/// Formats the complete value on one line: "Vote{term 3, granted}", "{n3, n4}", "{n1: 4, n2: 4}",
/// "none". A true flag appears as its name, and a false flag as "not granted". Times are exact.
/// parse() reads the text back.
std::string toText(const Value&, const NodeNames& = plainNames());

/// Returns a short label for the value: "put x=1", "T2 put x=5", "RequestVote 3". Omits fields with
/// Facet::Detail.
std::string brief(const Value&, const NodeNames& = plainNames());

/// Parses a value of the given shape as users write it: 5, 20ms, n3, "two words", word, leader,
/// none, [a, b], {a, b}, {k: v}, Put{key: x, value: 1}, put x 1. The error has the column (in
/// bytes, from 1) and what was expected.
Result<Value> parse(const ShapePtr&, std::string_view, const NodeNames& = plainNames());

/// Parses a record from words: "x 1", "key=x value=\"two words\"". Fields are given in order, as
/// name=value, or as name: value. Omitted fields keep their values from `defaults`, but a
/// Facet::Key or Facet::Content field with an empty default is required. The error for an unknown
/// field lists the valid fields.
Result<Value> parseFields(const Value& defaults, std::string_view words,
                          const NodeNames& = plainNames());

/// Returns the simplest value of a shape: zero, empty, false, or the first enumerator.
Value zero(const ShapePtr&);

} // namespace lightcone::describe
