#pragma once

#include "app/cli/arguments.h"
#include "engine/core/error.h"
#include "engine/describe/text.h"
#include "engine/real/cluster/admin/admin.h"
#include "engine/real/cluster/client/client.h"
#include "engine/real/cluster/client/waiting_client.h"

#include <boost/asio/io_context.hpp>

#include <memory>
#include <string>

/// Shared functions of the verbs for real nodes.
namespace lightcone::cli {

void addClusterOptions(Options&);

/// Whether the argument names a cluster file, and no addresses.
bool isClusterFile(const std::string& where);

/// The token in the file of --token-file; nothing without that option.
std::optional<std::string> tokenOf(const Options&);

/// The cluster's addresses: HOST:PORT[,HOST:PORT…], or a cluster file from `lightcone-node init`.
real::cluster::ClientPlan clientPlanOf(const Options&, const std::string& where);

/// The same cluster's control ports. Here, addresses in `where` are control ports.
real::cluster::AdminPlan adminPlanOf(const Options&, const std::string& where,
                                     const real::cluster::ClientPlan&);

/// The files that are read to reach the cluster: its own, the certificates, the key and the token.
Arguments filesOfCluster(const Options&, const std::string& where);

/// The request of the cluster's protocol with these words.
Result<node::PayloadPtr> requestFor(const real::cluster::ClusterClient&, const std::string& words);

/// Sends a request such as "get x" and waits. Fails unless it is executed.
Result<real::cluster::OperationResult>
execute(boost::asio::io_context&, real::cluster::ClusterClient&, const std::string& words);

Result<node::PayloadPtr> putRequest(const node::Protocol&, const std::string& key,
                                    const std::string& value);

} // namespace lightcone::cli
