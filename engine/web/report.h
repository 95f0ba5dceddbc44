#pragma once

#include "engine/web/source.h"

namespace lightcone::web {

/// Returns the episodes of a run with their pictures and evidence, as one HTML file without a
/// script. Includes the episodes that overlap the source's range of events.
Result<std::string> report(const ExportSource&, const Progress&);

} // namespace lightcone::web
