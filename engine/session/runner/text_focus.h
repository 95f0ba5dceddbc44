#pragma once

#include "engine/scenario/pacing/focus.h"
#include "engine/scenario/parser/plan.h"

#include <functional>
#include <vector>

namespace lightcone::session {

/// Resolves the focus targets of a text at the current moment. Targets that do not exist now are
/// omitted. `ofEvents` returns the focus of a query about events.
scenario::pacing::Focus focusOfSubjects(
    const scenario::parser::Plan&, const scenario::parser::PlannedLine&,
    const std::vector<scenario::parser::FocusTarget>&, const analysis::query::ClusterView&,
    const std::function<scenario::pacing::Focus(const analysis::query::Query&)>& ofEvents);

/// Returns the latest events in (after, last] that match the query.
std::vector<EventId> newestMatches(const analysis::query::Query&, const trace::TracePtr&,
                                   EventId after, EventId last);

} // namespace lightcone::session
