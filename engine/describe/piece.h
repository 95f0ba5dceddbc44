#pragma once

#include "engine/core/bytes.h"

#include <cstddef>
#include <span>

namespace lightcone::describe {

/// Part of a new version of some bytes: fresh bytes, followed by a range of the old version.
struct Piece
{
    BytesView fresh{};
    std::size_t from = 0;
    std::size_t size = 0;
};

/// A whole new version. The ranges ascend and do not overlap.
using Pieces = std::span<const Piece>;

} // namespace lightcone::describe
