#pragma once

#include "engine/real/systems/decoder.h"

#include <cstddef>
#include <memory>

namespace lightcone::real::systems::etcd {

/// A longer message passes, but is not understood.
constexpr std::size_t longestMessage = std::size_t{16} << 20U;

/// Reads a connection between two members of etcd.
std::unique_ptr<Decoder> rafthttpDecoder();

} // namespace lightcone::real::systems::etcd
