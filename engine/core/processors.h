#pragma once

#include <filesystem>

namespace lightcone {

/// How many threads this process can keep busy: the least that its affinity and the CPU quotas of
/// its control groups allow, and at least 1. Tests pass another root.
unsigned processorCount(const std::filesystem::path& root = "/");

} // namespace lightcone
