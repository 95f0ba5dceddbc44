#pragma once

#include "engine/render/sequence_diagram/sequence_diagram.h"

namespace lightcone::explain::episodes {

/// Adds the messages of each round on which a node's response depends. A request's own path lacks a
/// round that carries another client's value, as when a proposer must adopt one. `request` is the
/// Request event; earlier messages are left out.
render::SequenceEvents withNeededRounds(render::SequenceEvents, const trace::Trace&,
                                        EventId request);

} // namespace lightcone::explain::episodes
