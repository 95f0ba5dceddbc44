#include "app/cli/systems/real_system.h"

#include "app/cli/long_work.h"
#include "app/cli/scenarios/line_output.h"
#include "app/cli/scenarios/outcome.h"
#include "app/cli/search/find_programs.h"
#include "engine/describe/utf8.h"
#include "engine/language/plural.h"
#include "engine/real/support/hosting/saving.h"
#include "engine/real/systems/proxy/run.h"

#include <array>
#include <fmt/format.h>
#include <iostream>

namespace lightcone::cli {

namespace {

std::string_view verdictStatusOfHistory(const real::systems::RunReport& report)
{
    const auto status = report.history ? report.history->verdict.status()
                                       : analysis::checkers::VerdictStatus::NotChecked;
    return status == analysis::checkers::VerdictStatus::Holds   ? "linearizable"
        : status == analysis::checkers::VerdictStatus::Violated ? "not linearizable"
                                                                : nameOf(status);
}

/// A history without a read has nothing to check, so the scenario's expectations alone decide.
RunOutcome outcomeOfRealRun(const scenario::parser::Plan& plan,
                            const real::systems::RunReport& report)
{
    RunOutcome outcome{!report.passed(), undecidedExpectation(plan.scenario, report.lines)};
    if (!outcome.hasPassed() || !report.history || !report.history->applies) {
        return outcome;
    }
    const auto& verdict = report.history->verdict;
    if (verdict.status() != analysis::checkers::VerdictStatus::Holds && !verdict.isViolated()
        && !verdict.isVacuous()) {
        outcome.undecided = fmt::format("the history is {}", verdictLabel(verdict.status()));
    }
    return outcome;
}

void printRealRun(const scenario::parser::Plan& plan, const real::systems::RunReport& report)
{
    const auto& trace = *report.states->trace();
    std::cout << (plan.scenario.title.empty() ? plan.scenario.file : plan.scenario.title) << '\n';
    printLines(trace, report.lines);
    printRemarks(plan.scenario.file, trace, report.remarks);
    for (std::size_t i = 0; i < report.verdicts.size(); ++i) {
        const auto& verdict = report.verdicts[i];
        std::cout << fmt::format("  {}: {}{}{}{}\n", verdictLabel(verdict.status()),
                                 plan.about.card.invariants[i].name,
                                 verdict.text.empty() ? "" : ": ", verdict.text,
                                 eventLocationText(trace, verdict.event));
    }
    const auto& counts = report.requests;
    if (counts.sent > 0) {
        const auto history =
            report.history ? report.history->verdict : analysis::checkers::Verdict();
        const bool isUnchecked = history.status() == analysis::checkers::VerdictStatus::NotChecked;
        std::cout << fmt::format(
            "  {}: {} completed, {} refused, {} with unknown outcome\n  the history is {}{}{}{}\n",
            language::counted(counts.sent, "request"), counts.succeeded, counts.refused,
            counts.unknown, isUnchecked ? "not checked" : verdictStatusOfHistory(report),
            history.text.empty() ? "" : ": ", history.text,
            eventLocationText(trace, history.event));
    }
    const auto& traffic = report.traffic;
    std::cout << fmt::format("  {} between nodes, {} lost; {} of {} bytes not decoded\n",
                             language::counted(traffic.messages, "message"), traffic.lost,
                             traffic.unknownBytes, traffic.bytes);
    printFailures(plan.scenario.file, failuresOf(report.lines));
    if (!report.problem.empty()) {
        std::cout << "  failed: " << report.problem << '\n';
    }
    const auto outcome = outcomeOfRealRun(plan, report);
    outcome.printReason();
    std::cout << fmt::format("  {}: {}, {}, on real {}\n\n", outcome.label(),
                             language::counted(trace.size(), "event"),
                             toText(trace[EventId(trace.size())].at), plan.about.card.title);
}

boost::json::object jsonOfRealRun(const scenario::parser::Plan& plan,
                                  const real::systems::RunReport& report)
{
    boost::json::array invariants;
    for (std::size_t i = 0; i < report.verdicts.size(); ++i) {
        const auto& verdict = report.verdicts[i];
        invariants.push_back(
            boost::json::object{{"name", plan.about.card.invariants[i].name},
                                {"holds", jsonOfHolds(verdict.status())},
                                {"standing", analysis::checkers::nameOf(verdict.status())},
                                {"examined", verdict.examined()},
                                {"event", verdict.event.value},
                                {"how", describe::asUtf8(verdict.text)}});
    }
    const auto& counts = report.requests;
    const auto history = report.history ? report.history->verdict : analysis::checkers::Verdict();
    const auto outcome = outcomeOfRealRun(plan, report);
    return {{"scenario", plan.scenario.file},
            {"title", plan.scenario.title},
            {"protocol", plan.scenario.cluster.protocol},
            {"seed", plan.settings.seed},
            {"passed", outcome.hasPassed()},
            {"undecided", outcome.hasFailed ? "" : outcome.undecided},
            {"problem", report.problem},
            {"events", report.states->trace()->size()},
            {"lines", jsonOfLines(report.lines)},
            {"failures", jsonOfFailures(failuresOf(report.lines))},
            {"remarks", jsonOfRemarks(report.remarks)},
            {"invariants", std::move(invariants)},
            {"history",
             {{"standing", verdictStatusOfHistory(report)},
              {"event", history.event.value},
              {"how", describe::asUtf8(history.text)}}},
            {"requests",
             {{"asked", counts.sent},
              {"answered", counts.succeeded},
              {"refused", counts.refused},
              {"unknown", counts.unknown}}},
            {"messages",
             {{"sent", report.traffic.messages},
              {"lost", report.traffic.lost},
              {"bytes", report.traffic.bytes},
              {"unknownBytes", report.traffic.unknownBytes}}}};
}

} // namespace

int runRealSystem(scenario::parser::Scenario scenario,
                  const std::vector<scenario::parser::Setting>& overrides,
                  const std::optional<std::string>& record, boost::json::array* rows)
{
    const auto plan = required(real::systems::planOf(std::move(scenario), overrides));
    for (const auto& [name, file] : plan->files) {
        checkOutput(record, {file, {}, {}}, "--record");
    }
    const InterruptGuard caught;
    const auto report = real::systems::runToEnd(plan, wasInterrupted);
    const EventId last(report.states->trace()->size());
    const auto saved =
        record ? real::support::hosting::save(*report.states, last, *record) : Result<void>();
    if (!report.began) {
        refuse(report.problem);
    }
    if (rows != nullptr) {
        rows->push_back(jsonOfRealRun(*plan->bound, report));
    } else {
        printRealRun(*plan->bound, report);
    }
    required(saved);
    return outcomeOfRealRun(*plan->bound, report).exitStatus();
}

} // namespace lightcone::cli
