#pragma once

#include "engine/import/importer.h"

namespace lightcone::importing {

/// The logs of etcd members, and of other programs that use its Raft library.
Fit recogniseEtcd(const Input&);
Result<std::vector<Run>> readEtcd(const Job&);

} // namespace lightcone::importing
