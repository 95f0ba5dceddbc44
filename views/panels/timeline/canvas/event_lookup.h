#pragma once

#include "engine/render/timeline/timeline.h"
#include "views/common/run/run_view.h"

#include <cstdint>

/// Finds events of the current branch by their time or their position in the diagram.
namespace lightcone::panels::timeline {

/// Returns EventId{} if all events are later.
[[nodiscard]] EventId lastEventAtOrBefore(const common::run::RunView& run, Instant instant);

/// Returns the last event's number plus one if all events are earlier.
[[nodiscard]] EventId firstEventAtOrAfter(const common::run::RunView& run, Instant instant);

/// Returns the last event at or left of x.
[[nodiscard]] EventId lastEventAtX(const common::run::RunView& run, const render::TimeScale& scale,
                                   double x);

/// Returns the number of events in [first, last].
[[nodiscard]] std::uint64_t countEvents(const common::run::RunView& run, Instant first,
                                        Instant last);

} // namespace lightcone::panels::timeline
