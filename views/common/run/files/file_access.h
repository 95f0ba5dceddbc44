#pragma once

#include "engine/core/output_file.h"

namespace lightcone::common::run {

class RunView;

/// Returns who may read a file that is made from the open run. The file is private if the file of
/// any branch would be, because sessions and comparisons contain several branches.
FileAccess fileAccessOf(const RunView&);

} // namespace lightcone::common::run
