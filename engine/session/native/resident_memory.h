#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

namespace lightcone::session {

/// Like memoryLeft(), but ignores the address space limit: returns what the machine, the control
/// groups and `ulimit -m` allow. Allocations do not fail at these limits, so a program must check
/// them itself.
std::optional<std::uint64_t> residentMemoryLeft(const std::filesystem::path& root = "/");

} // namespace lightcone::session
