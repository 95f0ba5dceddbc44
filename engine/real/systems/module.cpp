#include "engine/real/systems/module.h"

extern "C" const void* lightconeModule()
{
    namespace session = lightcone::session;
    namespace systems = lightcone::systems;
    static constexpr systems::Module module{session::offeredSystems,   session::planSystem,
                                            session::startSystem,      session::recordSystem,
                                            systems::watchableSystems, systems::readEndpoints,
                                            systems::watchSystem};
    return &module;
}
