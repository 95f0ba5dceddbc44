#include "engine/hosting/settings.h"

#include "engine/hosting/run.h"
#include "engine/scenario/suggestion.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <functional>
#include <limits>
#include <map>

namespace lightcone::hosting {

namespace {

using SettingReader = std::function<Result<void>(const std::string&)>;

template <class Value, class Parse>
SettingReader readerOf(Value& into, Parse parse)
{
    return [&into, parse](const std::string& text) -> Result<void> {
        const auto value = parse(text);
        if (!value) {
            return value.error();
        }
        into = *value;
        return {};
    };
}

template <class Number>
SettingReader numberReader(Number& into, std::uint64_t least, std::uint64_t most)
{
    return readerOf(into, [least, most](const std::string& text) -> Result<Number> {
        Number number = 0;
        const auto* end = text.data() + text.size();
        const auto [last, error] = std::from_chars(text.data(), end, number);
        if (error != std::errc() || last != end || number < least || number > most) {
            return fail(
                fmt::format("expected a number from {} to {}, found '{}'", least, most, text));
        }
        return number;
    });
}

Result<Duration> readTime(const std::string& text)
{
    auto time = parseDuration(text);
    if (time && (*time < Duration::zero() || *time > longestTime)) {
        return fail("expected a time of at most a day, found '" + text + "'");
    }
    return time;
}

Result<const Workload*> readWorkload(const std::string& name)
{
    std::vector<std::string> names;
    for (const auto& each : workloads()) {
        if (each.name == name) {
            return &each;
        }
        names.emplace_back(each.name);
    }
    return fail("'" + name + "' is not a workload: " + scenario::suggestion(name, names));
}

std::map<std::string, SettingReader> readersOf(Settings& settings,
                                               std::vector<std::string>& command)
{
    const auto folder = [&settings](const std::string& text) -> Result<void> {
        std::error_code error;
        auto& path = settings.program.folder;
        path = std::filesystem::canonical(path / text, error);
        return std::filesystem::is_directory(path, error)
            ? Result<void>()
            : fail("there is no folder '" + text + "'");
    };
    const auto topology = [&settings](const std::string& text) -> Result<void> {
        settings.topology = text;
        return neighboursOf(text, 1).empty()
            ? fail("expected grid, line, total, tree2, tree3 or tree4, found '" + text + "'")
            : Result<void>();
    };
    return {
        {"command", readerOf(command, process::splitCommand)},
        {"folder", folder},
        {"workload", readerOf(settings.workload, readWorkload)},
        {"nodes", numberReader(settings.nodes, 1, 100)},
        {"clients", numberReader(settings.demand.clients, 1, 20)},
        {"seed", numberReader(settings.seed, 0, std::numeric_limits<std::uint64_t>::max())},
        {"rate", readerOf(settings.demand.rate, readRate)},
        {"time", readerOf(settings.time, readTime)},
        {"timeout", readerOf(settings.demand.timeout, readTime)},
        {"settle", readerOf(settings.settle, readTime)},
        {"startTimeout", readerOf(settings.patience, readTime)},
        {"latency", readerOf(settings.network.latency, sim::parseLatency)},
        {"loss", readerOf(settings.network.loss, sim::parseChance)},
        {"duplicate", readerOf(settings.network.duplicate, sim::parseChance)},
        {"reorder", readerOf(settings.network.reorder, sim::parseChance)},
        {"reorderBy", readerOf(settings.network.reorderBy, readTime)},
        {"topology", topology},
    };
}

Result<void> readClusterLine(Settings& settings)
{
    const auto& cluster = settings.scenario.cluster;
    std::vector<std::string> command;
    const auto readers = readersOf(settings, command);
    for (const auto& setting : cluster.settings) {
        const auto reader = readers.find(setting.key);
        if (reader == readers.end()) {
            std::vector<std::string> names;
            names.reserve(readers.size());
            for (const auto& each : readers) {
                names.push_back(each.first);
            }
            return failAt(setting.place,
                          "'" + setting.key + "' is not a setting of a program: "
                              + scenario::suggestion(setting.key, names));
        }
        if (const auto read = reader->second(setting.value); !read) {
            return failAt(setting.valuePlace, setting.key + ": " + read.error().message);
        }
    }
    if (command.empty() || settings.workload == nullptr) {
        return failAt(cluster.place,
                      "expected a command and a workload, such as: cluster program "
                      "command=\"python3 node.py\" workload=echo");
    }
    if (settings.demand.clients == 0) {
        settings.demand.clients = settings.workload->clients;
    }
    auto program = process::findProgram(command, settings.program.folder);
    if (!program) {
        return failAt(cluster.place, program.error().message);
    }
    settings.program = std::move(*program);
    return {};
}

} // namespace

Result<double> readRate(std::string_view text)
{
    double rate = 0;
    const auto* end = text.data() + text.size() - (text.ends_with("/s") ? 2 : 0);
    const auto [last, error] = std::from_chars(text.data(), end, rate);
    const bool possible = rate == 0 || (rate >= 0.01 && rate <= 1e6);
    if (error != std::errc() || last != end || !possible) {
        return fail(fmt::format("expected a rate such as 100/s, found '{}'", text));
    }
    return rate;
}

Result<Settings> settingsOf(scenario::Scenario scenario,
                            const std::vector<scenario::Setting>& overrides)
{
    Settings settings;
    settings.demand = {0, 50, std::chrono::seconds(1)};
    std::error_code ignored;
    settings.program.folder = scenario.file.empty()
        ? std::filesystem::current_path(ignored)
        : std::filesystem::absolute(scenario.file, ignored).parent_path();
    for (const auto& each : overrides) {
        std::erase_if(scenario.cluster.settings,
                      [&](const scenario::Setting& old) { return old.key == each.key; });
        scenario.cluster.settings.push_back({each.key, each.value, {0, 0}, {0, 0}});
    }
    settings.scenario = std::move(scenario);
    auto read = readClusterLine(settings);
    if (read) {
        read = checkLines(settings);
    }
    if (!read) {
        auto error = read.error();
        error.file = error.line != 0 ? settings.scenario.file : "";
        return error;
    }
    return settings;
}

trace::About aboutOf(const Settings& settings)
{
    trace::About about;
    about.origin = "foreign";
    about.seed = settings.seed;
    auto& card = about.card;
    card.id = settings.workload->name;
    card.title = settings.program.text();
    card.family = "Your own nodes";
    card.summary = fmt::format("Maelstrom's workload {}: {}.", settings.workload->name,
                               settings.workload->text);
    card.invariants = settings.workload->judge()->rules();
    card.invariants.push_back({std::string(Judge::formRule),
                               "Answers have the type and the fields that the workload names.",
                               {}});
    card.invariants.push_back(
        {std::string(Judge::answerRule),
         "Of each type of request at least one succeeds, and all nodes answer in the end.",
         {}});
    card.invariants.push_back(
        {std::string(programRule),
         "Every program answers init, writes only messages to stdout, and does not end by itself.",
         {}});
    card.requests = requestsOf(*settings.workload);
    return about;
}

} // namespace lightcone::hosting
