#include "app/cli/histories/check_workload.h"

#include "app/cli/verbs.h"

#include <boost/json/array.hpp>

#include <fmt/format.h>
#include <iostream>

namespace lightcone::cli {

namespace {

constexpr std::size_t maxPrintedPerRule = 3;

std::uint64_t lineOrEvent(std::uint64_t event, const EventLines& lines)
{
    const auto found = lines.find(event);
    return found != lines.end() ? found->second : event;
}

std::string whereInHistory(std::uint64_t first, std::uint64_t last, const EventLines& lines)
{
    const auto from = lineOrEvent(first, lines);
    const auto to = lineOrEvent(last, lines);
    if (first == 0) {
        return {};
    }
    if (last == 0 || from == to) {
        return fmt::format(fmt::runtime(lines.empty() ? " (event #{})" : " (line {})"), from);
    }
    return fmt::format(fmt::runtime(lines.empty() ? " (events #{} to #{})" : " (lines {} to {})"),
                       from, to);
}

void printWorkload(const analysis::checkers::CheckedHistory& checked, int status)
{
    const auto& verdict = checked.verdict;
    std::cout << fmt::format(
        "{}: {}{}\n",
        status == exitSuccess           ? "passed"
            : status == exitFailed      ? "FAILED"
            : verdict.undecided.empty() ? "not checked"
                                        : "undecided",
        checked.workload, checked.isolation ? fmt::format(", {}", nameOf(*checked.isolation)) : "");
    std::map<std::string_view, std::size_t> counts;
    std::size_t hidden = 0;
    for (const auto& violation : verdict.violations) {
        if (++counts[violation.rule] > maxPrintedPerRule) {
            ++hidden;
        } else if (violation.explanation.steps.empty()) {
            std::cout << fmt::format("  {}: {}{}\n", violation.rule, violation.text,
                                     whereInHistory(violation.event.value, 0, checked.lines));
        } else {
            std::cout << fmt::format("  {}\n{}", violation.text,
                                     explanationText(violation.explanation, checked.lines));
        }
    }
    if (hidden > 0) {
        std::cout << fmt::format("  … and {} more, which --json lists\n", hidden);
    }
    for (const auto& line : {verdict.undecided, verdict.summary}) {
        std::cout << (line.empty() ? "" : "  " + line + '\n');
    }
    for (const auto& sentence : checked.describeModels()) {
        std::cout << "  " << sentence << '\n';
    }
    for (const auto& each : checked.verdicts()) {
        if (status != exitFailed && verdict.undecided.empty()
            && each.status() == analysis::checkers::VerdictStatus::NotChecked) {
            std::cout << fmt::format("  not checked: {}: {}\n", each.rule, each.text);
        }
    }
    for (const auto& remark : verdict.remarks) {
        std::cout << fmt::format("  note: {}{}\n", remark.text,
                                 whereInHistory(remark.event.value, 0, checked.lines));
    }
}

} // namespace

std::string explanationText(const trace::Explanation& explanation, const EventLines& lines)
{
    std::string text;
    for (const auto& each : explanation.operations) {
        text += fmt::format("    {}: {}{}\n", each.label, each.text,
                            whereInHistory(each.request, each.reply, lines));
    }
    for (std::size_t i = 0; i < explanation.steps.size(); ++i) {
        text += fmt::format("    {}. {}\n", i + 1, explanation.steps[i].text);
    }
    return text;
}

boost::json::object violationJson(const analysis::checkers::Verdict& violation,
                                  const EventLines& lines)
{
    const bool run = lines.empty();
    boost::json::object object{{"rule", violation.rule},
                               {run ? "event" : "line", lineOrEvent(violation.event.value, lines)},
                               {"text", violation.text}};
    const auto& explanation = violation.explanation;
    if (explanation.steps.empty()) {
        return object;
    }
    boost::json::array operations;
    for (const auto& each : explanation.operations) {
        operations.push_back(
            boost::json::object{{"label", each.label},
                                {"operation", each.text},
                                {run ? "request" : "line", lineOrEvent(each.request, lines)},
                                {run ? "reply" : "lineEnded", lineOrEvent(each.reply, lines)}});
    }
    boost::json::array steps;
    for (const auto& step : explanation.steps) {
        steps.push_back(boost::json::object{{"from", explanation.operations[step.from].label},
                                            {"to", explanation.operations[step.to].label},
                                            {"text", step.text}});
    }
    object["anomaly"] = explanation.anomaly;
    object["operations"] = std::move(operations);
    object["steps"] = std::move(steps);
    return object;
}

int reportWorkload(const analysis::checkers::CheckedHistory& checked, JsonStream* json)
{
    const auto& verdict = checked.verdict;
    const int status = !verdict.violations.empty() ? exitFailed
        : verdict.undecided.empty() && checked.status() == analysis::checkers::VerdictStatus::Holds
        ? exitSuccess
        : exitUndecided;
    if (json == nullptr) {
        printWorkload(checked, status);
        return status;
    }
    boost::json::array violations;
    for (const auto& violation : verdict.violations) {
        violations.push_back(violationJson(violation, checked.lines));
    }
    boost::json::array remarks;
    for (const auto& remark : verdict.remarks) {
        remarks.emplace_back(remark.text);
    }
    boost::json::array rules;
    for (const auto& each : checked.verdicts()) {
        rules.push_back(boost::json::object{{"name", each.rule},
                                            {"standing", nameOf(each.status())},
                                            {"why", each.text},
                                            {"examined", each.examined()}});
    }
    json->value(boost::json::object{{"verdict",
                                     status == exitSuccess      ? "good"
                                         : status == exitFailed ? "notGood"
                                                                : "undecided"},
                                    {"workload", checked.workload},
                                    {"model", checked.isolation ? nameOf(*checked.isolation) : ""},
                                    {"modelAssumed", checked.assumed},
                                    {"strongestModel", nameOf(verdict.holding)},
                                    {"standing", nameOf(checked.status())},
                                    {"rules", std::move(rules)},
                                    {"operations", checked.operations},
                                    {"summary", verdict.summary},
                                    {"undecided",
                                     status == exitUndecided && verdict.undecided.empty()
                                         ? "nothing was examined"
                                         : verdict.undecided},
                                    {"breaches", std::move(violations)},
                                    {"remarks", std::move(remarks)}});
    return status;
}

} // namespace lightcone::cli
