#pragma once

#include "engine/real/systems/service.h"

#include <memory>

namespace lightcone::real::systems::postgres {

/// Starts a coordinator of two-phase commit with presumed abort (Mohan, Lindsay, Obermarck 1986).
/// The coordinator recovers from the log in its folder.
Result<std::unique_ptr<Service>> startCoordinator(ServiceHost&);

} // namespace lightcone::real::systems::postgres
