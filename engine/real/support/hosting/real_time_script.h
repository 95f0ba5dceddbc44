#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/real/support/hosting/journal.h"
#include "engine/scenario/interpreter/interpreter.h"
#include "engine/trace/state_log.h"

#include <optional>
#include <vector>

namespace lightcone::real::support::hosting {

/// Runs the lines of a scenario on processes. Programs and real systems complete the port.
class RealTimeScript : public scenario::interpreter::RunPort
{
public:
    /// The journal must outlive it.
    RealTimeScript(std::vector<scenario::parser::PlannedLine>, Journal&);

    /// The nodes are ready: times count from now.
    void begin() { m_begin = m_journal->activeTime(); }

    /// Judges the open queries, and runs the lines whose time has come.
    void runDueLines();

    /// The played time at which serve() is due without a new event.
    [[nodiscard]] Instant due() const;
    [[nodiscard]] bool done() const { return m_script.isDone(); }

    /// Leaves out the lines that have not begun.
    void skipRemainingLines();

    /// Judges what is still open.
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
    std::optional<analysis::query::RecordedCluster> m_nodes; ///< of m_state
};

} // namespace lightcone::real::support::hosting
