#pragma once

#include "engine/trace/formats/lightcone_file.h"

namespace lightcone::session {

/// Release 0.1.0 recorded the first events of a real node with a slow clock far too early. The file
/// has each machine's offset, so this moves them to their time, and says so in a note at the first
/// event. No event changes its number. Other files stay as they are.
void correctLateClocks(trace::formats::Opened&);

} // namespace lightcone::session
