#pragma once

#include "engine/import/importer.h"

namespace lightcone::importing {

/// The logs of programs that use hashicorp/raft: Consul, Nomad, Vault.
Fit recogniseHashicorp(const Input&);
Result<std::vector<Run>> readHashicorp(const Job&);

} // namespace lightcone::importing
