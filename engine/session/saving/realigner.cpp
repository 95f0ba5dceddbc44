#include "engine/session/saving/realigner.h"

#include "engine/faults/actions/verbs.h"
#include "engine/session/replay/act_targets.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace lightcone::session {
namespace {

constexpr EventId longestRealigned(5 * lastMarkedEvent.value);

std::uint64_t distanceBetween(std::uint64_t one, std::uint64_t other)
{
    return std::max(one, other) - std::min(one, other);
}

/// Adds a note or an arrow. Two that have moved to the same place are joined, because a place holds
/// only one.
void addMovedAnnotation(std::vector<trace::Annotation>& all, trace::Annotation moved)
{
    moved.to = moved.to == moved.event ? EventId{} : moved.to;
    const auto other = std::ranges::find_if(
        all, [&](const auto& each) { return each.event == moved.event && each.to == moved.to; });
    if (other == all.end()) {
        all.push_back(std::move(moved));
    } else if (!moved.text.empty()) {
        other->text += (other->text.empty() ? "" : "; ") + moved.text;
    }
}

} // namespace

Realigner::Realigner(const scenario::parser::PlanPtr& plan, const SessionMetadata& marks)
    : m_marks(marks)
    , m_simulation(plan)
{
    m_simulation.setInterventions({});
}

void Realigner::relocate(scenario::parser::PlannedLine planned)
{
    const auto& run = m_simulation.run();
    auto& when = *planned.line.when;
    runToStepLike(when.event);
    when.event = run.last();
    when.time = waitBeforeNextEvent(when.time);
    auto* act = std::get_if<scenario::parser::Act>(&planned.line.statement);
    if (auto* onMessage = std::get_if<scenario::parser::MessageAction>(act);
        onMessage != nullptr && !onMessage->name) {
        onMessage->message = messageInFlightLike(onMessage->message);
        *act = withMessageName(*act, run.simulation());
        planned.text = toText(planned.line.statement);
    }
    m_followsPick = act != nullptr && verbOf(*act) == faults::actions::Verb::Pick;
    auto all = *run.interventions();
    all.push_back(std::move(planned));
    const auto count = all.size();
    m_simulation.setInterventions(std::move(all));
    while (run.interventionsDone() < count && m_simulation.advance()) { }
}

void Realigner::finish()
{
    if (!m_marks.steps.empty() && m_marks.steps.rbegin()->first > m_steps.rbegin()->first) {
        runToStepLike(m_marks.steps.rbegin()->first);
    }
}

bool Realigner::isTooLong() const
{
    return m_simulation.run().last() >= longestRealigned;
}

void Realigner::runToStepLike(EventId saved)
{
    const auto [previous, previousNow] = *m_steps.rbegin();
    const auto distance = saved.value - previous.value;
    if (const auto anchor = m_marks.steps.find(saved); anchor == m_marks.steps.end()) {
        runTo(EventId(previousNow.value + distance));
    } else {
        const auto step = stepLike(shifted(anchor->second), distance);
        runTo(step.last);
        if (step.likeness > Likeness::SameButForNotes) {
            recordLostAnchor();
        }
        m_shifts[anchor->second.at] = lastInstant() - anchor->second.at;
    }
    m_steps[saved] = m_simulation.run().last();
}

void Realigner::runTo(EventId event)
{
    while (m_simulation.run().last() < event && !isTooLong() && m_simulation.advance()) { }
}

void Realigner::recordLostAnchor()
{
    if (!m_firstLostAnchor) {
        m_firstLostAnchor = std::max(m_simulation.run().last(), EventId(1));
    }
}

/// Finds the step that is most like the anchor, from the current step on. Without a similar step,
/// finds the last step up to the anchor's time. `savedDistance` is the number of events between the
/// previous intervention's step and the anchor in the saved run.
Realigner::FoundStep Realigner::stepLike(const EventAnchor& anchor,
                                         std::uint64_t savedDistance) const
{
    const auto current = m_simulation.run().last();
    const auto& past = *m_simulation.trace();
    if (anchor.endsPick && m_followsPick && current && past[current].kind != trace::Kind::Act) {
        return {current, likenessOfStep(anchor, past, current)};
    }
    const auto previous = m_steps.rbegin()->second;
    auto horizon = std::max<Duration>(anchor.at - lastInstant(), std::chrono::seconds(1));
    auto ahead = lookahead();
    const auto& trace = *ahead.trace();
    FoundStep best{current};
    std::tuple<Likeness, bool, Duration, std::uint64_t> bestScore{Likeness::Unrelated, {}, {}, {}};
    std::uint64_t withoutNotes = 0; // the events after `previous`
    for (auto counted = previous; ahead.run().last() < longestRealigned;) {
        const auto last = ahead.run().last();
        const auto late = (last ? trace[last].at : Instant{}) - anchor.at;
        if (late > horizon) {
            return best;
        }
        withoutNotes += countWithoutNotes(trace, std::exchange(counted, last), last);
        // Notes cannot explain that a step lies beyond all the events that the saved run had.
        const bool isBeyond = withoutNotes > savedDistance;
        auto likeness = last ? likenessOfStep(anchor, trace, last) : Likeness::Unrelated;
        if (isBeyond && likeness <= Likeness::SameButForNotes) {
            likeness = likeness == Likeness::Same ? Likeness::Similar : Likeness::Unrelated;
        }
        // After a pick, each further step would take a choice away from the user. So the earliest
        // step wins there, and otherwise the step that keeps its distance best.
        const std::tuple score{likeness, m_followsPick && isBeyond, abs(late),
                               m_followsPick
                                   ? last.value
                                   : distanceBetween(last.value - previous.value, savedDistance)};
        if (likeness != Likeness::Unrelated && score < bestScore) {
            best = {last, likeness};
            bestScore = score;
            horizon = std::min(horizon, abs(late));
        } else if (best.likeness == Likeness::Unrelated && late <= Duration::zero()
                   && (!m_followsPick || last.value - previous.value <= savedDistance)) {
            best.last = last;
        }
        if (!ahead.advance()) {
            return best;
        }
    }
    return {longestRealigned};
}

/// Returns the message in flight that corresponds to a saved message. If there is none, returns an
/// id that names no message, so that the line fails instead of hitting another message.
EventId Realigner::messageInFlightLike(EventId saved)
{
    const auto expected = expectedNumberOf(saved);
    const auto found = m_marks.events.find(saved);
    if (found == m_marks.events.end()) {
        return expected;
    }
    const auto anchor = shifted(found->second);
    const auto& trace = *m_simulation.trace();
    const auto scoreOf = [&](EventId id) {
        return std::tuple(likenessOfEvent(anchor, trace, id) != Likeness::Same,
                          abs(trace[id].at - anchor.at), distanceBetween(id.value, expected.value));
    };
    EventId best;
    for (const auto& flight : m_simulation.run().simulation().networkState().flights) {
        if (signatureOf(trace[flight.message]) == anchor.signature
            && (!best || scoreOf(flight.message) < scoreOf(best))) {
            best = flight.message;
        }
    }
    if (!best || trace[best].at != anchor.at) {
        recordLostAnchor();
    }
    return best ? best : EventId(trace.size() + 1);
}

EventId Realigner::eventLike(EventId saved) const
{
    const auto& trace = *m_simulation.trace();
    const auto expected = std::min(expectedNumberOf(saved), EventId(trace.size()));
    const auto found = m_marks.events.find(saved);
    if (found == m_marks.events.end() || !expected) {
        return expected;
    }
    constexpr std::uint64_t around = 2000;
    const auto anchor = shifted(found->second);
    const auto middle = std::max(eventAt(trace, anchor.at), EventId(1));
    const auto scoreOf = [&](EventId id) {
        const auto likeness = likenessOfEvent(anchor, trace, id);
        return std::tuple(likeness, abs(trace[id].at - anchor.at),
                          likeness == Likeness::SameButForNotes
                              && trace[id].kind != trace::Kind::Note,
                          distanceBetween(id.value, expected.value));
    };
    auto best = std::pair(scoreOf(middle), middle);
    for (auto number = middle.value - std::min(middle.value - 1, around);
         number <= std::min(middle.value + around, trace.size()); ++number) {
        best = std::min(best, std::pair(scoreOf(EventId(number)), EventId(number)));
    }
    return best.second;
}

SessionMetadata Realigner::movedMetadata() const
{
    const auto& trace = *m_simulation.trace();
    const auto& run = m_simulation.run();
    auto moved = metadataOf(trace, *run.interventions(), run.last());
    const auto markEvent = [&](EventId saved) {
        const auto event = eventLike(saved);
        if (event) {
            moved.events[event] = anchorOf(trace, event);
        }
        return event;
    };
    moved.annotations.clear();
    for (const auto& each : m_marks.annotations) {
        addMovedAnnotation(moved.annotations,
                           {markEvent(each.event), markEvent(each.to), each.text});
    }
    moved.opensAt = markEvent(m_marks.opensAt);
    for (const auto act : m_marks.joinedActs) {
        if (const auto step = m_steps.find(EventId(act.value - 1)); step != m_steps.end()) {
            moved.joinedActs.emplace(step->second.value + 1);
        }
    }
    moved.answers = m_marks.answers;
    moved.defaults = m_marks.defaults;
    return moved;
}

/// Shortens the wait of an intervention after the current step, so that no event comes between.
Duration Realigner::waitBeforeNextEvent(Duration wait) const
{
    const auto due = scenario::interpreter::laterBy(lastInstant(), wait);
    if (m_simulation.nextAt().value_or(due) >= due) {
        return wait;
    }
    // What is due earlier may create no event, such as the end of a `run` line.
    auto ahead = lookahead();
    const auto& run = ahead.run();
    while (run.last() == m_simulation.run().last() && ahead.nextAt().value_or(due) < due) {
        ahead.advance();
    }
    return run.last() == m_simulation.run().last() ? wait : run.now() - lastInstant();
}

TracedSimulation Realigner::lookahead() const
{
    return {m_simulation.view(), std::make_unique<ScenarioRunner>(m_simulation.run()), {}};
}

Instant Realigner::lastInstant() const
{
    const auto last = m_simulation.run().last();
    return last ? (*m_simulation.trace())[last].at : Instant{};
}

/// Returns the saved anchor, shifted in time by as much as the preceding intervention was shifted.
EventAnchor Realigner::shifted(EventAnchor anchor) const
{
    anchor.at += std::prev(m_shifts.upper_bound(anchor.at))->second;
    return anchor;
}

/// Returns the number that keeps a saved event's distance to the end of the next located step.
EventId Realigner::expectedNumberOf(EventId saved) const
{
    const auto next = m_steps.lower_bound(saved);
    if (next == m_steps.end()) {
        const auto [last, lastNow] = *m_steps.rbegin();
        return EventId(lastNow.value + (saved.value - last.value));
    }
    const auto before = next->first.value - saved.value;
    return next->second.value > before ? EventId(next->second.value - before)
                                       : std::min(next->second, EventId(1));
}

} // namespace lightcone::session
