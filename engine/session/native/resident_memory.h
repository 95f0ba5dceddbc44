#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

namespace lightcone::session {

/// memoryLeft() without the limit of address space: what the machine, the control groups and
/// `ulimit -m` leave. No allocation fails at these limits, so a program has to look for itself.
std::optional<std::uint64_t> residentMemoryLeft(const std::filesystem::path& root = "/");

} // namespace lightcone::session
