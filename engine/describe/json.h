#pragma once

#include "engine/describe/text.h"
#include "engine/describe/value.h"

#include <boost/json/value.hpp>

namespace lightcone::describe {

/// Converts a value to JSON. Records become objects; variants become objects with "type" first;
/// maps become objects with the keys as text; enums, nodes and requests become strings; durations
/// and instants become nanoseconds; empty optionals become null.
boost::json::value toJson(const Value&, const NodeNames& = plainNames());

/// Converts a shape to JSON with its kinds, names and facets, for programs that read Lightcone's
/// JSON output.
boost::json::value toJson(const Shape&);

} // namespace lightcone::describe
