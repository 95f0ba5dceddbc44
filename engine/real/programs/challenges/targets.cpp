#include "engine/real/programs/challenges/targets.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::programs {

namespace {

TargetOutcome outcomeOfFurtherTarget(const ChallengeTarget& target, const TargetVerdicts& verdicts)
{
    using Is = TargetOutcome::Status;
    const auto found = verdicts.find(target.kind);
    const auto verdict = found != verdicts.end()
        ? found->second
        : Verdict::notChecked("the run has another workload");
    if (verdict.status() == analysis::checkers::VerdictStatus::Holds) {
        return {target.text, Is::Met, fmt::format("{} examined", verdict.examined())};
    }
    return {target.text, verdict.isViolated() ? Is::Missed : Is::NotChecked, verdict.text,
            verdict.event};
}

TargetOutcome outcomeOfTarget(const ChallengeTarget& target, const ProgramRunResult& run,
                              const TargetVerdicts& further)
{
    using Is = TargetOutcome::Status;
    using Of = ChallengeTarget::Kind;
    const auto checked = [&](bool met, std::string measured) {
        return TargetOutcome{target.text, met ? Is::Met : Is::Missed, std::move(measured)};
    };
    const auto& figures = run.metrics;
    if (!run.problem.empty()) {
        return checked(false, target.kind == Of::Rules ? "the run ended early" : "not measured");
    }
    if (target.isExtra()) {
        return outcomeOfFurtherTarget(target, further);
    }
    if (target.kind == Of::Rules) {
        const auto& violations = run.verdict.violations;
        const auto broken = std::ranges::find_if(violations, [](const Verdict& each) {
            return each.rule != WorkloadChecker::availabilityRule;
        });
        if (broken == violations.end()) {
            return checked(run.verdict.undecided.empty(),
                           run.verdict.undecided.empty() ? "none is broken" : "not judged");
        }
        auto outcome = checked(false, {});
        outcome.violatedRule = broken->rule;
        outcome.event = broken->event;
        return outcome;
    }
    if (target.kind == Of::Availability) {
        return figures.operations == 0 ? checked(false, "not measured")
                                       : checked(figures.succeeded == figures.operations,
                                                 percentageText(figures.availability()));
    }
    if (target.kind == Of::Messages) {
        auto outcome = checked(figures.messagesPerOperation() < static_cast<double>(target.below),
                               messagesText(figures));
        outcome.status = target.below == 0 ? Is::Measured : outcome.status;
        return outcome;
    }
    if (!figures.stable) {
        return checked(false, "not measured");
    }
    const auto latency =
        target.kind == Of::MedianLatency ? figures.stable->median : figures.stable->max;
    return checked(latency < target.below, fmt::format("{} ms", latency));
}

} // namespace

std::unique_ptr<TargetChecker> checkerOf(const Challenge& challenge, std::string_view workload,
                                         const std::vector<NodeId>& nodes,
                                         const ProgramNames& names)
{
    const auto own =
        std::ranges::find(challenge.settings, "workload", &scenario::parser::Setting::key);
    if (own->value != workload
        || std::ranges::none_of(challenge.targets, &ChallengeTarget::isExtra)) {
        return nullptr;
    }
    return workload == "broadcast" ? broadcastChecker(nodes, names)
        : workload == "kafka"      ? logChecker(nodes, names)
                                   : registerChecker(nodes, names);
}

void recordTargets(const Challenge& challenge, const TargetVerdicts& further, ProgramRunResult& run,
                   Journal& journal)
{
    using Is = TargetOutcome::Status;
    std::uint16_t number = 0;
    for (const auto& target : challenge.targets) {
        const auto outcome = outcomeOfTarget(target, run, further);
        const auto event = recordOutcome(outcome, ++number, journal);
        if (outcome.status == Is::Missed && (target.below != 0 || target.isExtra())
            && run.problem.empty()) {
            run.lines.push_back({0, target.text, true,
                                 scenario::interpreter::LineReport::Status::Failed, event,
                                 Verdict::violated(target.text + ": " + outcome.measured, event)});
        }
    }
}

} // namespace lightcone::real::programs
