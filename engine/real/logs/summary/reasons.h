#pragma once

#include "engine/real/logs/summary/leaderships.h"

namespace lightcone::importing {

/// Why there was an election, and the lines that show it.
struct Explanation
{
    episodes::LoggedReason reason = episodes::LoggedReason::Unknown;
    NodeId witness{};
    std::vector<Cited> lines{};
    episodes::LogGap gap = episodes::LogGap::None;
    NodeId gapOf{};
    Mark gapLine{};
    bool namesFormer = true; ///< false if the leader that the witness missed may be another
};

Explanation explanationOf(const Election&, const Leaderships&, const Builder&);

/// The reason that a leader's own last word gives.
episodes::LoggedReason reasonOfEnd(Clue);

} // namespace lightcone::importing
