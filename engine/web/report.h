#pragma once

#include "engine/web/source.h"

namespace lightcone::web {

/// The episodes of a run with their pictures and evidence, as one HTML file without a script. It
/// has the episodes that reach into the source's events.
Result<std::string> report(const ExportSource&, const Progress&);

} // namespace lightcone::web
