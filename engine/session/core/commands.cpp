#include "engine/session/core/session_core.h"

#include <utility>

namespace lightcone::session {

void SessionCore::play(Pace pace)
{
    if (pace.kind == Pace::Kind::Manual) {
        halt(Source::HaltReason::Manual);
    }
    if (source().abilities().changePace) {
        m_playback.setPace(pace);
    }
    if (pace.kind != Pace::Kind::Manual) {
        start({});
    }
}

void SessionCore::setStepping(Stepping stepping)
{
    m_stepping = stepping;
    source().completeStep(stepping);
}

void SessionCore::step(std::uint64_t steps)
{
    // A real-time source must wait for the next event, and the user may request more steps during
    // that wait. Such requests add up.
    const bool addsUp = m_playback.running() && !source().abilities().changePace;
    if (steps > 0) {
        start({PlaybackGoal::Kind::Steps, steps + (addsUp ? m_playback.goal().steps : 0)});
    }
}

void SessionCore::runToNextText()
{
    if (!source().abilities().changePace || !prepareSource()) {
        return;
    }
    if (source().isOver()) {
        halt(Source::HaltReason::Pause);
        m_playback.stop(Status::Kind::Over);
    } else {
        start({PlaybackGoal::Kind::NextText});
    }
}

void SessionCore::runToEnd()
{
    const auto can = source().abilities();
    if (can.changePace && can.grow && m_followsScript && !source().isOver()
        && !source().hasOpenQuestion()) {
        start({PlaybackGoal::Kind::End});
    }
}

void SessionCore::answer(const std::string& choice)
{
    if (!source().hasOpenQuestion()) {
        return;
    }
    source().answer(choice);
    if (m_playback.resumesAfterAnswer()) {
        start({});
    } else {
        m_playback.stop(Status::Kind::Paused);
    }
}

void SessionCore::switchTo(BranchId branch)
{
    if (auto* track = m_branches.find(branch); track != nullptr && simulateIfSaved(*track)) {
        changeBranch([&] { m_branches.setCurrent(*track); });
    }
}

void SessionCore::rename(BranchId branch, const std::string& name)
{
    if (auto* track = m_branches.find(branch)) {
        track->name = name;
    }
}

void SessionCore::remove(BranchId branch)
{
    m_problem.clear();
    auto* track = m_branches.find(branch);
    if (track == nullptr) {
        return;
    }
    if (!track->parent) {
        m_problem = track->source->abilities().fork ? "The first branch cannot be removed"
                                                    : "The live run cannot be removed";
    } else if (track != &m_branches.current()) {
        m_branches.remove(*track);
    } else if (simulateIfSaved(*m_branches.find(track->parent))) {
        changeBranch([&] { m_branches.remove(*track); });
    }
}

void SessionCore::undo()
{
    if (!m_branches.canUndo()) {
        m_problem = source().abilities().fork ? "There is nothing to undo on this branch"
                                              : "Actions on real nodes cannot be undone";
    } else if (!m_branches.undoRemovesBranch()
               || simulateIfSaved(*m_branches.find(m_branches.current().parent))) {
        changeBranch([this] {
            if (const auto done = m_branches.undo(m_progress); !done) {
                m_problem = "Cannot undo: " + done.error().message;
            }
        });
    }
}

void SessionCore::redo()
{
    if (m_branches.canRedo()) {
        changeBranch([this] {
            if (const auto done = m_branches.redo(m_progress); !done) {
                m_problem = "Cannot redo: " + done.error().message;
            }
        });
    } else {
        m_problem = "There is nothing to redo";
    }
}

void SessionCore::act(const UserAct& act, EventId at, bool atEnd)
{
    m_problem.clear();
    if (!prepareSource()) {
        return;
    }
    if (source().abilities().grow && (atEnd || at >= source().last())) {
        source().act(act, m_playback);
    } else if (const auto why = source().whyNotAt(act, at)) {
        m_problem = *why;
    } else if (auto* track = branchOff(at, act.name)) {
        const auto before = source().undoableActCount();
        source().act(act, m_playback);
        track->isCreatedByAct = before == 0 && source().undoableActCount() == 1;
    }
}

void SessionCore::actTogether(const std::vector<UserAct>& group, EventId at, bool atEnd)
{
    const auto branch = m_branches.current().id;
    const auto before = source().undoableActCount();
    atEnd = atEnd || (group.size() > 1 && at >= source().last());
    for (const auto& each : group) {
        act(each, at, atEnd || m_branches.current().id != branch);
        if (m_problem.empty() && !m_playback.running()) {
            source().completeStep(m_stepping);
        }
    }
    auto& track = m_branches.current();
    const auto first = (track.id == branch ? before : 0) + 1;
    if (source().undoableActCount() >= first) {
        track.joinedActs.erase(track.joinedActs.lower_bound(first), track.joinedActs.end());
    }
    for (auto number = first + 1; number <= source().undoableActCount(); ++number) {
        track.joinedActs.insert(number);
    }
}

/// Adds a branch with a scenario of its own, and switches to it.
void SessionCore::addScenarioBranch(SourcePtr made, const std::string& name,
                                    const BranchState& parent)
{
    auto& track = m_branches.add(name, std::move(made), &parent);
    track.scenarioRoot = track.id;
    m_opensAt = {};
    changeBranch([&] { m_branches.setCurrent(track); });
}

void SessionCore::addBranch(SourcePtr made, const std::string& name)
{
    addScenarioBranch(std::move(made), name, m_branches.current());
}

void SessionCore::addFork(SourcePtr made, BranchId parent, EventId at, const std::string& name)
{
    if (const auto* from = m_branches.find(parent)) {
        auto& track = m_branches.add(name, std::move(made), from, at);
        changeBranch([&] { m_branches.setCurrent(track); });
    }
}

bool SessionCore::hasUserChanges(const BranchState& track) const
{
    return track.source->undoableActCount() > 0 || !track.undoStack.empty()
        || m_branches.hasChildren(track)
        || !track.source->view(nullptr)->trace->annotations().upTo(track.source->last()).empty();
}

void SessionCore::runVariant(const ScenarioVariant& variant, std::uint64_t number)
{
    const auto first = m_branches.all().front().source->view(nullptr);
    m_running = {first->createSibling(variant.scenario), variant.name, number};
}

void SessionCore::advanceVariant(const std::function<bool()>& mustYield)
{
    bool yielded = false;
    Progress progress;
    progress.cancelled = [&] { return yielded = mustYield(); };
    const auto done = m_running->source ? m_running->source->runToEnd(progress)
                                        : fail("the scenario has an invalid line");
    if (yielded) {
        return;
    }
    auto variant = *std::exchange(m_running, {});
    m_variantsDone = variant.number;
    if (!done) {
        halt(Source::HaltReason::Pause);
        m_problem = "Cannot run '" + variant.name + "': " + done.error().message;
        return;
    }
    auto* old = m_branches.find(m_variant);
    addScenarioBranch(std::move(variant.source), variant.name, m_branches.all().front());
    if (old != nullptr && old->name == m_variantName && !hasUserChanges(*old)) {
        m_branches.remove(*old);
    }
    m_variant = m_branches.current().id;
    m_variantName = m_branches.current().name;
    applySourceUpdate();
    source().invalidate();
}

} // namespace lightcone::session
