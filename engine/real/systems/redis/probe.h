#pragma once

#include "engine/real/systems/probe.h"

#include <memory>

namespace lightcone::real::systems::redis {

/// Returns a probe that asks a server or a Sentinel for INFO, and a Sentinel also about its group.
/// The probe reads data only from servers that Lightcone started.
std::unique_ptr<Probe> makeProbe(IoLoop&, const ConnectionConfig&, MemberResolver);

} // namespace lightcone::real::systems::redis
