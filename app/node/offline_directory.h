#pragma once

#include "app/node/repair.h"
#include "engine/node/rescue.h"
#include "engine/real/cluster/host/advice/advice.h"
#include "engine/real/cluster/host/fixed/members.h"
#include "engine/real/cluster/host/fixed/parameters.h"
#include "engine/real/cluster/storage/recovery.h"
#include "engine/real/cluster/storage/storage.h"

/// Reads the data directory of a stopped node, for the subcommands that repair it.
namespace lightcone::node_program {

/// A data directory, read without a boot.
struct OfflineDirectory
{
    std::unique_ptr<real::cluster::DirectoryLock> lock; ///< none on a copy that cannot be written
    real::cluster::FolderIdentity identity;
    real::cluster::FolderFooting footing;
    real::cluster::SalvagedData data;
    node::SetupPtr setup; ///< with the members that operators have added
    std::vector<real::cluster::MemberAddress> members; ///< the same, without the removed ones
    real::cluster::FolderMembers configured;
    std::optional<real::cluster::FolderMembers> before; ///< those of the directory, if they differ
    real::cluster::FolderParameters parameters; ///< as configured
    std::vector<real::cluster::ParameterChange> changes; ///< see harmfulChanges()
    bool removed = false;
    std::unique_ptr<node::Node> node;

    [[nodiscard]] bool hasNothing() const
    {
        return data.recovered.incarnation == 0 || footing.footing == node::Footing::Blank;
    }

    [[nodiscard]] bool cannotFollow() const
    {
        return !changes.empty() && changes.front().kind == node::Reconfiguration::Kind::Breaks;
    }

    [[nodiscard]] real::cluster::Diagnosis diagnosis() const
    {
        return real::cluster::diagnosisOfMark(identity.outdated);
    }
    [[nodiscard]] bool hasOtherHistory() const
    {
        return diagnosis() == real::cluster::Diagnosis::Diverged;
    }
};

/// Returns the command line that runs the subcommand for this node.
std::string commandFor(const RepairOptions&, std::string_view verb);

/// Refuses a directory that is missing, in use or unreadable.
OfflineDirectory readOffline(const RepairOptions&);

/// Also refuses a directory on which the node could not start.
OfflineDirectory readUndamaged(const RepairOptions&);

} // namespace lightcone::node_program
