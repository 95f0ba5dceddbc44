#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/storage/folder.h"

#include <string>
#include <string_view>
#include <vector>

/// Returns the protocol parameters that a data directory is tied to.
namespace lightcone::real::cluster {

FolderParameters fixedParametersOf(const node::Protocol&, const node::Setup&);

/// Formats a parameter's name for messages: "'q1'", or "the steps of buy in 'script'".
std::string parameterText(const node::FixedParameter&);

struct ParameterChange : node::Reconfiguration
{
    bool isRetired = false; ///< true if this build lacks the parameter

    /// Returns what the operator must do to avoid the change.
    [[nodiscard]] std::string_view advice() const
    {
        return isRetired ? "first finish that with the release that wrote the data, then upgrade"
                         : "restore the previous value";
    }
};

/// Returns the parameter changes that the data on this disk cannot safely follow, the worst first.
/// Each change's text names both values and the impact. Dropping a retired setting is such a change
/// only while the data depends on that setting.
std::vector<ParameterChange> harmfulChanges(const node::Protocol&, const node::Disk&,
                                            const FolderParameters& before,
                                            const FolderParameters& now);

/// Fails if the directory's data is incompatible with the setup's parameters. Otherwise stores
/// those parameters in the directory. The directory must be locked.
Result<void> checkParameters(Filesystem&, const std::string& directory, const node::Protocol&,
                             const node::Setup&, const node::Disk&);

} // namespace lightcone::real::cluster
