#pragma once

#include "engine/describe/shape.h"
#include "engine/real/logs/run/builder.h"

namespace lightcone::real::logs {

describe::ShapeKind kindOf(const Scalar&);

/// The kind that holds values of both kinds.
describe::ShapeKind commonKind(describe::ShapeKind, describe::ShapeKind);

/// Appends the value as one of that kind, which is its own or a commonKind().
void encodeScalar(const Scalar&, describe::ShapeKind, Bytes&);

/// A number or a truth value, if the text is exactly how that is written; else the text.
Scalar scalarOfText(std::string_view);

} // namespace lightcone::real::logs
