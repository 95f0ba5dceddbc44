#pragma once

#include "engine/real/logs/summary/leaderships.h"

namespace lightcone::real::logs {

/// Why there was an election, and the lines that show it.
struct Explanation
{
    explain::episodes::LoggedReason reason = explain::episodes::LoggedReason::Unknown;
    NodeId witness{};
    std::vector<Cited> lines{};
    explain::episodes::LogGap gap = explain::episodes::LogGap::None;
    NodeId gapOf{};
    Mark gapLine{};
    bool namesFormer = true; ///< false if the leader that the witness missed may be another
};

Explanation explanationOf(const Election&, const Leaderships&, const Builder&);

/// The reason that a leader's own last word gives.
explain::episodes::LoggedReason reasonOfEnd(Clue);

} // namespace lightcone::real::logs
