#pragma once

#include "engine/real/systems/decoder.h"

#include <memory>

namespace lightcone::real::systems::postgres {

/// Returns a decoder for a connection of protocol version 3. All bytes are forwarded at once and
/// unchanged.
std::unique_ptr<Decoder> wireDecoder();

/// See System::mayCause().
bool mayCauseMessage(const node::Payload& received, const node::Payload& sent, bool back);

} // namespace lightcone::real::systems::postgres
