#pragma once

#include "engine/explain/episodes/episode_text.h"
#include "engine/render/timeline/overview.h"

namespace lightcone::explain::episodes {

/// Adds the episode log's data to the overview options: stalls, outages, slow and stale responses,
/// decisive steps, and the faults and states that only a protocol's card declares. Labels use the
/// options' vocabulary.
void showInOverview(const EpisodeLog&, const trace::RunInfo&, render::OverviewOptions&);

} // namespace lightcone::explain::episodes
