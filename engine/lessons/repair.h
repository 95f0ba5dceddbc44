#pragma once

#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::lessons {

/// Returns the scenario lines that end all faults that are active in a state of the trace. Links
/// and disks are repaired before nodes come back.
std::vector<std::string> repairLines(const trace::Trace&, const trace::ClusterState&);

/// Returns the scenario lines that end all faults of a state. Links and disks are repaired before
/// nodes come back. Clocks are reset only if `isSimulated`, because a real clock is always a little
/// off.
std::vector<std::string> repairLines(const trace::RunInfo&, const trace::ClusterState&,
                                     bool isSimulated);

} // namespace lightcone::lessons
