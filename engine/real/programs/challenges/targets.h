#pragma once

#include "engine/real/programs/challenges/target_checker.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/vocabulary.h"

namespace lightcone::real::programs {

/// Formats the messages per operation. Rounds down, so that the shown value is below a limit
/// whenever the exact value is.
std::string messagesText(const RunMetrics&);

// These functions record what recordedResultOf() and targetOutcomesOf() read, at the instant of the
// verdict.
void recordChallenge(const ProgramSettings&, Journal&);
void recordMetrics(const RunMetrics&, Journal&);
EventId recordOutcome(const TargetOutcome&, std::uint16_t number, Journal&);

/// Checks the targets of a finished run, and records their outcomes. A missed limit or extra target
/// fails the run like a failed scenario line with the line number 0.
void recordTargets(const Challenge&, const TargetVerdicts& further, ProgramRunResult&, Journal&);

} // namespace lightcone::real::programs
