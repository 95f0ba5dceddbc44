#pragma once

#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// What `lightcone-cli export --format json` writes.
FormatMatch recogniseExported(const InputFile&);
Result<std::vector<ImportedRun>> readExported(const ImportJob&);

} // namespace lightcone::real::logs
