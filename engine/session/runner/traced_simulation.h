#pragma once

#include "engine/session/runner/keyframes.h"
#include "engine/session/runner/runner.h"
#include "engine/session/session.h"
#include "engine/trace/lanes.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace lightcone::session {

/// The data needed to reconstruct any moment of a simulated branch. Usable on any thread.
struct SimulationView
{
    trace::TracePtr trace{};
    std::shared_ptr<const Keyframes<ScenarioRunner>> keyframes{};
    Interventions interventions{};
    std::uint64_t events = 0; ///< the number of events whose interventions are known
    const scenario::parser::Plan* plan = nullptr; ///< lives as long as the keyframes
    std::optional<scenario::interpreter::ScriptEnd> scriptEnd{};
    EventId inherited{}; ///< the last event taken over from a run that was not simulated

    /// Returns the run at the end of the step that produces the event. Continues from `from`, if it
    /// is given and early enough. Returns nullptr if stop() returned true.
    [[nodiscard]] std::unique_ptr<ScenarioRunner> replayTo(
        EventId, std::unique_ptr<ScenarioRunner> from = nullptr,
        const std::function<bool()>& stop = [] { return false; }) const;

    /// Returns the state right after the event. The runner must come from replayTo() for the same
    /// event.
    [[nodiscard]] StatePtr stateAt(EventId, const ScenarioRunner&) const;

    /// Returns the event up to which the run must be replayed to show the given event. An act is
    /// shown before its consequences.
    [[nodiscard]] EventId replayTargetOf(EventId) const;
};

/// A simulated branch: its runner, its trace and its keyframes.
class TracedSimulation
{
public:
    /// Starts a new run.
    explicit TracedSimulation(const scenario::parser::PlanPtr&);

    /// Continues a run that was not simulated. The trace up to `at` is kept, but cannot be replayed
    /// here.
    TracedSimulation(const trace::Trace& past, std::unique_ptr<ScenarioRunner> at,
                     std::string origin);

    /// Forks another branch, and shares everything up to `at` with it.
    TracedSimulation(const SimulationView&, std::unique_ptr<ScenarioRunner> at, std::string origin);

    [[nodiscard]] const ScenarioRunner& run() const { return *m_run; }
    [[nodiscard]] RunOutput output() const { return {m_trace.get(), m_trace}; }

    /// Returns a view of the run so far. Also updates the trace's write losses, so that the steps
    /// need not do that.
    [[nodiscard]] SimulationView view() const;
    [[nodiscard]] const std::shared_ptr<trace::Trace>& trace() const { return m_trace; }

    [[nodiscard]] std::optional<Instant> nextAt() const { return m_run->nextAt(output()); }
    bool advance();
    void waitUntil(Instant at) { m_run->waitUntil(at); }
    Result<void> intervene(scenario::parser::PlannedLine);
    void closeQuestion() { m_run->closeQuestion(); }
    void skipRemainingLines() { m_run->skipRemainingLines(); }

    /// Replaces the interventions. The new list must keep the interventions that were already
    /// executed.
    void setInterventions(std::vector<scenario::parser::PlannedLine> all)
    {
        m_run->setInterventions(
            std::make_shared<const std::vector<scenario::parser::PlannedLine>>(std::move(all)));
    }
    [[nodiscard]] std::size_t frameSize() const { return m_keyframes->frameSize(); }

private:
    void addKeyframe();
    void recordLosses() const;
    void recordLanes(EventId before);

    std::shared_ptr<trace::Trace> m_trace;
    trace::LaneRecorder m_lanes;
    std::shared_ptr<Keyframes<ScenarioRunner>> m_keyframes;
    std::unique_ptr<ScenarioRunner> m_run;
    EventId m_inherited{};
    EventId m_nextKeyframeAt{}; ///< the first event at which another keyframe is worth its cost
};

/// Returns a scenario that replays the branch, with all its interventions, notes and arrows.
std::string scenarioOf(const scenario::parser::Plan&, const SimulationView&);

/// Starts a new run. If the scenario names an event at which it opens, the returned run is already
/// at its end.
std::unique_ptr<TracedSimulation> openedSimulation(const scenario::parser::PlanPtr&);

} // namespace lightcone::session
