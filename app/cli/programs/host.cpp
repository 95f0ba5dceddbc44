#include "app/cli/programs/host.h"

#include "app/cli/histories/check_workload.h"
#include "app/cli/json_text.h"
#include "app/cli/long_work.h"
#include "app/cli/programs/challenge.h"
#include "app/cli/programs/maelstrom_options.h"
#include "app/cli/scenarios/line_output.h"
#include "app/cli/search/find_programs.h"
#include "engine/core/output_file.h"
#include "engine/describe/utf8.h"
#include "engine/language/plural.h"
#include "engine/real/programs/host.h"
#include "engine/real/support/hosting/saving.h"
#include "engine/trace/parsed_number.h"

#include <array>
#include <filesystem>
#include <fmt/format.h>
#include <iostream>
#include <optional>

namespace lightcone::cli {

namespace {

constexpr std::size_t maxViolationsShown = 10;

/// Parses a number that may be followed by `unit`.
std::optional<double> numberWith(std::string_view text, std::string_view unit)
{
    text.remove_suffix(text.ends_with(unit) ? unit.size() : 0);
    return trace::parsedNumber<double>(text);
}

/// Parses the option as a probability, written as "5%" or "0.05".
double chanceOf(const Options& given, const std::string& option)
{
    const auto text = given.get<std::string>(option);
    const auto number = numberWith(text, "%");
    const auto share = number.value_or(-1) / (text.ends_with('%') ? 100 : 1);
    if (!(share >= 0 && share <= 1)) {
        refuse("expected --" + option + " with a percentage such as 5%, found '" + text + "'");
    }
    return share;
}

void addHostOptions(Options& given)
{
    const auto text = [](const char* byDefault) {
        return options::value<std::string>()->default_value(byDefault);
    };
    given.add()("workload", options::value<std::string>(),
                workloadNames().c_str())("nodes", options::value<std::uint32_t>()->default_value(3),
                                         "number of nodes, from 1 to 100")(
        "first-node", text("n1"),
        "name of the first node: n1, or n0 as with Maelstrom's --node-count")(
        "time", text("10s"), "how long clients send requests")("rate", text("50/s"),
                                                               "total requests per second")(
        "clients", options::value<std::uint32_t>(),
        "clients per node, each with one request at a time (1; for lin-kv 2)")(
        "timeout", text("1s"), "how long a client waits for a response")(
        "settle", text("10s"), "recovery time before the final reads")(
        "start-timeout", text("20s"), "how long a node may take to respond to init")(
        "latency", text("0ms"), "mean latency of messages between nodes")(
        "latency-dist", text("constant"),
        "constant, uniform or exponential; uniform and exponential latencies reorder messages")(
        "loss", text("0%"), "percentage of messages between nodes that are lost")(
        "duplicate", text("0%"), "percentage of messages between nodes that are duplicated")(
        "partition", options::value<std::string>(),
        "random, or \"{n1 n2} {n3}\": partition these groups repeatedly")(
        "crash", options::value<std::string>(), "random or a node: kill and restart the node")(
        "pause", options::value<std::string>(), "random or a node: pause and resume the node")(
        "interval", options::value<std::string>(),
        "duration of each fault, and the time between faults (a quarter of --time)")(
        "topology", text("grid"), "for broadcast: grid, line, total, tree2, tree3 or tree4")(
        "seed", options::value<std::uint64_t>()->default_value(1),
        "random seed for requests and faults")(
        "shrink", options::value<std::string>(),
        "if a check fails, shrink the run and write its scenario to this file")(
        "record", options::value<std::string>(),
        "write the run to a .lightcone file")("json", "print a JSON object");
    addMaelstromOptions(given);
    given.addPositionalList("program");
}

void readTimes(const Options& given, real::programs::ProgramSettings& settings)
{
    const std::array<std::pair<const char*, Duration*>, 5> times{
        {{"time", &settings.time},
         {"timeout", &settings.load.timeout},
         {"settle", &settings.settle},
         {"start-timeout", &settings.startTimeout},
         {"latency", &settings.network.latency.typical}}};
    for (const auto& [name, time] : times) {
        *time = durationOf(given, name);
        if (*time > std::chrono::hours(24)) {
            refuse(std::string("--") + name + ": expected at most a day");
        }
    }
    settings.interval = settings.time / 4;
    if (given.has("interval")) {
        settings.interval = durationOf(given, "interval");
        if (settings.interval < std::chrono::milliseconds(1)) {
            refuse("--interval: expected at least 1ms");
        }
    }
}

void readPeriodicFaults(const Options& given, real::programs::ProgramSettings& settings)
{
    using Kind = real::programs::PeriodicFault::Kind;
    constexpr std::array<std::pair<const char*, Kind>, 3> kinds{
        {{"partition", Kind::Partition}, {"crash", Kind::Crash}, {"pause", Kind::Pause}}};
    for (const auto& [name, kind] : kinds) {
        if (!given.has(name)) {
            continue;
        }
        const auto text = given.get<std::string>(name);
        auto fault = kind == Kind::Partition
            ? real::programs::readPartition(text, settings.nodes, settings.workloadSettings.names)
            : real::programs::readNodeFault(kind, text, settings.nodes,
                                            settings.workloadSettings.names);
        if (!fault) {
            refuse(std::string("--") + name + ": " + fault.error().message);
        }
        settings.faults.push_back(std::move(*fault));
    }
}

real::programs::ProgramSettings hostSettings(const Options& given)
{
    real::programs::ProgramSettings settings;
    const auto name = given.find("workload").value_or("");
    settings.workload = real::programs::findWorkload(name);
    if (settings.workload == nullptr) {
        refuse("expected --workload " + workloadNames()
               + (name.empty() ? "" : ", found '" + name + "'"));
    }
    settings.nodes = given.get<std::uint32_t>("nodes");
    if (settings.nodes < 1 || settings.nodes > 100) {
        refuse("expected --nodes from 1 to 100");
    }
    settings.load.clients =
        given.find<std::uint32_t>("clients").value_or(settings.workload->clients);
    if (settings.load.clients < 1 || settings.load.clients > 20) {
        refuse("expected --clients from 1 to 20");
    }
    const auto rate = numberWith(given.get<std::string>("rate"), "/s");
    if (!rate || !(*rate >= 0.01 && *rate <= 1e6)) {
        refuse("expected --rate such as 100/s, found '" + given.get<std::string>("rate") + "'");
    }
    settings.load.rate = *rate;
    settings.seed = given.get<std::uint64_t>("seed");
    settings.topology = given.get<std::string>("topology");
    if (real::programs::neighboursOf(settings.topology, settings.nodes).empty()) {
        refuse("expected --topology grid, line, total, tree2, tree3 or tree4, found '"
               + settings.topology + "'");
    }
    applyOption(settings, "first-node", "firstNode", given.get<std::string>("first-node"));
    if (given.has("clients") && given.has("concurrency")) {
        refuse("expected --clients or --concurrency, found both");
    }
    readTimes(given, settings);
    settings.network.loss = chanceOf(given, "loss");
    settings.network.duplicate = chanceOf(given, "duplicate");
    readLatencyDistribution(given, settings);
    readPeriodicFaults(given, settings);
    readMaelstromOptions(given, settings);
    settings.program = required(real::support::process::findProgram(
        given.list("program"), std::filesystem::current_path()));
    return settings;
}

void printFigures(const real::programs::ProgramRunResult& run)
{
    const auto& figures = run.metrics;
    std::cout << fmt::format("  {}: {} completed, {} refused, {} with unknown outcome\n"
                             "  {} between nodes, {} lost\n",
                             language::counted(run.counts.sent, "request"), run.counts.succeeded,
                             run.counts.refused, run.counts.unknown,
                             language::counted(run.messages, "message"), run.lost);
    std::cout << fmt::format("  {:.2f} messages per operation ({:.2f} including client messages)\n"
                             "  availability {}: {} of {}\n",
                             figures.messagesPerOperation(), figures.allMessagesPerOperation(),
                             real::programs::percentageText(figures.availability()),
                             figures.succeeded, language::counted(figures.operations, "operation"));
    if (const auto& stable = figures.stable) {
        std::cout << fmt::format(
            "  stable latencies in ms: min {}, median {}, p95 {}, p99 {}, max {}\n", stable->min,
            stable->median, stable->p95, stable->p99, stable->max);
    }
}

boost::json::object jsonOfFigures(const real::programs::RunMetrics& figures)
{
    boost::json::object all{{"operations", figures.operations},
                            {"succeeded", figures.succeeded},
                            {"availability", figures.availability()},
                            {"messagesPerOperation", figures.messagesPerOperation()},
                            {"allMessagesPerOperation", figures.allMessagesPerOperation()},
                            {"wantedRate", figures.requestedRate},
                            {"reachedRate", figures.achievedRate},
                            {"stableLatenciesMs", nullptr}};
    if (const auto& stable = figures.stable) {
        all["stableLatenciesMs"] = boost::json::object{{"least", stable->min},
                                                       {"median", stable->median},
                                                       {"p95", stable->p95},
                                                       {"p99", stable->p99},
                                                       {"longest", stable->max}};
    }
    return all;
}

void print(const real::programs::ProgramSettings& settings, const ReportedRun& reported,
           const ReportOptions& reporting = {})
{
    const auto& run = *reported.run;
    const auto& violations = run.verdict.violations;
    const auto outcome = outcomeOfPrograms(settings, run);
    const bool isUnknown = reporting.saysUnknown && outcome.exitStatus() == exitUndecided;
    std::cout << fmt::format("{}: {} with {}: {}\n",
                             isUnknown ? "UNKNOWN"
                                 : outcome.hasPassed() && run.counts.sent == 0
                                 ? "not checked, because no request was sent"
                                 : outcome.label(),
                             settings.workload->name, language::counted(settings.nodes, "node"),
                             run.trace->about().card.title);
    if (!run.problem.empty()) {
        std::cout << "  " << run.problem << '\n';
    }
    for (std::size_t i = 0; i < std::min(violations.size(), maxViolationsShown); ++i) {
        const auto& violation = violations[i];
        // The text of a violation with an anomaly already names that anomaly.
        const bool named = !violation.explanation.anomaly.empty();
        std::cout << fmt::format(
            "  {}{}{}\n{}", named ? "" : "'" + violation.rule + "' is violated: ", violation.text,
            eventLocationText(*run.trace, violation.event), explanationText(violation.explanation));
    }
    if (violations.size() > maxViolationsShown) {
        std::cout << fmt::format("  … and {} more\n", violations.size() - maxViolationsShown);
    }
    printRemarks(settings.scenario.file, *run.trace, run.remarks);
    printFailures(settings.scenario.file, failuresOf(run.lines));
    if (!run.verdict.summary.empty()) {
        std::cout << "  " << run.verdict.summary << '\n';
    }
    outcome.printReason();
    for (const auto& remark : run.verdict.remarks) {
        std::cout << fmt::format("  note: {}{}\n", remark.text,
                                 eventLocationText(*run.trace, remark.event));
    }
    printFigures(run);
    std::cout << fmt::format("  seed {}, {}\n", settings.seed,
                             language::counted(run.trace->size(), "event"));
    std::cout << targetsText(settings, run);
    if (const auto& repeated = reported.repeated; repeated && repeated->failed > 0) {
        std::cout << fmt::format("failed {} of {}; this report shows a failed run\n",
                                 repeated->failed, language::counted(repeated->runs, "run"));
    } else if (repeated && !wasInterrupted()) {
        std::cout << fmt::format("passed {} of {}\n", repeated->passed,
                                 language::counted(repeated->runs, "run"));
    }
}

boost::json::object toJson(const real::programs::ProgramSettings& settings,
                           const ReportedRun& reported, const ReportOptions& reporting = {})
{
    const auto& run = *reported.run;
    auto remarks = jsonOfRemarks(run.remarks);
    for (const auto& remark : run.verdict.remarks) {
        remarks.push_back(
            boost::json::object{{"event", remark.event.value}, {"text", remark.text}});
    }
    boost::json::array violations;
    for (const auto& violation : run.verdict.violations) {
        violations.push_back(violationJson(violation));
    }
    const auto outcome = outcomeOfPrograms(settings, run);
    boost::json::object report{{"workload", settings.workload->name},
                               {"program", run.trace->about().card.title},
                               {"nodes", settings.nodes},
                               {"seed", settings.seed},
                               {"good", outcome.hasPassed()},
                               {"problem", run.problem},
                               {"summary", run.verdict.summary},
                               {"breaches", std::move(violations)},
                               {"requests",
                                {{"asked", run.counts.sent},
                                 {"answered", run.counts.succeeded},
                                 {"refused", run.counts.refused},
                                 {"unknown", run.counts.unknown}}},
                               {"messages", {{"sent", run.messages}, {"lost", run.lost}}},
                               {"events", run.trace->size()},
                               {"undecided", outcome.hasFailed ? "" : outcome.undecided},
                               {"remarks", std::move(remarks)},
                               {"figures", jsonOfFigures(run.metrics)}};
    if (reporting.record) {
        report["record"] = describe::asUtf8(*reporting.record);
    }
    addTargets(report, settings, run);
    if (const auto& repeated = reported.repeated) {
        report["repeats"] = boost::json::object{
            {"runs", repeated->runs}, {"passed", repeated->passed}, {"failed", repeated->failed}};
    }
    return report;
}

/// Runs the programs, and writes the recording if one is wanted.
ReportedRun runPrograms(const real::programs::ProgramSettings& settings,
                        const std::optional<std::string>& record,
                        const real::programs::LineListener& listener = {})
{
    const InterruptGuard caught;
    Progress progress;
    progress.cancelled = &wasInterrupted;
    const auto repeated = settings.repeats > 1
        ? std::optional(real::programs::repeatRun(
              std::make_shared<const real::programs::ProgramSettings>(settings), progress))
        : std::nullopt;
    auto run = repeated ? repeated->worst->result
                        : real::programs::run(settings, progress.cancelled, listener);
    const auto saved = record
        ? real::support::hosting::save(*run.states, EventId(run.trace->size()), *record)
        : Result<void>();
    if (!saved) {
        return {saved.error()};
    }
    if (!run.began) {
        return {fail(run.problem), record.has_value()};
    }
    return {std::move(run), record.has_value(), repeated};
}

} // namespace

RunOutcome outcomeOfPrograms(const real::programs::ProgramSettings& settings,
                             const real::programs::ProgramRunResult& run)
{
    RunOutcome outcome{!run.passed(), run.verdict.undecided};
    if (outcome.undecided.empty()) {
        outcome.undecided = undecidedExpectation(settings.scenario, run.lines);
    }
    return outcome;
}

int hostNodes(const Arguments& arguments)
{
    Options given("host");
    addHostOptions(given);
    given.parse(arguments);
    return runAndReport(hostSettings(given), given);
}

void checkOutputs(const real::programs::ProgramSettings& settings, const Options& given,
                  const std::optional<std::string>& record)
{
    checkShrinkOutput(given, given.find("shrink"), settings.program, "--shrink");
    checkOutput(record, settings.program, "--record");
}

ReportedRun reportRun(const real::programs::ProgramSettings& settings, const Options& given,
                      const ReportOptions& reporting)
{
    auto reported = runPrograms(settings, reporting.record, listenerOf(given));
    const auto& run = reported.run;
    if (!run) {
        return reported;
    }
    if (!given.has("json")) {
        print(settings, reported, reporting);
        std::cout.flush();
    }
    const auto small = given.find("shrink");
    const auto shrunk = small && !wasInterrupted() ? shrinkInto(*small, settings, *run)
                                                   : std::optional<real::programs::ShrinkResult>();
    if (!shrunk) {
        return {shrunk.error(), reported.recorded};
    }
    const auto& found = *shrunk;
    if (given.has("json")) {
        auto report = toJson(settings, reported, reporting);
        if (found) {
            report["shrunk"] = jsonOfShrunk(*found, small.value_or(""));
        }
        std::cout << prettyJson(report) << std::flush;
    } else if (found) {
        printShrunk(*found, small.value_or(""));
    }
    return reported;
}

int runAndReport(const real::programs::ProgramSettings& settings, const Options& given)
{
    const auto record = given.find("record");
    checkOutputs(settings, given, record);
    const auto run = required(reportRun(settings, given, {record}).run);
    const auto status = outcomeOfPrograms(settings, run).exitStatus();
    return status == exitSuccess && hasUncheckedTarget(settings, run) ? exitUndecided : status;
}

int hostScenario(scenario::parser::Scenario scenario,
                 const std::vector<scenario::parser::Setting>& overrides,
                 const std::optional<std::string>& record, boost::json::array* rows)
{
    const auto settings = required(real::programs::settingsOf(std::move(scenario), overrides));
    checkOutput(record, settings.program, "--record");
    const auto reported = runPrograms(settings, record);
    const auto run = required(reported.run);
    const auto outcome = outcomeOfPrograms(settings, run);
    if (rows == nullptr) {
        print(settings, reported);
        return outcome.exitStatus();
    }
    auto row = toJson(settings, reported);
    row["scenario"] = settings.scenario.file;
    row["title"] = settings.scenario.title;
    row["protocol"] = settings.scenario.cluster.protocol;
    row["passed"] = outcome.hasPassed();
    row["lines"] = jsonOfLines(run.lines);
    row["failures"] = jsonOfFailures(failuresOf(run.lines));
    rows->push_back(std::move(row));
    return outcome.exitStatus();
}

} // namespace lightcone::cli
