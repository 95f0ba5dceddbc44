#pragma once

#include "engine/session/runner/recording.h"

namespace lightcone::session {

/// Corrects a trace file of release 0.1.0, which recorded the first events of a real node with a
/// slow clock far too early. Moves those events to their true time, using each machine's offset
/// from the file, and adds a note at the first event. Event numbers do not change, and other files
/// are left unchanged. Call this before the trace is read. Returns the note; empty if no event was
/// moved.
std::string correctLateClocks(Recording&);

} // namespace lightcone::session
