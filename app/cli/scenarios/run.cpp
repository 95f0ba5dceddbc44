#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/memory_guard.h"
#include "app/cli/programs/host.h"
#include "app/cli/run_options.h"
#include "app/cli/scenarios/grades.h"
#include "app/cli/scenarios/line_output.h"
#include "app/cli/scenarios/outcome.h"
#include "app/cli/scenarios/scenario_input.h"
#include "app/cli/systems/real_system.h"
#include "engine/analysis/requests/failure_label.h"
#include "engine/core/output_file.h"
#include "engine/language/plural.h"
#include "engine/real/programs/source/programs.h"
#include "engine/session/native/open.h"
#include "engine/session/native/open_system.h"
#include "engine/session/runner/unserved.h"
#include "engine/trace/hash.h"

#include <fmt/format.h>
#include <iostream>
#include <optional>

namespace lightcone::cli {

namespace {

using session::UnservedRequest;

struct RunOptions
{
    std::vector<scenario::parser::Setting> overrides;
    std::optional<std::string> record;
    bool json = false;
    bool allowsProgram = false;
    std::optional<Duration> length{};
};

std::string_view word(const UnservedRequest& request)
{
    switch (request.outcome) {
    case UnservedRequest::Outcome::Failed:
        return request.failure;
    case UnservedRequest::Outcome::Refused:
        return "refused";
    case UnservedRequest::Outcome::Redirected:
        return "redirected";
    case UnservedRequest::Outcome::TimedOut:
        return "unknown";
    case UnservedRequest::Outcome::Pending:
        return "open";
    case UnservedRequest::Outcome::Queued:
        return "waiting";
    }
    return "";
}

std::string instantOf(const session::Recording& recording, EventId event)
{
    return event ? toText((*recording.trace)[event].at) : "";
}

RunOutcome outcomeOfSimulation(const session::Recording& recording)
{
    const auto& runner = *recording.run;
    return {!runner.failures().empty(),
            undecidedExpectation(runner.plan().scenario, runner.report())};
}

void print(const session::Recording& recording, const RunOutcome& outcome)
{
    const auto& runner = *recording.run;
    const auto& plan = runner.plan();
    std::cout << plan.scenario.title << '\n';
    printLines(*recording.trace, runner.report());
    for (const auto& each : session::unservedRequestsOf(runner, *recording.trace)) {
        const bool answered = !each.responder.empty();
        std::cout << fmt::format(
            "  {}: {}:{}: {}{}: {} ({}#{} at {})\n",
            answered ? analysis::requests::failureLabel(word(each)) : "no response",
            plan.scenario.file, each.line, each.text,
            each.operations == 1 ? "" : fmt::format(", {} operations", each.operations), each.why,
            answered ? each.responder + ", " : "", each.event.value,
            instantOf(recording, each.event));
    }
    printRemarks(plan.scenario.file, *recording.trace, runner.warnings());
    for (const auto& each : runner.monitor().checks()) {
        if (each.verdict.isViolated()) {
            std::cout << fmt::format("  violated: {} at #{} ({}): {}\n", each.card.name,
                                     each.recorded.value, instantOf(recording, each.recorded),
                                     each.verdict.text);
        }
    }
    printFailures(plan.scenario.file, runner.failures());
    outcome.printReason();
    std::cout << fmt::format("  {}: {}, {}, trace {:016x}\n\n", outcome.label(),
                             language::counted(recording.trace->size(), "event"),
                             toText(runner.now()), trace::traceHash(*recording.trace));
}

boost::json::value jsonOfDifference(const scenario::parser::Plan& plan)
{
    if (!plan.difference) {
        return nullptr;
    }
    const auto& [release, from, to] = *plan.difference;
    return boost::json::object{
        {"release", release.empty() ? boost::json::value() : boost::json::value(release)},
        {"fromEvent", from.value},
        {"toEvent", to.value}};
}

boost::json::object toJson(const session::Recording& recording, const RunOutcome& outcome)
{
    const auto& runner = *recording.run;
    const auto& plan = runner.plan();
    boost::json::array invariants;
    analysis::checkers::InvariantCoverage evidence;
    evidence.readEvents(*recording.trace, EventId(recording.trace->size()));
    for (const auto& [card, verdict, recorded, pending] :
         evidence.markUntested(runner.monitor().checks())) {
        invariants.push_back(boost::json::object{{"name", card.name},
                                                 {"holds", jsonOfHolds(verdict.status())},
                                                 {"standing", nameOf(verdict.status())},
                                                 {"examined", verdict.examined()},
                                                 {"event", recorded.value},
                                                 {"how", verdict.text}});
    }
    boost::json::array unserved;
    boost::json::array failedRequests;
    for (const auto& each : session::unservedRequestsOf(runner, *recording.trace)) {
        const bool hasFailed = each.outcome == UnservedRequest::Outcome::Failed;
        auto& list = hasFailed ? failedRequests : unserved;
        list.push_back(boost::json::object{
            {"line", each.line},
            {"event", each.event.value},
            {"text", each.text},
            {hasFailed ? "failure" : "outcome", word(each)},
            {"by",
             each.responder.empty() ? boost::json::value() : boost::json::value(each.responder)},
            {"why", each.why},
            {"operations", each.operations}});
    }
    return {{"scenario", plan.scenario.file},
            {"title", plan.scenario.title},
            {"protocol", plan.scenario.cluster.protocol},
            {"seed", plan.settings.seed},
            {"passed", outcome.hasPassed()},
            {"undecided", outcome.hasFailed ? "" : outcome.undecided},
            {"events", recording.trace->size()},
            {"nanoseconds", runner.now().time_since_epoch().count()},
            {"hash", fmt::format("{:016x}", trace::traceHash(*recording.trace))},
            {"notice", plan.notice},
            {"difference", jsonOfDifference(plan)},
            {"lines", jsonOfLines(runner.report())},
            {"invariants", std::move(invariants)},
            {"failures", jsonOfFailures(runner.failures())},
            {"unserved", std::move(unserved)},
            {"failedRequests", std::move(failedRequests)},
            {"remarks", jsonOfRemarks(runner.warnings())}};
}

/// Runs one scenario and returns its exit status. With --json the result is added to `rows`.
int runOne(const Options& given, const std::string& file, const RunOptions& requested,
           boost::json::array& rows)
{
    setGuardedInput(file);
    if (auto scenario = requested.allowsProgram ? session::programScenarioIn(file) : std::nullopt) {
        return hostScenario(std::move(*scenario), requested.overrides, requested.record,
                            requested.json ? &rows : nullptr);
    }
    if (auto scenario = requested.allowsProgram ? session::systemScenarioIn(file) : std::nullopt) {
        return runRealSystem(std::move(*scenario), requested.overrides, requested.record,
                             requested.json ? &rows : nullptr);
    }
    const ProgressLine shown(file);
    const auto plan = planFor(given, file, requested.overrides, requested.length);
    warnOfTypos(*plan);
    const auto recording = required(session::recordScenario(plan, shown.progress()));
    if (requested.record) {
        required(session::saveRecording(recording, *requested.record, shown.progress()));
    }
    const auto outcome = outcomeOfSimulation(recording);
    if (requested.json) {
        rows.push_back(toJson(recording, outcome));
    } else {
        print(recording, outcome);
    }
    return outcome.exitStatus();
}

RunOptions runOptionsOf(const Options& given)
{
    RunOptions requested{overridesOf(given), given.find("record"), given.has("json"),
                         given.has("allow-program")};
    if (const auto nodes = given.find("nodes")) {
        requested.overrides.push_back({"nodes", *nodes});
    }
    if (const auto output = given.find("output")) {
        const auto extension = std::filesystem::path(*output).extension();
        if (requested.record) {
            refuse("expected either -o or --record");
        }
        if (!extension.empty() && extension != ".lightcone") {
            refuse("-o: expected a .lightcone file; 'export' writes runs in other formats");
        }
        requested.record = output;
    }
    if (given.has("duration")) {
        if (requested.allowsProgram) {
            refuse("--duration is for simulations: it cannot be combined with --allow-program");
        }
        requested.length = durationOf(given, "duration");
    }
    return requested;
}

} // namespace

int run(const Arguments& arguments)
{
    Options given("run");
    given.add()("seed", options::value<std::uint64_t>(), "override the scenario's seed")(
        "set", options::value<std::vector<std::string>>(),
        "KEY=VALUE: set a protocol parameter (such as mistake=…) or a simulation setting")(
        "record", options::value<std::string>(), "write the trace to a .lightcone file")(
        "allow-program", "let a scenario start its program, or a real system")(
        "json", "print a JSON array with one object per scenario");
    given.add()("output,o", options::value<std::string>(), "the same as --record")(
        "nodes", options::value<std::string>(), "the same as --set nodes=N")(
        "duration", options::value<std::string>(),
        "continue after the last line until this time; a protocol name runs for 10s by default");
    given.addPositionalList("scenario");
    given.parse(arguments);
    const auto files = given.list("scenario");
    const auto requested = runOptionsOf(given);
    if (files.empty()) {
        refuse("expected at least one scenario file");
    }
    if (requested.record && files.size() != 1) {
        refuse("expected one scenario with --record, found " + std::to_string(files.size()));
    }
    refuseIfOutputIsScenario(requested.record.value_or(""), "--record", files.front());
    int status = exitSuccess;
    boost::json::array rows;
    for (const auto& file : files) {
        status = worseOf(status, runReportingErrors("run", [&] {
                             return runOne(given, file, requested, rows);
                         }));
    }
    if (requested.json) {
        std::cout << prettyJson(rows);
    }
    return status;
}

} // namespace lightcone::cli
