#pragma once

#include "engine/describe/text.h"
#include "engine/real/cluster/client/client.h"

#include <boost/asio/io_context.hpp>

#include <memory>

namespace lightcone::real::cluster {

/// The cluster's names of its members. Refers to the Welcome.
describe::NodeNames namesOf(const Welcome&);

/// Runs the context until a node has accepted the connection.
Result<std::unique_ptr<ClusterClient>> openCluster(boost::asio::io_context&, const ClientPlan&);

/// Runs the context until the request has ended. `only`: ask this node and no other.
OperationResult submitAndWait(boost::asio::io_context&, ClusterClient&,
                              const node::PayloadPtr& request, NodeId only = {});

} // namespace lightcone::real::cluster
