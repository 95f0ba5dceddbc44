#include "app/cli/grammar/standard_streams.h"
#include "app/cli/programs/host.h"
#include "app/cli/programs/maelstrom_options.h"
#include "engine/real/programs/search/run_schedule.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <fstream>
#include <iostream>
#include <random>
#include <set>
#include <sstream>

// The flags, defaults and exit statuses are those of `maelstrom test`.
namespace lightcone::cli {

namespace {

constexpr int testUndecided = 2;
constexpr int testBroke = 255;

/// A Maelstrom flag, and the setting in a scenario's cluster line that the flag maps to.
struct MaelstromFlag
{
    const char* name;
    const char* setting;
    const char* usual;
    const char* unit; ///< the unit of a value that is a plain number
    const char* help;
};

constexpr std::array maelstromFlags{
    MaelstromFlag{"time-limit", "time", "60", "s", "how long clients send requests, in seconds"},
    MaelstromFlag{"rate", "rate", "5", "", "total requests per second"},
    MaelstromFlag{"latency", "latency", "0", "ms",
                  "mean latency between nodes and services, in milliseconds"},
    MaelstromFlag{"topology", "topology", "grid", "",
                  "for broadcast: grid, line, total, tree2, tree3 or tree4"},
    MaelstromFlag{"settle", "settle", "10", "s",
                  "recovery time before the final reads, in seconds"},
    MaelstromFlag{"start-timeout", "startTimeout", "10", "s",
                  "how many seconds a node may take to respond to init"},
};

void addTestOptions(Options& given)
{
    const auto text = [] { return repeatableValue(); };
    given.add()("workload,w", text()->default_value("lin-kv"), workloadNames().c_str())(
        "bin", text(), "the program to test; arguments that are not options are passed to it")(
        "node-count", text(),
        "number of nodes, numbered from n0; by default the nodes are n1 to n5")(
        "nodes", text(), "node names, numbered from n0 or n1: n1,n2,n3")(
        "node,n", options::value<std::vector<std::string>>(),
        "one node name; repeat for each node")("nodes-file", text(),
                                               "a file with one node name per line");
    for (const auto& flag : maelstromFlags) {
        given.add()(flag.name, text()->default_value(flag.usual), flag.help);
    }
    given.add()("latency-dist", text()->default_value("constant"),
                "constant, uniform or exponential");
    addMaelstromOptions(given);
    given.add()("test-count", repeatableValue<std::int64_t>()->default_value(1),
                "number of runs; stops at the first run that does not pass")(
        "seed", text(),
        "seed for requests and faults (random); each further run uses the next seed")(
        "record", text(), "the .lightcone file of the run (a new one in store/WORKLOAD/)")(
        "shrink", text(), "if a check fails, shrink the run and write its scenario to this file")(
        "json", repeatableSwitch(), "print one JSON object per run");
    given.addPositionalList("arguments");
}

/// Returns the node names from --nodes-file, --nodes and --node, combined.
std::vector<std::string> namedNodes(const Options& given)
{
    constexpr std::size_t longestFile = 64'000;
    std::string text;
    if (given.has("nodes-file")) {
        const auto path = given.get<std::string>("nodes-file");
        std::ifstream file(path);
        text.resize(longestFile);
        text.resize(static_cast<std::size_t>(file.read(text.data(), longestFile).gcount()));
        if (text.empty()) {
            refuse("cannot be read, or is empty: expected the names of nodes", path);
        }
    }
    text += " " + given.find("nodes").value_or("");
    std::ranges::replace(text, ',', ' ');
    auto names = given.list("node");
    std::istringstream words(text);
    for (std::string word; words >> word;) {
        names.push_back(word);
    }
    return names;
}

void readTestNodes(const Options& given, real::programs::ProgramSettings& settings)
{
    if (given.has("node-count")) {
        settings.workloadSettings.names.first = 0;
        applyOption(settings, "node-count", "nodes", given.get<std::string>("node-count"));
        return;
    }
    const auto names = namedNodes(given);
    settings.nodes = 5;
    if (names.empty()) {
        return;
    }
    const std::set<std::string> different(names.begin(), names.end());
    const auto count = static_cast<std::uint32_t>(different.size());
    settings.workloadSettings.names.first = different.contains("n0") ? 0 : 1;
    for (const auto& name : different) {
        if (!settings.workloadSettings.names.find(name, count)) {
            refuse("--nodes: expected names numbered from n0 or n1 without a gap, found '"
                   + name.substr(0, 100) + "'");
        }
    }
    applyOption(settings, "nodes", "nodes", std::to_string(count));
}

void readTestFlags(const Options& given, real::programs::ProgramSettings& settings)
{
    for (const auto& flag : maelstromFlags) {
        const auto value = withUnit(given.get<std::string>(flag.name), flag.unit);
        applyOption(settings, flag.name, flag.setting, value);
    }
    settings.load.mayBeIdle = settings.load.rate == 0;
    settings.load.timeout =
        real::programs::maelstromTimeoutOf(*settings.workload, settings.network.latency.typical);
    settings.seed = std::random_device()() % 1'000'000;
    if (const auto seed = given.find("seed")) {
        applyOption(settings, "seed", "seed", *seed);
    }
}

real::support::process::Program testProgram(const Options& given)
{
    auto words = given.list("arguments");
    const auto name = given.find("bin").value_or("");
    if (name.empty()) {
        refuse("expected --bin with the program to test, such as --bin ./node.py");
    }
    // Maelstrom looks for the program in the current directory, not in PATH.
    std::error_code ignored;
    const bool here = !name.contains('/') && std::filesystem::is_regular_file(name, ignored);
    words.insert(words.begin(), here ? "./" + name : name);
    return required(real::support::process::findProgram(words, std::filesystem::current_path()));
}

real::programs::ProgramSettings testSettings(const Options& given)
{
    real::programs::ProgramSettings settings;
    settings.load.asMaelstrom = true;
    if (given.get<std::int64_t>("test-count") < 1) {
        refuse("--test-count: expected at least 1");
    }
    applyOption(settings, "workload", "workload", given.get<std::string>("workload"));
    readTestNodes(given, settings);
    readTestFlags(given, settings);
    readLatencyDistribution(given, settings);
    readMaelstromOptions(given, settings);
    settings.program = testProgram(given);
    return settings;
}

/// Warns of arguments that start with an en dash or em dash. A flag that is copied from a web page
/// can have a dash in place of its hyphens, and Maelstrom then silently runs without the flag.
void warnOfDashes(const Arguments& arguments)
{
    for (const auto& word : arguments) {
        if (word.starts_with("–") || word.starts_with("—")) {
            std::cerr << fmt::format("lightcone-cli test: '{}' begins with a dash, so it is passed "
                                     "to the program, as in Maelstrom: a flag begins with --\n",
                                     word);
        }
    }
}

/// Returns the path for the trace: the value of --record, or else a new file in store/WORKLOAD,
/// where Maelstrom keeps its runs.
std::string recordOfTest(const Options& given, const real::programs::ProgramSettings& settings)
{
    if (given.has("record")) {
        return given.get<std::string>("record");
    }
    const auto folder = fmt::format("store/{}", settings.workload->name);
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (error) {
        refuse("cannot be created (" + error.message() + "): expected --record with a file",
               folder);
    }
    const auto now = std::time(nullptr);
    std::tm local{};
    ::localtime_r(&now, &local);
    const auto stem = fmt::format("{}/{:%Y%m%dT%H%M%S}-seed{}", folder, local, settings.seed);
    auto path = stem + ".lightcone";
    for (int number = 2; std::filesystem::exists(path, error); ++number) {
        path = fmt::format("{}-{}.lightcone", stem, number);
    }
    return path;
}

int testOnce(const Options& given, const real::programs::ProgramSettings& settings)
{
    const auto record = recordOfTest(given, settings);
    checkOutputs(settings, given, record);
    const auto reported = reportRun(settings, given, {record, true});
    if (!reported.run) {
        reportError("test", reported.run.error());
    }
    if (reported.recorded && record != standardOutputPath) {
        (given.has("json") ? std::cerr : std::cout)
            << "To open this run: lightcone " << real::programs::quotedWord(record) << std::endl;
    }
    const auto& run = reported.run;
    return !run || !run->problem.empty()                 ? testBroke
        : !run->passed()                                 ? exitFailed
        : !outcomeOfPrograms(settings, *run).hasPassed() ? testUndecided
                                                         : exitSuccess;
}

} // namespace

int testNodes(const Arguments& arguments)
{
    Options given("test");
    addTestOptions(given);
    given.parse(arguments);
    auto settings = testSettings(given);
    warnOfDashes(given.list("arguments"));
    const auto count = given.get<std::int64_t>("test-count");
    for (std::int64_t number = 1; number <= count; ++number, ++settings.seed) {
        if (count > 1 && !given.has("json")) {
            std::cout << fmt::format("run {} of {}", number, count) << std::endl;
        }
        if (const auto status = testOnce(given, settings); status != exitSuccess) {
            return status;
        }
    }
    return exitSuccess;
}

} // namespace lightcone::cli
