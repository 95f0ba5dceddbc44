#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

namespace lightcone::render {

/// What pictures say of a node that does not run. They claim no more than the source has seen.
struct DownNodeLabels
{
    std::string state; ///< "crashed", "stopped", "down" or "no answer"
    std::string sign; ///< "{} crashed"
    std::string verb; ///< "crashes"
};

/// Of the absence that begins with this event.
DownNodeLabels downNodeLabels(const trace::RunInfo&, const trace::Event& begin, const Vocabulary&);

/// Of a node that is absent at `now`. The trace may be nullptr.
DownNodeLabels downNodeLabels(const trace::RunInfo&, const trace::Trace*, NodeId, EventId now,
                              const Vocabulary&);

/// Of a node without a state: "not started", "removed", or "not seen" for a real one that may run.
std::string unstartedLabel(const trace::RunInfo&, const trace::Trace*, NodeId, EventId now,
                           const Vocabulary&);

} // namespace lightcone::render
