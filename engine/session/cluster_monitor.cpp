#include "engine/session/cluster_monitor.h"

#include "engine/describe/described.h"
#include "engine/live/admin.h"
#include "engine/live/explorer.h"
#include "engine/live/waiting_client.h"
#include "engine/node/catalog.h"
#include "engine/scenario/binding.h"

#include <utility>

namespace lightcone::session {

namespace {

/// Sends one request as a client, and returns the answer or the error as a text.
std::string askAsClient(const live::Admin& admin, const std::string& words)
{
    if (const auto& why = admin.known().terms.whyNoRequests; !why.empty()) {
        return why;
    }
    live::ClientPlan plan;
    plan.addresses = admin.peerAddresses();
    plan.tls = admin.plan().tls;
    plan.cluster = admin.known().welcome.cluster;
    plan.clusterId = admin.known().welcome.belongs.clusterId;
    plan.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
    boost::asio::io_context io(1);
    const auto cluster = live::openCluster(io, plan);
    if (!cluster) {
        return cluster.error().message;
    }
    const auto names = live::namesOf((*cluster)->welcome());
    scenario::SourceText source;
    source.text = words;
    const auto request = scenario::requestOf(source, (*cluster)->protocol(), names);
    if (!request) {
        return request.error().message;
    }
    const auto answered = live::askAndWait(io, **cluster, *request);
    if (answered.answer == node::Answer::Unknown) {
        return "no node answered in time: the request may or may not be executed";
    }
    return names.name(answered.by) + ": " + describe::toText(answered.body->describe(), names);
}

} // namespace

ClusterMonitor::ClusterMonitor(const ConnectPlan& plan)
    : m_thread([this, plan] { work(plan); })
{
}

ClusterMonitor::~ClusterMonitor()
{
    {
        const std::lock_guard guard(m_mutex);
        m_stopping = true;
    }
    m_wake.notify_one();
    m_thread.join();
}

ClusterMonitor::Report ClusterMonitor::report() const
{
    const std::lock_guard guard(m_mutex);
    return m_report;
}

void ClusterMonitor::request(std::string words)
{
    const std::lock_guard guard(m_mutex);
    if (!std::exchange(m_report.asking, true)) {
        m_request = std::move(words);
        m_wake.notify_one();
    }
}

void ClusterMonitor::work(const ConnectPlan& plan)
{
    const auto tls = plan.authority.empty()
        ? live::TlsPtr()
        : live::openTls({plan.authority, plan.certificate, plan.key, plan.passphrase});
    auto hello = live::explorersHello(plan.software, plan.cluster, plan.token);
    hello.belongs.clusterId = plan.clusterId;
    live::Admin admin({plan.addresses, tls ? *tls : nullptr, hello});
    while (true) {
        auto health = tls ? admin.health() : tls.error();
        std::unique_lock lock(m_mutex);
        m_report.health = health ? std::move(*health)
                                 : ClusterHealth{plan.cluster, {}, {}, {}, {health.error().text()}};
        m_wake.wait_for(lock, std::chrono::seconds(1),
                        [this] { return m_stopping || m_report.asking; });
        if (m_stopping) {
            return;
        }
        if (m_report.asking) {
            const auto words = m_request;
            lock.unlock();
            auto answer = askAsClient(admin, words);
            lock.lock();
            m_report.answer = std::move(answer);
            m_report.asking = false;
        }
    }
}

} // namespace lightcone::session
