#include "engine/real/programs/challenges/result.h"

#include "engine/real/programs/challenges/targets.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>

// Recordings hold the result of a run as texts. Only this file writes and reads them.
namespace lightcone::real::programs {

namespace {

/// The prefix of a metric's note, and the target that reports the same metric.
struct MetricNote
{
    std::string_view head;
    ChallengeTarget::Kind target = ChallengeTarget::Kind::Rules;
};

constexpr MetricNote messagesNote{"messages per operation: ", ChallengeTarget::Kind::Messages};
constexpr MetricNote latencyNote{"stable latency: ", ChallengeTarget::Kind::MedianLatency};
constexpr MetricNote availabilityNote{"availability: ", ChallengeTarget::Kind::Availability};

constexpr std::string_view brokenRuleHead = "broken: ";

std::string noteOfChallenge(const Challenge& challenge, bool otherSettings)
{
    return fmt::format("challenge {}{}", challenge.id,
                       otherSettings ? ", with other settings" : "");
}

/// Returns the notes that belong to no node and have the same time as the verdict at `last`.
std::vector<std::string> closingNotes(const trace::Trace& trace, EventId last)
{
    std::vector<std::string> notes;
    for (auto id = last; id && trace[id].at == trace[last].at; --id.value) {
        const auto& event = trace[id];
        if (event.kind == trace::Kind::Note && !event.node && event.payload) {
            notes.push_back(trace::textOf(event));
        }
    }
    return notes;
}

} // namespace

std::string messagesText(const RunMetrics& figures)
{
    return fmt::format("{:.1f}", std::floor(figures.messagesPerOperation() * 10) / 10);
}

void recordChallenge(const ProgramSettings& settings, Journal& journal)
{
    const bool other =
        std::ranges::any_of(settings.scenario.cluster.settings, [](const auto& each) {
            return each.key != "command" && each.key != "folder" && each.key != "challenge"
                && each.key != "seed";
        });
    if (settings.challenge != nullptr) {
        journal.addTextEvent(trace::Kind::Note, {}, {},
                             noteOfChallenge(*settings.challenge, other));
    }
}

void recordMetrics(const RunMetrics& figures, Journal& journal)
{
    if (figures.operations == 0) {
        return;
    }
    const auto note = [&](const MetricNote& figure, const std::string& value) {
        journal.addTextEvent(trace::Kind::Note, {}, {}, std::string(figure.head) + value);
    };
    note(messagesNote, messagesText(figures));
    if (const auto& stable = figures.stable) {
        note(latencyNote, fmt::format("median {} ms, longest {} ms", stable->median, stable->max));
    }
    note(availabilityNote, percentageText(figures.availability()));
}

EventId recordOutcome(const TargetOutcome& outcome, std::uint16_t number, Journal& journal)
{
    using Is = TargetOutcome::Status;
    const bool checked = outcome.status == Is::Met || outcome.status == Is::Missed;
    return journal.addTextEvent(
        checked ? trace::Kind::Expect : trace::Kind::Note, {}, outcome.event,
        outcome.target + ": "
            + (outcome.violatedRule.empty() ? outcome.measured
                                            : std::string(brokenRuleHead) + outcome.violatedRule),
        number, outcome.status == Is::Met ? 1 : 0);
}

std::vector<TargetOutcome> targetOutcomesOf(const Challenge& challenge, const trace::Trace& trace,
                                            EventId last)
{
    using Is = TargetOutcome::Status;
    std::vector<TargetOutcome> outcomes;
    for (const auto& target : challenge.targets) {
        outcomes.push_back({target.text});
        outcomes.back().isExtra = target.isExtra();
    }
    // The outcomes of the targets are the last events of a run.
    for (auto id = last; id && last.value - id.value < outcomes.size(); --id.value) {
        const auto& event = trace[id];
        const bool checked = event.kind == trace::Kind::Expect;
        if ((!checked && event.kind != trace::Kind::Note) || event.node || !event.payload
            || event.tag < 1 || event.tag > outcomes.size()) {
            break;
        }
        auto& outcome = outcomes[event.tag - 1];
        const auto text = trace::textOf(event);
        if (!text.starts_with(outcome.target + ": ")) {
            continue;
        }
        const auto unchecked = outcome.isExtra ? Is::NotChecked : Is::Measured;
        outcome.status = !checked ? unchecked : event.detail == 1 ? Is::Met : Is::Missed;
        outcome.measured = text.substr(outcome.target.size() + 2);
        outcome.event = event.cause ? event.cause : id;
        if (outcome.measured.starts_with(brokenRuleHead)) {
            outcome.violatedRule = outcome.measured.substr(brokenRuleHead.size());
        }
    }
    if (outcomes.front().status != Is::Open) {
        std::erase_if(outcomes,
                      [](const auto& each) { return each.isExtra && each.status == Is::Open; });
    }
    return outcomes;
}

RecordedResult recordedResultOf(const trace::Trace& trace, EventId last)
{
    const auto notes = closingNotes(trace, last);
    RecordedResult result;
    for (const auto& challenge : challenges()) {
        for (const bool other : {false, true}) {
            if (std::ranges::contains(notes, noteOfChallenge(challenge, other))) {
                result = {&challenge, other};
            }
        }
    }
    for (const auto& figure : std::array{messagesNote, latencyNote, availabilityNote}) {
        const auto note = std::ranges::find_if(
            notes, [&](const std::string& each) { return each.starts_with(figure.head); });
        const bool isTarget = result.challenge != nullptr
            && std::ranges::contains(result.challenge->targets, figure.target,
                                     &ChallengeTarget::kind);
        if (note != notes.end() && !isTarget) {
            result.figures.push_back(*note);
        }
    }
    return result;
}

} // namespace lightcone::real::programs
