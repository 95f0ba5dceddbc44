#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/logged.h"
#include "engine/trace/trace.h"

namespace lightcone::explain::episodes {

/// Returns the payload of a Say event that stores the episode and its English text.
node::PayloadPtr payloadOf(const LoggedEpisode&, const trace::RunInfo&, const trace::Logged&);

/// Returns the episode stored in a Say event, or nullopt if the event has none.
std::optional<Episode> storedEpisodeOf(const trace::Trace&, EventId);

} // namespace lightcone::explain::episodes
