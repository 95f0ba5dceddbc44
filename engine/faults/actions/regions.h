#pragma once

#include "engine/core/error.h"
#include "engine/node/card.h"
#include "engine/trace/region.h"

#include <array>
#include <span>
#include <string_view>
#include <vector>

namespace lightcone::faults::actions {

/// The name of the setting that holds the arguments of a scenario's `regions` line.
constexpr std::string_view geographySetting = "geography";

struct Geography
{
    std::string_view name;
    std::string_view title;
    std::string_view regions; ///< the `regions` line that the name stands for
};

constexpr std::array<Geography, 4> geographies{{
    {"oneSite", "One site", ""},
    {"threeZones", "Three zones", "east north west others=1ms"},
    {"twoRegions", "Two regions", "eu us eu-us=40ms"},
    {"threeContinents", "Three continents", "eu us asia eu-us=40ms eu-asia=110ms us-asia=70ms"},
}};

/// Parses regions, given as "eu {n1 n2} us eu-us=40ms" or as the name of a Geography. Unlisted
/// members of each role, and unlisted clients, are assigned to the regions round-robin. Any input
/// is safe. An error's column counts bytes of the text.
Result<std::vector<trace::Region>> regionsOf(std::string_view text, std::span<const node::Member>,
                                             std::uint32_t clients);

} // namespace lightcone::faults::actions
