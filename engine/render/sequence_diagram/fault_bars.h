#pragma once

#include "engine/render/sequence_diagram/sequence_diagram.h"

namespace lightcone::render {

/// Adds a bar wherever a lane's node was down, unresponsive, paused or cut off between `since` and
/// `until`. The bars of a lane do not overlap. Returns the changes that begin or end a bar in that
/// range. Each change is a single event, or all cuts or heals of one instant.
std::vector<std::vector<EventId>> addFaultBars(SequenceDiagram&, const trace::Trace&, EventId since,
                                               EventId until, const Vocabulary&);

} // namespace lightcone::render
