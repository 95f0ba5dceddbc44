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

/// Shared functions of the subcommands for real nodes.
namespace lightcone::cli {

void addClusterOptions(Options&);

/// Returns true if the argument names a cluster file, and not addresses.
bool isClusterFile(const std::string& where);

/// Reads the token from the file of --token-file. Returns nullopt without that option.
std::optional<std::string> tokenOf(const Options&);

/// Returns the plan for a client. `where` is HOST:PORT[,HOST:PORT…], or a cluster file from
/// `lightcone-node init`.
real::cluster::ClientPlan clientPlanOf(const Options&, const std::string& where);

/// Returns the plan for the same cluster's control ports. Here, addresses in `where` are control
/// ports.
real::cluster::AdminPlan adminPlanOf(const std::string& where, const real::cluster::ClientPlan&);

/// Returns the files that are read to reach the cluster: the cluster file, the certificates, the
/// key and the token.
Arguments filesOfCluster(const Options&, const std::string& where);

/// Parses the words as a request of the cluster's protocol.
Result<node::PayloadPtr> requestFor(const real::cluster::ClusterClient&, const std::string& words);

/// Sends a request such as "get x" and waits for the response. Fails unless the request is
/// executed.
Result<real::cluster::OperationResult>
execute(boost::asio::io_context&, real::cluster::ClusterClient&, const std::string& words);

Result<node::PayloadPtr> putRequest(const node::Protocol&, const std::string& key,
                                    const std::string& value);

} // namespace lightcone::cli
