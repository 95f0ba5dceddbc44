#include "engine/hosting/module.h"

extern "C" const void* lightconeModule()
{
    namespace session = lightcone::session;
    namespace hosting = lightcone::hosting;
    namespace systems = hosting::systems;
    static constexpr hosting::Module module{
        session::workloadCards,  session::planPrograms,     session::startPrograms,
        session::offeredSystems, session::planSystem,       session::startSystem,
        session::recordSystem,   hosting::challenges,       hosting::targetsIn,
        hosting::resultIn,       hosting::valueAt,          hosting::stampOf,
        hosting::follow,         hosting::drawStory,        hosting::searchSeeds,
        hosting::shrinkFailure,  systems::watchableSystems, systems::readEndpoints,
        systems::watchSystem};
    return &module;
}
