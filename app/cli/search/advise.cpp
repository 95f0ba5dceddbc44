#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/long_work.h"
#include "app/cli/memory_guard.h"
#include "app/cli/numbers.h"
#include "app/cli/open_run.h"
#include "app/cli/scenarios/scenario_input.h"
#include "app/common/wrong_input.h"
#include "engine/core/processors.h"
#include "engine/explain/incidents/incident_text.h"
#include "engine/search/experiment/mitigations.h"
#include "engine/session/runner/runner.h"

#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace lightcone::cli {
namespace {

using search::experiment::Mitigation;
using search::experiment::MitigationResults;
using search::experiment::MitigationsText;

const char* scoredMetricKey(search::experiment::ScoredMetric metric)
{
    constexpr std::array keys{"violations", "lostWrites",  "staleReads", "errors",
                              "outage",     "writeOutage", "slow",       "p99"};
    static_assert(keys.size() == search::experiment::allScoredMetrics.size());
    return keys.at(static_cast<std::size_t>(metric));
}

std::vector<explain::incidents::Incident> incidentsToAdviseOn(const session::Recording& recording)
{
    explain::episodes::EpisodeFinder finder(recording.trace, recording.states);
    finder.grow(EventId(recording.trace->size()));
    const auto episodes = finder.episodeLog(recording.run ? recording.run->now() : Instant{});
    std::vector<explain::incidents::Incident> incidents;
    for (auto& entry : explain::incidents::outlineOf(finder, episodes).entries) {
        if (auto* incident = std::get_if<explain::incidents::Incident>(&entry)) {
            incidents.push_back(std::move(*incident));
        }
    }
    return incidents;
}

/// Returns the incident nearest to --at, or else the one with the most severe impact.
explain::incidents::Incident
chosenIncident(const std::vector<explain::incidents::Incident>& incidents, const Options& given)
{
    if (given.has("at")) {
        const Instant at(durationOf(given, "at"));
        return std::ranges::min(incidents, {}, [&](const explain::incidents::Incident& each) {
            return std::max(each.range.from - at, at - each.range.to);
        });
    }
    return std::ranges::max(incidents, {}, [](const explain::incidents::Incident& each) {
        std::vector<std::int64_t> values;
        for (const auto metric : explain::incidents::allImpactMetrics) {
            values.push_back(each.impact.valueOf(metric));
        }
        return values;
    });
}

boost::json::object scoresJson(const Mitigation& mitigation)
{
    boost::json::object scores;
    for (const auto metric : search::experiment::allScoredMetrics) {
        scores[scoredMetricKey(metric)] = mitigation.scores.valueOf(metric);
    }
    return scores;
}

boost::json::object mitigationJson(const Mitigation& mitigation, const MitigationsText::Row& row)
{
    boost::json::array weakens;
    for (const auto& each : mitigation.weakened) {
        weakens.push_back(boost::json::object{{"name", each.name}, {"risk", each.risk}});
    }
    constexpr std::array faultKeys{"crash", "isolation", "packetLoss"};
    boost::json::array sideEffects;
    for (const auto& each : mitigation.sideEffects) {
        sideEffects.push_back(
            boost::json::object{{"fault", faultKeys.at(static_cast<std::size_t>(each.fault.kind))},
                                {"role", each.fault.role},
                                {"metric", scoredMetricKey(each.metric)},
                                {"before", each.before},
                                {"after", each.after},
                                {"stopsService", each.stopsService},
                                {"scenario", each.fault.scenario}});
    }
    return {{"setting", mitigation.variable.card.name},
            {"value", mitigation.value},
            {"was", mitigation.variable.baselineValue},
            {"scores", scoresJson(mitigation)},
            {"metric", scoredMetricKey(mitigation.target)},
            {"before", mitigation.meanBefore},
            {"after", mitigation.meanAfter},
            {"better", mitigation.wins},
            {"worse", mitigation.losses},
            {"confirmed", mitigation.isConfirmed},
            {"weakens", std::move(weakens)},
            {"sideEffects", std::move(sideEffects)},
            {"warnings", boost::json::array(row.warnings.begin(), row.warnings.end())},
            {"scenario", mitigation.scenario}};
}

boost::json::object adviceJson(const MitigationResults& found, const MitigationsText& text)
{
    boost::json::array mitigations;
    for (std::size_t i = 0; i < found.ranked.size(); ++i) {
        mitigations.push_back(mitigationJson(found.ranked[i], text.rows[i + 1]));
    }
    return {{"result", text.conclusion},
            {"from", found.range.from.time_since_epoch().count()},
            {"to", found.range.to.time_since_epoch().count()},
            {"scores", scoresJson(found.baseline)},
            {"freshSeeds", found.freshSeeds},
            {"recommended", found.winner() != nullptr},
            {"mitigations", std::move(mitigations)},
            {"remarks", boost::json::array(text.remarks.begin(), text.remarks.end())}};
}

/// Prints the columns [first, last) of each row under a heading.
void printAdviceTable(const MitigationsText& text, const std::string& heading, std::ptrdiff_t first,
                      std::ptrdiff_t last)
{
    std::vector<Arguments> table;
    const auto add = [&](const std::string& label, const Arguments& cells) {
        auto& row = table.emplace_back(cells.begin() + first, cells.begin() + last);
        row.insert(row.begin(), label);
    };
    add(heading, text.columns);
    for (const auto& row : text.rows) {
        add(table.size() == 1 ? row.label : fmt::format("{}. {}", table.size() - 1, row.label),
            row.cells);
    }
    std::cout << '\n';
    printTable(table);
}

void printAdvice(const MitigationsText& text, bool showsDetails)
{
    const auto costs = std::ssize(text.columns) - std::ssize(search::experiment::costMeasures);
    printAdviceTable(text, text.impactHeading, 0, costs);
    if (showsDetails && text.rows.size() > 1) {
        printAdviceTable(text, text.costHeading, costs, std::ssize(text.columns));
    }
    for (std::size_t i = 1; i < text.rows.size(); ++i) {
        const auto& row = text.rows[i];
        std::cout << fmt::format("\n{}. {}\n", i, row.label);
        auto lines = row.warnings;
        lines.push_back(row.evidence);
        if (showsDetails && !row.meaning.empty()) {
            lines.insert(lines.begin(), row.meaning);
        }
        std::cout << fmt::format("   {}\n", fmt::join(lines, "\n   "));
    }
    if (showsDetails || text.rows.size() == 1) {
        std::cout << fmt::format("\n{}\n", fmt::join(text.remarks, "\n"));
    } else {
        std::cout
            << "\n--details adds the costs without faults, and what was tried or ruled out.\n";
    }
}

} // namespace

int advise(const Arguments& arguments)
{
    Options given("advise");
    given.add()("at", options::value<std::string>(),
                "the incident nearest to this time, such as 2s; by default the most severe one")(
        "details", "also print the costs without faults, and what was tried or ruled out")(
        "scenario-of", options::value<unsigned>(),
        "print only the scenario of the mitigation with this number")("json",
                                                                      "print a JSON object");
    addScenarioOptions(given);
    given.addPositionalList("file");
    given.parse(arguments);
    if (given.has("scenario-of") && given.has("json")) {
        refuse("--scenario-of prints a scenario: expected no --json");
    }
    const auto file =
        given.requireSingle("file", "expected one scenario, or the trace of a simulation");
    const auto recording = loadRunArgument(given);
    const auto incidents = incidentsToAdviseOn(recording);
    if (incidents.empty()) {
        refuse("the run has no incident: expected a run with a fault or an overload", file);
    }
    const auto incident = chosenIncident(incidents, given);
    setGuardedThreadCount(processorCount());
    const auto found = [&] {
        const ProgressLine shown(file);
        return required(search::experiment::findMitigations(session::RunPrefix::from(recording),
                                                            incident, shown.progress(),
                                                            [](const MitigationResults&) { }),
                        file);
    }();
    const auto text = mitigationsText(found, {});
    if (given.has("scenario-of")) {
        const auto number = given.get<unsigned>("scenario-of");
        if (number == 0 || number > found.ranked.size()) {
            refuse(fmt::format("--scenario-of: there is no mitigation {}: the search found {}",
                               number, found.ranked.size()));
        }
        std::cout << found.ranked[number - 1].scenario;
    } else if (given.has("json")) {
        std::cout << prettyJson(adviceJson(found, text));
    } else {
        std::cout << text.conclusion << "\n\nThe incident: "
                  << explain::incidents::textOf(incident, recording.trace->about(), {}).headline
                  << '\n';
        if (incidents.size() > 1) {
            std::cout << fmt::format("The run has {} incidents; --at TIME selects another.\n",
                                     incidents.size());
        }
        printAdvice(text, given.has("details"));
    }
    return exitStatusOf(recording);
}

} // namespace lightcone::cli
