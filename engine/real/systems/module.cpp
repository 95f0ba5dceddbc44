#include "engine/real/systems/module.h"

extern "C" const void* lightconeModule()
{
    namespace systems = lightcone::real::systems;
    static constexpr systems::Module module{systems::supportedSystems, systems::planSystem,
                                            systems::startSystem,      systems::recordSystem,
                                            systems::watchableSystems, systems::readEndpoints,
                                            systems::watchSystem};
    return &module;
}
