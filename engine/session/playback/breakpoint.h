#pragma once

#include "engine/analysis/query/query.h"
#include "engine/core/ids.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>

namespace lightcone::session {

/// A query that stops a run when it holds after a step.
class Breakpoint
{
public:
    Breakpoint(analysis::query::Query, const trace::TracePtr&);

    /// Returns true if the query needs the nodes' states. Otherwise `states` may be nullptr in the
    /// calls below.
    [[nodiscard]] bool needsStates() const { return m_query.usesStates(); }

    /// Returns true if the query also needs the nodes' states at earlier events.
    [[nodiscard]] bool needsPastStates() const { return m_query.usesPastStates(); }

    /// Records the events up to `last` as history. They do not trigger the breakpoint.
    void skipTo(EventId last, const analysis::query::ClusterView* states);

    /// Returns true if the query holds after `last`, or an error if it cannot be evaluated.
    [[nodiscard]] Result<bool> reached(EventId last, const analysis::query::ClusterView* states);

private:
    analysis::query::Query m_query;
    std::optional<analysis::query::EventFilter> m_filter; ///< only for a query about events
};

} // namespace lightcone::session
