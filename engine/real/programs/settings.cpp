#include "engine/real/programs/settings.h"

#include "engine/analysis/checkers/transactions/anomaly.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/world/scenario_commands.h"
#include "engine/scenario/parser/suggestion.h"
#include "engine/trace/origins.h"
#include "engine/trace/parsed_number.h"
#include "engine/trace/program_title.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <limits>
#include <map>
#include <sstream>

namespace lightcone::real::programs {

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
SettingReader numberReader(Number& into, std::uint64_t minimum, std::uint64_t maximum)
{
    return readerOf(into, [minimum, maximum](const std::string& text) -> Result<Number> {
        const auto number = trace::parsedNumber<Number>(text);
        if (!number || *number < minimum || *number > maximum) {
            return fail(
                fmt::format("expected a number from {} to {}, found '{}'", minimum, maximum, text));
        }
        return *number;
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
    return fail("'" + name + "' is not a workload: " + scenario::parser::suggestion(name, names));
}

Result<std::uint32_t> readFirstNode(const std::string& text)
{
    if (text != "n0" && text != "n1") {
        return fail("expected n0 or n1, found '" + text + "'");
    }
    return text == "n0" ? 0U : 1U;
}

/// Parses a list such as "partition,kill". The word "none" cancels the faults listed before it.
Result<std::set<NemesisFault>> readNemesis(const std::string& text)
{
    const std::map<std::string, NemesisFault> known{{"partition", NemesisFault::Partition},
                                                    {"kill", NemesisFault::Kill},
                                                    {"pause", NemesisFault::Pause}};
    std::set<NemesisFault> faults;
    std::istringstream names(text + ",");
    for (std::string name; std::getline(names >> std::ws, name, ',');) {
        name.erase(name.find_last_not_of(' ') + 1);
        if (const auto fault = known.find(name); fault != known.end()) {
            faults.insert(fault->second);
        } else if (name == "none") {
            faults.clear();
        } else {
            return fail("expected partition, kill, pause or none, with commas between them, found '"
                        + name + "'");
        }
    }
    return faults;
}

Result<bool> readTruth(const std::string& text)
{
    if (text != "true" && text != "false") {
        return fail("expected true or false, found '" + text + "'");
    }
    return text == "true";
}

Result<Duration> readInterval(const std::string& text)
{
    const auto time = readTime(text);
    return time && *time < std::chrono::milliseconds(1)
        ? fail("expected at least 1ms, found '" + text + "'")
        : time;
}

Result<double> readAvailability(const std::string& text)
{
    const auto share = text == "total" ? Result<double>(1.0) : sim::parseChance(text);
    return share ? share : fail("expected total or a fraction from 0 to 1, found '" + text + "'");
}

Result<std::vector<std::string>> readConsistencyModels(const std::string& text)
{
    const auto strongest = analysis::checkers::isolationOf(text);
    if (!strongest) {
        return strongest.error();
    }
    return std::vector{std::string(nameOf(*strongest))};
}

/// Parses the number of clients: "10" in total, or "2n" for two per node.
Result<void> readConcurrency(ProgramSettings& settings, const std::string& text)
{
    constexpr std::uint32_t maximum = 2000;
    const bool each = text.ends_with('n');
    std::uint32_t count = 0;
    const auto read = numberReader(count, 1, maximum)(text.substr(0, text.size() - (each ? 1 : 0)));
    count *= each ? settings.nodes : 1;
    if (!read || count > maximum) {
        return fail(fmt::format("expected from 1 to {} clients, such as 10, or 2n for two on each "
                                "node, found '{}'",
                                maximum, text));
    }
    settings.load.concurrency = count;
    return {};
}

std::map<std::string, SettingReader> readersOf(ProgramSettings& settings,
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
        {"command", readerOf(command, support::process::splitCommand)},
        {"folder", folder},
        {"challenge", readerOf(settings.challenge, findChallenge)},
        {"workload", readerOf(settings.workload, readWorkload)},
        {"nodes", numberReader(settings.nodes, 1, 100)},
        {"clients", numberReader(settings.load.clients, 1, 20)},
        {"seed", numberReader(settings.seed, 0, std::numeric_limits<std::uint64_t>::max())},
        {"repeats", numberReader(settings.repeats, 1, 1000)},
        {"atOnce", numberReader(settings.parallelRuns, 1, 64)},
        {"rate", readerOf(settings.load.rate, readRate)},
        {"time", readerOf(settings.time, readTime)},
        {"timeout", readerOf(settings.load.timeout, readTime)},
        {"settle", readerOf(settings.settle, readTime)},
        {"startTimeout", readerOf(settings.startTimeout, readTime)},
        {"latency", readerOf(settings.network.latency, sim::parseLatency)},
        {"loss", readerOf(settings.network.loss, sim::parseChance)},
        {"duplicate", readerOf(settings.network.duplicate, sim::parseChance)},
        {"reorder", readerOf(settings.network.reorder, sim::parseChance)},
        {"reorderBy", readerOf(settings.network.reorderBy, readTime)},
        {"topology", topology},
        {"firstNode", readerOf(settings.workloadSettings.names.first, readFirstNode)},
        {"concurrency", std::bind_front(&readConcurrency, std::ref(settings))},
        {"availability", readerOf(settings.load.availability, readAvailability)},
        {"asMaelstrom", readerOf(settings.load.asMaelstrom, readTruth)},
        {"nemesis", readerOf(settings.nemesis, readNemesis)},
        {"nemesisInterval", readerOf(settings.nemesisInterval, readInterval)},
        {"consistencyModels",
         readerOf(settings.workloadSettings.consistencyModels, readConsistencyModels)},
        {"keyCount", numberReader(settings.workloadSettings.keyCount, 1, 1000)},
        {"maxTxnLength", numberReader(settings.workloadSettings.maxTxnLength, 1, 1000)},
        {"maxWritesPerKey", numberReader(settings.workloadSettings.maxWritesPerKey, 1, 1'000'000)},
    };
}

/// Adds the settings of the cluster line's challenge, except for those that the line sets itself.
std::vector<scenario::parser::Setting> withChallenge(std::vector<scenario::parser::Setting> given)
{
    const auto named = std::ranges::find(given, "challenge", &scenario::parser::Setting::key);
    if (const auto challenge = named != given.end() ? findChallenge(named->value) : fail({})) {
        const auto place = named->valuePosition;
        for (const auto& each : (*challenge)->settings) {
            if (!std::ranges::contains(given, each.key, &scenario::parser::Setting::key)) {
                given.push_back({each.key, each.value, place, place});
            }
        }
    }
    return given;
}

Result<void> readClusterLine(ProgramSettings& settings)
{
    const auto& cluster = settings.scenario.cluster;
    std::vector<std::string> command;
    const auto readers = readersOf(settings, command);
    auto inOrder = withChallenge(cluster.settings);
    std::stable_partition(
        inOrder.begin(), inOrder.end(),
        [](const scenario::parser::Setting& each) { return each.key == "nodes"; });
    for (const auto& setting : inOrder) {
        const auto reader = readers.find(setting.key);
        if (reader == readers.end()) {
            std::vector<std::string> names;
            names.reserve(readers.size());
            for (const auto& each : readers) {
                names.push_back(each.first);
            }
            return failAt(setting.position,
                          "'" + setting.key + "' is not a setting of a program: "
                              + scenario::parser::suggestion(setting.key, names));
        }
        if (const auto read = reader->second(setting.value); !read) {
            return failAt(setting.valuePosition, setting.key + ": " + read.error().message);
        }
    }
    if (command.empty() || settings.workload == nullptr) {
        return failAt(cluster.position,
                      "expected a command and a workload, such as: cluster program "
                      "command=\"python3 node.py\" workload=echo");
    }
    if (settings.load.clients == 0) {
        settings.load.clients = settings.workload->clients;
    }
    auto program = support::process::findProgram(command, settings.program.folder);
    if (!program) {
        return failAt(cluster.position, program.error().message);
    }
    settings.program = std::move(*program);
    return {};
}

} // namespace

Result<void> applySetting(ProgramSettings& settings, const std::string& key,
                          const std::string& value)
{
    std::vector<std::string> command;
    const auto readers = readersOf(settings, command);
    const auto reader = readers.find(key);
    return reader != readers.end() ? reader->second(value)
                                   : fail("'" + key + "' is not a setting of a program");
}

Result<double> readRate(std::string_view text)
{
    const auto rate =
        trace::parsedNumber<double>(text.substr(0, text.size() - (text.ends_with("/s") ? 2 : 0)));
    if (!rate || !(*rate == 0 || (*rate >= 0.01 && *rate <= 1e6))) {
        return fail(fmt::format("expected a rate such as 100/s, found '{}'", text));
    }
    return *rate;
}

Result<ProgramSettings> settingsOf(scenario::parser::Scenario scenario,
                                   const std::vector<scenario::parser::Setting>& overrides)
{
    ProgramSettings settings;
    settings.load = {0, 50, std::chrono::seconds(1)};
    std::error_code ignored;
    settings.program.folder = scenario.file.empty()
        ? std::filesystem::current_path(ignored)
        : std::filesystem::absolute(scenario.file, ignored).parent_path();
    for (const auto& each : overrides) {
        std::erase_if(scenario.cluster.settings,
                      [&](const scenario::parser::Setting& old) { return old.key == each.key; });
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

trace::RunInfo aboutOf(const ProgramSettings& settings)
{
    trace::RunInfo about;
    about.origin = trace::programsOrigin;
    about.seed = settings.seed;
    auto& card = about.card;
    card.id = settings.workload->name;
    card.title = trace::programTitle(settings.program.text());
    card.family = "Your own nodes";
    card.summary = fmt::format("Maelstrom's workload {}: {}.", settings.workload->name,
                               settings.workload->text);
    card.invariants = settings.workload->makeChecker(settings.workloadSettings)->rules();
    card.invariants.push_back(WorkloadChecker::formCard());
    card.invariants.push_back(
        {std::string(WorkloadChecker::responseRule),
         "At least one request of each type succeeds, and all nodes eventually respond.",
         {}});
    if (settings.load.availability) {
        card.invariants.push_back({std::string(WorkloadChecker::availabilityRule),
                                   "At least the required fraction of all operations succeeds.",
                                   {}});
    }
    card.invariants.push_back({std::string(programRule),
                               "Every program responds to init, writes only messages to stdout, "
                               "and does not exit on its own.",
                               {}});
    card.requests = requestsOf(*settings.workload);
    return about;
}

} // namespace lightcone::real::programs
