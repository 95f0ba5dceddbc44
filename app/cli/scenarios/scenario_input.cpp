#include "app/cli/scenarios/scenario_input.h"

#include "engine/describe/printable.h"
#include "engine/scenario/parser/new_run.h"
#include "engine/scenario/parser/reading/all_errors.h"
#include "engine/scenario/parser/reading/hints.h"
#include "engine/session/runner/recording.h"
#include "engine/session/saving/realign.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <set>

namespace lightcone::cli {
namespace {

constexpr Duration lengthOfNewRun = std::chrono::seconds(10);

std::string newRunOf(const node::Card& card, const Overrides& overrides, Duration length)
{
    const auto proposal =
        scenario::parser::newRunDefaultsFor({.protocol = card.id, .settings = overrides});
    scenario::parser::ClusterLine cluster{.protocol = card.id, .settings = proposal.parameters};
    auto& settings = cluster.settings;
    settings.insert(settings.end(), proposal.simulationSettings.begin(),
                    proposal.simulationSettings.end());
    if (!std::ranges::contains(settings, "clients", &scenario::parser::Setting::key)) {
        settings.push_back({"clients", std::to_string(proposal.clientsFor(proposal.rate))});
    }
    return fmt::format("# {}\n{}\n{}\nrun {}\n", card.title, toText(cluster),
                       proposal.loadLine(proposal.rate), toScenarioText(length));
}

void checkHasNoEnd(const std::string& text, const std::string& file)
{
    const auto parsed = scenario::parser::parseScenario(text);
    for (const auto& line : parsed ? parsed->lines : std::vector<scenario::parser::Line>()) {
        if (std::holds_alternative<scenario::parser::Stop>(line.statement)) {
            refuse(
                Error{"this line ends the run: expected either this line or --duration, not both",
                      file, line.position.line, line.position.column});
        }
    }
}

} // namespace

void addScenarioOptions(Options& given)
{
    given.add()("set", options::value<Arguments>(),
                "for a scenario: KEY=VALUE, a protocol parameter or a simulation setting")(
        "seed", options::value<std::uint64_t>(), "for a scenario: override its seed");
}

bool namesProtocol(const std::string& word)
{
    std::error_code ignored;
    return node::findProtocol(scenario::parser::fullProtocolName(word)) != nullptr
        && !exists(std::filesystem::symlink_status(word, ignored));
}

std::string scenarioTextFor(const std::string& word, const Overrides& overrides,
                            std::optional<Duration> length)
{
    if (namesProtocol(word)) {
        return newRunOf(node::findProtocol(scenario::parser::fullProtocolName(word))->card(),
                        overrides, length.value_or(lengthOfNewRun));
    }
    auto text = required(session::scenarioTextOf(word));
    if (!length) {
        return text;
    }
    checkHasNoEnd(text, word);
    // Use the parser's copy of the text, because the parser also decodes UTF-16.
    const auto parsed = scenario::parser::parseScenario(text);
    return parsed ? fmt::format("{}{}at {} stop\n", parsed->text,
                                parsed->text.ends_with('\n') ? "" : "\n", toScenarioText(*length))
                  : text;
}

void warnOfPlan(const scenario::parser::Plan& plan)
{
    static std::set<std::pair<std::string, std::string>> printed;
    if (printed.emplace(plan.scenario.file, plan.notice).second) {
        warnOfFile(plan.scenario.file, plan.notice);
    }
}

scenario::parser::PlanPtr planOfFile(const std::string& file, const Overrides& overrides)
{
    auto plan = required(session::loadPlan(file, overrides));
    warnOfPlan(*plan);
    return plan;
}

scenario::parser::PlanPtr planFor(const Options& given, const std::string& word,
                                  const Overrides& overrides, std::optional<Duration> length)
{
    const auto plan = session::prepareStoredScenario(
        scenario::parser::parseScenario(scenarioTextFor(word, overrides, length), word), overrides);
    if (!plan) {
        refuseScenario(given, word, plan.error(), overrides);
    }
    warnOfPlan(**plan);
    return *plan;
}

void refuseScenario(const Options& given, const std::string& file, const Error& error,
                    const Overrides& overrides)
{
    std::error_code ignored; // Listing all errors needs a second read, which a pipe does not allow.
    if (error.line == 0 || error.file != file || !std::filesystem::is_regular_file(file, ignored)) {
        refuse(error);
    }
    auto all =
        scenario::parser::allErrorsIn(required(session::scenarioTextOf(file)), file, overrides);
    if (!std::ranges::contains(all, error.text(), &Error::text)) {
        all.insert(std::ranges::upper_bound(all, error.line, {}, &Error::line), error);
    }
    const auto last = all.back();
    all.pop_back();
    for (auto& each : all) {
        each.file = describe::printableLine(each.file);
        given.warn(each.text());
    }
    refuse(last);
}

} // namespace lightcone::cli
