#pragma once

#include "engine/core/output_file.h"
#include "engine/trace/trace.h"

namespace lightcone::trace {

/// Returns who may read a file that is made from this run, such as a trace, a report or a picture.
/// Real nodes, real systems and logs can hold the user's data, so their files are private.
FileAccess fileAccessOf(const RunInfo&);

} // namespace lightcone::trace
