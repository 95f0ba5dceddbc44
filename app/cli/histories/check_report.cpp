#include "app/cli/histories/check_report.h"

#include "engine/language/plural.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>
#include <set>
#include <utility>
#include <vector>

namespace lightcone::cli {

namespace {

using analysis::checkers::KeyResult;
using analysis::checkers::VerdictStatus;
using analysis::history::History;
using analysis::history::Operation;
using analysis::history::OperationStatus;

constexpr std::size_t maxPrintedOperations = 40; ///< the limit for printing a linearizable prefix
constexpr std::size_t maxListedKeys = 5; ///< the max number of keys in a printed list

struct OperationCounts
{
    std::size_t operations = 0;
    std::size_t unknown = 0;
    std::size_t failed = 0;
    std::set<std::uint64_t> processes;
};

OperationCounts count(const History& history)
{
    OperationCounts counts;
    for (const auto& operation : history.operations()) {
        ++counts.operations;
        counts.unknown += operation.ending == OperationStatus::Unknown ? 1 : 0;
        counts.failed += operation.ending == OperationStatus::Failed ? 1 : 0;
        counts.processes.insert(operation.process);
    }
    return counts;
}

std::string nameOf(const CheckReport& report, const KeyResult& key)
{
    if (!key.key.empty()) {
        return analysis::history::displayText(key.key);
    }
    return report.model == analysis::checkers::ObjectModel::Mutex ? "the mutex" : "the register";
}

void printOrder(const CheckReport& report, const KeyResult& key)
{
    const auto& operations = report.input.history.operations();
    std::cout << fmt::format("  longest linearizable prefix for {}: {} of {}\n",
                             nameOf(report, key), key.order.size(),
                             language::counted(key.operations, "operation"));
    const auto skipped = key.order.size() - std::min(key.order.size(), maxPrintedOperations);
    if (skipped > 0) {
        std::cout << fmt::format("    … {} earlier\n", skipped);
    }
    for (auto i = skipped; i < key.order.size(); ++i) {
        const auto& operation = operations[key.order[i]];
        std::cout << fmt::format(
            "    {:>12}  {:<12}  {:<24}  {}\n", toText(key.linearizationPoints[i]),
            report.input.processName(operation), analysis::history::describe(operation),
            operation.ending == OperationStatus::Unknown ? "outcome unknown" : "");
    }
}

/// Prints the assumed initial values, if the verdict depends on them.
void printAssumption(const CheckReport& report)
{
    std::vector<std::string> assumed;
    for (const auto& key : report.result.keys) {
        for (const auto& [name, value] : key.possibleInitialValues) {
            const auto& held = report.input.history.initialOf(name);
            const auto thing =
                name.empty() ? nameOf(report, key) : analysis::history::plainTextOf(name);
            assumed.push_back(report.model == analysis::checkers::ObjectModel::Mutex
                                  ? thing + (held ? " was held" : " was free")
                                  : thing + " held " + analysis::history::displayText(held));
        }
    }
    if (assumed.empty()) {
        return;
    }
    const bool more = assumed.size() > maxListedKeys;
    assumed.resize(std::min(assumed.size(), maxListedKeys));
    std::cout << fmt::format("  assumed initial state: {}{}\n", fmt::join(assumed, ", "),
                             more ? ", and so on" : "");
    if (!report.initials.empty()) {
        std::cout << fmt::format("  the history is linearizable with {}\n", report.initials);
    }
}

void printImpossible(const CheckReport& report, const KeyResult& worst)
{
    const auto& input = report.input;
    const auto& history = input.history;
    const auto& culprit = history.operations()[*worst.culprit];
    std::cout << (worst.status == VerdictStatus::Violated ? "not linearizable: " : "suspect: ")
              << analysis::checkers::violationText(history, worst) << '\n';
    printAssumption(report);
    std::cout << fmt::format("  cannot be linearized: {} by {}, {} ({} to {})\n",
                             analysis::history::describe(culprit), input.processName(culprit),
                             input.locationText(culprit), toText(culprit.at),
                             toText(culprit.until));
    if (worst.outside != analysis::checkers::OutsideWrite::OfTheValue) {
        printOrder(report, worst);
    }
    for (const auto& key : report.result.keys) {
        if (&key != &worst && key.status == VerdictStatus::Violated) {
            std::cout << fmt::format("  also not linearizable on {}: {}, {}\n", nameOf(report, key),
                                     analysis::checkers::violationText(history, key),
                                     input.locationText(history.operations()[*key.culprit]));
        }
    }
}

/// Warns if the verdict says little: the history has no reads, or a key has no completed operation.
void printEvidence(const CheckReport& report)
{
    if (!analysis::checkers::observesAnyValue(report.input.history)) {
        std::cout << "  " << analysis::checkers::nothingWasRead << '\n';
    }
    std::vector<std::string> unanswered;
    for (const auto& key : report.result.keys) {
        if (key.completed == 0) {
            unanswered.push_back(nameOf(report, key));
        }
    }
    if (!unanswered.empty()) {
        const auto all = unanswered.size();
        unanswered.resize(std::min(all, maxListedKeys));
        std::cout << fmt::format("  no operation completed on {}: {}{}\n",
                                 language::counted(all, "key"), fmt::join(unanswered, ", "),
                                 all > maxListedKeys ? ", …" : "");
    }
}

/// Returns the value of the key `verdict`. It is null if no search could have decided.
boost::json::value jsonOfVerdict(VerdictStatus finding, bool isCheckable)
{
    switch (finding) {
    case VerdictStatus::Holds:
        return isCheckable ? boost::json::value("linearizable") : nullptr;
    case VerdictStatus::Violated:
        return "impossible";
    case VerdictStatus::Suspect:
        return "suspect";
    case VerdictStatus::NotChecked:
        break;
    }
    return isCheckable ? boost::json::value("gaveUp") : nullptr;
}

boost::json::value toJson(const analysis::history::Datum& datum)
{
    return datum ? boost::json::value(analysis::history::plainTextOf(*datum))
                 : boost::json::value();
}

boost::json::object toJson(const CheckInput& input, const Operation& operation)
{
    const auto named = input.history.nameOf(operation.process);
    boost::json::object object{{"process", operation.process},
                               {"who", input.processName(operation)},
                               {"operation", analysis::history::describe(operation)},
                               {"at", operation.at.time_since_epoch().count()},
                               {"until", operation.until.time_since_epoch().count()}};
    if (named != std::to_string(operation.process)) {
        object["process"] = analysis::history::plainTextOf(named);
    }
    if (input.trace) {
        object["request"] = operation.request.value;
        object["reply"] = operation.reply.value;
    } else {
        object["line"] = operation.line;
        object["lineEnded"] = operation.lineEnded;
    }
    return object;
}

void writeMembers(const boost::json::object& members, JsonStream& out)
{
    for (const auto& [name, value] : members) {
        out.name(name);
        out.value(value);
    }
}

void writeKey(const CheckInput& input, const KeyResult& key, JsonStream& out)
{
    const auto& history = input.history;
    out.begin('{');
    writeMembers(
        {{"key", analysis::history::plainTextOf(key.key)},
         {"verdict", jsonOfVerdict(key.status, key.isObserved && key.whyUncheckable.empty())},
         {"operations", key.operations},
         {"answered", key.completed}},
        out);
    if (!key.whyUncheckable.empty()) {
        writeMembers({{"why", key.whyUncheckable}}, out);
    } else if (key.status == VerdictStatus::NotChecked) {
        writeMembers({{"lacked", key.hitMemoryLimit ? "memory" : "time"}}, out);
    }
    if (key.culprit) {
        boost::json::array couldHold;
        for (const auto& value : key.possibleValues) {
            couldHold.push_back(toJson(value));
        }
        boost::json::array couldStart;
        for (const auto& [name, value] : key.possibleInitialValues) {
            couldStart.push_back(boost::json::object{{"key", analysis::history::plainTextOf(name)},
                                                     {"value", toJson(value)}});
        }
        writeMembers({{"cannotBePlaced", toJson(input, history.operations()[*key.culprit])},
                      {"why", analysis::checkers::violationText(history, key)},
                      {"couldHold", std::move(couldHold)},
                      {"couldStart", std::move(couldStart)}},
                     out);
    }
    out.name("order");
    out.begin('[');
    for (std::size_t i = 0; i < key.order.size(); ++i) {
        auto operation = toJson(input, history.operations()[key.order[i]]);
        operation["point"] = key.linearizationPoints[i].time_since_epoch().count();
        out.value(operation);
    }
    out.end();
    out.end();
}

} // namespace

VerdictStatus CheckReport::status() const
{
    const bool vacuous = result.status == VerdictStatus::Holds
        && !analysis::checkers::observesAnyValue(input.history);
    return vacuous ? VerdictStatus::NotChecked : result.status;
}

void print(const CheckReport& report)
{
    const auto& result = report.result;
    const auto counts = count(report.input.history);
    if (const auto* worst = result.worstKey(report.input.history)) {
        printImpossible(report, *worst);
    } else {
        const bool holds = result.status == VerdictStatus::Holds;
        std::cout << fmt::format("{}: {} by {} on {} ({} unknown, {} failed)\n",
                                 !holds                                        ? "undecided"
                                     : report.status() == VerdictStatus::Holds ? "linearizable"
                                                                               : "not checked",
                                 language::counted(counts.operations, "operation"),
                                 language::counted(counts.processes.size(), "process", "processes"),
                                 language::counted(result.keys.size(), "key"), counts.unknown,
                                 counts.failed);
        if (holds) {
            printEvidence(report);
        }
    }
    for (const auto& sentence : report.models.describeModels()) {
        std::cout << "  " << sentence << '\n';
    }
    if (!report.disagreement.empty()) {
        std::cout << "  " << report.disagreement << '\n';
    }
    for (const auto& key : result.keys) {
        if (!key.whyUncheckable.empty()) {
            std::cout << fmt::format("  not checked: {}: {}\n", nameOf(report, key),
                                     key.whyUncheckable);
        } else if (key.status == VerdictStatus::NotChecked) {
            std::cout << fmt::format("  not checked {}: {}, {}\n",
                                     key.hitMemoryLimit ? "within " + report.memory + " of memory"
                                                        : "within the timeout",
                                     nameOf(report, key),
                                     language::counted(key.operations, "operation"));
        }
    }
}

void writeJson(const CheckReport& report, JsonStream& out)
{
    const auto counts = count(report.input.history);
    const bool isCheckable = analysis::checkers::observesAnyValue(report.input.history)
        && report.result.whyUncheckable().empty();
    out.begin('{');
    writeMembers({{"verdict", jsonOfVerdict(report.result.status, isCheckable)},
                  {"standing", nameOf(report.status())},
                  {"file", report.input.name},
                  {"model", analysis::checkers::nameOf(report.model)},
                  {"operations", counts.operations},
                  {"processes", counts.processes.size()},
                  {"unknown", counts.unknown},
                  {"failed", counts.failed},
                  {"marks", report.input.history.nemesisEvents().size()},
                  {"steps", report.result.steps}},
                 out);
    if (!report.disagreement.empty()) {
        writeMembers({{"disagreement", report.disagreement}}, out);
    }
    if (report.models.assumed) {
        writeMembers(
            {{"modelAssumed", true}, {"strongestModel", nameOf(report.models.verdict.holding)}},
            out);
    }
    out.name("keys");
    out.begin('[');
    for (const auto& key : report.result.keys) {
        writeKey(report.input, key, out);
    }
    out.end();
    out.end();
}

} // namespace lightcone::cli
