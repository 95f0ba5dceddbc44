#pragma once

#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// The trace that etcd/raft writes when it is built with the tag `with_tla`.
Fit recogniseEtcdTrace(const Input&);
Result<std::vector<Run>> readEtcdTrace(const Job&);

} // namespace lightcone::real::logs
