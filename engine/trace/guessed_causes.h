#pragma once

#include "engine/trace/trace.h"

namespace lightcone::trace {

/// Whether the run's nodes were programs, of which only the lines are known.
bool guessesCauses(const RunInfo&);

/// Whether the event's cause is only a guess. A program does not say why it writes a line, so the
/// newest message that it received stands in. Only an answer names its cause, by `in_reply_to`.
bool isCauseGuessed(const Trace&, EventId);

/// Whether a guess is among the causes that lead from the event back to a client's request.
bool restsOnGuess(const Trace&, EventId);

} // namespace lightcone::trace
