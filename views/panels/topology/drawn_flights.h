#pragma once

#include "views/common/run/run_view.h"

namespace lightcone::panels::topology {

/// Returns the state with the messages as the picture draws them. While a request is shown alone,
/// the messages of other requests are left out. During manual stepping, the messages are spread
/// along their links.
session::StatePtr withDrawnFlights(const session::StatePtr& state, const common::run::RunView& run,
                                   Instant now);

} // namespace lightcone::panels::topology
