#pragma once

#include "engine/search/find/reproduce.h"
#include "engine/search/find/search.h"
#include "engine/search/find/shrink.h"

namespace lightcone::search::find {

/// The entry points of the search module, for a program that loads it with modules::load().
struct Module
{
    static constexpr const char* name = "find";

    decltype(&find::search) search;
    Result<FailingScenario> (*shrink)(const scenario::parser::PlanPtr&, const Progress&);
    decltype(&find::reproduceInSimulation) reproduceInSimulation;
    decltype(&find::budgetCards) budgetCards;
};

} // namespace lightcone::search::find
