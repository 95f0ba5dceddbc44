#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/queues.h"

#include <set>

namespace lightcone::render {

/// Returns the members whose CPUs are slowed by a `cpu` action after the given event.
std::set<NodeId> slowedNodesAt(const trace::Trace&, EventId);

/// Formats a utilisation, such as "link to n2 100 %".
std::string utilisationText(const trace::RunInfo&, const trace::Utilisation&, const Vocabulary&);

} // namespace lightcone::render
