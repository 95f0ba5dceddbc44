#include "engine/session/saving/realign.h"

#include "engine/session/replay/act_targets.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/session_metadata.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace lightcone::session {

namespace {

constexpr EventId longestRealigned(5 * lastMarkedEvent.value);

/// Describes how far the run of a plan matches the saved run.
struct ReplayMatch
{
    scenario::parser::PlanPtr plan;
    EventId same{}; ///< the last event whose fingerprint matches the saved fingerprint
    std::string difference{}; ///< the first part of a message about the mismatch; empty if none
};

ReplayMatch agreementOf(const scenario::parser::PlanPtr& plan, const SessionMetadata& marks)
{
    TracedSimulation simulation(plan);
    const auto& trace = *simulation.trace();
    EventId same;
    for (const auto& [event, print] : marks.fingerprints) {
        while (simulation.run().last() < event && simulation.advance()) { }
        if (simulation.run().last() < event || fingerprintOf(trace, same, event) != print) {
            return {plan, same,
                    fmt::format("this run diverges from the saved run between #{} ({}) and #{}",
                                same.value + 1, toText(same ? trace[same].at : Instant{}),
                                event.value)};
        }
        same = event;
    }
    return {plan, same};
}

/// Runs the scenario, and moves each intervention to the corresponding event of the new run.
class Realigner
{
public:
    Realigner(const scenario::parser::PlanPtr& plan, const SessionMetadata& marks)
        : m_marks(marks)
        , m_simulation(plan)
    {
        m_simulation.setInterventions({});
    }

    /// Executes the intervention at its new position, and returns its line with that position.
    scenario::parser::Line relocate(scenario::parser::PlannedLine planned)
    {
        auto& when = *planned.line.when;
        const auto anchor = m_marks.steps.find(when.event);
        if (anchor != m_marks.steps.end()) {
            runTo(stepLike(anchor->second));
            m_shifts[anchor->second.at] = lastInstant() - anchor->second.at;
        } else {
            runTo(when.event);
        }
        when.event = m_simulation.run().last();
        if (const auto next = m_simulation.nextAt()) {
            when.time = std::min(when.time, *next - lastInstant());
        }
        if (auto* act = std::get_if<scenario::parser::MessageAction>(
                std::get_if<scenario::parser::Act>(&planned.line.statement));
            act != nullptr && !act->name) {
            act->message = messageInFlightLike(act->message);
        }
        auto all = *m_simulation.run().interventions();
        all.push_back(planned);
        const auto count = all.size();
        m_simulation.setInterventions(std::move(all));
        while (m_simulation.run().interventionsDone() < count && m_simulation.advance()) { }
        return planned.line;
    }

    /// Returns the event of the new run that corresponds to a saved event. Without a similar event,
    /// returns the event at the same time.
    [[nodiscard]] EventId eventLike(EventId saved) const
    {
        const auto anchor = m_marks.events.find(saved);
        if (anchor == m_marks.events.end()) {
            return saved;
        }
        constexpr std::uint64_t around = 2000;
        const auto& trace = *m_simulation.trace();
        const auto middle = std::max(eventAt(trace, shifted(anchor->second).at), EventId(1));
        std::vector<EventId> candidates;
        for (auto number = middle.value - std::min(middle.value - 1, around);
             number <= std::min(middle.value + around, trace.size()); ++number) {
            candidates.emplace_back(number);
        }
        const auto like = nearestEventLike(shifted(anchor->second), candidates, trace);
        return like ? like : middle;
    }

    [[nodiscard]] bool isTooLong() const { return m_simulation.run().last() >= longestRealigned; }

private:
    [[nodiscard]] Instant lastInstant() const
    {
        const auto last = m_simulation.run().last();
        return last ? (*m_simulation.trace())[last].at : Instant{};
    }

    /// Returns the saved anchor, shifted in time by as much as the preceding intervention was
    /// shifted.
    [[nodiscard]] EventAnchor shifted(EventAnchor anchor) const
    {
        anchor.at += std::prev(m_shifts.upper_bound(anchor.at))->second;
        return anchor;
    }

    void runTo(EventId event)
    {
        while (m_simulation.run().last() < event && !isTooLong() && m_simulation.advance()) { }
    }

    /// Returns the last event of the step that has the anchor's signature and is nearest to it in
    /// time. Without such a step, returns the last event up to the anchor's time.
    [[nodiscard]] EventId stepLike(const EventAnchor& anchor) const
    {
        const auto requested = shifted(anchor).at;
        auto distance = std::max<Duration>(requested - lastInstant(), std::chrono::seconds(1));
        TracedSimulation ahead(m_simulation.view(),
                               std::make_unique<ScenarioRunner>(m_simulation.run()), {});
        const auto& trace = *ahead.trace();
        std::optional<EventId> best;
        auto inTime = ahead.run().last();
        for (bool moved = true; moved && ahead.run().last() < longestRealigned;
             moved = ahead.advance()) {
            const auto last = ahead.run().last();
            const auto late = (last ? trace[last].at : Instant{}) - requested;
            if (late > distance) {
                break;
            }
            inTime = late <= Duration::zero() ? last : inTime;
            if (last && abs(late) < distance && signatureOfStep(trace, last) == anchor.signature) {
                best = last;
                distance = abs(late);
            }
        }
        return ahead.run().last() < longestRealigned ? best.value_or(inTime) : longestRealigned;
    }

    /// Returns the message in flight that corresponds to a saved message. If there is none, returns
    /// an id that names no message, so that the line fails instead of hitting another message.
    [[nodiscard]] EventId messageInFlightLike(EventId saved) const
    {
        const auto anchor = m_marks.events.find(saved);
        if (anchor == m_marks.events.end()) {
            return saved;
        }
        const auto& run = m_simulation.run();
        const auto like =
            messageLike(shifted(anchor->second), run.simulation(), *m_simulation.trace());
        return like ? like : EventId(run.last().value + 1);
    }

    const SessionMetadata& m_marks;
    TracedSimulation m_simulation;
    /// Maps a time of the saved run to the shift that applies from that time on.
    std::map<Instant, Duration> m_shifts{{Instant{}, Duration{}}};
};

} // namespace

Result<scenario::parser::PlanPtr> realigned(Result<scenario::parser::PlanPtr> prepared)
{
    if (!prepared) {
        return prepared;
    }
    const auto marks = readMetadata((*prepared)->scenario.text);
    if (marks.fingerprints.empty()) {
        return prepared;
    }
    const auto agreement = agreementOf(*prepared, marks);
    const auto& plan = agreement.plan;
    const auto& difference = agreement.difference;
    if (difference.empty()) {
        return plan;
    }
    Realigner realignment(plan, marks);
    auto text = textOf(plan->scenario, false);
    for (const auto& each : plan->interventions) {
        text += toText(realignment.relocate(each)) + "\n";
        if (realignment.isTooLong()) {
            return Error{difference
                             + ", and only runs of up to 10 million events can be adapted: remove "
                               "the line '#: trace' to run it by its event numbers",
                         plan->scenario.file};
        }
    }
    SessionMetadata moved{marks.annotations, realignment.eventLike(marks.opensAt)};
    for (auto& each : moved.annotations) {
        each.event = realignment.eventLike(each.event);
        each.to = realignment.eventLike(each.to);
    }
    auto parsed = scenario::parser::parseScenario(withMetadata(text, moved), plan->scenario.file);
    const auto again =
        parsed ? preparePlan(std::move(*parsed), {}, std::array{plan->protocol}) : parsed.error();
    if (!again) {
        return again.error();
    }
    auto result = std::make_shared<scenario::parser::Plan>(**again);
    result->notice = difference + "; manual actions are applied at the corresponding steps";
    return scenario::parser::PlanPtr(std::move(result));
}

} // namespace lightcone::session
