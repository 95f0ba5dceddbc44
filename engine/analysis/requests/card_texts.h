#pragma once

#include "engine/trace/trace.h"

/// Readers of the texts in parameters that a card names for its boards.
namespace lightcone::analysis::requests {

/// The names between blanks or commas: "eu eu us".
std::vector<std::string> namesIn(std::string_view text);

/// "name price | text"
std::vector<std::vector<std::string>> groupsIn(std::string_view text);

struct RegionDistance
{
    std::string from;
    std::string to;
    Duration distance{};
};

/// "eu us 40ms, us ap 60ms"
std::vector<RegionDistance> distancesIn(std::string_view text);

/// By the protocol's parser. Without one, by the words that the board's card names.
node::StepPlans stepPlansIn(const std::string& text, const node::Pictures&, const node::BoardCard&);

} // namespace lightcone::analysis::requests
