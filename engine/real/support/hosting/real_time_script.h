#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/real/support/hosting/journal.h"
#include "engine/scenario/interpreter/interpreter.h"
#include "engine/trace/state_log.h"

#include <optional>
#include <vector>

namespace lightcone::real::support::hosting {

/// Runs the lines of a scenario against real processes. The subclasses for user programs and for
/// real systems implement the rest of the RunPort.
class RealTimeScript : public scenario::interpreter::RunPort
{
public:
    /// The journal must outlive this object.
    RealTimeScript(std::vector<scenario::parser::PlannedLine>, Journal&);

    /// Call this when the nodes are ready. The scenario's times count from this moment.
    void begin() { m_begin = m_journal->activeTime(); }

    /// Evaluates the pending queries, and runs the lines that are due.
    void runDueLines();

    /// Returns the Journal::activeTime() at which runDueLines() must be called if no new event
    /// occurs.
    [[nodiscard]] Instant due() const;
    [[nodiscard]] bool done() const { return m_script.isDone(); }

    /// Skips the lines that have not started.
    void skipRemainingLines();

    /// Ends the script, and evaluates the queries that are still pending.
    void finish();

    [[nodiscard]] std::vector<scenario::interpreter::LineReport> lines() const
    {
        return m_script.report(m_finished);
    }
    [[nodiscard]] std::vector<scenario::interpreter::RunWarning> remarks() const;
    [[nodiscard]] scenario::interpreter::Interpreter& script() { return m_script; }
    [[nodiscard]] const scenario::interpreter::Interpreter& script() const { return m_script; }

    [[nodiscard]] Instant now() const final
    {
        return Instant(m_journal->activeTime() - m_begin.value_or(m_journal->activeTime()));
    }
    [[nodiscard]] EventId last() const final { return m_journal->last(); }
    trace::TracePtr trace() final { return states().trace(); }
    const analysis::query::ClusterView& nodes() final;
    EventId record(trace::Kind, std::string text, std::uint8_t detail, EventId cause) final;

protected:
    virtual const trace::LoggedStates& states() = 0;

private:
    std::vector<scenario::parser::PlannedLine> m_lines;
    scenario::interpreter::Interpreter m_script;
    Journal* m_journal;
    std::optional<Instant> m_begin;
    bool m_finished = false;
    trace::ClusterState m_state;
    std::optional<analysis::query::RecordedCluster> m_nodes; ///< a view of m_state
};

} // namespace lightcone::real::support::hosting
