/// Leaving the story for what the reader tries, and coming back to it.

#include "engine/lessons/machine.h"

#include <algorithm>
#include <utility>

namespace lightcone::lessons {
namespace {

/// The last event up to `most` that two runs have in common.
EventId lastInCommon(const trace::Trace& one, const trace::Trace& other, std::uint64_t maximum)
{
    std::uint64_t same = 0;
    for (; same < maximum; ++same) {
        const auto& a = one[EventId(same + 1)];
        const auto& b = other[EventId(same + 1)];
        if (a.at != b.at || a.kind != b.kind || a.node != b.node) {
            break;
        }
    }
    return EventId(same);
}

} // namespace

const session::Branch* LessonMachine::lessonBranch() const
{
    const auto id = m_left ? m_left->branch : m_snapshot.current;
    const auto found = std::ranges::find(m_snapshot.branches, id, &session::Branch::id);
    return found == m_snapshot.branches.end() ? nullptr : &*found;
}

bool LessonMachine::hasEnded() const
{
    return m_phase == Phase::Over || (m_phase == Phase::Trying && m_left && m_left->bookmark.isEnd);
}

LessonEnd LessonMachine::lessonEnd() const
{
    if (m_left) {
        return m_left->end;
    }
    if (m_phase == Phase::Over || stop() == nullptr) {
        return {last(), now()};
    }
    // A verdict's lines are not known, so the last text or question before it counts.
    auto place = m_stopIndex;
    while (place > 0 && m_outline.stops()[place].kind == Stop::Kind::Verdict) {
        --place;
    }
    const auto& text = m_outline.stops()[place];
    return {text.at, timeOf(text.at), m_outline.textOf(text) + 1};
}

/// Remembers the place in the story.
void LessonMachine::leave()
{
    m_starting = false;
    m_shown = {};
    m_skip.reset();
    if (!m_left) {
        m_left = Left{m_snapshot.current, here(), EventId(branch().events), lessonEnd(), bookmark()};
    }
    m_left->returns = false;
}

void LessonMachine::explore()
{
    if (!isNarrating()) {
        return;
    }
    holdStill();
    cancelTransition();
    leaveQuestion();
    leave();
    m_variant = Awaited::Nothing;
    setPhase(Phase::Exploring);
}

void LessonMachine::exploreFreely()
{
    if (isNarrating()) {
        playOn();
        m_variant = Awaited::Nothing;
        setPhase(Phase::Exploring);
    }
}

/// Stops the story where it is. Events ahead stay hidden until the engine has caught up.
void LessonMachine::setAside()
{
    m_transition.reset();
    m_asked.reset();
    leave();
    if (!std::exchange(m_left->script, true)) {
        send({Command::Pause});
        send({.kind = Command::FollowScript, .number = 0});
    }
    setPhase(Phase::Trying);
}

void LessonMachine::acted()
{
    if (isNarrating()) {
        setAside();
        m_waits = m_plays = m_wantsPlay = true;
        // A solution that the reader goes on from is not the reader's own.
        m_attempt.task = m_attempt.mode == AttemptState::Mode::Solution ? std::nullopt : m_attempt.task;
        m_attempt.mode = AttemptState::Mode::FreePlay;
    }
    if (m_left && m_left->branch == m_snapshot.current) {
        m_left->changed = true;
    }
}

void LessonMachine::playOn(bool plays)
{
    if (!plays || !isNarrating()) {
        m_plays = m_wantsPlay = false;
        return;
    }
    holdStill();
    const bool parts = isTelling() || m_transition;
    setAside();
    m_plays = m_wantsPlay = true;
    if (parts) {
        // The story keeps its branch as it is.
        send({.kind = Command::Fork, .event = m_cursor.event, .text = m_translations.explored});
    }
    updateWhileSuspended();
}

void LessonMachine::showVariant(std::string scenario, std::string name, Awaited how)
{
    setAside();
    m_plays = m_wantsPlay = false;
    if (how == Awaited::FromWhereItParts) {
        send({Command::StopPlayback});
    }
    m_variant = how;
    send({.kind = Command::RunVariant, .text = std::move(name), .scenario = std::move(scenario)});
}

/// Follows the engine while the run goes on without its script.
void LessonMachine::updateWhileSuspended()
{
    if (m_waits || m_transition) {
        return;
    }
    if (m_variant != Awaited::Nothing) {
        takeVariant();
        return;
    }
    if (m_limit) {
        hideNothing();
    }
    if (m_wantsPlay && !m_snapshot.question) {
        m_wantsPlay = false;
        send({Command::StartPlayback});
    }
}

void LessonMachine::takeVariant()
{
    const auto how = std::exchange(m_variant, Awaited::Nothing);
    if (!m_snapshot.problem.empty()) {
        comeBack();
        return;
    }
    followEnd();
    const auto* story = lessonBranch();
    if (how == Awaited::FromItsEnd || story == nullptr) {
        playOn();
        return;
    }
    const auto end = last();
    const auto from = lastInCommon(*story->trace, *branch().trace,
                                   std::min({end.value, m_left->last.value, story->events}));
    hideAfter(from, timeOf(from));
    move({from, end, 0, true});
}

void LessonMachine::comeBack()
{
    m_plays = m_wantsPlay = false;
    m_variant = Awaited::Nothing;
    send({Command::StopPlayback});
    cancelTransition();
    hideNothing();
    auto& left = *m_left;
    if (lessonBranch() == nullptr) {
        // The reader has removed the lesson's branch: the first one has its beginning.
        left = {.branch = m_snapshot.branches.front().id, .changed = true, .script = left.script};
    }
    if (left.branch != m_snapshot.current || left.script) {
        send({.kind = Command::SwitchTo, .number = left.branch.value});
    }
    if (left.changed) {
        // The reader's experiments stay on their own branch. The lesson continues without them.
        send({.kind = Command::Fork, .event = left.last, .text = m_translations.lesson});
    }
    if (std::exchange(left.script, false)) {
        send({.kind = Command::FollowScript, .number = 1});
    }
    left.returns = true;
    setPhase(Phase::Moving);
    land();
}

/// Shows the place where the lesson was left, as soon as its branch is there.
void LessonMachine::land()
{
    if (m_waits) {
        return;
    }
    const auto left = *std::exchange(m_left, {});
    rebuildOutline();
    m_stopIndex = m_outline.stopIndexAt(left.at);
    setPhase(Phase::Reading);
    if (left.bookmark.isEnd) {
        end();
    } else {
        stop() != nullptr ? stand(m_stopIndex) : goOn();
    }
}

} // namespace lightcone::lessons
