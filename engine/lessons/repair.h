#pragma once

#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::lessons {

/// Returns the scenario lines that end all faults that are active in a state of the trace. Links
/// and disks are repaired before nodes come back.
std::vector<std::string> repairLines(const trace::Trace&, const trace::ClusterState&);

} // namespace lightcone::lessons
