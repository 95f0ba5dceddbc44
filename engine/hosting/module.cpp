#include "engine/hosting/module.h"

extern "C" const void* lightconeModule()
{
    namespace session = lightcone::session;
    static constexpr lightcone::hosting::Module module{
        session::workloadCards, session::planPrograms, session::startPrograms};
    return &module;
}
