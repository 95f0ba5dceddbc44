#pragma once

#include "engine/trace/trace.h"

namespace lightcone::trace {

/// Returns true if the run's nodes were external programs, of which only the input and output are
/// known.
bool guessesCauses(const RunInfo&);

/// Returns true if the event's cause is only a guess. A program does not report why it writes a
/// message, so the last message that it received is taken as the cause. Only a response names its
/// cause, with `in_reply_to`.
bool isCauseGuessed(const Trace&, EventId);

/// Returns true if the chain of causes from the event back to a client's request contains a guess.
bool restsOnGuess(const Trace&, EventId);

} // namespace lightcone::trace
