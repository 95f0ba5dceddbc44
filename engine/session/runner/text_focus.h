#pragma once

#include "engine/scenario/pacing/focus.h"
#include "engine/scenario/parser/plan.h"

#include <functional>
#include <vector>

namespace lightcone::session {

/// What the subjects of a text name at this moment. A thing that does not exist now is left out.
/// ofEvents: the focus of a query about events.
scenario::pacing::Focus focusOfSubjects(
    const scenario::parser::Plan&, const scenario::parser::PlannedLine&,
    const std::vector<scenario::parser::FocusTarget>&, const analysis::query::ClusterView&,
    const std::function<scenario::pacing::Focus(const analysis::query::Query&)>& ofEvents);

/// The newest events after one, and up to another, for which a query holds.
std::vector<EventId> newestMatches(const analysis::query::Query&, const trace::TracePtr&,
                                   EventId after, EventId last);

} // namespace lightcone::session
