#include "engine/session/sources/simulated/simulated_source.h"

#include "engine/scenario/interpreter/statement.h"
#include "engine/session/line_results.h"
#include "engine/session/stepping/complete_step.h"
#include "engine/trace/event_text.h"
#include "engine/trace/origins.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {
namespace {

/// Returns true if all lines of the scenario are loads without a time. Such a scenario is over
/// before its first request, so playback does not stop at its end.
bool onlyStartsLoads(const scenario::parser::Plan& plan)
{
    return !plan.lines.empty() && std::ranges::all_of(plan.lines, [](const auto& line) {
        return !line.line.when
            && std::get_if<scenario::parser::Load>(
                   scenario::interpreter::statementOf<scenario::parser::Act>(line))
            != nullptr;
    });
}

} // namespace

SimulatedSource::SimulatedSource(std::unique_ptr<TracedSimulation> simulation,
                                 InheritedState inherited, bool recorded)
    : Source(recorded                     ? recordingAbilities(true)
                 : inherited.prior.states ? whatIfAbilities
                                          : Abilities{})
    , m_simulation(std::move(simulation))
    , m_inherited(std::move(inherited))
{
}

void SimulatedSource::start(Playback& playback)
{
    auto* breakpoint = playback.breakpointNeedingHistory(m_simulation->trace());
    if (breakpoint == nullptr) {
        return;
    }
    // Past states are available only by replaying the run, and only for its simulated part.
    const auto view = m_simulation->view();
    const auto again = view.replayTo(m_inherited.prior.end);
    breakpoint->skipTo(m_inherited.prior.end, nullptr);
    while (again->last() < last()) {
        if (view.scriptEnd && again->last() >= view.scriptEnd->at) {
            again->skipRemainingLines(*view.scriptEnd);
        }
        if (!again->advance({nullptr, view.trace})) {
            break;
        }
        breakpoint->skipTo(again->last(), &again->cluster());
    }
    breakpoint->skipTo(last(), nullptr);
}

Duration SimulatedSource::advance(Playback& playback)
{
    constexpr int stepsAtOnce = 32; // steps between two reads of the wall clock
    if (!playback.running()) {
        return untilWoken;
    }
    invalidate();
    auto limit = playback.limit();
    for (int count = 0; count < stepsAtOnce; ++count) {
        if (playback.isAtLessonPace()) {
            playback.adjustSpeed(m_simulation->trace(), last(), now(),
                                 m_simulation->nextAt().value_or(now()));
            limit = playback.limit();
        }
        const bool stepped = step(playback, limit);
        if (!playback.running()) {
            return untilWoken;
        }
        if (!stepped) {
            return playback.sleepBefore(m_simulation->nextAt().value_or(limit));
        }
    }
    return {};
}

/// Executes one event. Returns false if nothing may happen now.
bool SimulatedSource::step(Playback& playback, Instant limit)
{
    using Kind = Status::Kind;
    const auto next = m_simulation->nextAt();
    if (!next || *next > limit) {
        if (const auto until = playback.until()) {
            m_simulation->waitUntil(*until);
            stop(playback, Kind::Paused);
        } else if (!next) {
            stop(playback, Kind::NothingLeft);
        }
        return false;
    }
    const auto before = last();
    m_simulation->advance();
    if (last() == before) {
        // A line that created no event can only have ended the scenario, which is handled below.
    } else if (isMemoryLow(before, last())) {
        stop(playback, Kind::Stopped, fmt::format("out of memory after {} events", last().value));
    } else if (hasOpenQuestion()) {
        stop(playback, Kind::WaitingForAnswer);
    } else if (playback.goal().kind == PlaybackGoal::Kind::NextText && reachedText(before)) {
        stop(playback, Kind::WaitingForReader);
    } else if (playback.goal().query) {
        playback.checkBreakpoint(m_simulation->trace(), last(),
                                 playback.needsStates() ? &run().cluster() : nullptr);
    } else {
        playback.countStep();
    }
    if (playback.stopsAtEnd() && isOver()) {
        playback.setPassedEnd(true);
        if (!run().failures().empty()) {
            stop(playback, Kind::OverWithFailure);
        } else if (playback.goal().kind != PlaybackGoal::Kind::Play
                   || !onlyStartsLoads(run().plan())) {
            stop(playback, Kind::Over);
        }
    }
    return true;
}

void SimulatedSource::stop(Playback& playback, Status::Kind why, std::string detail)
{
    waitForPace(playback);
    playback.stop(why, std::move(detail));
}

/// Lets virtual time pass to the instant that the user sees, but not beyond the next event.
void SimulatedSource::waitForPace(const Playback& playback)
{
    if (const auto next = playback.paced() ? m_simulation->nextAt() : std::nullopt) {
        m_simulation->waitUntil(std::min(playback.limit(), *next));
    }
}

void SimulatedSource::act(const UserAct& act, Playback& playback)
{
    if (playback.paced()) {
        // First execute the events that are due, so that the act happens at the virtual time that
        // the user saw.
        const auto limit = playback.limit();
        const auto end = std::chrono::steady_clock::now() + sliceTime;
        while (playback.running() && std::chrono::steady_clock::now() < end
               && step(playback, limit)) { }
        m_simulation->waitUntil(std::min(limit, m_simulation->nextAt().value_or(limit)));
    }
    if (const auto done = performUserAct(*m_simulation, act.line)) {
        pendingUpdate().acted = true;
    } else {
        pendingUpdate().problem = "Cannot " + act.name + ": " + done.error().message;
    }
}

void SimulatedSource::completeStep(Stepping stepping)
{
    if (abilities().grow) {
        session::completeStep(*m_simulation, stepping);
        invalidate();
    }
}

std::optional<std::string> SimulatedSource::whyNotAt(const UserAct& act, EventId at) const
{
    const auto planned = readAct(run().plan(), act.line);
    const auto why = !planned ? planned.error().message
        : at < m_inherited.prior.end
        ? "this part of the run used real nodes; continue the live run as a simulation instead"
        : m_simulation->view().replayTo(std::min(at, last()))->whyNot(*planned);
    return why ? std::optional("Cannot " + act.name + " there: " + *why) : std::nullopt;
}

Result<Source::Fork> SimulatedSource::fork(EventId at, const std::string& /*name*/,
                                           const std::string& parent) const
{
    const auto view = m_simulation->view();
    auto there = view.replayTo(std::clamp(at, m_inherited.prior.end, last()));
    InheritedState inherited{.prior = m_inherited.prior,
                             .acts = there->interventionsDone(),
                             .finder = m_inherited.finder};
    for (const auto& [line, choice] : *m_inherited.answers) {
        // Keep an answer only if its question was asked before the fork. Later questions are asked
        // again.
        if (there->lines()[line].at) {
            inherited.answers->emplace(line, choice);
        }
    }
    closeAnswered(*there, *inherited.answers);
    at = there->last();
    auto origin = "branch of " + parent;
    if (view.trace->about().origin.starts_with(trace::continuedOrigin)) {
        origin.insert(0, trace::continuedOrigin);
    }
    auto simulation = std::make_unique<TracedSimulation>(view, std::move(there), origin);
    return Fork{std::make_unique<SimulatedSource>(std::move(simulation), std::move(inherited)), at};
}

std::size_t SimulatedSource::undoableActCount() const
{
    return run().interventionsDone() - std::min(run().interventionsDone(), m_inherited.acts);
}

std::string SimulatedSource::undoableActLine(std::size_t number) const
{
    // Prefer the recorded line, which has the event number of a message that a file names.
    const auto& line = (*run().interventions())[m_inherited.acts + number - 1];
    const auto& trace = *m_simulation->trace();
    const auto event = undoableActEvent(number);
    const bool isOnMessage = std::get_if<scenario::parser::MessageAction>(
                                 scenario::interpreter::statementOf<scenario::parser::Act>(line))
        != nullptr;
    return isOnMessage && event && event <= last() && trace[event].kind == trace::Kind::Act
        ? trace::textOf(trace[event])
        : line.text;
}

EventId SimulatedSource::undoableActEvent(std::size_t number) const
{
    const auto& when = (*run().interventions())[m_inherited.acts + number - 1].line.when;
    return when ? EventId(when->event.value + 1) : EventId();
}

SourcePtr SimulatedSource::beforeLastAct() const
{
    const auto view = m_simulation->view();
    const auto& when = *(*view.interventions)[run().interventionsDone() - 1].line.when;
    auto before = view.replayTo(when.event);
    // Restore the time that had passed between the last event and the undone act.
    before->waitUntil((when.event ? (*view.trace)[when.event].at : Instant{}) + when.time);
    closeAnswered(*before, *m_inherited.answers);
    return std::make_unique<SimulatedSource>(
        std::make_unique<TracedSimulation>(view, std::move(before), view.trace->about().origin),
        m_inherited);
}

void SimulatedSource::fillSnapshot(Snapshot& snapshot) const
{
    snapshot.finished = !m_simulation->nextAt();
    m_evidence.readEvents(*m_simulation->trace(), last());
    snapshot.checks = m_evidence.markUntested(run().monitor().checks());
    snapshot.lineResults = lineResultsOf(run(), *m_inherited.answers);
    snapshot.warnings = run().warnings();
    snapshot.question = question();
}

} // namespace lightcone::session
