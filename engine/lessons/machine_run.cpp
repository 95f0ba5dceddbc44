/// What a LessonMachine knows of the run, and what it lets the views see.

#include "engine/lessons/machine.h"
#include "engine/trace/index.h"

#include <algorithm>
#include <utility>

namespace lightcone::lessons {

const session::Branch& LessonMachine::branch() const
{
    static const session::Branch none{};
    return m_snapshot.branches.empty() ? none : m_snapshot.branch();
}

EventId LessonMachine::last() const
{
    return std::min(EventId(branch().events), m_limit ? m_limit->first : trace::newestEvent);
}

Instant LessonMachine::now() const
{
    return m_limit ? std::min(branch().now, m_limit->second) : branch().now;
}

Instant LessonMachine::timeOf(EventId event) const
{
    return event > last() ? now() : event ? (*branch().trace)[event].at : Instant{};
}

void LessonMachine::send(LessonCommand command)
{
    m_waits = m_waits || command.kind < Command::StartPlayback;
    m_hurries = m_hurries && command.kind != Command::StartPlayback;
    m_output.commands.push_back(std::move(command));
}

void LessonMachine::setPhase(Phase phase)
{
    if (std::exchange(m_phase, phase) == Phase::Trying && phase != Phase::Trying) {
        resetAttempt();
    }
    m_output.changed = true;
}

void LessonMachine::hideAfter(EventId event, Instant instant)
{
    m_limit.emplace(event, instant);
    send({Command::HideAfter, event, instant});
    if (m_cursor.followsEnd || m_cursor.event > last()) {
        m_cursor = {last(), now()};
    }
}

void LessonMachine::hideNothing()
{
    if (std::exchange(m_limit, {})) {
        send({Command::HideNothing});
        m_cursor = m_cursor.followsEnd ? LessonCursor{last(), now()} : m_cursor;
    }
    rebuildOutline();
}

void LessonMachine::moveCursor(EventId event, Instant instant)
{
    m_cursor = {event, instant, false};
    send({Command::MoveCursor, event, instant});
}

void LessonMachine::followEnd()
{
    m_cursor = {last(), now()};
    send({Command::FollowEnd, last(), now()});
}

/// At the end of the run the cursor follows new events, so that acts continue this branch.
void LessonMachine::putCursor(EventId event)
{
    const bool nothingAfter = m_stopIndex + 1 >= m_outline.stops().size();
    if (!event || event > last() || (nothingAfter && timeOf(last()) == timeOf(event))) {
        followEnd();
    } else {
        moveCursor(event, timeOf(event));
    }
    m_put = m_cursor.event;
}

void LessonMachine::open(const session::Snapshot& snapshot)
{
    m_left.reset();
    m_limit.reset();
    m_waits = false;
    m_first.clear();
    m_solved.clear();
    m_cursor = {};
    m_snapshot = snapshot;
    startOver();
    m_stopIndex = m_outline.stopIndexAt({});
}

void LessonMachine::startOver()
{
    if (hasLeftScript()) {
        send({.kind = Command::FollowScript, .number = 1});
    }
    m_transition.reset();
    m_skip.reset();
    m_left.reset();
    m_asked.reset();
    m_again.clear();
    m_starting = m_plays = m_wantsPlay = false;
    m_variant = Awaited::Nothing;
    hideNothing();
    m_stopIndex = 0;
    m_shown = {};
    m_stepped = m_put = {};
    const auto text = branch().trace ? branch().trace->about().scenario : std::string();
    if (text != m_lesson->text) {
        auto parsed = scenario::parser::parseScenario(text);
        auto lesson = parsed ? std::move(*parsed) : scenario::parser::Scenario();
        lesson.text = text;
        m_lesson = std::make_shared<scenario::parser::Scenario>(std::move(lesson));
        m_first.clear();
        m_solved.clear();
    }
    resetAttempt();
    setPhase(Phase::Exploring);
}

void LessonMachine::see(const session::Snapshot& snapshot,
                        const std::optional<LessonCursor>& cursor)
{
    const auto trace = branch().trace;
    const auto story = branch().scenarioRoot;
    if (snapshot.revision != m_snapshot.revision) {
        m_snapshot = snapshot;
    }
    const bool isAnother = branch().trace != trace;
    if (isAnother) {
        m_limit.reset();
    }
    const auto before = m_cursor.event;
    if (cursor) {
        m_cursor = *cursor;
    } else if (m_cursor.followsEnd || m_cursor.event > last()) {
        m_cursor = {last(), now()};
    }
    // A variant has a story of its own, but belongs to the lesson.
    if (branch().scenarioRoot != story && m_phase != Phase::Trying && !isReturning()) {
        startOver();
    }
    if (isAnother) {
        takeBranch();
    }
    const bool isSteered = m_transition || m_starting || isReturning() || m_phase == Phase::Trying;
    if ((isAnother || m_cursor.event != before) && !isSteered) {
        settleOnCursor();
    }
}

void LessonMachine::engineReported(bool hasExecutedAll)
{
    m_waits = m_waits && !hasExecutedAll;
    if (isReturning()) {
        land();
    } else if (hasLeftScript()) {
        updateWhileSuspended();
    }
    if (m_transition && !m_transition->pacing) {
        await();
    } else if (!m_transition && m_phase != Phase::Trying && !isReturning()) {
        syncWithOutline();
    }
    skipOn();
    for (const auto& [control, choice] : std::exchange(m_attempt.deferred, {})) {
        choose(control, choice);
    }
    checkTask();
    hurry();
}

/// Follows new texts while the reader plays freely, and answers that were given elsewhere.
void LessonMachine::syncWithOutline()
{
    const auto before = m_outline.stops();
    rebuildOutline();
    if (m_starting && stop() != nullptr) {
        // The steps that start the nodes may pass further texts. The reader stays at this one.
        m_starting = !hasFinished();
        stand(m_stopIndex);
        return;
    }
    if (before != m_outline.stops() || (m_phase == Phase::Asking) != asksNow()) {
        settleOnCursor();
    } else if (!m_snapshot.running) {
        m_output.changed = true;
    }
    if (stop() != nullptr) {
        startNodes();
    }
}

/// Another branch: after an act in the past, an undo, or by choice.
void LessonMachine::takeBranch()
{
    const bool moved = std::exchange(m_transition, {}).has_value();
    m_asked.reset();
    m_starting = false;
    m_put = {};
    m_shown = {};
    rebuildOutline();
    if (hasLeftScript()) {
        m_wantsPlay = m_plays;
        m_left->changed = m_left->changed || m_left->branch == m_snapshot.current;
        return;
    }
    if (isReturning()) {
        return;
    }
    m_again.clear();
    if (isNarrating() && branch().trace) {
        m_stopIndex = m_outline.stopIndexAt(m_cursor.event);
        moved ? runOn() : showCurrentStop();
    }
}

/// Shows the text of the moment that the reader looks at.
void LessonMachine::settleOnCursor()
{
    rebuildOutline();
    if (m_shown.peeked && m_cursor.event == m_shown.peeked) {
        return;
    }
    const auto place = m_outline.stopIndexAt(m_cursor.event);
    const bool stays = isNarrating() && stop() != nullptr && m_cursor.event == m_put;
    const bool same =
        stop() != nullptr && place < m_outline.stops().size() && m_outline.stops()[place].at == here();
    if (!same && !stays) {
        m_put = {};
        m_stopIndex = place;
    }
    if (isNarrating() && m_phase != Phase::Over) {
        showCurrentStop();
    }
    m_output.changed = true;
}

} // namespace lightcone::lessons
