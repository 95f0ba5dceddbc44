#pragma once

#include "engine/render/sequence_diagram/sequence_diagram.h"

namespace lightcone::render {

/// Adds a bar wherever a lane was down, silent, paused or cut off between two events. The bars of a
/// lane do not overlap. Returns the changes that begin or end one there: a single event, or the
/// cuts or heals of one instant.
std::vector<std::vector<EventId>> addFaultBars(SequenceDiagram&, const trace::Trace&, EventId since,
                                               EventId until, const Vocabulary&);

} // namespace lightcone::render
