#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/host/status.h"
#include "engine/real/cluster/storage/filesystem.h"

#include <cstdint>
#include <string>

/// The parts of a node's status that come from its protocol and its disk.
namespace lightcone::real::cluster {

/// Returns the number in a state field, or -1 if the field has none.
std::int64_t numberIn(const describe::Value&);

/// Fills in the status from the facets of the protocol's state.
void addProtocolStatus(const node::Card&, const node::Setup&, const node::Node&, NodeStatus&);

void addRoundTripStatus(const node::Card&, const node::Setup&, NodeId self,
                        const std::string& farthest, Duration roundTrip, NodeStatus&);

class Host;
void addHostStatus(const Host&, NodeStatus&);

void addDiskStatus(Filesystem&, const std::string& directory, NodeStatus&);

} // namespace lightcone::real::cluster
