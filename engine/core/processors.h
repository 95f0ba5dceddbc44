#pragma once

#include <filesystem>

namespace lightcone {

/// Returns how many threads this process can keep busy, given its CPU affinity and the CPU quotas
/// of its control groups. The result is at least 1. Tests pass another root.
unsigned processorCount(const std::filesystem::path& root = "/");

} // namespace lightcone
