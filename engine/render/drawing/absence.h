#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

namespace lightcone::render {

/// The labels for a node that is not running. They claim only what the run's source has observed.
struct DownNodeLabels
{
    std::string state; ///< such as "crashed", "down" or "no response"
    std::string sign; ///< "{} crashed"
    std::string verb; ///< "crashes"
};

/// Returns the labels for the downtime that starts with the event `begin`.
DownNodeLabels downNodeLabels(const trace::RunInfo&, const trace::Event& begin, const Vocabulary&);

/// Returns the labels for a node that is down at `now`. The trace may be nullptr.
DownNodeLabels downNodeLabels(const trace::RunInfo&, const trace::Trace*, NodeId, EventId now,
                              const Vocabulary&);

/// Returns the label for a node without a state: "not started", "removed", or "not observed" for a
/// real node that may be running.
std::string unstartedLabel(const trace::RunInfo&, const trace::Trace*, NodeId, EventId now,
                           const Vocabulary&);

} // namespace lightcone::render
