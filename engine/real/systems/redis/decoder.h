#pragma once

#include "engine/real/systems/system.h"

#include <memory>

namespace lightcone::real::systems::redis {

/// Reads any connection between servers and Sentinels. It holds no byte back: a message is in the
/// frame with its last byte.
std::unique_ptr<Decoder> makeDecoder(const ClusterLayout&, NodeId dialler, NodeId listener);

/// See System::mayCause.
bool mayCauseMessage(const node::Payload& received, const node::Payload& sent, bool back);

} // namespace lightcone::real::systems::redis
