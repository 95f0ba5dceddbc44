#pragma once

#include "engine/trace/trace.h"

#include <optional>
#include <utility>

namespace lightcone::render {

struct TimelineFrame;

/// Returns the time range that shows an anomaly's operations and leaves space for its card. Returns
/// nullopt unless the event is a violation with an explanation.
std::optional<std::pair<Instant, Instant>> anomalyTimeRange(const trace::Trace&, EventId);

/// Draws the selected anomaly: its operations on the lanes of the nodes that served them, an arrow
/// for each step between two operations, and a card with the explanation.
void drawAnomaly(TimelineFrame&);

} // namespace lightcone::render
