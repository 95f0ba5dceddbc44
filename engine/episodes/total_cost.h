#pragma once

#include "engine/episodes/wording.h"

namespace lightcone::episodes {

/// What the clients of a whole run noticed, apart from its start.
struct TotalCost
{
    std::uint64_t failed = 0; ///< with those that were refused
    std::uint64_t unanswered = 0;
    std::uint64_t stale = 0;
    std::uint64_t slow = 0;
    std::uint64_t waiting = 0; ///< slow, and still under way
    Duration unserved{}; ///< without short gaps among many failures
};

TotalCost totalCostOf(const Story&);

/// A heading, and a line for each figure that differs: "• 69 instead of 74 failed requests".
std::string differenceText(const TotalCost& with, const TotalCost& without, const trace::About&,
                           const picture::Words&);

} // namespace lightcone::episodes
