#pragma once

#include "views/export/export_dialog.h"

#include <vector>

namespace lightcone::exporting {

/// The export formats for events.
std::vector<Format> eventFormats();

/// Whether an event matches the query; an empty function for an empty query.
using Where = std::function<bool(EventId, const trace::Event&)>;
Result<Where> whereOf(const std::string& text, const trace::TracePtr& trace);

} // namespace lightcone::exporting
