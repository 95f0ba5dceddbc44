#pragma once

#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// Recognises the trace that etcd/raft writes when it is built with the tag `with_tla`.
FormatMatch recogniseEtcdTrace(const InputFile&);
Result<std::vector<ImportedRun>> readEtcdTrace(const ImportJob&);

} // namespace lightcone::real::logs
