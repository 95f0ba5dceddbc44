#pragma once

#include "engine/describe/text.h"
#include "engine/real/cluster/client/client.h"

#include <boost/asio/io_context.hpp>

#include <memory>

namespace lightcone::real::cluster {

/// Returns the names of the cluster's members. The result refers to the Welcome, which must outlive
/// it.
describe::NodeNames namesOf(const Welcome&);

/// Connects to a cluster, running the io_context until a node has accepted the connection.
Result<std::unique_ptr<ClusterClient>> openCluster(boost::asio::io_context&, const ClientPlan&);

/// Submits a request and runs the io_context until the request has ended. If `only` is set, no
/// other node is asked.
OperationResult submitAndWait(boost::asio::io_context&, ClusterClient&,
                              const node::PayloadPtr& request, NodeId only = {});

} // namespace lightcone::real::cluster
