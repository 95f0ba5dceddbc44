#pragma once

#include "engine/real/systems/redis/state.h"
#include "engine/real/systems/system.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::systems::redis {

constexpr std::string_view sentinelRole = "monitor";
constexpr std::string_view serverProgram = "redis-server";

/// The servers n1, n2, …, of which n1 begins as the primary; then the Sentinels s1, s2, ….
Result<std::vector<node::Member>> membersOf(const Parameters&);

LaunchSpec launchOf(const ClusterLayout&, NodeId);

Parameters parametersOf(const ClusterLayout&);

/// The member whose proxy has that port; none if there is none.
NodeId memberAtPort(const ClusterLayout&, std::string_view port);

/// The Sentinel that we gave this run id; none if there is none.
NodeId sentinelWithId(const ClusterLayout&, std::string_view runId);

} // namespace lightcone::real::systems::redis
