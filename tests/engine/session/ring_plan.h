#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/session/runner/runner.h"
#include "tests/support/ring.h"

#include <array>
#include <memory>
#include <string>
#include <vector>

/// Prepares a scenario of the token ring, for the tests of this module.
namespace lightcone::session {

inline Result<scenario::parser::PlanPtr>
tryPlan(const std::string& text, const std::vector<scenario::parser::Setting>& overrides = {})
{
    static const std::array<const node::Protocol*, 1> known{&test::ringProtocol()};
    auto scenario = scenario::parser::parseScenario(text, "test.scenario");
    if (!scenario) {
        return scenario.error();
    }
    return preparePlan(std::move(*scenario), overrides, known);
}

inline scenario::parser::PlanPtr
ringPlan(const std::string& text, const std::vector<scenario::parser::Setting>& overrides = {})
{
    auto plan = tryPlan(text, overrides);
    if (!plan) {
        throw std::runtime_error(plan.error().text());
    }
    return *plan;
}

/// A run to the end of its scenario, with its trace.
struct Performed
{
    std::shared_ptr<trace::Trace> trace;
    std::unique_ptr<ScenarioRunner> run;
};

inline Performed performed(const scenario::parser::PlanPtr& plan, std::uint64_t maximum = 1'000'000)
{
    Performed result{std::make_shared<trace::Trace>(plan->about),
                     std::make_unique<ScenarioRunner>(plan)};
    const RunOutput pen{result.trace.get(), result.trace};
    while (!result.run->isOver() && result.trace->size() < maximum && result.run->advance(pen)) { }
    return result;
}

} // namespace lightcone::session
