#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/storage/folder.h"

#include <string>
#include <vector>

/// The members that a data directory belongs to. A node that counts other members than its peers
/// do can form a majority without them.
namespace lightcone::real::cluster {

/// The members of a configuration that must not change: not spares, and not members that keep
/// neither a replica nor the only copy of anything. `addresses` may be empty.
FolderMembers fixedMembersOf(const node::Protocol&, const node::SetupPtr&, NodeId self,
                             const std::vector<MemberAddress>& addresses);

/// Addresses may change.
bool haveSameMembers(const FolderMembers&, const FolderMembers&);

/// "n1, n2 and n3", and the voters if they are not all of them.
std::string membersText(const FolderMembers&);

/// Fails if the locked directory belongs to other members. One that does not know its members
/// learns them. `met`: the peers that it has records of.
Result<void> checkMembers(Filesystem&, const std::string& directory, const node::Protocol&,
                          const node::SetupPtr&, NodeId self, const std::vector<NodeId>& met);

} // namespace lightcone::real::cluster
