#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/storage/folder.h"

#include <string>
#include <vector>

/// Ties a data directory to the members of its cluster. A node that is configured with different
/// members than its peers could form a majority without those peers.
namespace lightcone::real::cluster {

/// Returns the configured members that must not change. Excludes spares, and members that hold
/// neither a replica nor the only copy of any data. `addresses` may be empty.
FolderMembers fixedMembersOf(const node::Protocol&, const node::SetupPtr&, NodeId self,
                             const std::vector<MemberAddress>& addresses);

/// Returns true if both lists have the same members. The members' addresses may differ.
bool haveSameMembers(const FolderMembers&, const FolderMembers&);

/// Formats the members as "n1, n2 and n3", and adds the voters if not all members vote.
std::string membersText(const FolderMembers&);

/// Fails if the directory belongs to different members. A directory that has no stored members
/// adopts the configured members. The directory must be locked. `met` lists the peers of which the
/// directory has records.
Result<void> checkMembers(Filesystem&, const std::string& directory, const node::Protocol&,
                          const node::SetupPtr&, NodeId self, const std::vector<NodeId>& met);

} // namespace lightcone::real::cluster
