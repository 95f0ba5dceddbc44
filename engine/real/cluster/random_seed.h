#pragma once

#include "engine/core/dice.h"
#include "engine/core/ids.h"
#include "engine/trace/client_numbering.h"

#include <cstdint>
#include <limits>
#include <random>

namespace lightcone::real::cluster {

/// Returns a seed from the machine's random device, for real nodes and their clients.
inline std::uint64_t randomSeed()
{
    std::random_device device;
    return (std::uint64_t{device()} << 32) | device();
}

/// Returns a random client id, so that the clients of different programs do not share an id.
inline NodeId randomClient(Dice& dice)
{
    constexpr auto minimum = firstClient + trace::maxPlannedClients + 1;
    return NodeId(static_cast<std::uint32_t>(
        dice.between(minimum, std::numeric_limits<std::uint32_t>::max())));
}

} // namespace lightcone::real::cluster
