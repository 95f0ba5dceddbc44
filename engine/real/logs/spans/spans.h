#pragma once

#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// Importers of distributed traces in JSON. The three formats share one data model.
FormatMatch recogniseOpenTelemetry(const InputFile&);
FormatMatch recogniseJaeger(const InputFile&);
FormatMatch recogniseZipkin(const InputFile&);
Result<std::vector<ImportedRun>> readOpenTelemetry(const ImportJob&);
Result<std::vector<ImportedRun>> readJaeger(const ImportJob&);
Result<std::vector<ImportedRun>> readZipkin(const ImportJob&);

} // namespace lightcone::real::logs
