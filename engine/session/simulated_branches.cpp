#include "engine/core/check.h"
#include "engine/session/simulated_session.h"

#include <algorithm>
#include <future>
#include <utility>

/// The branches of a simulated session: acts in the past, undo and redo.
namespace lightcone::session {

SimulatedSession::Track* SimulatedSession::find(BranchId branch)
{
    for (const auto& track : m_tracks) {
        if (track->id == branch && !track->hidden) {
            return track.get();
        }
    }
    return nullptr;
}

void SimulatedSession::setCurrent(Track& track)
{
    m_current = &track;
    m_toldEnd = track.course->run().over();
    m_busy = true;
}

SimulatedSession::Track* SimulatedSession::addTrack(const Track& parent, EventId at,
                                                    std::string name)
{
    const auto view = parent.course->view();
    auto run = view.runAt(EventId(std::min(at.value, view.events)));
    auto track = std::make_unique<Track>();
    for (const auto& [line, choice] : parent.answers) {
        if (run->lines()[line].at) { // otherwise it is asked again
            track->answers.emplace(line, choice);
        }
    }
    closeAnswered(*run, track->answers);
    track->id = BranchId(++m_branchIds);
    track->name = name.empty() ? "branch " + std::to_string(track->id.value) : std::move(name);
    track->parent = parent.id;
    track->story = parent.story;
    track->forkedAt = run->last();
    track->inherited = run->interventionsDone();
    track->course = std::make_unique<Course>(view, std::move(run), "branch of " + parent.name);
    m_tracks.push_back(std::move(track));
    return m_tracks.back().get();
}

bool SimulatedSession::addBranch(const std::string& text, const std::string& name)
{
    auto parsed = scenario::parseScenario(text);
    const std::array known{m_plan->protocol};
    const auto plan = parsed ? prepare(std::move(*parsed), {}, known) : parsed.error();
    if (!plan || m_past.states) {
        return false;
    }
    const auto added = std::make_shared<std::promise<void>>();
    const auto done = added->get_future();
    post([&, added] {
        stop(Status::Kind::Paused);
        m_opensAt = {};
        auto& track = *m_tracks.emplace_back(std::make_unique<Track>());
        track.id = track.story = BranchId(++m_branchIds);
        track.name = name;
        track.parent = current().id;
        track.course = std::make_unique<Course>(*plan);
        setCurrent(track);
        publish();
        added->set_value();
    });
    done.wait();
    return true;
}

/// Executes a line at the end of the current branch, or on a new branch that begins earlier.
void SimulatedSession::perform(scenario::PlannedLine line, EventId at, bool atEnd)
{
    m_problem.clear();
    m_busy = true;
    const auto text = line.text;
    if (!current().sealed && (atEnd || at >= current().course->run().last())) {
        catchUp();
        if (auto done = current().course->intervene(std::move(line)); !done) {
            m_problem = "Cannot " + text + ": " + done.error().message;
            return;
        }
        forgetRedo(current());
        m_toldEnd = m_toldEnd && current().course->run().over();
        return;
    }
    const auto view = current().course->view();
    at = EventId(std::min(at.value, view.events));
    if (m_past.states && at < m_past.end) {
        m_problem = "Cannot " + text + " there: that part ran on real nodes; continue the live "
            + "run as a simulation instead";
        return;
    }
    if (const auto reason = view.runAt(at)->whyNot(line)) {
        m_problem = "Cannot " + text + " there: " + *reason;
        return;
    }
    stop(Status::Kind::Paused);
    auto& track = *addTrack(current(), at, text);
    track.byAct = true;
    const bool done = track.course->intervene(std::move(line)).has_value();
    check(done, "what can be done is done");
    setCurrent(track);
}

void SimulatedSession::forgetRedo(Track& track)
{
    for (const auto& each : track.redo) {
        std::erase_if(m_tracks,
                      [&](const auto& other) { return other->hidden && other->id == each.branch; });
    }
    track.redo.clear();
}

void SimulatedSession::doUndo()
{
    auto& track = current();
    const auto& run = track.course->run();
    m_problem.clear();
    if (run.interventionsDone() <= track.inherited) {
        m_problem = "There is nothing to undo on this branch";
        return;
    }
    stop(Status::Kind::Paused);
    const auto last = run.interventionsDone() - 1;
    const bool hasChildren =
        std::ranges::any_of(m_tracks, [&](const auto& each) { return each->parent == track.id; });
    auto* parent = find(track.parent);
    if (track.byAct && last == track.inherited && parent != nullptr && !hasChildren) {
        track.hidden = true;
        parent->redo.push_back({nullptr, track.id});
        setCurrent(*parent);
        return;
    }
    const auto view = track.course->view();
    auto before = view.runAt((*view.interventions)[last].line.when->event);
    closeAnswered(*before, track.answers);
    auto shorter = std::make_unique<Course>(view, std::move(before), view.trace->about().origin);
    track.redo.push_back({std::exchange(track.course, std::move(shorter)), {}});
    setCurrent(track);
}

void SimulatedSession::doRedo()
{
    auto& track = current();
    m_problem.clear();
    if (track.redo.empty()) {
        m_problem = "There is nothing to redo";
        return;
    }
    stop(Status::Kind::Paused);
    auto again = std::move(track.redo.back());
    track.redo.pop_back();
    if (again.course) {
        track.course = std::move(again.course);
        setCurrent(track);
        return;
    }
    for (const auto& each : m_tracks) {
        if (each->id == again.branch) {
            each->hidden = false;
            setCurrent(*each);
        }
    }
}

void SimulatedSession::doRemove(BranchId branch)
{
    m_problem.clear();
    auto* track = find(branch);
    if (track == nullptr) {
        return;
    }
    auto* parent = find(track->parent);
    if (parent == nullptr) {
        m_problem = "The first branch cannot be removed";
        return;
    }
    m_busy = true;
    for (const auto& each : m_tracks) {
        if (each->parent == branch) {
            each->parent = parent->id;
            each->forkedAt = std::min(each->forkedAt, track->forkedAt);
        }
    }
    if (m_current == track) {
        stop(Status::Kind::Paused);
        setCurrent(*parent);
    }
    forgetRedo(*track);
    std::erase_if(m_tracks, [&](const auto& each) { return each.get() == track; });
}

} // namespace lightcone::session
