#pragma once

#include "engine/analysis/checkers/invariants/monitor.h"
#include "engine/analysis/query/cluster.h"
#include "engine/core/error.h"
#include "engine/scenario/interpreter/interpreter.h"
#include "engine/scenario/pacing/focus.h"
#include "engine/scenario/parser/plan.h"
#include "engine/sim/simulation.h"
#include "engine/trace/sink.h"
#include "engine/trace/trace.h"

#include <boost/container/small_vector.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::session {

/// The sink to which a run writes its events, and the trace that holds its history. Without a sink,
/// the run repeats events that the history already contains.
struct RunOutput
{
    trace::EventSink* sink = nullptr;
    trace::TracePtr history{};
};

using Interventions = std::shared_ptr<const std::vector<scenario::parser::PlannedLine>>;

/// Executes a scenario. Holds the simulation, its invariants and the position in the lines. A copy
/// is a snapshot, and a copy that continues is a branch. The same plan and interventions always
/// give the same events. When a line is executed depends only on earlier events, never on when the
/// run is observed.
class ScenarioRunner
{
public:
    explicit ScenarioRunner(scenario::parser::PlanPtr);
    ScenarioRunner(const ScenarioRunner&);
    ScenarioRunner& operator=(const ScenarioRunner&) = delete;

    /// Continues an existing simulation, with a monitor that has observed its past. The plan has no
    /// lines.
    ScenarioRunner(scenario::parser::PlanPtr plan, sim::Simulation world,
                   analysis::checkers::InvariantMonitor monitor);
    ~ScenarioRunner() = default;

    /// Returns a copy that continues with another plan for the same cluster. Returns nullptr unless
    /// that plan is known to produce the same events so far.
    [[nodiscard]] std::unique_ptr<ScenarioRunner> withPlan(scenario::parser::PlanPtr) const;

    /// Stops checking invariants. Saves time when repeating a run that violates none.
    void dropInvariants() { m_monitor = {}; }

    [[nodiscard]] const scenario::parser::Plan& plan() const { return *m_plan; }
    [[nodiscard]] const scenario::parser::PlanPtr& planPtr() const { return m_plan; }
    [[nodiscard]] const sim::Simulation& simulation() const { return m_simulation; }
    [[nodiscard]] const analysis::checkers::InvariantMonitor& monitor() const { return m_monitor; }

    /// Returns the current nodes, for queries. The result is valid until the run continues.
    [[nodiscard]] const analysis::query::ClusterView& cluster() const;

    /// Returns true at the very beginning of the run, until all members have taken their first
    /// step.
    [[nodiscard]] bool isBooting() const;

    /// Returns the latest event; unset before the first event.
    [[nodiscard]] EventId last() const { return m_simulation.last(); }
    [[nodiscard]] Instant now() const { return m_simulation.instant(); }

    /// Returns true if all lines and interventions are done, or a line has stopped the run. The
    /// simulation may still continue.
    [[nodiscard]] bool isOver() const;
    [[nodiscard]] bool isStopped() const { return m_interpreter.isStopped(); }

    /// Returns the time of the next event, or nullopt if there will be none.
    [[nodiscard]] std::optional<Instant> nextAt(const RunOutput&) const;

    /// Returns true if the scenario's own lines have something to do before any time passes.
    [[nodiscard]] bool hasDueLine(const RunOutput&) const;

    /// Executes the next intervention, line or simulation step. Returns false if there is none.
    bool advance(const RunOutput&);

    /// Advances the time without events. `at` must not be later than nextAt().
    void waitUntil(Instant at) { m_simulation.waitUntil(at); }

    /// Executes a line that the user entered, and drops later interventions. If the line is
    /// impossible, returns an error and changes nothing.
    Result<void> intervene(scenario::parser::PlannedLine, const RunOutput&);

    /// Returns why the line cannot be executed now, or nullopt if it can.
    [[nodiscard]] std::optional<std::string> whyNot(const scenario::parser::PlannedLine&) const;

    /// Returns all interventions, past and future.
    [[nodiscard]] const Interventions& interventions() const { return m_interventions; }
    [[nodiscard]] std::size_t interventionsDone() const { return m_nextIntervention; }

    /// Sets the interventions of a branch that this run is an earlier snapshot of.
    void setInterventions(Interventions interventions)
    {
        m_interventions = std::move(interventions);
    }

    /// Returns one state for each of Plan::lines.
    [[nodiscard]] const std::vector<scenario::interpreter::LineState>& lines() const
    {
        return m_interpreter.lines();
    }
    [[nodiscard]] std::vector<scenario::interpreter::LineReport> report() const
    {
        return m_interpreter.report(isOver());
    }

    /// Returns the line of the latest question, until a later line is executed.
    [[nodiscard]] std::optional<std::size_t> openQuestion() const
    {
        return m_interpreter.openQuestion();
    }
    void closeQuestion() { m_interpreter.closeQuestion(); }

    /// Skips all remaining lines. Expectations that have begun are still checked, so the run equals
    /// the run of the scenario without the skipped lines.
    void skipRemainingLines() { m_interpreter.skipRemainingLines(last()); }
    [[nodiscard]] const std::optional<scenario::interpreter::ScriptEnd>& scriptEnd() const
    {
        return m_interpreter.end();
    }

    /// Skips the lines that another run with the same events has skipped.
    void skipRemainingLines(const scenario::interpreter::ScriptEnd& end)
    {
        m_interpreter.skipRemainingLines(end);
    }

    /// Also lists the faults whose ends and repetitions skipRemainingLines() has skipped.
    [[nodiscard]] std::vector<scenario::interpreter::UnfinishedFault> unfinishedFaults() const
    {
        return m_interpreter.unfinishedFaults();
    }

    /// Returns the latest text, question or verdict.
    [[nodiscard]] const scenario::interpreter::LessonStop& newestStop() const
    {
        return m_interpreter.newestStop();
    }

    /// Returns the failed lines and, at the end of the run, the invariants that were violated
    /// unexpectedly.
    [[nodiscard]] std::vector<analysis::checkers::Verdict> failures() const;

    /// Returns the warnings so far, sorted by event. A rule that matched no message gets its
    /// warning when it is removed or the scenario ends. The cost does not depend on the length of
    /// the run.
    [[nodiscard]] std::vector<scenario::interpreter::RunWarning> warnings() const;

private:
    struct NextStep
    {
        enum class Kind : std::uint8_t { Nothing, Wait, Intervention, Line, Step, Deadline };
        Kind kind = Kind::Nothing;
        Instant at{};
        std::size_t line = 0; ///< for a Deadline: the line
    };

    class SimulationPort;

    [[nodiscard]] NextStep next(const RunOutput&) const;
    void onNewEvents(const RunOutput&);
    void performLine(const RunOutput&);
    void performIntervention(const RunOutput&);

    scenario::parser::PlanPtr m_plan;
    sim::Simulation m_simulation;
    analysis::checkers::InvariantMonitor m_monitor;

    scenario::interpreter::Interpreter m_interpreter;
    scenario::parser::NamedNodes m_named;
    bool m_awaitsBoots = false; ///< true while an act needs nodes that have not started yet

    /// m_interventions, if intervene() has created that list. While no other run or view shares the
    /// list, intervene() appends to it instead of copying it.
    std::weak_ptr<std::vector<scenario::parser::PlannedLine>> m_appendable;
    Interventions m_interventions;
    std::size_t m_nextIntervention = 0;
    boost::container::small_vector<bool, 16> m_paused;

    EventId m_observed{}; ///< the latest step that the invariants have observed
    EventId m_lastEvaluated{}; ///< the latest event at the last evaluation of the queries

    mutable std::unique_ptr<analysis::query::RunningCluster> m_cluster;
    mutable bool m_clusterFresh = false;
    mutable NodeId m_stepped{};
};

} // namespace lightcone::session
