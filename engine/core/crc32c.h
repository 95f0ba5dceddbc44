#pragma once

#include "engine/core/bytes.h"

#include <cstdint>

namespace lightcone {

/// Returns the Castagnoli checksum (RFC 3720, appendix B.4). `before` is the checksum of the
/// preceding bytes. The checksum detects every burst error of up to 32 bits, but is not secure
/// against attackers.
std::uint32_t crc32c(BytesView bytes, std::uint32_t before = 0);

} // namespace lightcone
