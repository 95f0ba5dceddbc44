#include "engine/real/cluster/source/connect.h"

#include "engine/describe/described.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/admin/cluster_folders.h"
#include "engine/real/cluster/admin/control_client.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/source/live_plan.h"
#include "engine/real/cluster/source/live_source.h"
#include "engine/scenario/parser/suggestion.h"
#include "engine/session/native/memory_limit.h"
#include "engine/trace/origins.h"

#include <boost/asio/io_context.hpp>

#include <algorithm>
#include <deque>
#include <thread>
#include <utility>

namespace lightcone::real::cluster {

namespace {

using std::chrono::milliseconds;

/// What one node reports about its cluster.
struct ProbeResult
{
    Welcome welcome;
    Terms terms;
    Duration distance{};
};

/// Connects to one address to find out which cluster it belongs to.
class ClusterProbe final : public NodeObserver
{
public:
    ClusterProbe(std::string address, std::optional<ProbeResult>& found)
        : m_address(std::move(address))
        , m_found(&found)
    {
    }

    Result<ExplorerMessage> onOpened(const Welcome& welcome) override
    {
        m_welcome = welcome;
        return ExplorerMessage(Inspect{1, Topic::Configuration});
    }

    Result<void> onNodeMessage(NodeMessage& word) override
    {
        if (auto* terms = std::get_if<Terms>(&word); terms != nullptr && !*m_found) {
            m_found->emplace(ProbeResult{m_welcome, std::move(*terms), explorer->roundTrip()});
        }
        return {};
    }

    void onClosed(const std::string& why) override { m_why = why; }
    void onFailed(const std::string& why, bool absent, bool /*rejected*/) override
    {
        m_why = why;
        m_unwanted = !absent;
    }

    /// Returns true if the node has responded but cannot be used, so that waiting will not help.
    [[nodiscard]] bool unwanted() const { return m_unwanted; }

    [[nodiscard]] std::string why() const
    {
        return m_address + ": " + (m_why.empty() ? "no response" : m_why);
    }

    const ControlClient* explorer = nullptr;

private:
    std::string m_address;
    std::string m_why;
    bool m_unwanted = false;
    Welcome m_welcome;
    std::optional<ProbeResult>* m_found;
};

Result<ProbeResult> findCluster(const ConnectPlan& plan, const TlsPtr& tls,
                                const Progress& progress)
{
    boost::asio::io_context io(1);
    std::optional<ProbeResult> found;
    std::deque<ClusterProbe> probes;
    std::deque<ControlClient> explorers;
    for (const auto& text : plan.addresses) {
        auto address = parseAddress(text);
        if (!address) {
            return address.error();
        }
        auto& probe = probes.emplace_back(text, found);
        ControlClient::Plan explorer;
        explorer.address = std::move(*address);
        explorer.tls = tls;
        explorer.hello = explorersHello(plan.software, plan.cluster, plan.token);
        explorer.hello.belongs.clusterId = plan.clusterId;
        probe.explorer = &explorers.emplace_back(io.get_executor(), std::move(explorer), probe);
        explorers.back().start();
    }
    if (probes.empty()) {
        return fail("expected the address of at least one control port");
    }
    constexpr Duration slice = milliseconds(20);
    const auto hopeless = [&] { return std::ranges::all_of(probes, &ClusterProbe::unwanted); };
    for (Duration waited{}; !found && !hopeless() && waited < plan.timeout; waited += slice) {
        if (progress.cancelled()) {
            return fail("cancelled");
        }
        progress.report(static_cast<double>(waited.count())
                        / static_cast<double>(plan.timeout.count()));
        io.run_for(slice);
    }
    for (auto& each : explorers) {
        each.stop();
    }
    io.run_for(milliseconds(50)); // give the connections time to send their last frames
    if (found) {
        return std::move(*found);
    }
    std::string why = "no node could be reached";
    for (const auto& probe : probes) {
        why += "; " + probe.why();
    }
    return fail(why);
}

/// Waits for the monitor's first status. The status gives the members' addresses, and shows whether
/// subscribing would harm the nodes.
Result<void> awaitStatus(const ClusterMonitor& monitor, Duration timeout, const Progress& progress)
{
    for (const auto end = steadyNow() + timeout; !progress.cancelled();) {
        const auto health = monitor.report().health;
        if (health && !health->members.empty()) {
            return {};
        }
        if (health && steadyNow() >= end) {
            return fail(health->problems.back());
        }
        std::this_thread::sleep_for(milliseconds(5));
    }
    return fail("cancelled");
}

/// Builds the plan from what a node reports about itself.
Result<scenario::parser::PlanPtr> planOfNode(const ProbeResult& probed)
{
    const auto& welcome = probed.welcome;
    const auto* protocol = node::findProtocol(welcome.protocol);
    if (protocol == nullptr) {
        return fail("the nodes run '" + welcome.protocol + "', which this build does not know");
    }
    if (welcome.shapes != watchedShapes(protocol->card())) {
        return Error{.message = "the nodes run an incompatible build of " + welcome.protocol + " ("
                         + welcome.software + "), which this build cannot replay",
                     .code = Error::Code::IncompatibleBuild};
    }
    const auto parameters = decodeTermsParameters(*protocol, probed.terms.parameters);
    return parameters ? livePlan(*protocol, *parameters) : parameters.error();
}

/// Returns a scenario with only the `cluster` line for these parameters. Default values are
/// omitted.
scenario::parser::Scenario scenarioOf(const node::Card& card, const describe::Value& parameters)
{
    scenario::parser::Scenario scenario;
    scenario.cluster.protocol = card.id;
    for (const auto& [name, text] : node::changedParameters(card, parameters)) {
        scenario.cluster.settings.push_back({name, text});
    }
    return scenario;
}

} // namespace

Result<scenario::parser::PlanPtr> livePlan(const node::Protocol& protocol,
                                           const describe::Value& parameters)
{
    const auto plan = preparePlan(scenarioOf(protocol.card(), parameters));
    if (!plan) {
        return plan.error();
    }
    auto live = std::make_shared<scenario::parser::Plan>(**plan);
    live->about.origin = trace::realNodesOrigin;
    live->about.scenario.clear();
    live->about.clients.clear();
    return scenario::parser::PlanPtr(std::move(live));
}

Result<ConnectPlan> readConnectPlan(const std::string& path)
{
    auto file = readClusterFile(path);
    if (!file) {
        return file.error();
    }
    ConnectPlan plan;
    for (const auto& member : file->members) {
        plan.addresses.push_back(member.control);
        plan.peers.push_back(member.peer);
    }
    plan.cluster = file->cluster;
    plan.clusterId = file->clusterId;
    plan.caCertificate = file->tls.authority;
    plan.certificate = file->tls.certificate;
    plan.key = file->tls.key;
    plan.token = file->token;
    return plan;
}

std::string addressError(std::string_view address)
{
    const auto read = parseAddress(address);
    return read ? std::string() : read.error().message;
}

Result<std::unique_ptr<session::Session>> connect(const ConnectPlan& plan, const Progress& progress)
{
    WatchedCluster cluster{.connectPlan = plan};
    if (!plan.caCertificate.empty()) {
        auto tls = openTls({plan.caCertificate, plan.certificate, plan.key, plan.passphrase});
        if (!tls) {
            return tls.error();
        }
        cluster.tls = std::move(*tls);
    }
    const auto found = findCluster(plan, cluster.tls, progress);
    if (!found) {
        return found.error();
    }
    auto made = planOfNode(*found);
    if (!made) {
        return made.error();
    }
    cluster.plan = std::move(*made);
    cluster.name = found->welcome.cluster;
    cluster.members = found->welcome.members;
    for (const auto& member : cluster.plan->setup->members) {
        if (std::ranges::find(cluster.members, member.id, &MemberAddress::id)
            == cluster.members.end()) {
            return fail("the responding node does not know where " + member.name + " is");
        }
    }
    cluster.distance = found->distance;
    auto same = plan;
    same.cluster = cluster.name;
    same.clusterId = found->welcome.belongs.clusterId;
    cluster.monitor = monitorCluster(same);
    if (const auto known = awaitStatus(*cluster.monitor, plan.timeout, progress); !known) {
        return known.error();
    }
    if (const auto left = session::memoryLeft()) {
        // Each byte of state takes about this much memory, including disks, keyframes and the
        // recorder.
        constexpr std::uint64_t memoryPerStateByte = 8;
        cluster.connectPlan.maxStateBytes =
            std::min(plan.maxStateBytes, *left / memoryPerStateByte);
    }
    return liveSession(std::move(cluster));
}

bool needsPassphrase(const ConnectPlan& plan)
{
    return !plan.key.empty() && isKeyLocked(plan.key, plan.passphrase);
}

} // namespace lightcone::real::cluster
