#include "engine/session/saving/saved_settings.h"

#include "engine/describe/text.h"
#include "engine/node/parameters.h"
#include "engine/scenario/parser/stored_scenario.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/trace/formats/stored_settings.h"

#include <algorithm>

namespace lightcone::session {
namespace {

using scenario::parser::Setting;

std::vector<Setting> defaultsOnCard(const node::Card& card)
{
    std::vector<Setting> defaults;
    for (const auto& parameter : card.parameters) {
        if (const auto& value = parameter.byDefault; value.exists()) {
            const bool isText = value.kind() == describe::ShapeKind::Text;
            defaults.push_back({parameter.name, isText ? value.asText() : describe::toText(value)});
        }
    }
    return defaults;
}

/// Returns true if the setting and its value still exist, and the value is no longer the default.
bool isChangedDefault(const node::Card& card, const Setting& setting)
{
    const auto parameter =
        std::ranges::find(card.parameters, setting.key, &node::ParameterCard::name);
    if (parameter != card.parameters.end()) {
        const auto value = node::parseParameter(card, setting.key, setting.value);
        return value && *value != parameter->byDefault;
    }
    sim::Settings changed;
    return sim::isSetting(setting.key) && sim::assign(changed, setting.key, setting.value)
        && sim::settingText(changed, setting.key) != sim::settingText({}, setting.key);
}

/// Adds the saved defaults that have changed to the cluster line, unless the line sets them.
std::string withChangedDefaults(std::string_view text, const std::vector<Setting>& saved)
{
    auto parsed = saved.empty() ? fail({}) : scenario::parser::parseScenario(text);
    const auto* protocol = parsed ? node::findProtocol(parsed->cluster.protocol) : nullptr;
    if (protocol == nullptr) {
        return std::string(text);
    }
    auto& settings = parsed->cluster.settings;
    const auto written = settings.size();
    for (const auto& each : saved) {
        if (!std::ranges::contains(settings, each.key, &Setting::key)
            && isChangedDefault(protocol->card(), each)) {
            settings.push_back(each);
        }
    }
    return settings.size() == written ? std::string(text) : textOf(*parsed, true);
}

} // namespace

std::vector<std::string> defaultsInEffect(const scenario::parser::Plan& plan)
{
    constexpr std::size_t width = 88;
    auto defaults = defaultsOnCard(plan.about.card);
    for (const auto& each : sim::settingCards()) {
        defaults.push_back({each.name, sim::settingText({}, each.name)});
    }
    std::vector<std::string> lines;
    for (const auto& each : defaults) {
        if (std::ranges::contains(plan.scenario.cluster.settings, each.key, &Setting::key)) {
            continue;
        }
        const auto word = faults::actions::toText(std::vector{each});
        if (lines.empty() || lines.back().size() + word.size() >= width) {
            lines.push_back(word);
        } else {
            lines.back() += " " + word;
        }
    }
    return lines;
}

std::string migratedSession(std::string_view text)
{
    const auto marks = readMetadata(text);
    if (marks.release.empty() && marks.fingerprints.empty()) {
        return std::string(text);
    }
    std::vector<Setting> saved;
    for (const auto& line : marks.defaults) {
        if (const auto read = scenario::parser::parseScenario("cluster saved " + line)) {
            std::ranges::copy(read->cluster.settings, std::back_inserter(saved));
        }
    }
    // The session of an old trace names no release either, but sessionOfTrace() has migrated it.
    constexpr std::string_view firstWithoutWords = "0.9";
    const bool isOfTrace = marks.release.empty() && !marks.hasWordedFingerprints;
    return scenario::parser::withFormerDefaults(withChangedDefaults(text, saved),
                                                isOfTrace ? firstWithoutWords
                                                          : std::string_view(marks.release));
}

std::string migratedScenarioOf(const trace::RunInfo& about)
{
    if (!about.savedBy) {
        return about.scenario;
    }
    // A trace file has the defaults of its release on its card. A parameter that did not exist yet
    // has the first default that the table knows.
    auto saved = defaultsOnCard(about.card);
    if (about.savedBy->empty() && !saved.empty()) {
        for (const auto& first : trace::formats::formerDefaultsOf(about.card.id, "0.1")) {
            if (!std::ranges::contains(saved, first.name, &Setting::key)) {
                saved.push_back({std::string(first.name), std::string(first.value)});
            }
        }
    }
    constexpr std::string_view lastUnnamedInTraces = "0.8";
    return scenario::parser::withFormerDefaults(
        withChangedDefaults(about.scenario, saved),
        about.savedBy->empty() ? lastUnnamedInTraces : std::string_view(*about.savedBy));
}

std::string sessionOfTrace(const trace::Trace& trace, EventId end)
{
    const auto text = migratedScenarioOf(trace.about());
    auto parsed = scenario::parser::parseScenario(text);
    const auto plan = parsed ? preparePlan(std::move(*parsed)) : parsed.error();
    auto marks = metadataOf(
        trace, plan ? (*plan)->interventions : std::vector<scenario::parser::PlannedLine>(), end);
    marks.release = trace.about().savedBy.value_or(marks.release);
    if (plan) {
        marks.defaults = defaultsInEffect(**plan);
    }
    return withMetadata(text, marks);
}

} // namespace lightcone::session
