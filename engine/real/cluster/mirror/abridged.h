#pragma once

#include "engine/describe/layout.h"
#include "engine/describe/value.h"

namespace lightcone::real::cluster::mirror {

/// Returns a shortened copy of a state, at a cost that does not grow with the state's data. A map
/// keeps its first entries. A log keeps its last entries, and its start index moves up accordingly.
describe::Value abridged(describe::Object);

} // namespace lightcone::real::cluster::mirror
