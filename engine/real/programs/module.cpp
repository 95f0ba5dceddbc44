#include "engine/real/programs/module.h"

extern "C" const void* lightconeModule()
{
    namespace session = lightcone::session;
    namespace programs = lightcone::programs;
    static constexpr programs::Module module{
        session::workloadCards, session::planPrograms, session::startPrograms,
        programs::challenges,   programs::targetsIn,   programs::resultIn,
        programs::valueAt,      programs::stampOf,     programs::follow,
        programs::drawStory,    programs::searchSeeds, programs::shrinkFailure,
        programs::repeatRun,    session::openKeptRun};
    return &module;
}
