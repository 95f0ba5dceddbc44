#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/storage/folder.h"

#include <string>
#include <vector>

/// The parameters that a data directory belongs to.
namespace lightcone::real::cluster {

FolderParameters fixedParametersOf(const node::Protocol&, const node::Setup&);

/// "'q1'", or "the steps of buy in 'script'".
std::string parameterText(const node::FixedParameter&);

/// The changes that this disk cannot follow by itself, the worst first. Each text names both values
/// and the harm.
std::vector<node::Reconfiguration> harmfulChanges(const node::Protocol&, const node::Disk&,
                                                  const FolderParameters& before,
                                                  const FolderParameters& now);

/// Fails if the locked directory cannot follow the setup's parameters. Otherwise it keeps them.
Result<void> checkParameters(Filesystem&, const std::string& directory, const node::Protocol&,
                             const node::Setup&, const node::Disk&);

} // namespace lightcone::real::cluster
