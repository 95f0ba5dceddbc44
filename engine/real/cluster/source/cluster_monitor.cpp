#include "engine/real/cluster/source/cluster_monitor.h"

#include "engine/describe/described.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/admin/admin.h"
#include "engine/real/cluster/admin/control_client.h"
#include "engine/real/cluster/admin/healing.h"
#include "engine/real/cluster/client/waiting_client.h"
#include "engine/scenario/parser/binding.h"

#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

namespace lightcone::real::cluster {

namespace {

/// Sends one request as a client, and returns the response or the error as text.
std::string askAsClient(const AdminClient& admin, const std::string& words)
{
    if (const auto& why = admin.fullestResponse().terms.whyNoRequests; !why.empty()) {
        return why;
    }
    ClientPlan plan;
    plan.addresses = admin.peerAddresses();
    plan.tls = admin.plan().tls;
    plan.token = admin.plan().hello.token;
    plan.cluster = admin.fullestResponse().welcome.cluster;
    plan.clusterId = admin.fullestResponse().welcome.belongs.clusterId;
    plan.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
    plan.adaptsTimeout = plan.adaptsDeadline = true;
    boost::asio::io_context io(1);
    const auto cluster = openCluster(io, plan);
    if (!cluster) {
        return cluster.error().message;
    }
    const auto names = namesOf((*cluster)->welcome());
    scenario::parser::SourceText source;
    source.text = words;
    const auto request = scenario::parser::requestOf(source, (*cluster)->protocol(), names);
    if (!request) {
        return request.error().message;
    }
    const auto answered = submitAndWait(io, **cluster, *request);
    if (answered.answer == node::Answer::Unknown) {
        return whyNotDone(answered) + ": the request may or may not be executed";
    }
    return names.name(answered.by) + ": " + describe::toText(answered.body->describe(), names);
}

AdminPlan adminPlanOf(const ConnectPlan& plan, const TlsPtr& tls)
{
    AdminPlan made{plan.addresses, tls, explorersHello(plan.software, plan.cluster, plan.token)};
    made.hello.belongs.clusterId = plan.clusterId;
    for (const auto& text : plan.peers) {
        if (const auto address = parseAddress(text)) {
            made.peers.push_back(*address);
        }
    }
    return made;
}

class ThreadedMonitor final : public ClusterMonitor
{
public:
    explicit ThreadedMonitor(const ConnectPlan& plan)
        : m_tls(plan.caCertificate.empty()
                    ? TlsPtr()
                    : openTls({plan.caCertificate, plan.certificate, plan.key, plan.passphrase}))
        , m_plan(adminPlanOf(plan, m_tls ? *m_tls : nullptr))
        , m_admin(m_plan)
        , m_thread([this] { work(); })
    {
    }
    ThreadedMonitor(const ThreadedMonitor&) = delete;
    ThreadedMonitor& operator=(const ThreadedMonitor&) = delete;
    ~ThreadedMonitor() override;

    [[nodiscard]] Report report() const override;
    void request(std::string words) override;
    [[nodiscard]] std::uint64_t round() const override { return m_round; }
    void pollNow() override;
    Result<void> endFaults(const std::vector<std::string>& lines) override;

private:
    void work();
    void publish(ClusterHealth);

    const Result<TlsPtr> m_tls;
    const AdminPlan m_plan;
    AdminClient m_admin;
    std::atomic<std::uint64_t> m_round{0};
    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    Report m_report;
    std::string m_request;
    bool m_hurries = false;
    bool m_stopping = false;
    std::thread m_thread;
};

ThreadedMonitor::~ThreadedMonitor()
{
    {
        const std::lock_guard guard(m_mutex);
        m_stopping = true;
    }
    m_wake.notify_one();
    m_admin.interrupt();
    m_thread.join();
}

ClusterMonitor::Report ThreadedMonitor::report() const
{
    const std::lock_guard guard(m_mutex);
    return m_report;
}

void ThreadedMonitor::request(std::string words)
{
    const std::lock_guard guard(m_mutex);
    if (!std::exchange(m_report.isRequestPending, true)) {
        m_request = std::move(words);
        m_wake.notify_one();
    }
}

void ThreadedMonitor::pollNow()
{
    const std::lock_guard guard(m_mutex);
    m_hurries = true;
    m_wake.notify_one();
}

Result<void> ThreadedMonitor::endFaults(const std::vector<std::string>& lines)
{
    AdminClient admin(m_plan);
    const auto health = admin.health();
    auto done = health ? cluster::endFaults(admin, *health, lines) : health.error();
    pollNow();
    return done;
}

void ThreadedMonitor::publish(ClusterHealth health)
{
    const std::lock_guard guard(m_mutex);
    m_report.controlAddresses.clear();
    for (const auto& member : health.members) {
        m_report.controlAddresses.push_back(m_admin.controlAddressOf(member.name));
    }
    health.cluster = health.cluster.empty() ? m_plan.hello.cluster : health.cluster;
    m_report.health = std::move(health);
    m_report.whyNoFaults = m_admin.fullestResponse().terms.whyNoFaults;
    m_round = ++m_report.round;
}

void ThreadedMonitor::work()
{
    // Use a short timeout for the first poll, so that a silent member does not delay the first
    // view.
    m_admin.setTimeout(m_plan.timeout / 2);
    while (true) {
        const auto next = std::chrono::steady_clock::now() + std::chrono::seconds(1);
        publish(m_tls ? m_admin.healthOrLastKnown()
                      : ClusterHealth{.problems = {m_tls.error().text()}});
        // If no node has responded yet, the network may be too slow even for the greeting, so wait
        // longer.
        m_admin.setTimeout(m_plan.timeout
                           * (m_admin.fullestResponse().welcome.members.empty() ? 4 : 1));
        std::unique_lock lock(m_mutex);
        m_wake.wait_until(lock, next,
                          [this] { return m_stopping || m_report.isRequestPending || m_hurries; });
        m_hurries = false;
        if (m_stopping) {
            return;
        }
        if (m_report.isRequestPending) {
            const auto words = m_request;
            lock.unlock();
            auto answer = askAsClient(m_admin, words);
            lock.lock();
            m_report.answer = std::move(answer);
            m_report.isRequestPending = false;
        }
    }
}

} // namespace

std::unique_ptr<ClusterMonitor> monitorCluster(const ConnectPlan& plan)
{
    return std::make_unique<ThreadedMonitor>(plan);
}

} // namespace lightcone::real::cluster
