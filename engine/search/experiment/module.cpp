#include "engine/search/experiment/module.h"

extern "C" const void* lightconeModule()
{
    using namespace lightcone::search::experiment;
    static constexpr Module module{
        readDesign,          designOfRun,   designOfFork,   addLine,         valuesText,
        clusterOf,           variablesOf,   proposedValues, targetsOf,       measureCards,
        checkMeasure,        prepare,       runMissing,     outcomeOf,       scenarioOf,
        faultFreeScenarioOf, summaryTextOf, caseText,       runText,         chartOf,
        plotRectOf,          dotsAndLabels, exportResults,  findMitigations, mitigationsText};
    return &module;
}
