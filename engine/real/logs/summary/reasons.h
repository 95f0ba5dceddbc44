#pragma once

#include "engine/real/logs/summary/leaderships.h"

namespace lightcone::real::logs {

/// Why there was an election, and the lines that show it.
struct ElectionExplanation
{
    explain::episodes::LoggedReason reason = explain::episodes::LoggedReason::Unknown;
    NodeId witness{};
    std::vector<CitedLine> lines{};
    /// Earlier lines that may show a cause in words that were not recognised.
    std::vector<CitedLine> context{};
    explain::episodes::LogGap gap = explain::episodes::LogGap::None;
    NodeId gapOf{};
    EventRef gapLine{};
    /// False if the leader that the witness missed may not be the last known leader.
    bool namesFormer = true;
};

ElectionExplanation explanationOf(const Election&, const LeadershipHistory&, const RunBuilder&);

/// Returns the election reason for a clue that a leader logged about the end of its own leadership.
explain::episodes::LoggedReason reasonOfEnd(ElectionClue);

} // namespace lightcone::real::logs
