#pragma once

#include "engine/real/systems/probe.h"

#include <memory>

namespace lightcone::real::systems::redis {

/// Asks a server or a Sentinel for INFO, and a Sentinel also about its group. Only a server of our
/// own is asked for its data.
std::unique_ptr<Probe> makeProbe(IoLoop&, const ConnectionConfig&, MemberResolver);

} // namespace lightcone::real::systems::redis
