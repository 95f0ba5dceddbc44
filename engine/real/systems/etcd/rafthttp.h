#pragma once

#include "engine/real/systems/decoder.h"

#include <cstddef>
#include <memory>

namespace lightcone::real::systems::etcd {

/// A longer message is forwarded, but not decoded.
constexpr std::size_t longestMessage = std::size_t{16} << 20U;

/// Returns a decoder for a connection between two etcd members.
std::unique_ptr<Decoder> rafthttpDecoder();

} // namespace lightcone::real::systems::etcd
