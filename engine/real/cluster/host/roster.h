#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/wire/messages.h"

#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Whether members can join and leave a running cluster. The protocol needs the requests
/// `addServer` and `removeServer`, and the parameter `spares`.
bool supportsMembershipChanges(const node::Card&);

/// For a protocol that supportsMembershipChanges().
Result<node::SetupPtr> withOneMoreSpare(const node::Protocol&, const describe::Value& parameters);

/// The members that a node knows: those of its configuration, changed by a roster.
struct Membership
{
    node::SetupPtr setup{};
    std::vector<MemberAddress> members{}; ///< removed ones stay, but take no requests
    Roster roster{};
};

/// Merges a roster into a membership. To the protocol, an added member is one more spare.
Result<Membership> mergeRoster(const node::Protocol&, Membership, const Roster&);

/// The roster in a data directory; an empty one if there is none.
Result<Roster> loadRoster(Filesystem&, const std::string& directory);
Result<void> storeRoster(Filesystem&, const std::string& directory, const Roster&);

} // namespace lightcone::real::cluster
