#pragma once

#include "engine/real/cluster/admin/admin.h"

#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// The injected faults that the members report, each once.
std::vector<FaultInForce> faultsIn(const ClusterHealth&);

/// Ends the faults that have these lines, on the members that reported them in the admin's last
/// health, and asks again. The error names one that is left, and why.
Result<void> endFaults(AdminClient&, const ClusterHealth&, const std::vector<std::string>& lines);

} // namespace lightcone::real::cluster
