#pragma once

#include "engine/core/ids.h"
#include "engine/scenario/pacing/focus.h"
#include "engine/trace/trace.h"

namespace lightcone::scenario::pacing {

/// Returns the refusal that a text refers to. A refusal is an event after the previous text for
/// which render::reasonOf() returns a reason. Prefers a message in the focus, then the first
/// refusal by a focused node, then the first refusal sent to a focused node. Returns no event if no
/// refusal concerns the focus, or if a consent has followed the refusal.
EventId refusalOf(const trace::Trace&, EventId after, EventId text, const Focus&);

} // namespace lightcone::scenario::pacing
