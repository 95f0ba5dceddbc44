#pragma once

#include "engine/trace/trace.h"

/// Parsers for the text parameters that a protocol's card refers to in its boards.
namespace lightcone::analysis::requests {

/// Splits a list of names at white space and commas: "eu eu us".
std::vector<std::string> namesIn(std::string_view text);

/// Splits a text into groups at "|", and each group into words: "name price | text".
std::vector<std::vector<std::string>> groupsIn(std::string_view text);

struct RegionDistance
{
    std::string from;
    std::string to;
    Duration distance{};
};

/// Parses distances between regions: "eu us 40ms, us ap 60ms".
std::vector<RegionDistance> distancesIn(std::string_view text);

/// Parses step plans with the protocol's parser. If the protocol has no parser, uses the keywords
/// that the board's card lists.
node::StepPlans stepPlansIn(const std::string& text, const node::Pictures&, const node::BoardCard&);

} // namespace lightcone::analysis::requests
