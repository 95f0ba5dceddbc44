#pragma once

#include "engine/search/experiment/module.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::experiment {

inline ExperimentResults studied(const ExperimentDesign& design)
{
    ExperimentResults results{prepare(design).value()};
    runMissing(results.experiment, results.samples, {.threads = 1}, {}).value();
    results.outcome = outcomeOf(results.experiment, results.samples, CompareCases::Now);
    return results;
}

inline ExperimentResults studied(const std::string& text)
{
    return studied(readDesign(text, "test.scenario", {}).value());
}

inline session::Recording recorded(const std::string& text)
{
    return session::recordScenario(
               scenario::parser::preparePlan(scenario::parser::parseScenario(text).value()).value())
        .value();
}

inline auto hasRemark(const std::string& part)
{
    return testing::ResultOf(
        [](const ExperimentResults& results) { return summaryTextOf(results, {}).remarks; },
        testing::Contains(testing::HasSubstr(part)));
}

} // namespace lightcone::search::experiment
