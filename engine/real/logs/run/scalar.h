#pragma once

#include "engine/describe/shape.h"
#include "engine/real/logs/run/builder.h"

namespace lightcone::real::logs {

describe::ShapeKind kindOf(const Scalar&);

/// Returns the kind that can hold values of both kinds.
describe::ShapeKind commonKind(describe::ShapeKind, describe::ShapeKind);

/// Appends the value, encoded as the given kind, which must be the value's own kind or a
/// commonKind().
void encodeScalar(const Scalar&, describe::ShapeKind, Bytes&);

/// Returns a number or a bool if the text is exactly how that value is written. Otherwise returns
/// the text.
Scalar scalarOfText(std::string_view);

} // namespace lightcone::real::logs
