#include "engine/search/find/module.h"

extern "C" const void* lightconeModule()
{
    namespace find = lightcone::search::find;
    static constexpr find::Module module{find::search, find::shrink, find::reproduceInSimulation,
                                         find::budgetCards};
    return &module;
}
