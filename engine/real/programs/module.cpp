#include "engine/real/programs/module.h"

extern "C" const void* lightconeModule()
{
    namespace programs = lightcone::real::programs;
    static constexpr programs::Module module{
        programs::workloadCards, programs::planPrograms, programs::startPrograms,
        programs::challenges,    programs::targetsIn,    programs::resultIn,
        programs::valueAt,       programs::stampOf,      programs::follow,
        programs::drawValueTree,     programs::searchSeeds,  programs::shrinkFailure,
        programs::repeatRun,     programs::openKeptRun};
    return &module;
}
