#pragma once

#include "tests/engine/explain/episodes/explained_run.h"

#include <set>

namespace lightcone::explain::episodes {

/// Returns the names of the faults that the episodes with this name refer to. Expects at least one
/// such episode.
inline std::set<std::string> faultNamesBehind(const ExplainedRun& run, std::string_view name)
{
    const auto all = flattened(run.story.episodes);
    EXPECT_THAT(namesOf(all), testing::Contains(name)) << textOf(run);
    std::set<std::string> names;
    for (const auto& effect : all) {
        for (const auto& fault : all) {
            if (effect.name() == name && std::ranges::count(effect.faults, fault.id()) > 0) {
                names.insert(fault.name());
            }
        }
    }
    return names;
}

/// Returns the names of the top-level episodes that contain an episode with this name. The result
/// contains "" if such an episode is itself at the top level.
inline std::set<std::string> namesAbove(const ExplainedRun& run, std::string_view name)
{
    std::set<std::string> names;
    for (const auto& top : run.story.episodes) {
        if (top.name() == name) {
            names.emplace();
        } else if (std::ranges::count(flattened(top.consequences), name, &Episode::name) > 0) {
            names.insert(top.name());
        }
    }
    return names;
}

} // namespace lightcone::explain::episodes
