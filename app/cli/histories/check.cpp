#include "app/cli/arguments.h"
#include "app/cli/histories/check_input.h"
#include "app/cli/histories/check_report.h"
#include "app/cli/histories/check_workload.h"
#include "app/cli/json_text.h"
#include "app/cli/logs/logs.h"
#include "app/cli/open_run.h"
#include "app/cli/scenarios/outcome.h"
#include "engine/analysis/checkers/linearizability/outside_writes.h"
#include "engine/session/native/memory_limit.h"
#include "engine/trace/parsed_number.h"

#include <boost/lexical_cast/try_lexical_convert.hpp>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>
#include <set>
#include <utility>

namespace lightcone::cli {

namespace {

using analysis::checkers::LinearizabilityResult;
using analysis::checkers::VerdictStatus;
using Clock = std::chrono::steady_clock;

constexpr double defaultTimeout = 60;
constexpr std::string_view defaultMemory = "1GB";

/// Whether the operations of a history file are ordered by line, by timestamp, or in both ways.
enum class HistoryOrder : std::uint8_t { Both, Lines, Time };

struct CheckOptions
{
    HistoryOrder order = HistoryOrder::Both;
    std::optional<analysis::checkers::ObjectModel> model{};
    analysis::checkers::HistoryOptions history{};
    std::vector<std::string> initials{};
    double seconds = defaultTimeout;
    std::string memory{}; ///< the value of --memory; empty for the default
    std::size_t memoryBytes = 0;
    bool json = false;
    bool several = false; ///< true if several files are checked, so the output names each file
};

std::size_t bytesOf(const std::string& text)
{
    for (const auto& [unit, bytes] : {std::pair{"kB", 1e3}, {"MB", 1e6}, {"GB", 1e9}}) {
        const auto number =
            trace::parsedNumber<double>(text.substr(0, text.rfind(unit))).value_or(0);
        if (text.ends_with(unit) && number > 0 && number <= 1e6) {
            return static_cast<std::size_t>(number * bytes);
        }
    }
    refuse("expected --memory with a size like 500MB or 4GB, found '" + text + "'");
}

/// Returns the --initial options that would make a non-linearizable history linearizable, or an
/// empty string if no such options exist.
std::string initialsFor(CheckInput& input, analysis::checkers::ObjectModel model,
                        const analysis::checkers::SearchLimits& limits,
                        const LinearizabilityResult& result)
{
    std::set<analysis::history::Datum> values;
    std::vector<std::string> single;
    for (const auto& key : result.keys) {
        if (key.status != VerdictStatus::Holds && key.possibleInitialValues.empty()) {
            return {};
        }
        for (const auto& [name, value] : key.possibleInitialValues) {
            values.insert(value);
            single.push_back(initialOption(name, value));
        }
    }
    if (values.size() == 1) {
        auto& history = input.history;
        const auto before = history.initial();
        history.setInitial(*values.begin());
        const auto again = analysis::checkers::checkLinearizability(history, model, limits);
        history.setInitial(before);
        if (again && again->status == VerdictStatus::Holds) {
            return initialOption({}, *values.begin());
        }
    }
    return fmt::format("{}", fmt::join(single, " "));
}

/// Sets the search's memory limit, and returns the limit as text, such as "500MB". The default is
/// at most half of the free memory, so that in a small container the search gives up before the
/// kernel kills the process.
std::string allowMemory(const CheckOptions& requested, analysis::checkers::SearchLimits& limits)
{
    limits.memory = requested.memoryBytes;
    if (!requested.memory.empty()) {
        return requested.memory;
    }
    const auto left = session::memoryLeft();
    if (!left || *left / 2 >= requested.memoryBytes) {
        return std::string(defaultMemory);
    }
    constexpr std::size_t megabyte = 1'000'000;
    const auto megabytes = std::max<std::size_t>(*left / 2 / megabyte, 1);
    limits.memory = megabytes * megabyte;
    return fmt::format("{}MB", megabytes);
}

/// Checks the history again in timestamp order if its timestamps and its line order disagree. Exits
/// with an error if the verdict depends on the order. As an exception, a violation in line order is
/// kept if the recorder's delay between taking a timestamp and writing the line can explain the
/// disagreement.
void compareOrders(CheckReport& report, const CheckOptions& requested,
                   const analysis::checkers::SearchLimits& limits)
{
    const auto& input = report.input;
    const auto disagreement = analysis::history::disagreementOf(input.history, input.times);
    const auto byLines = report.result.status;
    const bool holds = byLines == VerdictStatus::Holds;
    using enum analysis::history::OrderDisagreement::Kind;
    if (!disagreement || (holds && disagreement->kind == OnlyByLines)) {
        return; // Any linearization that is valid in line order is also valid in timestamp order.
    }
    report.disagreement = disagreement->sentence;
    if (byLines == VerdictStatus::NotChecked) {
        return;
    }
    auto timed = analysis::history::inTimeOrder(input.history, input.times);
    required(setInitials(timed, requested.initials), input.name);
    const auto byTime =
        required(analysis::checkers::checkLinearizability(timed, report.model, limits), input.name);
    if (byTime.status == byLines) {
        report.disagreement += "; both orders give the same verdict";
    } else if (byTime.status == VerdictStatus::NotChecked) {
        report.disagreement += "; the timestamp order was not checked";
        report.result.status = holds ? VerdictStatus::NotChecked : byLines;
    } else if (holds || disagreement->kind == Opposite) {
        refuse(Error{fmt::format("{}; the history is linearizable only in {} order: expected "
                                 "--order time or --order lines",
                                 disagreement->sentence, holds ? "line" : ":time"),
                     input.name, disagreement->line});
    } else {
        report.disagreement += "; the history is linearizable with --order time";
    }
}

/// Prints the verdict on a workload that needs no search.
int reportWorkloadResult(const CheckInput& input, const CheckOptions& requested, JsonStream& json)
{
    if (requested.model || !requested.initials.empty() || requested.order == HistoryOrder::Time) {
        refuse("expected no --model, --initial or --order time for the workload "
                   + input.workloadResult->workload,
               input.name);
    }
    std::cout << (requested.several && !requested.json ? input.name + ": " : "");
    const int status = reportWorkload(*input.workloadResult, requested.json ? &json : nullptr);
    return input.damaged ? exitBadInput : status;
}

/// Checks one file and prints the result.
int checkOne(const std::string& path, const Options& given, const CheckOptions& requested,
             JsonStream& json)
{
    auto input = openCheckInput(path, given, requested.history);
    if (input.workloadResult) {
        return reportWorkloadResult(input, requested, json);
    }
    const bool hasGaps = input.history.incomplete();
    if (const auto why = analysis::checkers::whyNothingToCheck(input.history); why && !hasGaps) {
        refuse(*why, input.name);
    }
    if (requested.order == HistoryOrder::Time && !input.trace) {
        if (std::ranges::all_of(input.times, [](auto each) { return std::isnan(each.ended); })) {
            refuse("expected operations with a :time for --order time, found none", input.name);
        }
        input.history = analysis::history::inTimeOrder(input.history, std::move(input.times));
    }
    required(setInitials(input.history, requested.initials), input.name);
    const auto model =
        requested.model.value_or(analysis::checkers::simplestModelFor(input.history));
    const auto deadline = Clock::now()
        + std::chrono::duration_cast<Clock::duration>(
                              std::chrono::duration<double>(requested.seconds));
    analysis::checkers::SearchLimits limits;
    limits.stop = [&] { return Clock::now() >= deadline; };
    const auto memory = allowMemory(requested, limits);
    auto result = required(analysis::checkers::checkLinearizability(input.history, model, limits),
                           input.name);
    if (const auto& trace = input.trace; trace && (hasGaps || requested.initials.empty())) {
        analysis::checkers::adjustForOutsideWrites(result, input.history, *trace,
                                                   EventId(trace->size()));
    }
    if (hasGaps && result.status == VerdictStatus::NotChecked) {
        given.warn("undecided: events of the run were lost, so operations may be missing");
        return exitUndecided;
    }
    CheckReport report{input, model, std::move(result), memory};
    if (requested.order == HistoryOrder::Both) {
        compareOrders(report, requested, limits);
    }
    if (report.result.status == VerdictStatus::Violated) {
        analysis::checkers::findInitialValues(input.history, model, limits, report.result);
        report.initials = initialsFor(input, model, limits, report.result);
    }
    if (!input.transactions.empty() && requested.order != HistoryOrder::Time) {
        report.models = analysis::checkers::modelsAfterSearch(input.transactions, report.status());
    }
    if (requested.json) {
        writeJson(report, json);
    } else {
        std::cout << (requested.several ? path + ": " : "");
        print(report);
    }
    return input.damaged ? exitBadInput : exitStatusOf(report.status());
}

/// Reads the options for checking a history. --model and --initial imply the linearizability
/// workload, unless --workload is given.
analysis::checkers::HistoryOptions historyOptionsOf(const Options& given)
{
    analysis::checkers::HistoryOptions options;
    const bool searches = given.has("model") || given.has("initial");
    if (given.has("consistency-models")) {
        const auto isolation =
            analysis::checkers::isolationOf(given.get<std::string>("consistency-models"));
        if (!isolation) {
            refuse("--consistency-models: " + isolation.error().message);
        }
        if (searches) {
            refuse("expected --consistency-models without --model and --initial");
        }
        options.isolation = *isolation;
    }
    if (given.has("workload")) {
        options.workload = given.get<std::string>("workload");
        required(analysis::checkers::checkWorkloadName(options.workload));
    } else if (searches) {
        options.workload = analysis::checkers::linearizableWorkload;
    }
    return options;
}

CheckOptions checkOptionsOf(const Options& given)
{
    CheckOptions requested;
    requested.json = given.has("json");
    requested.initials = given.list("initial");
    requested.several = given.list("file").size() > 1;
    if (given.list("file").empty()) {
        refuse("expected one or more files (.lightcone traces, .scenario files or histories)");
    }
    if (const auto text = given.find("timeout");
        text && !boost::conversion::try_lexical_convert(*text, requested.seconds)) {
        requested.seconds = std::chrono::duration<double>(durationOf(given, "timeout")).count();
    }
    if (!(requested.seconds > 0 && requested.seconds <= 1e6)) {
        refuse("expected a --timeout greater than 0 and at most 1000000 seconds");
    }
    requested.memory = given.find("memory").value_or("");
    requested.memoryBytes =
        bytesOf(given.has("memory") ? requested.memory : std::string(defaultMemory));
    if (const auto name = given.find("order")) {
        if (name != "lines" && name != "time") {
            refuse("expected --order lines or time, found '" + *name + "'");
        }
        requested.order = name == "time" ? HistoryOrder::Time : HistoryOrder::Lines;
    }
    if (const auto name = given.find("model")) {
        requested.model = analysis::checkers::modelOf(*name);
        if (!requested.model) {
            refuse("expected --model " + analysis::checkers::modelNames() + ", found '" + *name
                   + "'");
        }
    }
    requested.history = historyOptionsOf(given);
    return requested;
}

} // namespace

int checkHistory(const Arguments& arguments)
{
    Options given("check");
    given.add()("model", options::value<std::string>(),
                (analysis::checkers::modelNames()
                 + "; default: the simplest model that supports every operation")
                    .c_str())("workload", options::value<std::string>(),
                              "a Maelstrom workload, such as broadcast or txn-rw-register; "
                              "default: inferred from the operations")(
        "consistency-models", options::value<std::string>(),
        "for transactions: comma-separated Elle models, such as read-committed or "
        "strong-session-serializable; default: strict-serializable")(
        "initial", options::value<std::vector<std::string>>(),
        "VALUE: the initial value of every key; KEY=VALUE: the initial value of one key")(
        "order", options::value<std::string>(),
        "lines or time: order the history by line or by timestamp; by default both orders must "
        "give the same verdict")(
        "timeout", options::value<std::string>(),
        "time limit for the search (default: 60s); a plain number means seconds")(
        "memory", options::value<std::string>(),
        "memory limit for the search, excluding the history, such as 500MB or 4GB; default: 1GB, "
        "or half of the free memory")("json",
                                      "print a JSON object with the linearization of each key, or "
                                      "an array of objects for several files");
    addLogOptions(given);
    addScenarioOptions(given);
    given.addPositionalList("file");
    given.parse(arguments);
    const auto requested = checkOptionsOf(given);
    JsonStream json(std::cout);
    if (requested.json && requested.several) {
        json.begin('[');
    }
    int status = exitSuccess;
    for (const auto& path : given.list("file")) {
        const auto work = [&] { return checkOne(path, given, requested, json); };
        status = worseOf(status, runReportingErrors("check", work));
    }
    if (requested.json && requested.several) {
        json.end();
    }
    return status;
}

} // namespace lightcone::cli
