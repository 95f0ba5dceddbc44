#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/queues.h"

#include <set>

namespace lightcone::render {

/// The members whose processors a `cpu` act has slowed, after that event.
std::set<NodeId> slowedNodesAt(const trace::Trace&, EventId);

/// "processor 98 %", "link to n2 100 %"
std::string utilisationText(const trace::RunInfo&, const trace::Utilisation&, const Vocabulary&);

} // namespace lightcone::render
