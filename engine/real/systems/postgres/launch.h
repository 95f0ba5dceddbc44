#pragma once

#include "engine/real/systems/postgres/state.h"
#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// The roles that log in: one for data, and a superuser.
constexpr std::string_view dataUser = "app";
constexpr std::string_view superuser = "lightcone";

Parameters parametersOf(const ClusterLayout&);

/// n1, n2, …; or with shards tm1, p1, p2, ….
Result<std::vector<node::Member>> membersOf(const Parameters&);

/// The shard of a key. Its last character decides: a and 1 belong to p1, b and 2 to p2.
NodeId shardOf(std::string_view key, std::uint32_t shards);

LaunchSpec launchOf(const ClusterLayout&, NodeId);

/// The member becomes a copy of that primary, unless it knows that timeline already.
LaunchSpec rejoiningLaunchOf(const ClusterLayout&, NodeId, NodeId primary, std::uint64_t timeline);

/// The primary_conninfo with which one member follows another.
std::string conninfoOf(const ClusterLayout&, NodeId standby, NodeId primary);

ConnectionConfig contactAt(const ClusterLayout&, std::uint16_t port, std::string_view user);

} // namespace lightcone::real::systems::postgres
