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

/// What is needed to find any moment of a branch. Usable on any thread.
struct SimulationView
{
    trace::TracePtr trace{};
    std::shared_ptr<const Keyframes<ScenarioRunner>> keyframes{};
    Interventions interventions{};
    std::uint64_t events = 0; ///< the number of events whose interventions are known
    const scenario::parser::Plan* plan = nullptr; ///< lives as long as the keyframes
    std::optional<scenario::interpreter::ScriptEnd> scriptEnd{};
    EventId inherited{}; ///< the last event that a run of another kind made

    /// The run at the end of the step that makes this event. `from`, if given and early enough,
    /// shortens the way. nullptr if stop() returned true.
    [[nodiscard]] std::unique_ptr<ScenarioRunner> replayTo(
        EventId, std::unique_ptr<ScenarioRunner> from = nullptr,
        const std::function<bool()>& stop = [] { return false; }) const;

    /// The state right after this event. The run must come from runAt() for the same event.
    [[nodiscard]] StatePtr stateAt(EventId, const ScenarioRunner&) const;

    /// The event up to which a run must be repeated. An act is shown before its consequences.
    [[nodiscard]] EventId replayTargetOf(EventId) const;
};

/// The history of a branch: its run, its trace and its keyframes.
class TracedSimulation
{
public:
    /// Starts a new run.
    explicit TracedSimulation(const scenario::parser::PlanPtr&);

    /// Continues a run of another kind: the trace up to `at` is kept but cannot be repeated here.
    TracedSimulation(const trace::Trace& past, std::unique_ptr<ScenarioRunner> at,
                     std::string origin);

    /// Shares everything up to that moment with another branch.
    TracedSimulation(const SimulationView&, std::unique_ptr<ScenarioRunner> at, std::string origin);

    [[nodiscard]] const ScenarioRunner& run() const { return *m_run; }
    [[nodiscard]] RunOutput output() const { return {m_trace.get(), m_trace}; }

    /// Hands the run so far to its readers. The trace's losses are brought up to date here, so that
    /// a step does not pay for them.
    [[nodiscard]] SimulationView view() const;
    [[nodiscard]] const std::shared_ptr<trace::Trace>& trace() const { return m_trace; }

    [[nodiscard]] std::optional<Instant> nextAt() const { return m_run->nextAt(output()); }
    bool advance();
    void waitUntil(Instant at) { m_run->waitUntil(at); }
    Result<void> intervene(scenario::parser::PlannedLine);
    void closeQuestion() { m_run->closeQuestion(); }
    void skipRemainingLines() { m_run->skipRemainingLines(); }

    /// Replaces the interventions; those that are done must stay.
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
    EventId m_nextKeyframeAt{}; ///< the event from which another keyframe is worth its cost
};

/// The scenario with all interventions, notes and arrows of the branch; it replays the run.
std::string scenarioOf(const scenario::parser::Plan&, const SimulationView&);

/// A new run. If the scenario names an event at which it opens, the run is already at its end.
std::unique_ptr<TracedSimulation> openedSimulation(const scenario::parser::PlanPtr&);

} // namespace lightcone::session
