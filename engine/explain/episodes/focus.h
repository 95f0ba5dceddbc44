#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/trace.h"

namespace lightcone::explain::episodes {

/// The event and the time range that a view should show for an episode.
struct EpisodeFocus
{
    /// The event after which the episode's first result is visible; unset if its events were
    /// dropped.
    EventId event{};
    Instant from{}; ///< [from, to] covers the messages that lead to `event`
    Instant to{};
};

EpisodeFocus focusOf(const Episode&, const trace::Trace&);

} // namespace lightcone::explain::episodes
