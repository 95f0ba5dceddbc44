#pragma once

#include "engine/core/bytes.h"

#include <cstddef>
#include <span>

namespace lightcone::describe {

/// One part of a delta between two versions of a byte string: the new bytes `fresh`, followed by
/// `size` bytes of the old version, starting at `from`.
struct Piece
{
    BytesView fresh{};
    std::size_t from = 0;
    std::size_t size = 0;
};

/// A complete delta, whose pieces make up the new version. Their ranges of the old version ascend
/// and do not overlap.
using Pieces = std::span<const Piece>;

} // namespace lightcone::describe
