#include "engine/real/programs/module.h"

extern "C" const void* lightconeModule()
{
    namespace programs = lightcone::real::programs;
    static constexpr programs::Module module{
        programs::workloadCards, programs::planPrograms,       programs::startPrograms,
        programs::challenges,    programs::targetOutcomesOf,   programs::recordedResultOf,
        programs::valueAt,       programs::programFingerprint, programs::followValue,
        programs::drawValueTree, programs::searchSeeds,        programs::shrinkFailure,
        programs::repeatRun,     programs::openReplayableRun};
    return &module;
}
