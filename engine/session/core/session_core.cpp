/// Implements the time slices and views of a session, and the helpers that its commands share.
#include "engine/session/core/session_core.h"

#include "engine/session/saving/session_metadata.h"

#include <algorithm>

namespace lightcone::session {

SessionCore::SessionCore(BranchTree branches, std::string problem, EventId opensAt)
    : m_branches(std::move(branches))
    , m_problem(std::move(problem))
    , m_opensAt(opensAt)
{
    m_playback.setPassedEnd(source().isOver()); // a scenario without lines has no end to report
}

void SessionCore::close()
{
    for (auto& track : m_branches.all()) {
        track.source->close();
    }
}

void SessionCore::invalidate(BranchId branch)
{
    for (auto& each : m_branches.all()) {
        if (each.id == branch && !each.hidden) {
            each.source->invalidate();
        }
    }
}

void SessionCore::endCommand()
{
    ++m_commands;
    applySourceUpdate();
    source().invalidate();
}

Duration SessionCore::runSlice(const std::function<bool()>& mustYield)
{
    auto rest = untilWoken;
    for (auto& track : m_branches.all()) {
        const auto tended = track.source->doBackgroundWork(m_branches.all().size() > 1);
        rest = std::min(rest, tended.idleTime);
        if (tended.renumbered) {
            m_branches.detachForksOf(track);
        }
    }
    if (m_running) {
        advanceVariant(mustYield);
        return {};
    }
    const bool wasRunning = m_playback.running();
    auto due = source().advance(m_playback);
    while (due == Duration{} && !mustYield()) {
        due = source().advance(m_playback);
    }
    if (due == Duration{}) {
        m_playback.fallBehind(source().now());
    }
    if (wasRunning != m_playback.running()) {
        source().invalidate();
    }
    applySourceUpdate();
    return std::min(rest, due);
}

SessionViewPtr SessionCore::takeView(std::optional<Status> instead)
{
    auto next = std::make_shared<SessionView>();
    auto& snapshot = next->snapshot;
    bool changed = instead.has_value();
    for (auto& track : m_branches.all()) {
        if (track.hidden) {
            continue;
        }
        if (track.source->takeOutdated()) {
            track.view =
                track.source->view(&track == &m_branches.current() ? &m_playback : nullptr);
            changed = true;
        }
        const auto& view = *next->views.emplace_back(track.view);
        snapshot.branches.push_back({track.id, track.name, track.parent, track.forkedAt, view.trace,
                                     view.last.value, view.now, track.source->abilities(),
                                     track.scenarioRoot, view.states, view.unsimulated,
                                     track.inheritedJoinedActs});
        for (const auto number : track.joinedActs) {
            if (number <= track.source->undoableActCount()) {
                snapshot.branches.back().joinedActs.push_back(
                    track.source->undoableActEvent(number));
            }
        }
    }
    if (!changed) {
        return nullptr;
    }
    snapshot.running = m_playback.running();
    snapshot.pace =
        source().abilities().changePace ? m_playback.pace() : Pace{Pace::Kind::Scaled, 1};
    if (m_playback.isAtLessonPace() && source().abilities().changePace) {
        snapshot.pace.factor = m_playback.factor();
    }
    snapshot.current = m_branches.current().id;
    snapshot.opensAt = m_opensAt;
    snapshot.nodes = next->views.front()->nodes;
    snapshot.status = m_playback.status();
    snapshot.problem = m_problem;
    snapshot.isFreeSimulation =
        isFreeSimulation(source().abilities(), *m_branches.current().view, *next->views.front());
    snapshot.undoStep = m_branches.undoStep();
    snapshot.redoStep = m_branches.redoStep();
    snapshot.lastEdit = m_lastEdit;
    snapshot.revision = ++m_revision;
    snapshot.variants = m_variantsDone;
    snapshot.commands = m_commands - (m_running && m_commands > 0 ? 1 : 0);
    source().fillSnapshot(snapshot);
    if (!m_followsScript) {
        snapshot.question.reset();
    }
    snapshot.status = instead.value_or(snapshot.status);
    next->canUndo = m_branches.canUndo();
    next->canRedo = m_branches.canRedo();

    return next;
}

/// Prepares the current source so that it can continue, execute an act or fork. Returns false, and
/// sets `m_problem`, if that is impossible.
bool SessionCore::prepareSource()
{
    const auto report = [this](double part) {
        m_problem.clear();
        m_progress.report(part);
    };
    auto ready = source().prepare({report, m_progress.cancelled});
    if (!ready) {
        m_problem = ready.error().message;
    } else if (*ready) {
        m_branches.current().source = std::move(*ready);
    }
    return ready.has_value();
}

/// Simulates a saved branch that has no events yet. Call this before the branch becomes current.
/// Returns false if the saved run cannot be simulated.
bool SessionCore::simulateIfSaved(BranchState& track)
{
    if (!track.source->isUnsimulated()) {
        return true;
    }
    halt(Source::HaltReason::OtherBranch);
    const auto* parent = m_branches.find(track.parent);
    const auto relative = parent != nullptr && !parent->source->isUnsimulated()
        ? parent->source->view(nullptr)
        : source().view(nullptr);
    auto simulated = track.source->simulateSaved(*relative, m_progress);
    if (!simulated) {
        m_problem = "Cannot run '" + track.name + "': " + simulated.error().message;
        return false;
    }
    track.source = std::move(simulated->source);
    track.forkedAt = simulated->at;
    const auto joined = readMetadata(track.source->view(nullptr)->plan->scenario.text).joinedActs;
    track.inheritedJoinedActs.assign(joined.begin(), joined.upper_bound(track.forkedAt));
    return true;
}

/// Applies the pending update of the current branch's source. An update of another branch stays
/// pending until the user switches to that branch.
void SessionCore::applySourceUpdate()
{
    auto news = source().takeUpdate();
    if (news.problem) {
        m_problem = std::move(*news.problem);
    }
    if (news.acted) {
        m_branches.clearRedoStack(m_branches.current());
        m_playback.setPassedEnd(m_playback.passedEnd() && source().isOver());
    }
}

void SessionCore::start(PlaybackGoal goal)
{
    if (!prepareSource()) {
        return;
    }
    if (source().hasOpenQuestion() && m_followsScript) {
        m_problem = "Answer the question first";
        return;
    }
    if (!source().abilities().grow) {
        if (branchOff(source().last(), "continued") == nullptr) {
            return;
        }
        m_playback.setPassedEnd(true);
    }
    if (!m_followsScript) {
        source().skipRemainingLines();
        m_playback.setPassedEnd(true);
    }
    m_playback.start(std::move(goal), source().last(), source().now());
    source().start(m_playback);
    if (m_playback.running()) {
        m_problem.clear();
    }
}

void SessionCore::halt(Source::HaltReason why)
{
    source().halt(m_playback, why);
    m_playback.stop(why == Source::HaltReason::Manual ? Status::Kind::Manual
                                                      : Status::Kind::Paused);
    source().invalidate();
    applySourceUpdate();
}

/// Pauses playback, and then calls `change`, which switches the current branch or replaces its
/// source.
void SessionCore::changeBranch(const std::function<void()>& change)
{
    m_problem.clear();
    halt(Source::HaltReason::OtherBranch);
    change();
    m_playback.setPassedEnd(source().isOver());
    source().invalidate();
}

BranchState* SessionCore::branchOff(EventId at, const std::string& name)
{
    const auto& parent = m_branches.current();
    auto fork = prepareSource() ? source().fork(at, name, parent.name) : fail(m_problem);
    if (!fork) {
        m_problem = fork.error().message;
        return nullptr;
    }
    auto& track = m_branches.add(name, std::move(fork->source), &parent, fork->at);
    changeBranch([&] { m_branches.setCurrent(track); });
    return &track;
}

} // namespace lightcone::session
