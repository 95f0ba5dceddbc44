#pragma once

#include "engine/hosting/challenges/challenges.h"
#include "engine/hosting/run.h"
#include "engine/hosting/world/journal.h"

namespace lightcone::hosting {

/// Judges the targets of a run that is over, and records them where targetsIn() finds them. A
/// figure that misses its target makes the run fail like a line of its scenario, with the number 0.
void recordTargets(const Challenge&, Finished&, Journal&);

} // namespace lightcone::hosting
