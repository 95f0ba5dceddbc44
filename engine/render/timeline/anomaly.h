#pragma once

#include "engine/trace/trace.h"

#include <optional>
#include <utility>

namespace lightcone::render {

struct TimelineFrame;

/// If the event is a violation with an explanation: the time to show, which has the anomaly's
/// operations and room for the card.
std::optional<std::pair<Instant, Instant>> anomalyTimeRange(const trace::Trace&, EventId);

/// The selected anomaly's operations on the lanes of the nodes that served them, an arrow for each
/// step between two of them, and a card with the sentences.
void drawAnomaly(TimelineFrame&);

} // namespace lightcone::render
