// The layers of the modules, and the rules for includes between them.

#include "tests/tidy/layers.h"

#include "tests/tidy/pattern.h"
#include "tests/tidy/rules.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

namespace lightcone::tidy {
namespace {

/// A module includes only modules of lower layers. The lowest layer comes first.
const std::vector<std::vector<std::string_view>> engineLayers{
    {"core", "real/support/asio"},
    {"describe", "language", "search/support"},
    {"kv", "faults/disk_guard", "real/support/process"},
    {"node"},
    {"trace", "protocols", "modules"},
    {"faults/network", "analysis/history"},
    {"faults/actions"},
    {"analysis/requests", "analysis/rounds"},
    {"sim", "analysis/query", "analysis/checkers", "analysis/metrics", "analysis/stalls", "render"},
    {"scenario/parser", "scenario/pacing"},
    {"scenario/interpreter"},
    {"session"},
    {"explain/episodes", "lessons", "real/support/hosting"},
    {"explain/incidents"},
    {"explain/compare"},
    {"search/find", "search/experiment", "real/cluster", "real/programs", "real/systems",
     "real/logs", "web"},
};

/// Every other panel, page and dialog is on the layer of single views.
const std::map<std::string, int> viewLayers{
    {"views/common/theme", 0},   {"views/common/run", 1},      {"views/pages/compare", 3},
    {"views/pages/programs", 3}, {"views/dialogs/general", 3}, {"views/window", 4},
};
constexpr int layerOfSingleViews = 2;

const std::set<std::string> modulesOpenToViews{
    "engine/core",
    "engine/describe",
    "engine/language",
    "engine/modules",
    "engine/trace",
    "engine/faults/actions",
    "engine/analysis/requests",
    "engine/analysis/metrics",
    "engine/analysis/query",
    "engine/render",
    "engine/scenario/parser",
    "engine/scenario/pacing",
    "engine/session",
    "engine/explain/episodes",
    "engine/explain/incidents",
    "engine/explain/compare",
    "engine/lessons",
};

/// Folders that only hold modules.
const std::set<std::string, std::less<>> groups{
    "engine",         "engine/protocols", "engine/faults", "engine/analysis",     "engine/scenario",
    "engine/explain", "engine/search",    "engine/real",   "engine/real/support", "views",
    "views/common",   "views/panels",     "views/pages",   "views/dialogs",
};

bool isProtocol(std::string_view path)
{
    return path.starts_with("engine/protocols/");
}

std::optional<std::ptrdiff_t> engineLayerOf(std::string_view module)
{
    const auto name = isProtocol(module) ? "protocols" : module.substr(module.find('/') + 1);
    const auto layer = std::ranges::find_if(
        engineLayers, [&](const auto& modules) { return std::ranges::count(modules, name) != 0; });
    return layer == engineLayers.end() ? std::nullopt : std::optional(layer - engineLayers.begin());
}

int viewLayerOf(const std::string& module)
{
    const auto found = viewLayers.find(module);
    return found == viewLayers.end() ? layerOfSingleViews : found->second;
}

using Complaint = std::optional<std::string>;

Complaint includeFromEngine(const std::string& from, const std::string& to)
{
    if (!to.starts_with("engine/")) {
        return "the engine includes nothing above it: no \"" + to + "\"";
    }
    const auto here = engineLayerOf(from);
    const auto there = engineLayerOf(to);
    if (!here || !there) {
        return (here ? to : from) + " has no layer: give it one in tests/tidy/layers.cpp";
    }
    if (const auto support = to.find("/support");
        support != std::string::npos && !from.starts_with(to.substr(0, support + 1))) {
        return to + " is only for the modules of " + to.substr(0, support);
    }
    if (*there >= *here) {
        return from + " may include lower layers only, and " + to + " is not below it";
    }
    return std::nullopt;
}

Complaint includeFromViews(const std::string& from, const std::string& header)
{
    const auto to = moduleOf(header);
    if (to.starts_with("views/")) {
        return viewLayerOf(to) < viewLayerOf(from)
            ? Complaint()
            : from + " includes " + to + ": what two views share goes to views/common";
    }
    if (!to.starts_with("engine/")) {
        return "views include nothing above them: no \"" + to + "\"";
    }
    if (modulesOpenToViews.contains(to) || header == "engine/node/card.h"
        || (to != "engine/node" && header.ends_with("/module.h"))
        || header == "engine/analysis/checkers/verdict.h"
        || header == "engine/analysis/checkers/checks.h") {
        return std::nullopt;
    }
    return "views do not see \"" + header + "\": tests/tidy/layers.cpp lists what they may include";
}

bool mayUseQt(std::string_view path)
{
    return !path.starts_with("engine/") && !path.starts_with("tests/engine/")
        && !path.starts_with("tests/support/")
        && (!path.starts_with("app/") || path.starts_with("app/desktop/"));
}

Complaint checkInclude(const std::string& path, const Include& include)
{
    static const Pattern qtHeader("^Q[A-Z]|^Qt");
    static const Pattern fromRoot("^(engine|views|app|tests)/");
    const auto& header = include.target;
    if (!mayUseQt(path) && qtHeader.isFoundIn(header)) {
        return "no Qt here: <" + header + ">";
    }
    if (!include.quoted || header.ends_with(".moc")) {
        return std::nullopt;
    }
    if (!fromRoot.isFoundIn(header)) {
        return "includes start at the project's root: \"" + header + "\"";
    }
    const auto from = moduleOf(path);
    const auto to = moduleOf(header);
    if (isProtocol(to) && from != to && !path.starts_with("tests/" + to + "/")) {
        return "only a protocol and its own tests include it; others take it from the catalog";
    }
    if (from == to || path.starts_with("tests/")) {
        return std::nullopt;
    }
    if (header.starts_with("tests/")) {
        return "the product does not include its tests: \"" + header + "\"";
    }
    if (path.starts_with("engine/")) {
        return includeFromEngine(from, to);
    }
    return path.starts_with("views/") ? includeFromViews(from, header) : std::nullopt;
}

} // namespace

std::string moduleOf(std::string_view path)
{
    auto end = path.find('/');
    while (groups.contains(path.substr(0, end))
           && path.find('/', end + 1) != std::string_view::npos) {
        end = path.find('/', end + 1);
    }
    return std::string(path.substr(0, end));
}

std::vector<Finding> checkLayers(const Source& source)
{
    std::vector<Finding> findings;
    for (const Include& include : includesOf(source)) {
        if (const Complaint complaint = checkInclude(source.path, include)) {
            findings.push_back({source.path, include.line, *complaint});
        }
    }
    return findings;
}

} // namespace lightcone::tidy
