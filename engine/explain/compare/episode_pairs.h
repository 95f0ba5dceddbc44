#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/trace.h"

#include <array>
#include <vector>

namespace lightcone::explain::compare {

/// The episodes of two runs, split into shared and unique episodes. Two episodes match if their
/// kinds, names and nodes are equal; times, impact and counts are ignored. All lists are sorted by
/// time.
struct EpisodePairs
{
    /// The episodes that only one run has. A consequence is listed on its own if its parent episode
    /// is in both runs.
    std::array<std::vector<episodes::Episode>, 2> only{};

    /// The matching episodes, one from each run, without their consequences.
    std::vector<std::array<episodes::Episode, 2>> both{};
};

/// Matches the episodes of two runs. If several episodes match, the nearest in time form a pair.
EpisodePairs pairEpisodes(const episodes::EpisodeLog& left, const trace::RunInfo& leftAbout,
                          const episodes::EpisodeLog& right, const trace::RunInfo& rightAbout);

} // namespace lightcone::explain::compare
