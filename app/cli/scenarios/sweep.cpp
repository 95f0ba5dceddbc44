#include "engine/session/runner/sweep.h"

#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/nodes/cluster.h"
#include "app/cli/numbers.h"
#include "app/cli/run_options.h"
#include "app/cli/scenarios/line_output.h"
#include "app/cli/scenarios/outcome.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/trace/duration_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace lightcone::cli {

namespace {

using session::SweepRequest;
using session::SweepRow;

SweepRequest sweepRequestOf(const Options& given, const scenario::parser::Plan& plan)
{
    if (!given.has("crash")) {
        refuse("expected --crash with a node's name or a role");
    }
    const auto columnsOf = [&](const std::string& option) {
        std::vector<session::SweepColumn> columns;
        for (const auto& text : given.list(option)) {
            auto column = session::sweepColumn(plan, text);
            if (!column) {
                refuse("--" + option + " " + text + ": " + column.error().text());
            }
            columns.push_back(std::move(*column));
        }
        return columns;
    };
    return {given.get<std::string>("crash"), durationOf(given, "down"), durationOf(given, "settle"),
            columnsOf("while"), columnsOf("end")};
}

RunOutcome outcomeOfRow(const scenario::parser::Plan& plan, const SweepRow& row)
{
    return {!row.failures.empty(), undecidedExpectation(plan.scenario, row.lines)};
}

/// Returns "passed" or "undecided", or describes the first violated invariant or failed scenario
/// line.
std::string verdictOf(const scenario::parser::Plan& plan, const SweepRow& row)
{
    if (row.failures.empty()) {
        return std::string(outcomeOfRow(plan, row).label());
    }
    const auto& first = row.failures.front();
    const auto more = row.failures.size() - 1;
    const auto what = first.line == 0 ? fmt::format("'{}' was violated", first.rule)
                                      : fmt::format("line {} failed", first.line);
    return what + (more == 0 ? "" : fmt::format(" and {} more", more));
}

void print(const scenario::parser::Plan& plan, const SweepRequest& requested,
           const std::vector<SweepRow>& rows)
{
    std::cout << plan.scenario.title << "\n\n";
    std::vector<std::string> head{"event", "time", "crash right after", "responses to requests"};
    for (const auto& column : requested.durationColumns) {
        head.push_back(column.label);
    }
    for (const auto& column : requested.endColumns) {
        head.push_back(column.label);
    }
    head.insert(head.end(), {"messages", "forced", "checks"});
    std::vector<std::vector<std::string>> table{head};
    for (const auto& row : rows) {
        std::vector<std::string> cells;
        if (row.victim) {
            cells = {fmt::format("#{}", row.after.value), toText(row.at), row.eventText};
        } else {
            cells = {"", "", "(no crash)"};
        }
        cells.push_back(fmt::format("{}", fmt::join(row.outcomes, ", ")));
        for (const auto lasted : row.durations) {
            cells.push_back(trace::durationText(lasted));
        }
        for (const bool holds : row.endValues) {
            cells.emplace_back(holds ? "yes" : "no");
        }
        cells.push_back(std::to_string(row.messages));
        cells.push_back(std::to_string(row.forcedWrites));
        cells.push_back(verdictOf(plan, row));
        table.push_back(std::move(cells));
    }
    printTable(table);
    for (const auto& row : rows) {
        const auto after = row.victim ? fmt::format(" after #{}", row.after.value) : "";
        for (const auto& failure : row.failures) {
            std::cout << fmt::format("\nfailed{}: {}\n", after, failure.sentence());
        }
        if (const auto outcome = outcomeOfRow(plan, row); outcome.exitStatus() == exitUndecided) {
            std::cout << fmt::format("\nundecided{}: {}\n", after, outcome.undecided);
        }
    }
}

boost::json::object toJson(const scenario::parser::Plan& plan, const SweepRequest& requested,
                           const std::vector<SweepRow>& rows)
{
    boost::json::array list;
    for (const auto& row : rows) {
        boost::json::object whiles;
        for (std::size_t i = 0; i < row.durations.size(); ++i) {
            whiles[requested.durationColumns[i].label] = row.durations[i].count();
        }
        boost::json::object ends;
        for (std::size_t i = 0; i < row.endValues.size(); ++i) {
            ends[requested.endColumns[i].label] = bool(row.endValues[i]);
        }
        list.push_back(boost::json::object{
            {"node", row.victim ? boost::json::value(plan.about.nameOf(row.victim)) : nullptr},
            {"event", row.after.value},
            {"at", row.at.time_since_epoch().count()},
            {"what", row.eventText},
            {"answers", boost::json::array(row.outcomes.begin(), row.outcomes.end())},
            {"while", std::move(whiles)},
            {"end", std::move(ends)},
            {"messages", row.messages},
            {"forcedWrites", row.forcedWrites},
            {"undecided", outcomeOfRow(plan, row).undecided},
            {"failures", jsonOfFailures(row.failures)}});
    }
    return {{"scenario", plan.scenario.file},
            {"title", plan.scenario.title},
            {"protocol", plan.scenario.cluster.protocol},
            {"crash", requested.target},
            {"down", requested.downtime.count()},
            {"settle", requested.settle.count()},
            {"runs", std::move(list)}};
}

void addSweepOptions(Options& given)
{
    using Texts = std::vector<std::string>;
    given.add()("crash", options::value<std::string>(),
                "the node to crash: its name, or a role such as leader")(
        "down", options::value<std::string>()->default_value("500ms"),
        "time until the node restarts; 0s: never")(
        "settle", options::value<std::string>()->default_value("2s"),
        "how long a run continues after its last line")(
        "while", options::value<Texts>(),
        "[LABEL: ]QUERY: add a column that shows how long the query held")(
        "end", options::value<Texts>(),
        "[LABEL: ]QUERY: add a column that shows whether the query holds at the end")(
        "seed", options::value<std::uint64_t>(), "override the scenario's seed")(
        "set", options::value<Texts>(),
        "KEY=VALUE: set a protocol parameter (such as mistake=…) or a simulation setting")(
        "json", "print JSON");
    given.addPositional("scenario");
}

} // namespace

int sweep(const Arguments& arguments)
{
    Options given("sweep");
    addSweepOptions(given);
    given.parse(arguments);
    const auto file = given.requireSingle("scenario", "expected one scenario file");
    const auto plan = planOfFile(file, overridesOf(given));
    const auto requested = sweepRequestOf(given, *plan);
    const auto rows = required(session::sweep(plan, requested, ProgressLine(file).progress()));
    if (given.has("json")) {
        std::cout << prettyJson(toJson(*plan, requested, rows));
    } else {
        print(*plan, requested, rows);
    }
    int status = exitSuccess;
    for (const auto& row : rows) {
        status = worseOf(status, outcomeOfRow(*plan, row).exitStatus());
    }
    return status;
}

} // namespace lightcone::cli
