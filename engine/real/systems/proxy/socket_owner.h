#pragma once

#include <cstdint>
#include <optional>
#include <span>

namespace lightcone::real::systems {

/// Returns the inode of the TCP socket on 127.0.0.1 that is connected from port `from` to port
/// `to`. Returns nullopt if its process has closed the socket.
std::optional<std::uint64_t> inodeOfSocket(std::uint16_t from, std::uint16_t to);

/// Returns the session leader that has the socket open, itself or in a process of its family.
/// Returns 0 if none of `leaders` has the socket.
int ownerOfSocket(std::uint64_t inode, std::span<const int> leaders);

} // namespace lightcone::real::systems
