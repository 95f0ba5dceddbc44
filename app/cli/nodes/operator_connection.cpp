#include "app/cli/nodes/operator_connection.h"

#include "engine/real/cluster/clocks.h"

#include <thread>
#include <utility>

namespace lightcone::cli {

namespace {

real::cluster::ClientPlan operatorsPlan(const Options& given, const std::string& where)
{
    auto client = clientPlanOf(given, where);
    if (client.tls && client.tls->role == real::cluster::Role::Client) {
        refuse("expected the certificate of an operator or an observer, found a client's");
    }
    return client;
}

} // namespace

void addOperatorOptions(Options& given)
{
    addClusterOptions(given);
    given.addPositionalList("words");
}

OperatorConnection::OperatorConnection(const Options& given, const std::string& where)
    : m_client(operatorsPlan(given, where))
    , m_admin(adminPlanOf(where, m_client))
{
    const auto end = real::cluster::steadyNow() + m_client.settings.patience;
    for (auto reached = refresh(); !reached; reached = refresh()) {
        if (real::cluster::steadyNow() >= end) {
            refuse(reached.error());
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
}

Result<void> OperatorConnection::refresh()
{
    auto health = m_admin.health();
    if (!health) {
        return health.error();
    }
    m_health = std::move(*health);
    return {};
}

Result<std::unique_ptr<real::cluster::ClusterClient>> OperatorConnection::client()
{
    m_client.addresses = m_admin.peerAddresses();
    return openCluster(m_context, m_client);
}

Result<real::cluster::OperationResult> OperatorConnection::request(const std::string& words)
{
    const auto cluster = client();
    return cluster ? execute(m_context, **cluster, words) : cluster.error();
}

} // namespace lightcone::cli
