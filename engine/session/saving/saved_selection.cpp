#include "engine/session/saving/saved_selection.h"

#include <algorithm>

namespace lightcone::session {

namespace {

std::pair<std::string_view, std::string_view> splitAtFirst(std::string_view text, char separator)
{
    const auto head = text.substr(0, text.find(separator));
    return {head, text.substr(std::min(head.size() + 1, text.size()))};
}

std::optional<Instant> selectedInstant(std::string_view word)
{
    const auto time = parseDuration(word);
    return time && *time >= Duration::zero() ? std::optional(Instant(*time)) : std::nullopt;
}

void readSelectedLevel(std::string_view line, SavedSelection& selection)
{
    const auto [level, arguments] = splitAtFirst(line, ' ');
    const auto [first, rest] = splitAtFirst(arguments, ' ');
    const auto from = selectedInstant(first);
    if (const auto to = selectedInstant(rest); level == "range" && from && to) {
        selection.range.emplace(*from, *to);
    } else if (level == "incident" && from) {
        selection.incident = from;
    } else if (level == "episode" && from) {
        selection.episode = from;
        selection.episodeName = rest;
    } else if (level == "request") {
        selection.request = arguments;
    } else if (level == "step") {
        selection.hasStep = true;
    } else if (level == "manual") {
        selection.stepsManually = true;
        selection.showsSyncs = first == "syncs";
    }
}

} // namespace

SavedSelection readSelection(std::string_view scenario)
{
    SavedSelection selection;
    while (!scenario.empty()) {
        auto [line, rest] = splitAtFirst(scenario, '\n');
        if (line.starts_with(selectionPrefix)) {
            line.remove_prefix(selectionPrefix.size());
            readSelectedLevel(line.substr(0, line.find_last_not_of(" \r") + 1), selection);
        }
        scenario = rest;
    }
    return selection;
}

std::string withSelection(std::string scenario, const SavedSelection& selection)
{
    const auto time = [](Instant at) { return toScenarioText(at.time_since_epoch()); };
    const auto add = [&scenario](const std::string& level) {
        scenario.append(selectionPrefix).append(splitAtFirst(level, '\n').first).append("\n");
    };
    if (selection.range) {
        add("range " + time(selection.range->first) + " " + time(selection.range->second));
    }
    if (selection.incident) {
        add("incident " + time(*selection.incident));
    }
    if (selection.episode) {
        add("episode " + time(*selection.episode) + " " + selection.episodeName);
    }
    if (!selection.request.empty()) {
        add("request " + selection.request);
    }
    if (selection.hasStep) {
        add("step");
    }
    if (selection.stepsManually) {
        add(selection.showsSyncs ? "manual syncs" : "manual");
    }
    return scenario;
}

} // namespace lightcone::session
