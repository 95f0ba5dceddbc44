#pragma once

#include "engine/real/cluster/source/connect.h"

#include <filesystem>
#include <functional>
#include <optional>

namespace lightcone::real::cluster {

/// A cluster whose nodes are child processes of this program.
struct LocalClusterPlan
{
    std::filesystem::path program; ///< lightcone-node
    std::filesystem::path directory; ///< of `lightcone-node init`, which runs if it has no cluster
    std::string protocol{};
    int nodes = 0; ///< zero: the protocol's default

    /// A node has ended, and the supervisor has not killed it. `why` is its last line; empty if it
    /// has written none. Called on another thread.
    std::function<void(const std::string& node, bool killed, const std::string& why)> onEnded{};
};

/// The protocol and the nodes of the cluster that a directory holds; nothing if it holds none that
/// can be read.
std::optional<LocalClusterPlan> localClusterIn(const std::filesystem::path& directory);

/// Starts the nodes, and returns the plan to connect to them. They end with its `keeper`, or with
/// this program, however it ends.
Result<ConnectPlan> startLocalCluster(const LocalClusterPlan&);

} // namespace lightcone::real::cluster
