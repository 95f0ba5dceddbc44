#pragma once

#include "engine/describe/layout.h"

#include <cstddef>

namespace lightcone::real::cluster {

/// Beyond this size a node keeps no old states, and a window draws a state in part.
constexpr std::size_t largeStateBytes = std::size_t{8} << 20;

enum class SizeMeasure : std::uint8_t {
    Encoding,
    Copy, ///< what a copy does not share with the original
};

/// It reads only samples of long containers.
std::size_t estimatedBytes(describe::Object, SizeMeasure = SizeMeasure::Encoding);

} // namespace lightcone::real::cluster
