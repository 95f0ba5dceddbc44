#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/trace.h"

#include <array>
#include <vector>

namespace lightcone::explain::compare {

/// Which episodes two runs have in common. Two episodes are the same if their kinds, names and
/// nodes are; times, costs and counts do not matter. All lists are in order of time.
struct EpisodePairs
{
    /// What only one run has. A consequence stands here by itself if its episode is in both runs.
    std::array<std::vector<episodes::Episode>, 2> only{};

    /// As each run has it, without consequences.
    std::vector<std::array<episodes::Episode, 2>> both{};
};

/// Of several episodes that are the same, those that are nearest in time make a pair.
EpisodePairs pairEpisodes(const episodes::EpisodeLog& left, const trace::RunInfo& leftAbout,
                          const episodes::EpisodeLog& right, const trace::RunInfo& rightAbout);

} // namespace lightcone::explain::compare
