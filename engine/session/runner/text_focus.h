#pragma once

#include "engine/scenario/pacing/focus.h"
#include "engine/scenario/parser/plan.h"

#include <functional>
#include <vector>

namespace lightcone::session {

/// What the subjects of a text name at this moment. A thing that does not exist now is left out.
/// ofEvents: the focus of a query about events.
lesson::Focus focusOfSubjects(const scenario::Plan&, const scenario::PlannedLine&,
                              const std::vector<scenario::Subject>&, const query::Cluster&,
                              const std::function<lesson::Focus(const query::Query&)>& ofEvents);

/// The newest events after one, and up to another, for which a query holds.
std::vector<EventId> newestMatches(const query::Query&, const trace::TracePtr&, EventId after,
                                   EventId last);

} // namespace lightcone::session
