#pragma once

#include "app/node/init.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/wire/messages.h"

#include <string>
#include <vector>

/// Which member of a new cluster runs on which machine, and how it gets there.
namespace lightcone::node_program {

struct Machine
{
    std::string host{};
    bool isLoopback = false;
    std::vector<real::cluster::MemberAddress> members{};
};

/// A text as one word of a shell.
std::string shellQuoted(const std::string&);

/// Whether the hosts name more than one machine.
bool hasSeveralMachines(const std::vector<std::string>& hosts);

/// Whether a host is beyond loopback.
bool hasRemoteHost(const std::vector<std::string>& hosts);

/// Gives each member its host and ports. The members beyond the hosts go to the last host; with
/// `spread` they go round the hosts, beginning at the last.
std::vector<Machine> assignMachines(const InitOptions&, const node::Setup&, bool spread);

/// What is unwise about these places, one sentence each.
std::vector<std::string> placementWarnings(const node::Setup&, const std::vector<Machine>&);

/// Lines for a shell that copy and start the nodes. Comments name the ports to open.
std::vector<std::string> startCommands(const InitOptions&, const std::vector<Machine>&);

} // namespace lightcone::node_program
