#pragma once

#include "engine/real/cluster/source/connect.h"

#include <filesystem>
#include <functional>
#include <optional>

namespace lightcone::real::cluster {

/// A cluster whose nodes are child processes of this program.
struct LocalClusterPlan
{
    std::filesystem::path program; ///< the path of lightcone-node
    /// The cluster's directory. If it holds no cluster yet, `lightcone-node init` creates one.
    std::filesystem::path directory;
    std::string protocol{};
    int nodes = 0; ///< 0 for the protocol's default

    /// Called on another thread when a node's process has ended without being killed by the
    /// supervisor. `why` is the last line that the process wrote, and is empty if it wrote none.
    std::function<void(const std::string& node, bool killed, const std::string& why)> onEnded{};
};

/// Returns the protocol and node count of the cluster in this directory, or nullopt if the
/// directory holds no readable cluster.
std::optional<LocalClusterPlan> localClusterIn(const std::filesystem::path& directory);

/// Starts the nodes, and returns the plan for connecting to them. The nodes end when the plan's
/// `supervisor` is destroyed, or when this program ends in any way.
Result<ConnectPlan> startLocalCluster(const LocalClusterPlan&);

} // namespace lightcone::real::cluster
