#pragma once

#include <span>
#include <string>
#include <vector>

namespace lightcone::real::logs {

/// Groups files into sequences in which each file continues the one before it, and returns their
/// indexes. Knows the names of the kubelet (0.log.20260301-140000.gz, then 0.log) and of logrotate
/// (a.log.2, a.log.1, a.log). Any other file is a sequence by itself.
std::vector<std::vector<std::size_t>> rotationSequences(std::span<const std::string> paths);

} // namespace lightcone::real::logs
