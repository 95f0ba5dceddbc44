#pragma once

#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// Recognises the output of `lightcone-cli export --format json`.
FormatMatch recogniseExported(const InputFile&);
Result<std::vector<ImportedRun>> readExported(const ImportJob&);

} // namespace lightcone::real::logs
