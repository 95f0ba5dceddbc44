#pragma once

#include "engine/describe/layout.h"
#include "engine/describe/value.h"

namespace lightcone::real::cluster::mirror {

/// A state whose cost does not grow with its data. A map keeps its first entries. A log keeps its
/// last ones, and begins that much later.
describe::Value abridged(describe::Object);

} // namespace lightcone::real::cluster::mirror
