#pragma once

#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// What `lightcone-cli export --format json` writes.
Fit recogniseExported(const Input&);
Result<std::vector<Run>> readExported(const Job&);

} // namespace lightcone::real::logs
