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
    std::string problem{}; ///< why the query cannot be evaluated; empty if it can
    EventId first{}; ///< for a query about events: the first matching event
    std::string values{}; ///< the values behind the first result that equals `explained`
};

/// Evaluates the query of one line on a growing run. Users' programs declare no types, so a name
/// may become known only later. An unbound query is therefore parsed again whenever the run's
/// description changes.
class LineQuery
{
public:
    /// The line must outlive the LineQuery.
    explicit LineQuery(const parser::PlannedLine& line)
        : m_line(&line)
    {
    }

    /// A copy rebuilds its event filter, unless the filter remembers past states of the nodes.
    LineQuery(const LineQuery&);
    LineQuery& operator=(const LineQuery&) = delete;
    ~LineQuery() = default;

    /// Switches to an equal line of another plan.
    void rebind(const parser::PlannedLine& line) { m_line = &line; }

    /// Restricts matches to the events after `after`.
    void startAfter(EventId after) { m_lastChecked = after; }

    /// Evaluates the query on the nodes' states, or on the events since the last call.
    /// QueryResult::values explains the first result that equals `explained`.
    QueryResult evaluate(RunPort&, std::optional<bool> explained);

    /// Records the nodes' current states before the line runs, for queries about the past.
    void observeStates(RunPort&);

    /// Explains why the query has not become true since the given event.
    std::string whyNotYet(EventId since, RunPort&);

    bool isEventQuery(RunPort& port)
    {
        return boundQuery(port) != nullptr && boundQuery(port)->usesEvents();
    }
    [[nodiscard]] std::uint64_t examined() const { return m_examined; }

    /// Returns why an evaluation of the query failed; empty if none did.
    [[nodiscard]] const std::string& problem() const { return m_problem; }

private:
    /// Returns nullptr while the query uses a name that the run does not have yet.
    const analysis::query::Query* boundQuery(RunPort&);
    analysis::query::EventFilter& filter(const analysis::query::Query&, RunPort&);

    const parser::PlannedLine* m_line;
    trace::TracePtr m_readFor; ///< the trace against whose description m_read was parsed
    std::optional<analysis::query::Query> m_read;
    std::optional<analysis::query::EventFilter> m_filter;
    EventId m_lastChecked{};
    std::uint64_t m_examined = 0;
    std::string m_problem;
};

} // namespace lightcone::scenario::interpreter
