#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

namespace lightcone::session {

/// The bytes that this process may still take: the least that the machine, its control groups and
/// its limit of address space allow. Nothing where the system does not tell. Tests pass another
/// root.
std::optional<std::uint64_t> memoryLeft(const std::filesystem::path& root = "/");

} // namespace lightcone::session
