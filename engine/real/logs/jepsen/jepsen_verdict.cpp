#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/analysis/history/jepsen/jepsen.h"
#include "engine/real/logs/jepsen/jepsen.h"
#include "engine/real/logs/jepsen/jepsen_import.h"
#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace lightcone::real::logs {

namespace {

using analysis::checkers::VerdictStatus;

constexpr std::uint64_t maxStepsOfImport = 50'000'000;
constexpr std::size_t maxMemoryOfImport = std::size_t{1} << 29U;
constexpr std::size_t maxCulprits = 100;

std::string withLineOf(const Error& error)
{
    return error.line != 0 ? fmt::format("line {}: {}", error.line, error.message) : error.message;
}

/// Returns a reason why a non-linearizable history might still be correct, such as an initial value
/// that it does not record. Returns an empty string if there is no such reason.
std::string doubtAbout(const analysis::history::History& history,
                       const std::vector<analysis::history::FileTimestamps>& times,
                       const analysis::checkers::KeyResult& key,
                       const analysis::checkers::SearchLimits& limits)
{
    if (!key.possibleInitialValues.empty()) {
        return fmt::format(
            "all is explained if the value at the start was {}",
            analysis::history::displayText(key.possibleInitialValues.front().second));
    }
    const auto disagreement = analysis::history::disagreementOf(history, times);
    if (disagreement
        && disagreement->kind == analysis::history::OrderDisagreement::Kind::Opposite) {
        const auto byTime = analysis::checkers::checkLinearizability(
            analysis::history::inTimeOrder(history, times),
            analysis::checkers::simplestModelFor(history), limits);
        if (byTime && byTime->status == VerdictStatus::Holds) {
            return "lines and times disagree, and the order of the times explains all";
        }
    }
    return {};
}

Result<VerdictStatus> searchJepsenOrder(const ImportJob& job, const JepsenEventIndex& marks,
                                        RunBuilder& builder, std::uint16_t rule)
{
    std::vector<analysis::history::FileTimestamps> times;
    const auto history =
        analysis::history::readJepsen(describe::TextSource::of(marks.text), &times);
    if (!history) {
        return history.error();
    }
    if (const auto why = analysis::checkers::whyNothingToCheck(*history)) {
        return fail(*why);
    }
    const analysis::checkers::SearchLimits limits{maxStepsOfImport, job.progress.cancelled,
                                                  maxMemoryOfImport};
    const auto model = analysis::checkers::simplestModelFor(*history);
    auto result = analysis::checkers::checkLinearizability(*history, model, limits);
    if (!result) {
        return result.error();
    }
    if (result->status == VerdictStatus::NotChecked) {
        return fail(result->whyUncheckable().empty()
                        ? "the search for an order gave up; lightcone-cli check can search longer"
                        : std::string(result->whyUncheckable()));
    }
    if (result->status == VerdictStatus::Holds && !analysis::checkers::observesAnyValue(*history)) {
        builder.addNotChecked({}, rule, analysis::checkers::nothingWasRead);
        return VerdictStatus::NotChecked;
    }
    analysis::checkers::findInitialValues(*history, model, limits, *result);
    std::size_t culprits = 0;
    for (const auto& key : result->keys) {
        if (!key.culprit || ++culprits > maxCulprits) {
            continue;
        }
        const auto byLine = marks.events.find(history->operations()[*key.culprit].lineEnded);
        const auto mark = marks.operations.size() == history->operations().size()
            ? marks.operations[*key.culprit].second
            : byLine != marks.events.end() ? byLine->second
                                           : EventRef();
        const auto how = analysis::checkers::violationText(*history, key);
        if (const auto doubt = doubtAbout(*history, times, key, limits); !doubt.empty()) {
            builder.addVerdict(mark, rule,
                               analysis::checkers::Verdict::suspectWithDoubt(how, doubt));
        } else {
            builder.addViolation(mark, rule, how);
        }
    }
    return result->status;
}

void tellModels(const analysis::checkers::CheckedHistory& checked, RunBuilder& builder)
{
    for (auto& sentence : checked.describeModels()) {
        builder.report().remarks.push_back(std::move(sentence));
    }
}

/// Adds the history's rules to the card. The violated rules are reordered among themselves, so that
/// the rule with the simplest anomaly comes first.
void addRulesOf(const analysis::checkers::CheckedHistory& checked, RunBuilder& builder)
{
    const auto verdicts = checked.verdicts();
    auto violation = checked.verdict.violations.begin();
    std::set<std::string> placed;
    for (std::size_t i = 0; i < verdicts.size(); ++i) {
        if (verdicts[i].isViolated()) {
            while (!placed.insert(violation->rule).second) {
                ++violation;
            }
            const auto card =
                std::ranges::find(checked.rules, violation->rule, &node::InvariantCard::name);
            builder.addRule(card != checked.rules.end() ? *card : checked.rules[i]);
        } else if (const auto rule = builder.addRule(checked.rules[i]);
                   verdicts[i].status() == VerdictStatus::NotChecked) {
            builder.addNotChecked({}, rule, verdicts[i].text);
        }
    }
}

void addHistoryVerdicts(const analysis::checkers::CheckedHistory& checked,
                        const JepsenEventIndex& marks, RunBuilder& builder)
{
    addRulesOf(checked, builder);
    std::set<std::string> reported;
    std::size_t count = 0;
    for (const auto& violation : checked.verdict.violations) {
        const bool isFirstOfRule = reported.insert(violation.rule).second;
        if (++count > maxCulprits && !isFirstOfRule) {
            continue;
        }
        auto how = violation.text;
        for (const auto& each : violation.explanation.operations) {
            const auto line = checked.lines.find(each.request);
            how += fmt::format("\n{}: {} (line {})", each.label, each.text,
                               line != checked.lines.end() ? line->second : each.request);
        }
        for (const auto& step : violation.explanation.steps) {
            how += "\n" + step.text;
        }
        const auto mark = marks.events.find(violation.event.value);
        builder.addViolation(mark != marks.events.end() ? mark->second : EventRef(),
                             builder.addRule({violation.rule, {}, {}}), how);
    }
    builder.report().remarks.push_back(
        fmt::format("Judged as the workload {}{}.", checked.workload,
                    checked.isolation ? fmt::format(", {}", nameOf(*checked.isolation)) : ""));
    tellModels(checked, builder);
}

/// Reports Jepsen's own verdicts on the workload and on the whole test. Both are needed, because
/// the top-level `:valid?` is also false if some kind of request never succeeded.
void tellJepsensOwnVerdict(const InputFile& results, RunBuilder& builder)
{
    analysis::history::edn::Reader reader(results.text);
    const auto read = reader.next();
    const auto* all = read && *read ? &**read : nullptr;
    const auto* workload = all != nullptr ? all->find("workload") : nullptr;
    for (const auto* part : {workload, all}) {
        if (const auto* valid = part != nullptr ? part->find("valid?") : nullptr) {
            builder.report().remarks.push_back(fmt::format(
                "results.edn says :valid? {} of the {}.", analysis::history::edn::toText(*valid),
                part == all ? "whole test" : "workload"));
        }
    }
}

} // namespace

analysis::checkers::HistoryOptions maelstromOptionsOf(std::string_view log)
{
    analysis::checkers::HistoryOptions options;
    auto command = textAfter(log, "Command line:\n");
    command = command.substr(0, command.find('\n'));
    const auto wordAfter = [&](std::string_view option) {
        const auto rest = textAfter(command, option);
        return rest.substr(0, rest.find(' '));
    };
    const auto workload = wordAfter(containsText(command, " -w ") ? " -w " : " --workload ");
    if (containsText(command, " --bin ") && analysis::checkers::checkWorkloadName(workload)) {
        options.workload = workload;
    }
    if (const auto isolation = analysis::checkers::isolationOf(wordAfter(" --consistency-models "));
        isolation && containsText(command, " --consistency-models ")) {
        options.isolation = *isolation;
    }
    return options;
}

void checkJepsenHistory(const ImportJob& job, const JepsenFiles& files,
                        const JepsenEventIndex& marks, RunBuilder& builder)
{
    if (files.results) {
        tellJepsensOwnVerdict(job.inputs[*files.results], builder);
    }
    auto options = maelstromOptionsOf(files.log ? job.inputs[*files.log].head() : "");
    const auto workload =
        analysis::checkers::workloadOf(describe::TextSource::of(marks.text), options);
    if (workload && *workload == analysis::checkers::linearizableWorkload) {
        const auto rule = builder.addRule(
            {"Linearizability",
             "Each operation takes effect at one instant between its request and its response.",
             "Herlihy and Wing 1990"});
        if (const auto searched = searchJepsenOrder(job, marks, builder, rule); !searched) {
            builder.addNotChecked({}, rule, withLineOf(searched.error()));
        } else if (options.workload.empty()
                   && analysis::checkers::hasRegisterTransactions(marks.text)) {
            tellModels(analysis::checkers::modelsAfterSearch(marks.text, *searched), builder);
        }
        return;
    }
    const auto checked =
        workload ? analysis::checkers::checkHistoryText(marks.text, options) : workload.error();
    if (checked) {
        addHistoryVerdicts(*checked, marks, builder);
    } else {
        builder.addNotChecked(
            {},
            builder.addRule(
                {"The workload's rules", "The responses satisfy the workload's requirements.", {}}),
            withLineOf(checked.error()));
    }
}

} // namespace lightcone::real::logs
