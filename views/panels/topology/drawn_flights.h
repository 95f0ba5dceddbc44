#pragma once

#include "views/common/run/run_view.h"

namespace lightcone::panels::topology {

/// Returns the state with the messages as the picture draws them. While a request is shown alone,
/// the messages of other requests are left out. During manual stepping, time says nothing about how
/// far a message has come, so the messages of a link are spread along it, the next one in front.
session::StatePtr withDrawnFlights(const session::StatePtr& state, const common::run::RunView& run,
                                   Instant now);

} // namespace lightcone::panels::topology
