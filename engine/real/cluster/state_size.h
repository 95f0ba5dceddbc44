#pragma once

#include "engine/describe/layout.h"

#include <cstddef>

namespace lightcone::real::cluster {

/// Above this state size, a node keeps no old states and the window draws only part of a state.
constexpr std::size_t largeStateBytes = std::size_t{8} << 20;

enum class SizeMeasure : std::uint8_t {
    Encoding,
    Copy, ///< the bytes that a copy does not share with the original
};

/// Estimates the size of an object. Long containers are only sampled.
std::size_t estimatedBytes(describe::Object, SizeMeasure = SizeMeasure::Encoding);

} // namespace lightcone::real::cluster
