#pragma once

#include "engine/real/programs/challenges/target_checker.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/vocabulary.h"

namespace lightcone::real::programs {

/// Messages per operation, rounded down: what is shown is under a limit whenever the figure is.
std::string messagesText(const RunMetrics&);

// These record what recordedResultOf() and targetsIn() read, at the instant of the verdict.
void recordChallenge(const ProgramSettings&, Journal&);
void recordMetrics(const RunMetrics&, Journal&);
EventId recordOutcome(const TargetOutcome&, std::uint16_t number, Journal&);

/// Judges the targets of a run that is over, and records them. A missed figure or further target
/// makes the run fail like a line of its scenario, with the number 0.
void recordTargets(const Challenge&, const TargetVerdicts& further, ProgramRunResult&, Journal&);

} // namespace lightcone::real::programs
