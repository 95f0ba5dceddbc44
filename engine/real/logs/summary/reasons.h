#pragma once

#include "engine/real/logs/summary/leaderships.h"

namespace lightcone::real::logs {

/// Why there was an election, and the lines that show it.
struct ElectionExplanation
{
    explain::episodes::LoggedReason reason = explain::episodes::LoggedReason::Unknown;
    NodeId witness{};
    std::vector<CitedLine> lines{};
    explain::episodes::LogGap gap = explain::episodes::LogGap::None;
    NodeId gapOf{};
    EventRef gapLine{};
    bool namesFormer = true; ///< false if the leader that the witness missed may be another
};

ElectionExplanation explanationOf(const Election&, const LeadershipHistory&, const RunBuilder&);

/// The reason that a leader's own last word gives.
explain::episodes::LoggedReason reasonOfEnd(ElectionClue);

} // namespace lightcone::real::logs
