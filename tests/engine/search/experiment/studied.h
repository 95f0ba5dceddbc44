#pragma once

#include "engine/search/experiment/module.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::experiment {

inline Study studied(const Design& design)
{
    Study study{prepare(design).value()};
    runMissing(study.experiment, study.samples, {.threads = 1}, {}).value();
    study.outcome = outcomeOf(study.experiment, study.samples, CompareCases::Now);
    return study;
}

inline Study studied(const std::string& text)
{
    return studied(readDesign(text, "test.scenario", {}).value());
}

inline session::Recording recorded(const std::string& text)
{
    return session::recordScenario(
               scenario::parser::prepare(scenario::parser::parseScenario(text).value()).value())
        .value();
}

inline auto hasRemark(const std::string& part)
{
    return testing::ResultOf([](const Study& study) { return tellingOf(study, {}).remarks; },
                             testing::Contains(testing::HasSubstr(part)));
}

} // namespace lightcone::search::experiment
