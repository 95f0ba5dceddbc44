#pragma once

#include "engine/real/logs/text/mapping.h"

#include <span>

namespace lightcone::real::logs {

/// The mapping for the logs of a well-known system.
struct SystemMapping
{
    std::string_view id; ///< for `--format`
    /// Every log of the system contains one of these strings.
    std::span<const std::string_view> cues;
    Mapping mapping;
    /// The cues for JSON, if the system can write the same messages as JSON.
    std::span<const std::string_view> jsonCues{};
};

std::span<const SystemMapping> systemMappings();

} // namespace lightcone::real::logs
