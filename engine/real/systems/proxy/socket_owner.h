#pragma once

#include <cstdint>
#include <optional>
#include <span>

namespace lightcone::real::systems {

/// The inode of the TCP socket on 127.0.0.1 that is connected from one port to another. Nothing if
/// its process has closed it.
std::optional<std::uint64_t> inodeOfSocket(std::uint16_t from, std::uint16_t to);

/// Which of these session leaders has that socket, itself or in a process of its family; 0 if
/// none.
int ownerOfSocket(std::uint64_t inode, std::span<const int> leaders);

} // namespace lightcone::real::systems
