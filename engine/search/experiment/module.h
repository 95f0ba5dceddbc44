#pragma once

#include "engine/search/experiment/files.h"
#include "engine/search/experiment/mitigations.h"
#include "engine/search/experiment/transfer.h"

namespace lightcone::search::experiment {

/// The entry points of the experiment module, for a program that loads it with modules::load().
struct Module
{
    static constexpr const char* name = "experiment";

    decltype(&experiment::readDesign) readDesign;
    decltype(&experiment::designOfRun) designOfRun;
    decltype(&experiment::designOfFork) designOfFork;
    decltype(&experiment::addLine) addLine;
    decltype(&experiment::valuesText) valuesText;
    decltype(&experiment::clusterOf) clusterOf;
    decltype(&experiment::variablesOf) variablesOf;
    decltype(&experiment::proposedValues) proposedValues;
    decltype(&experiment::targetsOf) targetsOf;
    decltype(&experiment::measureCards) measureCards;
    decltype(&experiment::checkMeasure) checkMeasure;
    decltype(&experiment::prepare) prepare;
    decltype(&experiment::runMissing) runMissing;
    decltype(&experiment::outcomeOf) outcomeOf;
    decltype(&experiment::scenarioOf) scenarioOf;
    decltype(&experiment::faultFreeScenarioOf) faultFreeScenarioOf;
    decltype(&experiment::summaryTextOf) summaryTextOf;
    decltype(&experiment::caseText) caseText;
    decltype(&experiment::runText) runText;
    decltype(&experiment::chartOf) chartOf;
    decltype(&experiment::plotRectOf) plotRectOf;
    decltype(&experiment::dotsAndLabels) dotsAndLabels;
    decltype(&experiment::exportResults) exportResults;
    decltype(&experiment::findMitigations) findMitigations;
    decltype(&experiment::mitigationsText) mitigationsText;
};

} // namespace lightcone::search::experiment
