#pragma once

#include "engine/search/find/search.h"
#include "engine/search/find/shrink.h"

#include <string>
#include <variant>

namespace lightcone::search::find {

inline scenario::parser::PlanPtr planOf(const std::string& text)
{
    return preparePlan(scenario::parser::parseScenario(text, "test.scenario").value()).value();
}

/// Whether running the scenario reproduces this violation.
inline bool shows(const std::string& text, const Symptom& violation)
{
    const auto parsed = scenario::parser::parseScenario(text);
    const auto plan = parsed ? preparePlan(*parsed) : parsed.error();
    if (!plan) {
        return false;
    }
    const auto trial = runUntilViolation(*plan, &violation);
    return trial.violation && trial.violation->isSameFailure(violation);
}

/// Returns the first line, apart from narration, without which the scenario still fails in the same
/// way. Empty if every line is needed.
inline std::string needlessLine(const std::string& text, const Symptom& violation)
{
    const auto parsed = scenario::parser::parseScenario(text).value();
    ScenarioDraft whole{parsed.cluster, parsed.lines};
    std::erase_if(whole.lines, [](const scenario::parser::Line& line) {
        return std::holds_alternative<scenario::parser::Say>(line.statement);
    });
    for (std::size_t i = 0; i < whole.lines.size(); ++i) {
        auto without = whole;
        without.lines.erase(without.lines.begin() + static_cast<std::ptrdiff_t>(i));
        if (shows(textOf(without), violation)) {
            return toText(whole.lines[i]);
        }
    }
    return {};
}

} // namespace lightcone::search::find
