#include "engine/scenario/parser/reading/all_errors.h"

#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/real_systems.h"

#include <algorithm>

namespace lightcone::scenario::parser {
namespace {

constexpr std::size_t maxReportedErrors = 20;

/// Blanks out the statement at this line of `text`, and returns its words. Returns nullopt for the
/// cluster line, and if the text cannot be split into statements.
std::optional<faults::actions::LogicalLine> takeStatementAt(std::size_t line, std::string& text)
{
    const auto read = faults::actions::splitLogicalLines(text);
    for (std::size_t i = 1; read && i < read->lines.size(); ++i) {
        const auto first = read->lines[i].source.position().line;
        const auto last = read->lines[i].source.segments.back().position.line;
        if (first <= line && line <= last) {
            std::string rest;
            std::size_t number = 1;
            for (const char c : text) {
                if (c == '\n' || number < first || number > last) {
                    rest += c;
                }
                number += c == '\n' ? 1 : 0;
            }
            text = std::move(rest);
            return read->lines[i];
        }
    }
    return std::nullopt;
}

bool givesNames(const faults::actions::LogicalLine& sentence)
{
    for (std::size_t i = 0; i < sentence.words.size(); ++i) {
        if (sentence.word(i) == "let" || sentence.word(i) == "regions") {
            return true;
        }
    }
    return false;
}

/// Removes the line or setting that caused the error, and the lines that depend on it. Returns
/// false if nothing is left to check.
bool removeCauseOf(const Error& error, Scenario& scenario)
{
    auto& lines = scenario.lines;
    const auto line = std::ranges::find_if(lines, [&](const Line& each) {
        return each.position.line <= error.line && error.line <= each.lastLine;
    });
    if (line != lines.end()) {
        lines.erase(line, std::holds_alternative<Let>(line->statement) ? lines.end() : line + 1);
        return true;
    }
    // The error is in the cluster line. The nodes depend on its settings, so no other line can be
    // checked. Remove the setting only if the error points at its name, as for an unknown setting.
    // Otherwise the remaining settings may depend on it.
    lines.clear();
    return std::erase_if(scenario.cluster.settings,
                         [&](const Setting& each) {
                             return each.position == SourcePosition{error.line, error.column};
                         })
        > 0;
}

} // namespace

std::vector<Error> allErrorsIn(std::string text, const std::string& file,
                               const std::vector<Setting>& overrides)
{
    std::vector<Error> errors;
    bool knowsNames = true;
    auto parsed = parseScenario(text, file);
    while (!parsed && errors.size() < maxReportedErrors) {
        errors.push_back(parsed.error());
        const auto taken = takeStatementAt(errors.back().line, text);
        if (!taken) {
            break;
        }
        knowsNames = knowsNames && !givesNames(*taken);
        parsed = parseScenario(text, file);
    }
    if (parsed && parsed->cluster.protocol != programCluster && !isRealSystem(*parsed)) {
        if (!knowsNames) {
            parsed->lines.clear();
        }
        for (bool goesOn = true; goesOn && errors.size() < maxReportedErrors;) {
            if (!errors.empty()) {
                parsed->stage = nullptr;
            }
            const auto plan = preparePlan(*parsed, overrides);
            if (!plan) {
                errors.push_back(plan.error());
            }
            goesOn = !plan && plan.error().line != 0 && removeCauseOf(plan.error(), *parsed);
        }
    }
    std::ranges::stable_sort(errors, {}, &Error::line);
    return errors;
}

} // namespace lightcone::scenario::parser
