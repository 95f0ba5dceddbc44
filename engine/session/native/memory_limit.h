#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

namespace lightcone::session {

/// Returns the bytes that this process may still allocate: the minimum that the machine, the
/// control groups and the address space limit allow. Returns nullopt if the system does not report
/// it. Tests pass another `root`.
std::optional<std::uint64_t> memoryLeft(const std::filesystem::path& root = "/");

} // namespace lightcone::session
