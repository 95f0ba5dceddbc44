#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::node_program {

/// The settings of a new cluster.
struct NewCluster
{
    std::string protocol = "raft";
    std::string name{}; ///< empty: the protocol's name
    std::string id{}; ///< of an existing cluster that gets new certificates; empty: random
    std::uint32_t nodes = 0; ///< 0: the protocol's default
    std::vector<std::pair<std::string, std::string>> parameters{};
    std::vector<std::string> hosts{}; ///< of the nodes, in order; the last one is used for the rest
    std::uint16_t basePort = 7100; ///< the first peer port; control ports are a hundred higher
    std::string directory{};
    bool tls = true;
    bool allowFaults = false;
};

/// Writes a folder for each node, client, observer and operator. Each is complete and can be copied
/// to another machine. The authority's folder should stay here. Never overwrites files. Returns a
/// description of the written folders, one per line.
Result<std::vector<std::string>> makeCluster(const NewCluster&);

} // namespace lightcone::node_program
