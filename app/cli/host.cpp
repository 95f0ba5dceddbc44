#include "app/cli/host.h"

#include "app/cli/challenge.h"
#include "app/cli/check_workload.h"
#include "app/cli/find_programs.h"
#include "app/cli/json_text.h"
#include "engine/core/output_file.h"
#include "engine/hosting/run.h"

#include <boost/program_options/value_semantic.hpp>

#include <array>
#include <charconv>
#include <csignal>
#include <filesystem>
#include <fmt/format.h>
#include <iostream>
#include <optional>

namespace lightcone::cli {

namespace {

constexpr std::size_t mostBreachesShown = 10;

volatile std::sig_atomic_t hostInterrupted = 0;

void interruptHost(int /*signal*/)
{
    hostInterrupted = 1;
}

/// A number from the beginning of the text; the rest must be one of the units.
std::optional<double> numberWith(const std::string& text,
                                 std::initializer_list<std::string_view> units)
{
    double number = 0;
    const auto* end = text.data() + text.size();
    const auto [rest, error] = std::from_chars(text.data(), end, number);
    const std::string_view unit(rest, static_cast<std::size_t>(end - rest));
    const bool known = std::ranges::find(units, unit) != units.end();
    return error == std::errc() && known ? std::optional(number) : std::nullopt;
}

/// "5%" or "0.05"
Result<double> chanceOf(const Options& given, const std::string& option)
{
    const auto text = given.get<std::string>(option);
    const auto number = numberWith(text, {"", "%"});
    const auto share = number.value_or(-1) / (text.ends_with('%') ? 100 : 1);
    if (!(share >= 0 && share <= 1)) {
        return fail("expected --" + option + " with a share such as 5%, found '" + text + "'");
    }
    return share;
}

void addHostOptions(Options& given)
{
    namespace options = boost::program_options;
    const auto text = [](const char* byDefault) {
        return options::value<std::string>()->default_value(byDefault);
    };
    std::string names;
    for (const auto& workload : hosting::workloads()) {
        names += (names.empty() ? "" : ", ") + std::string(workload.name);
    }
    given.add()("workload", options::value<std::string>(), names.c_str())(
        "nodes", options::value<std::uint32_t>()->default_value(3), "how many, from 1 to 100")(
        "time", text("10s"), "how long clients ask")("rate", text("50/s"),
                                                     "requests per second of all clients")(
        "clients", options::value<std::uint32_t>(),
        "for each node, with one request at a time (1; for lin-kv 2)")(
        "timeout", text("1s"), "how long a client waits for an answer")(
        "settle", text("10s"), "how long the nodes may take to agree in the end")(
        "start-timeout", text("20s"), "how long a node may take to answer init")(
        "latency", text("0ms"), "of messages between nodes, on average")(
        "latency-dist", text("constant"),
        "constant, uniform or exponential; unless it is constant, messages overtake each other")(
        "loss", text("0%"), "the share of messages between nodes that are lost")(
        "duplicate", text("0%"), "the share of them that arrive twice")(
        "partition", options::value<std::string>(),
        "random, or \"{n1 n2} {n3}\": separate these groups again and again")(
        "crash", options::value<std::string>(), "random or a node: kill it, and start it again")(
        "pause", options::value<std::string>(), "random or a node: stop it, and let it go on")(
        "interval", options::value<std::string>(),
        "how long such a fault lasts, and the time between two (a quarter of --time)")(
        "topology", text("grid"), "of broadcast: grid, line, total, tree2, tree3 or tree4")(
        "seed", options::value<std::uint64_t>()->default_value(1), "of requests and faults")(
        "shrink", options::value<std::string>(),
        "if a rule is broken, shrink the run and write its scenario to this file")(
        "record", options::value<std::string>(),
        "write the run to a .lightcone file")("json", "as JSON: an object");
    given.words("program");
}

Result<void> readTimes(const Options& given, hosting::Settings& settings)
{
    const std::array<std::pair<const char*, Duration*>, 5> times{
        {{"time", &settings.time},
         {"timeout", &settings.demand.timeout},
         {"settle", &settings.settle},
         {"start-timeout", &settings.patience},
         {"latency", &settings.network.latency.typical}}};
    for (const auto& [name, time] : times) {
        const auto duration = durationOf(given, name);
        if (!duration) {
            return duration.error();
        }
        if (*duration > std::chrono::hours(24)) {
            return fail(std::string("--") + name + ": expected at most a day");
        }
        *time = *duration;
    }
    settings.interval = settings.time / 4;
    if (given.has("interval")) {
        const auto interval = durationOf(given, "interval");
        if (!interval || *interval < std::chrono::milliseconds(1)) {
            return interval ? fail("--interval: expected at least 1ms") : interval.error();
        }
        settings.interval = *interval;
    }
    return {};
}

Result<void> readNetwork(const Options& given, hosting::Settings& settings)
{
    const auto loss = chanceOf(given, "loss");
    const auto duplicate = chanceOf(given, "duplicate");
    if (!loss || !duplicate) {
        return loss ? duplicate.error() : loss.error();
    }
    settings.network.loss = *loss;
    settings.network.duplicate = *duplicate;
    constexpr std::array<std::string_view, 3> spreads{"constant", "uniform", "exponential"};
    const auto spread = given.get<std::string>("latency-dist");
    const auto known = std::ranges::find(spreads, spread);
    if (known == spreads.end()) {
        return fail("expected --latency-dist constant, uniform or exponential, found '" + spread
                    + "'");
    }
    auto& latency = settings.network.latency;
    if (spread != "constant" && latency.typical > Duration::zero()) {
        latency = spread == "uniform" ? sim::LatencyModel::uniform({}, 2 * latency.typical)
                                      : sim::LatencyModel::exponential(latency.typical);
    }
    return {};
}

Result<void> readTroubles(const Options& given, hosting::Settings& settings)
{
    using Kind = hosting::Trouble::Kind;
    constexpr std::array<std::pair<const char*, Kind>, 3> kinds{
        {{"partition", Kind::Partition}, {"crash", Kind::Crash}, {"pause", Kind::Pause}}};
    for (const auto& [name, kind] : kinds) {
        if (!given.has(name)) {
            continue;
        }
        const auto text = given.get<std::string>(name);
        auto trouble = kind == Kind::Partition
            ? hosting::readPartition(text, settings.nodes)
            : hosting::readNodeTrouble(kind, text, settings.nodes);
        if (!trouble) {
            return fail(std::string("--") + name + ": " + trouble.error().message);
        }
        settings.troubles.push_back(std::move(*trouble));
    }
    return {};
}

Result<hosting::Settings> hostSettings(const Options& given)
{
    hosting::Settings settings;
    const auto name = given.has("workload") ? given.get<std::string>("workload") : std::string();
    settings.workload = hosting::findWorkload(name);
    if (settings.workload == nullptr) {
        std::string names;
        for (const auto& workload : hosting::workloads()) {
            names += (names.empty() ? "" : ", ") + std::string(workload.name);
        }
        return fail("expected --workload " + names
                    + (name.empty() ? "" : ", found '" + name + "'"));
    }
    settings.nodes = given.get<std::uint32_t>("nodes");
    if (settings.nodes < 1 || settings.nodes > 100) {
        return fail("expected --nodes from 1 to 100");
    }
    settings.demand.clients =
        given.has("clients") ? given.get<std::uint32_t>("clients") : settings.workload->clients;
    if (settings.demand.clients < 1 || settings.demand.clients > 20) {
        return fail("expected --clients from 1 to 20");
    }
    const auto rate = numberWith(given.get<std::string>("rate"), {"", "/s"});
    if (!rate || !(*rate >= 0.01 && *rate <= 1e6)) {
        return fail("expected --rate such as 100/s, found '" + given.get<std::string>("rate")
                    + "'");
    }
    settings.demand.rate = *rate;
    settings.seed = given.get<std::uint64_t>("seed");
    settings.topology = given.get<std::string>("topology");
    if (hosting::neighboursOf(settings.topology, settings.nodes).empty()) {
        return fail("expected --topology grid, line, total, tree2, tree3 or tree4, found '"
                    + settings.topology + "'");
    }
    for (const auto read : {&readTimes, &readNetwork, &readTroubles}) {
        if (const auto done = read(given, settings); !done) {
            return done.error();
        }
    }
    auto program = process::findProgram(given.list("program"), std::filesystem::current_path());
    if (!program) {
        return program.error();
    }
    settings.program = std::move(*program);
    return settings;
}

std::string placeOf(const hosting::Finished& run, EventId event)
{
    return event ? fmt::format(" (#{} at {})", event.value, toText((*run.trace)[event].at)) : "";
}

void print(const hosting::Settings& settings, const hosting::Finished& run)
{
    const auto& breaches = run.verdict.breaches;
    std::cout << fmt::format("{}: {} with {} nodes: {}\n", run.good() ? "good" : "NOT GOOD",
                             settings.workload->name, settings.nodes, settings.program.text());
    if (!run.problem.empty()) {
        std::cout << "  " << run.problem << '\n';
    }
    for (std::size_t i = 0; i < std::min(breaches.size(), mostBreachesShown); ++i) {
        std::cout << fmt::format("  {}: {}{}\n", breaches[i].rule, breaches[i].text,
                                 placeOf(run, breaches[i].event))
                  << explanationText(breaches[i].explanation);
    }
    if (breaches.size() > mostBreachesShown) {
        std::cout << fmt::format("  … and {} more\n", breaches.size() - mostBreachesShown);
    }
    for (const auto& line : run.lines) {
        if (line.is == hosting::LineOutcome::Is::Failed && line.line > 0) {
            std::cout << fmt::format("  failed: {}:{}: {}: {}{}\n", settings.scenario.file,
                                     line.line, line.text, line.why, placeOf(run, line.at));
        }
    }
    if (!run.verdict.summary.empty()) {
        std::cout << "  " << run.verdict.summary << '\n';
    }
    std::cout << fmt::format(
        "  {} requests: {} answered, {} refused, {} unknown\n  {} messages between nodes, {} lost\n"
        "  seed {}, {} events\n",
        run.counts.asked, run.counts.answered, run.counts.refused, run.counts.unknown, run.messages,
        run.lost, settings.seed, run.trace->size());
    std::cout << targetsText(settings, run);
}

boost::json::object toJson(const hosting::Settings& settings, const hosting::Finished& run)
{
    boost::json::array breaches;
    for (const auto& breach : run.verdict.breaches) {
        breaches.push_back(breachJson(breach));
    }
    boost::json::object report{{"workload", settings.workload->name},
                               {"program", settings.program.text()},
                               {"nodes", settings.nodes},
                               {"seed", settings.seed},
                               {"good", run.good()},
                               {"problem", run.problem},
                               {"summary", run.verdict.summary},
                               {"breaches", std::move(breaches)},
                               {"requests",
                                {{"asked", run.counts.asked},
                                 {"answered", run.counts.answered},
                                 {"refused", run.counts.refused},
                                 {"unknown", run.counts.unknown}}},
                               {"messages", {{"sent", run.messages}, {"lost", run.lost}}},
                               {"events", run.trace->size()}};
    addTargets(report, settings, run);
    return report;
}

/// Runs the programs, and writes the recording if one is wanted. The error says why they did not
/// get as far as their first request.
Result<hosting::Finished> runPrograms(const hosting::Settings& settings,
                                      const std::optional<std::string>& record)
{
    if (const auto able =
            record ? checkOutput(*record, settings.program, "--record") : Result<void>();
        !able) {
        return able.error();
    }
    const auto onInterrupt = std::signal(SIGINT, &interruptHost);
    const auto onTerminate = std::signal(SIGTERM, &interruptHost);
    auto run = hosting::run(settings, [] { return hostInterrupted != 0; });
    const auto saved =
        record ? hosting::save(*run.states, EventId(run.trace->size()), *record) : Result<void>();
    std::signal(SIGINT, onInterrupt);
    std::signal(SIGTERM, onTerminate);
    if (!saved) {
        return saved.error();
    }
    if (!run.began) {
        return fail(run.problem);
    }
    return run;
}

} // namespace

int hostNodes(const Words& arguments)
{
    Options given("host");
    addHostOptions(given);
    if (const auto status = given.parse(arguments)) {
        return *status;
    }
    const auto settings = hostSettings(given);
    if (!settings) {
        return complain("host", settings.error());
    }
    return runAndReport("host", *settings, given);
}

bool wasInterrupted()
{
    return hostInterrupted != 0;
}

int runAndReport(std::string_view verb, const hosting::Settings& settings, const Options& given)
{
    const auto fileOf = [&](const char* option) {
        return given.has(option) ? std::optional(given.get<std::string>(option)) : std::nullopt;
    };
    const auto small = fileOf("shrink");
    const auto able = small ? checkOutput(*small, settings.program, "--shrink") : Result<void>();
    const auto run = able ? runPrograms(settings, fileOf("record")) : able.error();
    if (!run) {
        return complain(verb, run.error());
    }
    if (!given.has("json")) {
        print(settings, *run);
        std::cout.flush();
    }
    const auto shrunk = small && !wasInterrupted() ? shrinkInto(*small, settings, *run)
                                                   : std::optional<hosting::Shrunk>();
    if (!shrunk) {
        return complain(verb, shrunk.error());
    }
    const auto& found = *shrunk;
    if (given.has("json")) {
        auto report = toJson(settings, *run);
        if (found) {
            report["shrunk"] = jsonOfShrunk(*found, small.value_or(""));
        }
        std::cout << readable(report);
    } else if (found) {
        printShrunk(*found, small.value_or(""));
    }
    return run->good() ? fine : failed;
}

int hostScenario(scenario::Scenario scenario, const std::vector<scenario::Setting>& overrides,
                 const std::optional<std::string>& record, boost::json::array* rows)
{
    const auto settings = hosting::settingsOf(std::move(scenario), overrides);
    const auto run = settings ? runPrograms(*settings, record) : settings.error();
    if (!run) {
        return complain("run", run.error());
    }
    if (rows == nullptr) {
        print(*settings, *run);
        return run->good() ? fine : failed;
    }
    constexpr std::array outcomes{"not reached", "done", "held", "failed"};
    boost::json::array lines;
    for (const auto& line : run->lines) {
        lines.push_back(
            boost::json::object{{"line", line.line},
                                {"text", line.text},
                                {"outcome", outcomes[static_cast<std::size_t>(line.is)]},
                                {"event", line.at.value},
                                {"why", line.why}});
    }
    auto row = toJson(*settings, *run);
    row["scenario"] = settings->scenario.file;
    row["title"] = settings->scenario.title;
    row["protocol"] = settings->scenario.cluster.protocol;
    row["passed"] = run->good();
    row["lines"] = std::move(lines);
    rows->push_back(std::move(row));
    return run->good() ? fine : failed;
}

} // namespace lightcone::cli
