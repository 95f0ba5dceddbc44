#pragma once

#include "engine/render/diagram/diagram.h"

namespace lightcone::render {

/// Gives full strength to the late replies and routine messages whose arrival changes something,
/// such as the heartbeat that repairs a log. Background traffic stays as it is.
void emphasizeConsequentialMessages(MessageDiagram&);

} // namespace lightcone::render
