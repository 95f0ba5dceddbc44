#pragma once

#include "engine/session/runner/recording.h"

namespace lightcone::session {

/// Release 0.1.0 recorded the first events of a real node with a slow clock far too early. The file
/// has each machine's offset, so this moves them to their time, and says so in a note at the first
/// event. No event changes its number. Other files stay as they are. Call it before anybody reads
/// the trace. Returns the note; empty if nothing was moved.
std::string correctLateClocks(Recording&);

} // namespace lightcone::session
