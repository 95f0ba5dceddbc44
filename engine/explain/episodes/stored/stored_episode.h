#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/logged.h"
#include "engine/trace/trace.h"

namespace lightcone::explain::episodes {

/// The payload of a Say event that holds the episode, and its words in English.
node::PayloadPtr payloadOf(const LoggedEpisode&, const trace::RunInfo&, const trace::Logged&);

/// The episode that such an event holds.
std::optional<Episode> storedEpisodeOf(const trace::Trace&, EventId);

} // namespace lightcone::explain::episodes
