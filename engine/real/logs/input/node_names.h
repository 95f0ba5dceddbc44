#pragma once

#include "engine/real/logs/input/input.h"

#include <span>
#include <string>
#include <vector>

namespace lightcone::real::logs {

/// Returns a node name for each file: "n1" for logs/n1.log.2.gz, or for n1/raft.log beside
/// n2/raft.log. A file of the kubelet has the name of its pod.
std::vector<std::string> nodesOfFiles(std::span<const InputFile>);

/// Returns the nodes that the files or their line prefixes distinguish. The result is empty unless
/// there are several.
std::vector<std::string> originsOf(std::span<const InputFile>);

} // namespace lightcone::real::logs
