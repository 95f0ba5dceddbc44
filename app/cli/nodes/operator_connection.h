#pragma once

#include "app/cli/nodes/cluster.h"

#include <memory>
#include <string>

namespace lightcone::cli {

void addOperatorOptions(Options&);

/// A connection to a cluster for the operators' subcommands: its control ports, and a client.
class OperatorConnection
{
public:
    /// Retries until a member responds, or until --timeout expires.
    OperatorConnection(const Options&, const std::string& where);

    [[nodiscard]] real::cluster::AdminClient& admin() { return m_admin; }
    [[nodiscard]] boost::asio::io_context& context() { return m_context; }

    /// Returns the health as of the last successful refresh().
    [[nodiscard]] const real::cluster::ClusterHealth& health() const { return m_health; }
    Result<void> refresh();

    /// Returns a new client that knows the current members.
    Result<std::unique_ptr<real::cluster::ClusterClient>> client();

    /// Sends a request with a new client. Fails unless the request is executed.
    Result<real::cluster::OperationResult> request(const std::string& words);

private:
    real::cluster::ClientPlan m_client;
    real::cluster::AdminClient m_admin;
    real::cluster::ClusterHealth m_health;
    boost::asio::io_context m_context{1};
};

} // namespace lightcone::cli
