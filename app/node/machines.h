#pragma once

#include "app/node/init.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/wire/messages.h"

#include <string>
#include <vector>

/// A machine of a new cluster, and the members that run on it.
namespace lightcone::node_program {

struct Machine
{
    std::string host{};
    bool isLoopback = false;
    std::vector<real::cluster::MemberAddress> members{};
};

/// Quotes a text as a single shell word.
std::string shellQuoted(const std::string&);

/// Returns true if the hosts name more than one machine.
bool hasSeveralMachines(const std::vector<std::string>& hosts);

/// Returns true if any host is not a loopback address.
bool hasRemoteHost(const std::vector<std::string>& hosts);

/// Assigns each member its host and ports. If there are more members than hosts, the remaining
/// members go to the last host. With `spread`, they go round-robin instead, beginning at the last
/// host.
std::vector<Machine> assignMachines(const InitOptions&, const node::Setup&, bool spread);

/// Returns a sentence for each risk of this placement.
std::vector<std::string> placementWarnings(const node::Setup&, const std::vector<Machine>&);

/// Returns the shell lines that copy and start the nodes. Comments in them name the ports to open.
std::vector<std::string> startCommands(const InitOptions&, const std::vector<Machine>&);

} // namespace lightcone::node_program
