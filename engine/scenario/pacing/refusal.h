#pragma once

#include "engine/core/ids.h"
#include "engine/scenario/pacing/focus.h"
#include "engine/trace/trace.h"

namespace lightcone::scenario::pacing {

/// The refusal that a text is about: an event after the previous text for which render::reasonOf()
/// has a reason. A message of the focus comes first, then the first refusal by one of its nodes,
/// then the first one that goes to one of them. None if no refusal concerns the focus,
/// or if a consent has followed it.
EventId refusalOf(const trace::Trace&, EventId after, EventId text, const Focus&);

} // namespace lightcone::scenario::pacing
