#pragma once

#include "engine/real/cluster/admin/admin.h"

#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Returns the injected faults that the members report, without duplicates.
std::vector<FaultInForce> faultsIn(const ClusterHealth&);

/// Ends the faults with these scenario lines on the members that reported them in the client's last
/// health poll, and then polls again. The error names a fault that is still active, and the reason.
Result<void> endFaults(AdminClient&, const ClusterHealth&, const std::vector<std::string>& lines);

} // namespace lightcone::real::cluster
