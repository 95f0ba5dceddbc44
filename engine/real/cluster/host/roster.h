#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/wire/messages.h"

#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Returns true if members can join and leave a running cluster. For that, the protocol needs the
/// requests `addServer` and `removeServer`, and the parameter `spares`.
bool supportsMembershipChanges(const node::Card&);

/// Returns the setup for these parameters with one more spare. Requires
/// supportsMembershipChanges().
Result<node::SetupPtr> withOneMoreSpare(const node::Protocol&, const describe::Value& parameters);

/// The members that a node knows: the configured members, with the roster's changes applied.
struct Membership
{
    node::SetupPtr setup{};
    std::vector<MemberAddress> members{}; ///< removed members stay listed, but take no requests
    Roster roster{};
};

/// Merges a roster into a membership. To the protocol, an added member is one more spare.
Result<Membership> mergeRoster(const node::Protocol&, Membership, const Roster&);

/// Reads the roster from a data directory. Returns an empty roster if the directory has none.
Result<Roster> loadRoster(Filesystem&, const std::string& directory);
Result<void> storeRoster(Filesystem&, const std::string& directory, const Roster&);

} // namespace lightcone::real::cluster
