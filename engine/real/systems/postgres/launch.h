#pragma once

#include "engine/real/systems/postgres/state.h"
#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// The database roles that Lightcone logs in with: one for data, and a superuser.
constexpr std::string_view dataUser = "app";
constexpr std::string_view superuser = "lightcone";

Parameters parametersOf(const ClusterLayout&);

/// Returns the members n1, n2, …, or with shards tm1, p1, p2, ….
Result<std::vector<node::Member>> membersOf(const Parameters&);

/// Returns the shard of a key. The key's last character decides: a and 1 belong to p1, b and 2 to
/// p2.
NodeId shardOf(std::string_view key, std::uint32_t shards);

LaunchSpec launchOf(const ClusterLayout&, NodeId);

/// Returns a launch that replaces the member's data with a copy of `primary`, unless the member
/// already knows `timeline`.
LaunchSpec rejoiningLaunchOf(const ClusterLayout&, NodeId, NodeId primary, std::uint64_t timeline);

/// Returns the primary_conninfo with which `standby` follows `primary`.
std::string conninfoOf(const ClusterLayout&, NodeId standby, NodeId primary);

ConnectionConfig contactAt(const ClusterLayout&, std::uint16_t port, std::string_view user);

} // namespace lightcone::real::systems::postgres
