#pragma once

#include "engine/real/systems/redis/state.h"
#include "engine/real/systems/system.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::systems::redis {

constexpr std::string_view sentinelRole = "monitor";
constexpr std::string_view serverProgram = "redis-server";
constexpr std::string_view passwordFile = "password"; ///< in each member's folder

/// Returns the servers n1, n2, …, of which n1 starts as the primary, and then the Sentinels s1, s2,
/// ….
Result<std::vector<node::Member>> membersOf(const Parameters&);

LaunchSpec launchOf(const ClusterLayout&, NodeId);

Parameters parametersOf(const ClusterLayout&);

/// Returns the member whose proxy has that port, or no member.
NodeId memberAtPort(const ClusterLayout&, std::string_view port);

/// Returns the Sentinel to which Lightcone assigned this run id, or no member.
NodeId sentinelWithId(const ClusterLayout&, std::string_view runId);

} // namespace lightcone::real::systems::redis
