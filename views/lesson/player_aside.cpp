// Leaving the story for what the person tries, and coming back to it.

#include "views/lesson/player.h"

#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace lightcone::lessons {
namespace {

/// The last event up to `most` that two runs have in common.
EventId lastInCommon(const trace::Trace& one, const trace::Trace& other, std::uint64_t most)
{
    std::uint64_t same = 0;
    for (; same < most; ++same) {
        const auto& a = one[EventId(same + 1)];
        const auto& b = other[EventId(same + 1)];
        if (a.at != b.at || a.kind != b.kind || a.node != b.node) {
            break;
        }
    }
    return EventId(same);
}

} // namespace

const session::Branch* Player::storyBranch() const
{
    const auto& snapshot = m_run.snapshot();
    const auto id = m_left ? m_left->branch : m_return ? m_return->left.branch : snapshot.current;
    const auto found = std::ranges::find(snapshot.branches, id, &session::Branch::id);
    return found == snapshot.branches.end() ? nullptr : &*found;
}

bool Player::hasEnded() const
{
    return m_phase == Phase::Over || (m_phase == Phase::Trying && m_left && m_left->over);
}

EventId Player::storyEnd() const
{
    return m_left ? m_left->end : EventId(m_run.events());
}

std::string Player::scenario() const
{
    const auto* branch = storyBranch();
    return branch != nullptr ? branch->trace->about().scenario : std::string();
}

void Player::takeOver(const Player& old)
{
    m_again = old.m_again;
    m_left = old.m_return ? std::optional(old.m_return->left) : old.m_left;
    m_variant = old.m_variant;
    if (old.m_way || old.m_hides || old.m_asked) {
        m_run.hideNothing();
    }
    if (old.m_phase == Phase::Over) {
        m_left = Left{m_run.snapshot().current, old.here(), EventId(m_run.events()), true};
    }
    if (old.m_phase == Phase::Trying) {
        setPhase(Phase::Trying);
    }
}

/// Remembers the place in the story.
void Player::leave()
{
    m_timer.stop();
    m_starting = false;
    *m_focus = {};
    *m_peeked = *m_refusal = {};
    if (m_return) {
        m_left = std::exchange(m_return, std::nullopt)->left;
        m_left->script = false;
    } else if (!m_left) {
        const auto& snapshot = m_run.snapshot();
        m_left = Left{snapshot.current, here(), EventId(snapshot.branch().events),
                      m_phase == Phase::Over};
    }
}

void Player::explore()
{
    if (!isNarrating()) {
        return;
    }
    leaveWay();
    leaveQuestion();
    leave();
    m_variant = 0;
    m_returns = false;
    setPhase(Phase::Exploring);
}

void Player::exploreFreely()
{
    if (isNarrating()) {
        playOn();
        m_variant = 0;
        m_returns = false;
        setPhase(Phase::Exploring);
    }
}

/// Stops the story where it is. Events ahead stay hidden until the engine has caught up.
void Player::setAside()
{
    m_hides = m_hides || (m_way && m_way->hidden) || m_asked;
    m_way.reset();
    m_asked.reset();
    leave();
    if (!std::exchange(m_left->script, true)) {
        m_run.session().pause();
        m_run.session().followScript(false);
        m_run.soon();
    }
    m_revision = m_run.snapshot().revision;
    m_returns = false;
    m_run.soon();
    m_phase = Phase::Trying;
}

void Player::takeAct()
{
    if (isNarrating()) {
        setAside();
        m_plays = m_wantsPlay = true;
    }
    if (m_left && m_left->branch == m_run.snapshot().current) {
        m_left->changed = true;
    }
    if (isNarrating()) {
        emit acted();
        emit changed();
    }
}

void Player::playOn(bool plays)
{
    if (!plays || !isNarrating()) {
        m_plays = m_wantsPlay = false;
        return;
    }
    const bool parts = isTelling() || m_way;
    setAside();
    m_plays = m_wantsPlay = true;
    if (parts) {
        // The story keeps its branch as it is.
        m_run.session().fork(m_cursor.event(), tr("explored").toStdString());
        m_run.soon();
        m_wantsPlay = false; // until that branch is there
    } else {
        m_revision = 0;
        lookAside();
    }
    emit changed();
}

void Player::branchOff(const QString& name)
{
    setAside();
    emit pauseWanted();
    m_variant = 0;
    m_plays = m_wantsPlay = false;
    m_run.session().switchTo(m_left->branch);
    m_run.session().fork(m_left->end, name.toStdString());
    m_run.soon();
    m_cursor.setFollowsEnd(true);
    emit changed();
}

void Player::showVariant(session::Variant variant, bool fromItsEnd)
{
    setAside();
    m_plays = m_wantsPlay = false;
    m_replays = !fromItsEnd;
    if (m_replays) {
        emit pauseWanted();
    }
    m_variant = m_run.session().runVariant(std::move(variant));
    m_run.soon();
    emit changed();
}

/// Follows the engine while the run goes on without its script.
void Player::lookAside()
{
    if (m_variant != 0) {
        if (m_run.snapshot().variants >= m_variant) {
            takeVariant();
        }
        return;
    }
    if (m_way || m_run.snapshot().revision == m_revision) {
        return;
    }
    if (std::exchange(m_hides, false)) {
        const QScopedValueRollback<bool> mine(m_mine, true);
        m_run.hideNothing();
    }
    if (m_wantsPlay && !m_run.snapshot().question) {
        m_wantsPlay = false;
        emit playWanted();
    }
}

void Player::takeVariant()
{
    m_variant = 0;
    if (std::exchange(m_returns, false) || !m_run.snapshot().problem.empty()) {
        comeBack();
        return;
    }
    const EventId end(m_run.events());
    const auto* story = storyBranch();
    {
        const QScopedValueRollback<bool> mine(m_mine, true);
        m_cursor.setFollowsEnd(true);
        m_cursor.setInstant(end, m_run.now());
    }
    if (!m_replays || story == nullptr) {
        playOn();
        return;
    }
    const auto& trace = *m_run.trace();
    const auto from =
        lastInCommon(*story->trace, trace, std::min({end.value, m_left->end.value, story->events}));
    hideAfter(from, from ? trace[from].at : Instant{});
    move({from, end, 0, true});
}

void Player::comeBack()
{
    m_plays = m_wantsPlay = false;
    if (m_variant != 0) {
        m_returns = true;
        setPhase(Phase::Trying);
        return;
    }
    emit pauseWanted();
    leaveWay();
    if (std::exchange(m_hides, false)) {
        const QScopedValueRollback<bool> mine(m_mine, true);
        m_run.hideNothing();
    }
    const auto& snapshot = m_run.snapshot();
    const bool exists = storyBranch() != nullptr;
    Return back{*std::exchange(m_left, std::nullopt), snapshot.branches.back().id};
    auto& session = m_run.session();
    if (!exists) {
        // The person has removed the lesson's branch: the first one has its beginning.
        back.left = {snapshot.branches.front().id, {}, {}, false, true, back.left.script};
    }
    if (back.left.branch != snapshot.current || back.left.script) {
        session.switchTo(back.left.branch);
    }
    if (back.left.changed) {
        // The person's experiments stay on their own branch. The lesson continues without them.
        session.fork(back.left.end, tr("lesson").toStdString());
    }
    if (back.left.script) {
        session.followScript(true);
    }
    m_return = back;
    m_run.soon();
    setPhase(Phase::Moving);
    land();
}

/// Shows the place where the lesson was left, as soon as its branch is there.
void Player::land()
{
    if (!m_return) {
        return;
    }
    const auto& branch = m_run.snapshot().branch();
    const auto left = m_return->left;
    const bool there = left.changed ? branch.id > m_return->newest && branch.parent == left.branch
                                    : branch.id == left.branch;
    if (!there) {
        return;
    }
    m_return.reset();
    *m_story = Story(lines(), m_run.events());
    m_place = m_story->placeAt(left.at);
    m_phase = Phase::Standing;
    if (left.over) {
        end();
    } else if (stop() != nullptr) {
        stand(m_place);
    } else {
        goOn();
    }
}

} // namespace lightcone::lessons
