#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/trace.h"

namespace lightcone::explain::episodes {

/// Where to look for an episode.
struct EpisodeFocus
{
    EventId event{}; ///< after which its first result can be seen; none if its events are gone
    Instant from{}; ///< the time of the messages that lead there
    Instant to{};
};

EpisodeFocus focusOf(const Episode&, const trace::Trace&);

} // namespace lightcone::explain::episodes
