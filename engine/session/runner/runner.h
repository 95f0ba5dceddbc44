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

/// Where a run writes its events, and the trace that holds its history. Without a sink it repeats
/// events that the history already contains.
struct RunOutput
{
    trace::EventSink* sink = nullptr;
    trace::TracePtr history{};
};

using Interventions = std::shared_ptr<const std::vector<scenario::parser::PlannedLine>>;

/// Executes a scenario: the world, its checks and the position in the lines. A copy is a snapshot;
/// a copy that continues is a branch. The same plan and interventions always give the same events.
/// When a line is executed depends only on earlier events, never on when somebody looks.
class ScenarioRunner
{
public:
    explicit ScenarioRunner(scenario::parser::PlanPtr);
    ScenarioRunner(const ScenarioRunner&);
    ScenarioRunner& operator=(const ScenarioRunner&) = delete;

    /// Continues in an existing world, with invariants that have seen its past. The plan has no
    /// lines.
    ScenarioRunner(scenario::parser::PlanPtr plan, sim::Simulation world,
                   analysis::checkers::InvariantMonitor monitor);
    ~ScenarioRunner() = default;

    /// A copy that continues with another plan for the same cluster; nullptr unless that plan is
    /// known to make the same events up to here.
    [[nodiscard]] std::unique_ptr<ScenarioRunner> withPlan(scenario::parser::PlanPtr) const;

    /// Saves time where a run is repeated in which no invariant breaks.
    void dropInvariants() { m_monitor = {}; }

    [[nodiscard]] const scenario::parser::Plan& plan() const { return *m_plan; }
    [[nodiscard]] const scenario::parser::PlanPtr& planPtr() const { return m_plan; }
    [[nodiscard]] const sim::Simulation& simulation() const { return m_simulation; }
    [[nodiscard]] const analysis::checkers::InvariantMonitor& monitor() const { return m_monitor; }

    /// The current nodes, for queries. Valid until the run continues.
    [[nodiscard]] const analysis::query::ClusterView& cluster() const;

    /// Whether members have yet to make their first step, at the very beginning of the run.
    [[nodiscard]] bool isBooting() const;

    /// The newest event; none before the first.
    [[nodiscard]] EventId last() const { return m_simulation.last(); }
    [[nodiscard]] Instant now() const { return m_simulation.instant(); }

    /// Whether all lines and interventions are done, or a line stopped the run. The world may still
    /// continue.
    [[nodiscard]] bool isOver() const;
    [[nodiscard]] bool isStopped() const { return m_interpreter.isStopped(); }

    /// When the next event happens; nothing if there will be none.
    [[nodiscard]] std::optional<Instant> nextAt(const RunOutput&) const;

    /// Executes the next intervention, line or step of the world. False if there is none.
    bool advance(const RunOutput&);

    /// Lets time pass without events; not beyond nextAt().
    void waitUntil(Instant at) { m_simulation.waitUntil(at); }

    /// Executes a line that the user entered, and drops later interventions. The error says why it
    /// cannot be done; then nothing has changed.
    Result<void> intervene(scenario::parser::PlannedLine, const RunOutput&);

    /// Why this line cannot be executed now; nothing if it can.
    [[nodiscard]] std::optional<std::string> whyNot(const scenario::parser::PlannedLine&) const;

    /// All interventions, past and future.
    [[nodiscard]] const Interventions& interventions() const { return m_interventions; }
    [[nodiscard]] std::size_t interventionsDone() const { return m_nextIntervention; }

    /// Sets the interventions of a branch for which this run is an earlier moment.
    void setInterventions(Interventions interventions)
    {
        m_interventions = std::move(interventions);
    }

    /// One state for each of Plan::lines.
    [[nodiscard]] const std::vector<scenario::interpreter::LineState>& lines() const
    {
        return m_interpreter.lines();
    }
    [[nodiscard]] std::vector<scenario::interpreter::LineReport> report() const
    {
        return m_interpreter.report(isOver());
    }

    /// The line with the newest question, until a later line is executed.
    [[nodiscard]] std::optional<std::size_t> openQuestion() const
    {
        return m_interpreter.openQuestion();
    }
    void closeQuestion() { m_interpreter.closeQuestion(); }

    /// Skips all lines that are left. Expectations that have begun are still judged, so the run is
    /// that of the scenario without those lines.
    void skipRemainingLines() { m_interpreter.skipRemainingLines(last()); }
    [[nodiscard]] const std::optional<scenario::interpreter::ScriptEnd>& scriptEnd() const
    {
        return m_interpreter.end();
    }

    /// Repeats what another run of the same events did.
    void skipRemainingLines(const scenario::interpreter::ScriptEnd& end)
    {
        m_interpreter.skipRemainingLines(end);
    }

    /// The newest text, question or verdict.
    [[nodiscard]] const scenario::interpreter::LessonStop& newestStop() const
    {
        return m_interpreter.newestStop();
    }

    /// Failed lines, and at the end of the run also invariants that were broken unexpectedly.
    [[nodiscard]] std::vector<analysis::checkers::Verdict> failures() const;

    /// The remarks so far, by event. An idle rule has one when it is removed or the scenario is
    /// over. The cost does not depend on the length of the run.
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
    bool m_awaitsBoots = false; ///< an act needs nodes that have not started yet

    Interventions m_interventions;
    std::size_t m_nextIntervention = 0;
    boost::container::small_vector<bool, 16> m_paused;

    EventId m_observed{}; ///< the newest step that the invariants were shown
    EventId m_lastEvaluated{}; ///< the newest event when the queries were last evaluated

    mutable std::unique_ptr<analysis::query::RunningCluster> m_cluster;
    mutable bool m_clusterFresh = false;
    mutable NodeId m_stepped{};
};

} // namespace lightcone::session
