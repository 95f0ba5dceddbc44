#pragma once

#include "engine/real/systems/system.h"

#include <memory>

namespace lightcone::real::systems::redis {

/// Returns a decoder for any connection between servers and Sentinels. The decoder holds no byte
/// back: a message belongs to the frame that has its last byte.
std::unique_ptr<Decoder> makeDecoder(const ClusterLayout&, NodeId dialler, NodeId listener);

/// See System::mayCause.
bool mayCauseMessage(const node::Payload& received, const node::Payload& sent, bool back);

} // namespace lightcone::real::systems::redis
