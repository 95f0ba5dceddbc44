#pragma once

#include "engine/explain/episodes/episode_text.h"
#include "engine/render/timeline/overview.h"

namespace lightcone::explain::episodes {

/// Adds what the overview takes from the story, in the options' words: gaps, slow and stale
/// answers, and the faults and states that only a card knows.
void showInOverview(const EpisodeLog&, const trace::RunInfo&, render::OverviewOptions&);

} // namespace lightcone::explain::episodes
