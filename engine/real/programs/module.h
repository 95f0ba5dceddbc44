#pragma once

#include "engine/real/programs/challenges/challenges.h"
#include "engine/real/programs/challenges/program_change_detector.h"
#include "engine/real/programs/challenges/result.h"
#include "engine/real/programs/follow/value_tree.h"
#include "engine/real/programs/search/search.h"
#include "engine/real/programs/source/programs.h"

namespace lightcone::real::programs {

/// The functions for hosting users' programs, for a caller that loads this module with
/// modules::load().
struct Module
{
    static constexpr const char* name = "programs";

    decltype(&programs::workloadCards) workloadCards;
    decltype(&programs::planPrograms) planPrograms;
    decltype(&programs::startPrograms) startPrograms;
    decltype(&programs::challenges) challenges;
    decltype(&programs::targetOutcomesOf) targetOutcomesOf;
    decltype(&programs::recordedResultOf) recordedResultOf;
    decltype(&programs::valueAt) valueAt;
    decltype(&programs::programFingerprint) programFingerprint;
    decltype(&programs::followValue) followValue;
    decltype(&programs::drawValueTree) drawValueTree;
    decltype(&programs::searchSeeds) searchSeeds;
    decltype(&programs::shrinkFailure) shrinkFailure;
    decltype(&programs::repeatRun) repeatRun;
    decltype(&programs::openReplayableRun) openReplayableRun;
};

} // namespace lightcone::real::programs
