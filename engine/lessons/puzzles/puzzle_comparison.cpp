#include "engine/lessons/puzzles/puzzle_comparison.h"

#include "engine/lessons/puzzles/puzzle_run.h"
#include "engine/render/algorithm/changes.h"
#include "engine/render/algorithm/step_rules.h"
#include "engine/render/drawing/label.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <tuple>

namespace lightcone::lessons {
namespace {

using ChoiceEvents = PuzzleComparison::ChoiceEvents;
using StepPair = std::array<EventId, 2>;

template <class Predicate>
std::vector<EventId> eventsWhere(const trace::Trace& trace, ChoiceEvents range, Predicate matches)
{
    std::vector<EventId> found;
    for (auto id = range.act; id && id <= range.last; ++id.value) {
        if (matches(trace[id])) {
            found.push_back(id);
        }
    }
    return found;
}

EventId stepOfChoice(const trace::Trace& trace, ChoiceEvents events)
{
    const auto steps = eventsWhere(trace, events, trace::isStep);
    return steps.empty() ? EventId() : steps.front();
}

bool isTimeValue(const describe::Value& value)
{
    const auto& held = value.held();
    return held.exists()
        && (held.kind() == describe::ShapeKind::Instant
            || held.kind() == describe::ShapeKind::Duration);
}

/// Returns the differences between two states, without detail fields and time values. Times differ
/// too easily: for example, one write that is not forced shifts all later times.
std::vector<describe::Change> differencesOfStates(const describe::Value& one,
                                                  const describe::Value& other,
                                                  const trace::RunInfo& about)
{
    if (!one.exists() || !other.exists()) {
        return {};
    }
    auto changes = describe::diff(one, other);
    std::erase_if(changes, [&](const describe::Change& change) {
        const auto& fields = one.shape()->fields;
        const auto name = change.path.substr(0, change.path.find('.'));
        return isTimeValue(change.before) || isTimeValue(change.after)
            || std::ranges::any_of(fields, [&](const auto& field) {
                   return field.name == name && field.facet == describe::Facet::Detail;
               });
    });
    for (auto& change : changes) {
        change.path = render::readablePath(one, change.path, about).substr(1);
    }
    return changes;
}

class PuzzleComparer
{
public:
    explicit PuzzleComparer(PuzzleComparison& comparison)
        : m_comparison(comparison)
    {
    }

    void compareChoices()
    {
        auto& choices = m_comparison.choices;
        for (std::size_t i = 0; i < choices.size(); ++i) {
            if (!choices[i].isImpossible()) {
                compareOutcome(choices[i]);
            }
            if (!m_comparison.firstDifference && choices[i].hasOtherOutcome()) {
                m_comparison.firstDifference = i;
            }
        }
    }

    /// Finds the step in which the bug first acts, and the rule that the bug violates. The correct
    /// protocol marks the rules that each step follows, and the card lists the rules that the bug
    /// violates. If no differing step has marked such a rule, for example because the bug skips a
    /// wait, the first rule in the card's list is used.
    void findBug(const StepPair& starts)
    {
        for (const auto& [steps, choice] : correspondingSteps(starts)) {
            if (!stepsDiffer(steps)) {
                continue;
            }
            if (!m_comparison.bugSteps.front()) {
                m_comparison.bugSteps = steps;
                m_comparison.bugChoice = choice;
            }
            if (const auto* broken = brokenRuleAt(steps[PuzzleComparison::correct])) {
                m_comparison.rule = *broken;
                return;
            }
        }
        for (const auto& row : render::algorithmRowsOf(traceOf(0).about())) {
            if (row.rule != nullptr && isBroken(*row.rule)) {
                m_comparison.rule = *row.rule;
                return;
            }
        }
    }

private:
    [[nodiscard]] const trace::Trace& traceOf(std::size_t side) const
    {
        return *m_comparison.runs.at(side).trace;
    }

    [[nodiscard]] std::vector<describe::Change> differencesAt(NodeId node, const StepPair& at) const
    {
        const auto stateOf = [&](std::size_t side) {
            const auto cluster = m_comparison.runs.at(side).states->at(at.at(side));
            const auto* found = cluster.node(node);
            return found != nullptr ? found->state : describe::Value();
        };
        return differencesOfStates(stateOf(0), stateOf(1), traceOf(0).about());
    }

    /// Returns the differences between the node's states in the two runs that this step has
    /// introduced.
    [[nodiscard]] std::vector<describe::Change> newDifferences(const StepPair& steps) const
    {
        const auto node = traceOf(0)[steps[0]].node;
        const auto before =
            differencesAt(node, {EventId(steps[0].value - 1), EventId(steps[1].value - 1)});
        auto after = differencesAt(node, steps);
        std::erase_if(after, [&](const describe::Change& change) {
            return std::ranges::any_of(before, [&](const describe::Change& old) {
                return old.path == change.path && old.before == change.before
                    && old.after == change.after;
            });
        });
        return after;
    }

    /// Compares the effects of a choice in the two runs. Messages count as different only if the
    /// player can see the difference: in the sender, the receiver, the type or the label.
    void compareOutcome(PuzzleComparison::ComparedChoice& choice) const
    {
        const auto isSend = [](const trace::Event& event) {
            return event.kind == trace::Kind::Send;
        };
        const auto messagesOf = [&](std::size_t side) {
            const auto& trace = traceOf(side);
            std::multiset<std::tuple<NodeId, NodeId, std::string, std::string>> messages;
            for (const auto send : eventsWhere(trace, choice.events.at(side), isSend)) {
                const auto& event = trace[send];
                messages.emplace(event.node, event.peer, event.payload ? event.payload->name() : "",
                                 render::labelOf(trace, send, {}).text);
            }
            return messages;
        };
        choice.sendsOtherMessages = messagesOf(0) != messagesOf(1);
        const StepPair steps{stepOfChoice(traceOf(0), choice.events[0]),
                             stepOfChoice(traceOf(1), choice.events[1])};
        if (steps[0] && steps[1]) {
            choice.otherValues = newDifferences(steps);
        }
    }

    /// Pairs the steps of the two runs: first the steps of the starting position, then those of
    /// each choice. Stops after the first choice whose outcomes differ, because later steps can
    /// differ even where the bug does not act.
    [[nodiscard]] std::vector<std::pair<StepPair, std::optional<std::size_t>>>
    correspondingSteps(const StepPair& starts) const
    {
        std::vector<std::pair<StepPair, std::optional<std::size_t>>> pairs;
        const auto add = [&](const std::array<ChoiceEvents, 2>& events,
                             std::optional<std::size_t> choice) {
            const auto one = eventsWhere(traceOf(0), events[0], trace::isStep);
            const auto other = eventsWhere(traceOf(1), events[1], trace::isStep);
            for (std::size_t i = 0; i < std::min(one.size(), other.size()); ++i) {
                const auto& left = traceOf(0)[one[i]];
                const auto& right = traceOf(1)[other[i]];
                if (std::tie(left.kind, left.node, left.peer, left.tag)
                    != std::tie(right.kind, right.node, right.peer, right.tag)) {
                    return;
                }
                pairs.emplace_back(StepPair{one[i], other[i]}, choice);
            }
        };
        add({{{EventId(1), starts[0]}, {EventId(1), starts[1]}}}, std::nullopt);
        const auto& choices = m_comparison.choices;
        for (std::size_t i = 0; i < choices.size() && i <= m_comparison.firstDifference.value_or(i);
             ++i) {
            add(choices[i].events, i);
        }
        return pairs;
    }

    /// Returns true if the two steps differ in their writes, the writes' sync modes, the messages
    /// that they send immediately, or the resulting states.
    [[nodiscard]] bool stepsDiffer(const StepPair& steps) const
    {
        const auto effectsOf = [&](std::size_t side) {
            const auto& trace = traceOf(side);
            std::vector<std::tuple<trace::Kind, NodeId, std::uint8_t, describe::Value>> effects;
            for (const auto id : effectsOfStep(trace, steps.at(side))) {
                const auto& event = trace[id];
                effects.emplace_back(event.kind, event.peer, event.detail,
                                     event.payload->describe());
            }
            return effects;
        };
        return effectsOf(0) != effectsOf(1) || !newDifferences(steps).empty();
    }

    [[nodiscard]] bool isBroken(const node::RuleCard& rule) const
    {
        return render::isViolatedByInjectedBug(traceOf(PuzzleComparison::withBug).about(), rule);
    }

    [[nodiscard]] const node::RuleCard* brokenRuleAt(EventId correctStep) const
    {
        for (const auto& rule :
             render::rulesOfStep(traceOf(PuzzleComparison::correct), correctStep)) {
            if (isBroken(*rule.row)) {
                return rule.row;
            }
        }
        return nullptr;
    }

    PuzzleComparison& m_comparison;
};

session::Recording recordingOfPuzzle(const PuzzleRun& run)
{
    const auto point = run.point();
    return {point.trace, point.states,
            std::make_shared<const session::ScenarioRunner>(run.runner())};
}

} // namespace

std::vector<EventId> effectsOfStep(const trace::Trace& trace, EventId step)
{
    std::vector<EventId> effects;
    for (EventId id(step.value + 1); id.value <= trace.size() && trace[id].cause == step;
         ++id.value) {
        const auto& event = trace[id];
        if (event.payload
            && (event.kind == trace::Kind::Write || event.kind == trace::Kind::Send)) {
            effects.push_back(id);
        }
    }
    return effects;
}

Result<PuzzleComparison> compareWithCorrectProtocol(const scenario::parser::Scenario& lesson,
                                                    const scenario::parser::Task& task,
                                                    const std::vector<std::string>& namedChoices)
{
    auto withBug = PuzzleRun::start(lesson, task);
    auto correct =
        withBug ? PuzzleRun::start(lesson, task, PuzzleRun::Protocol::Correct) : withBug.error();
    if (!correct) {
        return correct.error();
    }
    const StepPair starts{withBug->last(), correct->last()};
    PuzzleComparison comparison;
    for (const auto& choice : namedChoices) {
        const auto make = [&choice](PuzzleRun& run) {
            const EventId act(run.last().value + 1);
            const bool isPossible = run.choose(choice);
            return ChoiceEvents{isPossible ? act : EventId(), run.last()};
        };
        comparison.choices.push_back({choice, {make(*withBug), make(*correct)}});
        if (!comparison.choices.back().events[PuzzleComparison::withBug].act) {
            return fail(fmt::format("'{}' is not among the choices at that point", choice));
        }
    }
    const auto status = correct->status();
    if (!status) {
        return status.error();
    }
    comparison.reachesGoalWithoutBug = status->state == TaskStatus::State::Solved;
    comparison.runs = {recordingOfPuzzle(*withBug), recordingOfPuzzle(*correct)};
    PuzzleComparer comparer(comparison);
    comparer.compareChoices();
    comparer.findBug(starts);
    return comparison;
}

} // namespace lightcone::lessons
