#pragma once

#include "engine/real/logs/text/mapping.h"

#include <span>

namespace lightcone::real::logs {

/// The mapping for the logs of a well-known system.
struct SystemMapping
{
    std::string_view id; ///< for `--format`
    std::span<const std::string_view> cues; ///< one of them is in each such log
    Mapping mapping;
    std::span<const std::string_view> jsonCues{}; ///< if it can write the same sentences as JSON
};

std::span<const SystemMapping> systemMappings();

} // namespace lightcone::real::logs
