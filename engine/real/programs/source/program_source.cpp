#include "engine/real/programs/source/program_source.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::programs {
namespace {

/// How long a paused run keeps reading the programs' output after a step or an action.
constexpr std::chrono::milliseconds timeToAnswer{100};

} // namespace

void ProgramSource::SharedProcesses::resetHost()
{
    host = std::make_unique<ProgramHost>(*settings, watchdog, std::make_shared<RecordedInputs>());
}

ProgramSource::ProgramSource(std::shared_ptr<const ProgramSettings> settings)
    : ProgramSource(std::make_shared<SharedProcesses>(), {})
{
    m_programs->settings = std::move(settings);
    m_programs->resetHost();
    session::Playback stopped;
    updateHistory(stopped);
}

ProgramSource::ProgramSource(std::shared_ptr<SharedProcesses> programs, BranchHistory past)
    : session::Source(session::programAbilities)
    , m_programs(std::move(programs))
    , m_past(std::move(past))
{
}

/// Returns true if the running processes have received exactly this branch's inputs.
bool ProgramSource::hasPrograms() const
{
    return m_programs->host && host().tape() == m_past.tape && m_past.tape->size() == m_past.inputs;
}

bool ProgramSource::isBusy(const session::Playback& playback) const
{
    return !m_past.result
        && (playback.running() || !m_acts.empty()
            || (hasPrograms() && (m_programs->manual || Clock::now() < m_listensUntil)));
}

void ProgramSource::start(session::Playback& playback)
{
    m_programs->manual =
        m_programs->manual && playback.goal().kind != session::PlaybackGoal::Kind::Play;
    if (m_past.result) {
        playback.stop(session::Status::Kind::Paused);
    }
}

Duration ProgramSource::advance(session::Playback& playback)
{
    if (m_past.inputs == 0) {
        (void)host().submitInput({RunInput::Kind::Start});
        m_listensUntil = Clock::now() + timeToAnswer;
        updateHistory(playback);
    } else if (isBusy(playback) && hasPrograms()) {
        runOnce(playback);
    } else if (isBusy(playback)) {
        advanceReplay(playback);
    }
    if (isBusy(playback)) {
        return {};
    }
    if (m_programs->host) {
        host().setMode(ProgramHost::Mode::Frozen);
    }
    return session::untilWoken;
}

void ProgramSource::halt(const session::Playback&, HaltReason why)
{
    if (why != HaltReason::OtherBranch) {
        m_programs->manual = why == HaltReason::Manual;
    }
    if (why != HaltReason::Manual) {
        cancelReplay();
    }
}

/// Cancels the replay, and discards the actions that were waiting for it to finish.
void ProgramSource::cancelReplay()
{
    if (!m_acts.empty()) {
        pendingUpdate().problem =
            "'" + m_acts.front() + "' was not performed, because the replay was stopped";
    }
    m_acts.clear();
    m_listensUntil = {};
    if (m_programs->replay) {
        close();
    }
}

void ProgramSource::close()
{
    m_programs->replay.reset();
    m_programs->host.reset();
}

void ProgramSource::runOnce(session::Playback& playback)
{
    using Mode = ProgramHost::Mode;
    auto& world = host().programRun();
    host().setMode(playback.running() ? Mode::Playing : Mode::Listening);
    const ProgramHost::StopCondition enough = [&](RunInput::Kind kind) {
        return hasReachedGoal(playback, kind);
    };
    for (const auto end = Clock::now() + session::sliceTime; Clock::now() < end;) {
        if (host().runOnce(session::sliceTime, enough)) {
            break;
        }
        if (world.over()
            || (playback.running() && host().now() >= playback.until().value_or(Instant::max()))) {
            playback.stop(session::Status::Kind::Paused);
            break;
        }
    }
    // A reported state belongs to the preceding step, and adds no event. If the run is paused at
    // that step, renew the trace so that the views read the state again.
    const auto changes = world.cluster().states().changes();
    if (std::exchange(m_programs->stateChanges, changes) != changes && world.last() == m_past.last
        && !playback.running()) {
        world.renewTrace();
    }
    updateHistory(playback);
}

/// Checks the playback's goal after an input, and returns true if the playback has stopped.
bool ProgramSource::hasReachedGoal(session::Playback& playback, RunInput::Kind kind)
{
    if (!playback.running()) {
        return false;
    }
    if (playback.goal().query) {
        const auto states = host().programRun().states();
        const EventId last(states->trace()->size());
        const auto state = playback.needsStates() ? states->at(last) : trace::ClusterState{};
        const analysis::query::RecordedCluster nodes(state);
        playback.checkBreakpoint(states->trace(), last, &nodes);
    } else if (kind == RunInput::Kind::Arrival) {
        playback.countStep();
        if (!playback.running()) {
            m_listensUntil = Clock::now() + timeToAnswer;
        }
    }
    return !playback.running();
}

/// Replays this branch's inputs for one time slice. The first call starts new processes.
void ProgramSource::advanceReplay(session::Playback& playback)
{
    auto& repetition = m_programs->replay;
    if (!repetition) {
        m_programs->resetHost();
        repetition.emplace(host(), m_past.tape, m_past.inputs, m_programs->settings->startTimeout);
        pendingUpdate().problem = "";
    }
    const auto done = repetition->advance(session::sliceTime);
    invalidate();
    if (!done) {
        cancelReplay();
        playback.stop(session::Status::Kind::Paused);
        pendingUpdate().problem = "the run cannot be replayed: " + done.error().message;
    } else if (*done) {
        pendingUpdate().problem = repetition->differences();
        m_past.differed = !repetition->differences().empty();
        const auto notes = m_past.states->trace()->annotations().upTo(m_past.last);
        host().programRun().states()->trace()->annotations().put(notes);
        repetition.reset();
        updateHistory(playback);
        performQueuedActs(playback);
    }
}

void ProgramSource::act(const session::UserAct& act, session::Playback& playback)
{
    m_acts.push_back(act.name);
    performQueuedActs(playback);
}

void ProgramSource::performQueuedActs(session::Playback& playback)
{
    if (m_past.result && !m_acts.empty()) {
        m_acts.clear();
        if (pendingUpdate().problem.value_or("").empty()) {
            pendingUpdate().problem =
                "the run is over: step back to continue from an earlier event";
        }
    }
    if (!hasPrograms()) {
        return;
    }
    for (auto& line : std::exchange(m_acts, {})) {
        host().setMode(ProgramHost::Mode::Listening);
        if (const auto done = host().submitInput({RunInput::Kind::Act, {}, std::move(line)})) {
            m_past.acts.push_back(host().tape()->size() - 1);
            pendingUpdate().acted = true;
            m_listensUntil = Clock::now() + timeToAnswer;
        } else {
            pendingUpdate().problem = done.error().message;
        }
        updateHistory(playback);
    }
}

/// Copies the host's current run into this branch's history.
void ProgramSource::updateHistory(session::Playback& playback)
{
    auto& world = host().programRun();
    m_past.states = world.states();
    m_past.tape = host().tape();
    m_past.inputs = m_past.tape->size();
    m_past.last = world.last();
    // While the run is paused, the displayed time advances only with new events.
    m_past.now = playback.running() || !m_past.last
        ? host().now()
        : std::max(m_past.now, (*m_past.states->trace())[m_past.last].at);
    m_past.performed = world.acts();
    m_past.lines = world.script().lines();
    m_past.remarks = world.script().remarks();
    if (world.over() && !m_past.result) {
        m_past.result = std::make_shared<const ProgramRunResult>(world.result());
        const auto& violations = m_past.result->verdict.violations;
        pendingUpdate().problem =
            violations.empty() ? m_past.result->problem : violations.front().text;
        playback.stop(session::Status::Kind::Paused);
    }
    invalidate();
}

session::SourcePtr ProgramSource::shortened(std::size_t inputs) const
{
    auto past = m_past;
    const auto& input = (*past.tape)[inputs - 1];
    const auto& trace = *m_past.states->trace();
    past.inputs = inputs;
    past.last = input.last;
    past.now = input.at;
    past.states = std::make_shared<const trace::LoggedStates>(trace.fork(past.last, trace.about()),
                                                              m_past.states->log());
    std::erase_if(past.performed,
                  [&](const PerformedAct& performed) { return performed.event > past.last; });
    std::erase_if(past.acts, [&](std::size_t place) { return place >= inputs; });

    if (inputs < m_past.inputs) {
        past.result.reset();
    }
    return std::make_unique<ProgramSource>(m_programs, std::move(past));
}

/// Forks the run just after the input that produced the event.
Result<session::Source::Fork> ProgramSource::fork(EventId event, const std::string& /*name*/,
                                                  const std::string& /*parent*/) const
{
    const auto begin = m_past.tape->begin();
    const auto last = begin + static_cast<std::ptrdiff_t>(m_past.inputs - 1);
    const auto made = event >= m_past.last
        ? last
        : std::ranges::lower_bound(begin, last, event, {}, &RunInput::last);
    return Fork{shortened(static_cast<std::size_t>(made - begin) + 1), made->last};
}

session::SourcePtr ProgramSource::beforeLastAct() const
{
    return shortened(m_past.acts.back());
}

} // namespace lightcone::real::programs
