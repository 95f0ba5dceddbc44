#pragma once

#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// Distributed traces in JSON: one model in three spellings.
Fit recogniseOpenTelemetry(const Input&);
Fit recogniseJaeger(const Input&);
Fit recogniseZipkin(const Input&);
Result<std::vector<Run>> readOpenTelemetry(const Job&);
Result<std::vector<Run>> readJaeger(const Job&);
Result<std::vector<Run>> readZipkin(const Job&);

} // namespace lightcone::real::logs
