#pragma once

#include "engine/trace/formats/text/event_text_formatter.h"
#include "engine/trace/trace.h"

#include <string>

namespace lightcone::trace::formats {

/// Formats an event as one line for a terminal:
/// "#812  437.02 ms  n4 <- n5  deliver Vote{term 3, granted} because #805".
std::string eventLine(const Trace&, EventId, const EventTextFormatter&);

} // namespace lightcone::trace::formats
