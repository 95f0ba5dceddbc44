#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::node_program {

/// The settings of a new cluster.
struct InitOptions
{
    std::string protocol = "raft";
    std::string name{}; ///< empty: the protocol's name
    std::string id{}; ///< of an existing cluster that gets new certificates; empty: random
    std::uint32_t nodes = 0; ///< 0: one for each of several hosts, or the protocol's default
    std::vector<std::pair<std::string, std::string>> parameters{};
    std::vector<std::string> hosts{}; ///< the nodes' hosts, in order
    /// Peer ports start at basePort + 1; control ports are 100 higher.
    std::uint16_t basePort = 7100;
    std::string directory{};
    bool tls = true;
    bool allowFaults = false;
    bool samePorts = false; ///< true if each machine numbers its ports from basePort
    /// The round-trip time for which the timeouts are chosen; nullopt: depends on the hosts.
    std::optional<Duration> roundTrip{};
    bool asService = false; ///< true if the commands install systemd services
    std::string program = "lightcone-node"; ///< this program, as it was called
};

/// What the user needs to know about a new cluster.
struct InitReport
{
    std::vector<std::string> summary{}; ///< a line for each folder, and for the timeouts
    std::vector<std::string> warnings{};
    std::vector<std::string> commands{}; ///< lines for a shell
};

/// Writes a folder for each node, client, observer and operator. Each folder is complete and can be
/// copied to another machine. The certificate authority's folder should stay on this machine. Never
/// overwrites files.
InitReport makeCluster(const InitOptions&);

} // namespace lightcone::node_program
