#pragma once

#include "engine/scenario/interpreter/run_port.h"

#include <optional>
#include <string>

namespace lightcone::scenario::interpreter {

/// The combined result of a query over all events or states that were evaluated.
struct QueryResult
{
    bool any = false;
    bool all = true;
    std::string problem{}; ///< why it cannot be judged; empty: it can
    EventId first{}; ///< for a query about events: the first one that fits
    std::string values{}; ///< why it has the truth that was to be explained
};

/// The query of one line on a growing run. Programs declare no types, so a word may become known
/// only later: a query that is not bound is read again whenever the run's description changes.
class LineQuery
{
public:
    /// The line must outlive it.
    explicit LineQuery(const parser::PlannedLine& line)
        : m_line(&line)
    {
    }

    /// A copy builds its filter again, unless that remembers past states of the nodes.
    LineQuery(const LineQuery&);
    LineQuery& operator=(const LineQuery&) = delete;
    ~LineQuery() = default;

    /// Continues with an equal line of another plan.
    void rebind(const parser::PlannedLine& line) { m_line = &line; }

    /// Only events after that one can fit.
    void startAfter(EventId after) { m_lastChecked = after; }

    /// Evaluates it for the nodes, or for the events since the last call. The first answer that
    /// equals `explained` comes with its values.
    QueryResult evaluate(RunPort&, std::optional<bool> explained);

    /// Shows it the nodes' states before its line runs.
    void observeStates(RunPort&);

    /// Why it has not become true since that event.
    std::string whyNotYet(EventId since, RunPort&);

    bool isEventQuery(RunPort& port)
    {
        return boundQuery(port) != nullptr && boundQuery(port)->usesEvents();
    }
    [[nodiscard]] std::uint64_t examined() const { return m_examined; }

    /// Why it could not be evaluated at some moment; empty if it always could.
    [[nodiscard]] const std::string& problem() const { return m_problem; }

private:
    /// nullptr while the run lacks one of its words.
    const analysis::query::Query* boundQuery(RunPort&);
    analysis::query::EventFilter& filter(const analysis::query::Query&, RunPort&);

    const parser::PlannedLine* m_line;
    trace::TracePtr m_readFor; ///< the trace whose description m_read was read with
    std::optional<analysis::query::Query> m_read;
    std::optional<analysis::query::EventFilter> m_filter;
    EventId m_lastChecked{};
    std::uint64_t m_examined = 0;
    std::string m_problem;
};

} // namespace lightcone::scenario::interpreter
