#include "engine/real/cluster/host/daemon.h"

#include "engine/core/check.h"
#include "engine/describe/codec.h"
#include "engine/describe/described.h"
#include "engine/describe/json.h"
#include "engine/describe/text.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/alarms/card_alarms.h"
#include "engine/real/cluster/host/alarms/needs.h"
#include "engine/real/cluster/host/fixed/members.h"
#include "engine/real/cluster/host/fixed/parameters.h"
#include "engine/real/cluster/host/metrics_port.h"
#include "engine/real/cluster/host/rejoin_coordinator.h"
#include "engine/real/cluster/host/replica_check.h"
#include "engine/real/cluster/host/roster.h"
#include "engine/real/cluster/host/status_sources.h"
#include "engine/real/cluster/random_seed.h"
#include "engine/real/cluster/round_trip.h"
#include "engine/real/cluster/transport/gatekeepers.h"
#include "engine/trace/coverage.h"
#include "engine/trace/silence.h"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/json.hpp>

#include <algorithm>
#include <deque>
#include <utility>

namespace lightcone::real::cluster {

namespace {

// How often explorers get new entries. Their window draws at most 60 frames a second.
constexpr auto betweenFlushes = std::chrono::milliseconds(5);

constexpr auto betweenReports = std::chrono::milliseconds(250);
constexpr std::size_t reportsInStall = std::chrono::seconds(stallSeconds) / betweenReports;

} // namespace

/// The state shared with pending callbacks, which may outlive the Daemon.
class Daemon::Impl final : public ObservedNode, public std::enable_shared_from_this<Impl>
{
public:
    Impl(boost::asio::any_io_executor executor, DaemonPlan plan, Log log)
        : m_executor(std::move(executor))
        , m_plan(std::move(plan))
        , m_log(std::move(log))
        , m_replicas(*m_plan.protocol, m_log)
        , m_alarms(m_plan.protocol->card(), *m_plan.setup, m_plan.self)
        , m_flushing(m_executor)
        , m_reporting(m_executor)
        , m_control(*this)
        , m_controlGatekeeper(m_control, m_log)
    {
    }

    Result<void> open()
    {
        auto& files = filesystem();
        auto storage =
            Storage::open(m_plan.directory, *m_plan.protocol,
                          {m_plan.cluster, m_plan.self, clusterIds()}, m_plan.storage, files);
        if (!storage) {
            return storage.error();
        }
        if ((*storage)->notice()) {
            m_log(LogLevel::Warning, "storage repaired", {{"what", *(*storage)->notice()}});
        }
        (*storage)->onDiscarded = [log = m_log](std::size_t count, const auto& file) {
            log(file ? LogLevel::Warning : LogLevel::Error, "discarding writes from the log",
                {{"count", std::to_string(count)},
                 {"copy", file ? *file : "none: " + file.error().text()}});
        };
        auto roster = loadRoster(files, m_plan.directory);
        if (!roster) {
            return roster.error();
        }
        m_stored = std::move(*roster);
        m_incarnation = (*storage)->incarnation();
        m_belongs.clusterId = m_plan.clusterId;
        m_belongs.folder = (*storage)->folder().folder;
        m_belongs.replaced = (*storage)->folder().replaced;
        m_belongs.boot = randomSeed();
        m_belongs.durable = (*storage)->durable();
        m_belongs.exchanged = messageShapes(m_plan.protocol->card());
        auto rejoin = RejoinCoordinator::open(files, **storage, *m_plan.setup, m_plan.self,
                                              m_belongs.boot, m_log);
        if (!rejoin) {
            return rejoin.error();
        }
        m_rejoinCoordinator = std::move(*rejoin);
        auto fits = checkMembers(files, m_plan.directory, *m_plan.protocol, m_plan.setup,
                                 m_plan.self, m_rejoinCoordinator->guard().peers());
        fits = fits ? checkParameters(files, m_plan.directory, *m_plan.protocol, *m_plan.setup,
                                      (*storage)->disk())
                    : fits;
        if (!fits) {
            return fits;
        }
        m_outlet = std::make_unique<DeferredSender>();
        HostPlan host{m_plan.protocol, m_plan.setup, m_plan.self, randomSeed(),
                      m_plan.inputLogLimits};
        host.rescue = rescueUnlessBugInjected(*m_plan.protocol, *m_plan.setup);
        host.minStandstill = m_plan.minStandstill;
        m_host = std::make_shared<Host>(m_executor, std::move(host), std::move(*storage), *m_outlet,
                                        m_log);
        m_host->onStep = [this](const node::Node& node) { m_replicas.afterStep(node); };
        makePeerGatekeeper();
        auto listening = listen();
        if (listening && !m_plan.tls) {
            publishToken(filesystem(), m_plan.directory, *m_peerListener, m_controlListener.get(),
                         m_log);
        }
        return listening;
    }

    void makePeerGatekeeper()
    {
        m_peerGatekeeper = std::make_unique<PeerGatekeeper>(m_host, m_log, [this](NodeId peer) {
            if (m_peers) {
                m_peers->connectNow(peer);
            }
        });
        m_peerGatekeeper->checkPeerData = [this](const MemberAddress& peer, const Hello& hello) {
            return m_rejoinCoordinator->checkPeerData(peer.name, hello);
        };
        m_peerGatekeeper->isAtItsAddress = [this](const Hello& hello) {
            return m_peers->bootOf(hello.from) == hello.belongs.boot;
        };
        m_peerGatekeeper->onPeerVerified = [this](const MemberAddress&, const Hello& hello) {
            m_rejoinCoordinator->onPeerConnected(hello);
            m_replicas.onPeerConnected(hello.from, m_host->node());
        };
        m_peerGatekeeper->peerStatus = [this] { return m_rejoinCoordinator->peerStatus(); };
        m_peerGatekeeper->onDataReport = [this](NodeId peer, BytesView dataReport) {
            const auto rest = m_rejoinCoordinator->handleDataReport(peer, dataReport);
            return rest ? m_replicas.compareDigests(*m_plan.setup->member(peer), *rest)
                        : rest.error();
        };
        m_peerGatekeeper->onReport = [this](NodeId peer, const PeerReport& report) {
            m_rejoinCoordinator->setPeerDurable(peer, report.durable);
            const bool isRemoved = std::ranges::contains(m_stored.removed, peer);
            m_host->setPeerReport(peer, isRemoved ? PeerReport{} : report);
        };
        m_peerGatekeeper->onRoster = [this](const Roster& heard) { adoptRoster(heard); };
    }

    void begin(std::vector<MemberAddress> members)
    {
        check(!m_peers, "a node begins once");
        m_membership = {m_plan.setup, std::move(members), {}};
        const auto identity = ownIdentity();
        // Ignore errors: only `recover` reads these addresses, if its configuration lacks them.
        static_cast<void>(saveMembers(
            filesystem(), m_plan.directory,
            fixedMembersOf(*m_plan.protocol, m_plan.setup, m_plan.self, m_membership.members)));

        PeerConnections::Plan plan;
        plan.hello.purpose = Purpose::Peer;
        plan.hello.software = identity.software;
        plan.hello.cluster = identity.cluster;
        plan.hello.protocol = identity.protocol;
        plan.hello.from = m_plan.self;
        plan.hello.incarnation = m_incarnation;
        plan.hello.belongs = m_belongs;
        plan.hello.ancestry = m_rejoinCoordinator->guard().newestBoots();
        plan.knownDisks = [this] { return m_rejoinCoordinator->knownDisks(); };
        plan.report = [this] { return m_host->report(); };
        plan.origin = [this] { return m_rejoinCoordinator->origin(); };
        plan.dataReport = [this] { return m_rejoinCoordinator->dataReport(m_replicas.digests()); };
        plan.onExcluded = [this](const MemberAddress& peer, Rejection code,
                                 const std::string& why) {
            const auto since = code == Rejection::Data
                ? m_rejoinCoordinator->progressWithoutPeer(peer.id)
                : std::string();
            exclude(code, peer.name + " does not accept this node: " + why + since);
        };
        plan.members = identity.members;
        plan.tls = m_plan.tls;
        plan.transport = m_plan.transport;
        plan.redial = m_plan.redial;
        plan.seed = randomSeed();
        m_peers = std::make_unique<PeerConnections>(
            m_executor, std::move(plan),
            [this](NodeId peer, bool up, const std::string& why) {
                if (up) {
                    m_rejoinCoordinator->acceptedBy(peer);
                }
                m_returns.insert_or_assign(peer,
                                           m_returns.contains(peer) ? steadyNow() : Instant{});
                m_host->onContactChanged(peer, up, why);
                m_peerGatekeeper->onPeerReached(peer);
            },
            m_log);
        m_outlet->peers = m_peers.get();
        m_host->onResumed = [this] { m_peerGatekeeper->wake(); };
        m_host->onAlarm = [this] { m_peers->reportToAll(); };
        m_controlGatekeeper.onExplorer = [this] { flushSoon(); };
        m_peers->start();
        adoptRoster(Roster(m_stored));
        m_rejoinCoordinator->onReportChanged = [this] { m_peers->announce(); };
        m_rejoinCoordinator->onLineage = [this] {
            boost::asio::post(m_executor, [weak = weak_from_this()] {
                if (const auto self = weak.lock()) {
                    self->m_peerGatekeeper->closeAll("it has joined the cluster: connect again");
                }
            });
        };
        m_rejoinCoordinator->begin(*m_host, m_membership);
        acceptConnections();
        flushSoon();
        reportRegularly();
    }

    void stop(const std::string& why)
    {
        if (std::exchange(m_stopped, true)) {
            return;
        }
        m_host->stop(why);
        m_peerListener.reset();
        m_controlListener.reset();
        m_control.close(why);
        m_peerGatekeeper->closeAll(why);
        if (m_peers) {
            m_peers->stop(why);
        }
        m_flushing.cancel();
        m_reporting.cancel();
        m_metrics.reset();
        for (const auto peer : m_rejoinCoordinator->guard().peers()) {
            m_rejoinCoordinator->setPeerDurable(peer, 0); // flushes the peer's unsaved count
        }
    }

    std::function<void(const Error&)> onExcluded;

    // ObservedNode
    [[nodiscard]] const InputLog& inputLog() const override { return m_host->inputLog(); }
    HybridTime tick() override { return m_host->tick(); }
    [[nodiscard]] std::int64_t wallTime() const override { return wallNow(); }
    [[nodiscard]] Bytes parameters() const override
    {
        Bytes bytes;
        describe::encode(m_plan.setup->parameters, bytes);
        return bytes;
    }
    [[nodiscard]] std::string configuration() const override;
    [[nodiscard]] bool allowsFaults() const override { return m_plan.allowFaults; }
    Result<void> injectFault(const Fault& fault, const std::string& by,
                             const std::string& line) override
    {
        return m_host->injectFault(fault, by, line);
    }
    Result<void> submit(RequestId request, BytesView body, OnResponse done,
                        const RequestTimes& times) override
    {
        return m_host->submitOrQueue(request, body, std::move(done), times);
    }
    [[nodiscard]] Interruption interruption() const override { return m_host->lastInterruption(); }
    Result<void> changeRoster(const Roster&) override;

    [[nodiscard]] NodeStatus status() const;
    [[nodiscard]] Host& host() { return *m_host; }
    [[nodiscard]] const Listener& peerListener() const { return *m_peerListener; }
    [[nodiscard]] const Listener* controlListener() const { return m_controlListener.get(); }
    [[nodiscard]] std::size_t connections() const
    {
        return m_peerGatekeeper->connectionCount() + m_control.explorerCount();
    }

private:
    /// Drops messages until the peer connections exist. They are created after the host.
    class DeferredSender final : public MessageSender
    {
    public:
        PeerConnections* peers = nullptr;

        bool send(NodeId to, const MessageHeader& header, const node::PayloadPtr& message) override
        {
            return peers != nullptr && peers->send(to, header, message);
        }
        void confirmWrites(NodeId to) override { peers->confirmWrites(to); }
    };

    /// Returns this cluster's ids. A data directory must match one of them.
    [[nodiscard]] std::vector<std::string> clusterIds() const
    {
        std::vector<std::string> ids;
        if (!m_plan.clusterId.empty()) {
            ids.push_back(m_plan.clusterId);
        }
        if (m_plan.tls) {
            ids.insert(ids.end(), m_plan.tls->authorities.begin(), m_plan.tls->authorities.end());
        }
        return ids;
    }

    [[nodiscard]] Filesystem& filesystem() const
    {
        return m_plan.files == nullptr ? posixFilesystem() : *m_plan.files;
    }

    [[nodiscard]] NodeIdentity ownIdentity() const
    {
        NodeIdentity identity;
        identity.software = m_plan.software;
        identity.cluster = m_plan.cluster;
        identity.clusterId = m_plan.clusterId;
        identity.protocol = m_plan.protocol->card().id;
        identity.shapes = watchedShapes(m_plan.protocol->card());
        identity.self = m_plan.self;
        identity.incarnation = m_incarnation;
        identity.members = m_membership.members;
        identity.removed = m_membership.roster.removed;
        identity.boot = m_belongs.boot;
        identity.exchanged = m_belongs.exchanged;
        identity.roundTrip = roundTripOf(m_plan.protocol->card(), m_plan.setup->parameters);
        return identity;
    }

    void describeRoundTrip(NodeStatus&) const;

    void acceptConnections()
    {
        const auto identity = ownIdentity();
        m_peerGatekeeper->open(identity);
        m_controlGatekeeper.open(identity);
    }

    void adoptRoster(const Roster& roster)
    {
        if (const auto changed = changeRoster(roster); !changed) {
            m_log(LogLevel::Error, "cannot change the members", {{"why", changed.error().text()}});
        }
    }

    /// Excludes this node from the cluster. One peer's refusal is enough, because that peer may be
    /// the only one that knows of a write which this node has acknowledged and lost.
    void exclude(Rejection code, const std::string& why)
    {
        // Posted, because the handler closes the connection that called this function.
        boost::asio::post(m_executor, [weak = weak_from_this(), code, why] {
            const auto self = weak.lock();
            if (!self || self->m_stopped) {
                return;
            }
            if (code == Rejection::Data && self->m_host->checkFiles()) {
                // Ignore errors: without the mark, the peer refuses the next start too.
                static_cast<void>(markOutdated(self->filesystem(), self->m_plan.directory, why));
            }
            const auto* next = code == Rejection::Removed
                ? "; 'lightcone-cli member add' gives its machine a new member"
                : "";
            self->onExcluded(fail(why + next));
        });
    }

    void checkData()
    {
        if (!m_host->checkFiles() || !m_host->hasBooted()) {
            return;
        }
        m_alarms.tick(m_host->node(), steadyNow());
        m_replicas.tick(m_host->node(), betweenReports);
        const auto why = m_replicas.whyOutvoted(m_host->node());
        if (!why.empty() && rescueUnlessBugInjected(*m_plan.protocol, *m_plan.setup) != nullptr) {
            m_rejoinCoordinator->withdraw(why);
        }
    }

    void reportRegularly()
    {
        checkData();
        m_rejoinCoordinator->retry();
        m_peers->reportToAll();
        if (m_recentCommits.size() > reportsInStall) {
            m_recentCommits.pop_front();
        }
        m_recentCommits.push_back(numberIn(
            fieldWith(m_plan.protocol->card(), m_host->node(), describe::Facet::Committed)));
        // The warning contains the days left, so it changes and is logged once a day.
        if (auto warning = m_plan.tls ? expiryWarning(*m_plan.tls) : "";
            warning != m_expiryWarning) {
            m_log(LogLevel::Warning, "renew the certificate", {{"why", warning}});
            m_expiryWarning = std::move(warning);
        }
        m_reporting.expires_after(betweenReports);
        m_reporting.async_wait([weak = weak_from_this()](const boost::system::error_code& error) {
            if (const auto self = weak.lock(); self && !error && !self->m_stopped) {
                self->reportRegularly();
            }
        });
    }

    Result<void> listen()
    {
        Listener::Plan plan;
        plan.address = m_plan.peer;
        plan.tls = m_plan.tls;
        plan.token = m_plan.token;
        plan.name = "peer port";
        plan.settings = m_plan.transport;
        auto peer = Listener::open(m_executor, plan, *m_peerGatekeeper, m_log);
        if (!peer) {
            return peer.error();
        }
        m_peerListener = std::move(*peer);
        if (m_plan.metrics) {
            auto metrics = MetricsPort::open(m_executor, *m_plan.metrics, [this] {
                return m_peers ? metricsText(status(), m_plan.software) : std::string();
            });
            if (!metrics) {
                return metrics.error();
            }
            m_metrics = std::move(*metrics);
        }
        if (!m_plan.control) {
            return {};
        }
        plan.address = *m_plan.control;
        plan.name = "control port";
        plan.roleWithoutToken = m_plan.token.empty() ? std::optional(Role::Observer) : std::nullopt;
        auto control = Listener::open(m_executor, plan, m_controlGatekeeper, m_log);
        if (!control) {
            return control.error();
        }
        m_controlListener = std::move(*control);
        return {};
    }

    /// Schedules a flush to the explorers. The flush repeats while an explorer is connected.
    void flushSoon()
    {
        if (m_flushPending || m_stopped) {
            return;
        }
        m_flushPending = true;
        m_flushing.expires_after(betweenFlushes);
        m_flushing.async_wait(
            [weak = weak_from_this()](const boost::system::error_code& cancelled) {
                const auto self = weak.lock();
                if (cancelled || !self || self->m_stopped) {
                    return;
                }
                self->m_flushPending = false;
                self->m_control.flush(
                    std::chrono::duration_cast<ControlPort::Now>(steadyNow().time_since_epoch()));
                if (self->m_control.explorerCount() > 0) {
                    self->flushSoon();
                }
            });
    }

    boost::asio::any_io_executor m_executor;
    DaemonPlan m_plan;
    Log m_log;
    std::uint64_t m_incarnation = 0;
    SenderIdentity m_belongs;
    std::unique_ptr<RejoinCoordinator> m_rejoinCoordinator;
    ReplicaCheck m_replicas;
    CardAlarms m_alarms;
    Membership m_membership;
    Roster m_stored; ///< the roster in the data directory
    std::unique_ptr<DeferredSender> m_outlet;
    std::shared_ptr<Host> m_host;
    std::unique_ptr<PeerConnections> m_peers;
    boost::asio::steady_timer m_flushing;
    boost::asio::steady_timer m_reporting;
    Instant m_begun = steadyNow();
    std::deque<std::int64_t> m_recentCommits; ///< the committed index at each of the last reports
    /// When each peer's connection last closed or reopened; zero after the first connection.
    std::map<NodeId, Instant> m_returns;
    std::string m_expiryWarning; ///< the last warning that was logged
    std::unique_ptr<MetricsPort> m_metrics;
    ControlPort m_control;
    ControlGatekeeper m_controlGatekeeper;
    std::unique_ptr<PeerGatekeeper> m_peerGatekeeper;
    std::unique_ptr<Listener> m_peerListener;
    std::unique_ptr<Listener> m_controlListener;
    bool m_flushPending = false;
    bool m_stopped = false;
};

Result<void> Daemon::Impl::changeRoster(const Roster& roster)
{
    auto next = mergeRoster(*m_plan.protocol, m_membership, roster);
    if (!next) {
        return next.error();
    }
    if (next->roster == m_membership.roster || m_stopped) {
        return {};
    }
    // Check this before writing to the disk, because a member may have been removed for having a
    // full disk. Its peers refuse it from now on.
    if (std::ranges::contains(next->roster.removed, m_plan.self)) {
        exclude(Rejection::Removed, std::string(trace::removalReasonPrefix) + "this member");
    }
    if (next->roster != m_stored) {
        if (!m_host->checkFiles()) {
            return fail(m_host->whyFilesAreLost());
        }
        if (auto kept = storeRoster(filesystem(), m_plan.directory, next->roster); !kept) {
            return kept;
        }
        m_stored = next->roster;
        m_log(LogLevel::Info, "members changed",
              {{"added", std::to_string(m_stored.added.size())},
               {"removed", std::to_string(m_stored.removed.size())}});
    }
    if (next->setup != m_plan.setup) {
        if (auto grown = m_host->addMembers(next->setup); !grown) {
            return grown;
        }
        m_plan.setup = next->setup;
        // Disconnect the explorers, because they learn the members only from the greeting. This is
        // posted, so that the operator gets a response first.
        boost::asio::post(m_executor, [weak = weak_from_this()] {
            if (const auto self = weak.lock()) {
                self->m_control.close(std::string(trace::newMemberReason));
            }
        });
    }
    m_membership = std::move(*next);
    m_peers->setRoster(m_stored);
    m_peerGatekeeper->sendRosterToClients(m_stored);
    acceptConnections();
    for (const auto removed : m_stored.removed) {
        m_host->setPeerReport(removed, {});
    }
    return {};
}

void Daemon::Impl::describeRoundTrip(NodeStatus& status) const
{
    Duration longest{};
    std::string farthest;
    for (const auto& member : m_membership.members) {
        const auto measured = m_peers->roundTrip(member.id);
        const auto roundTrip = measured + m_host->linkFaults().addedRoundTrip(member.id);
        // Ignore a peer for 5 s after it reconnects. At first the greeting is the only measurement,
        // and it includes the time for which the peer was frozen.
        const auto back = m_returns.find(member.id);
        if (measured > Duration::zero() && roundTrip > longest && back != m_returns.end()
            && steadyNow() - back->second > std::chrono::seconds(5)) {
            longest = roundTrip;
            farthest = member.name;
        }
    }
    if (!farthest.empty()) {
        addRoundTripStatus(m_plan.protocol->card(), *m_plan.setup, m_plan.self, farthest, longest,
                           status);
    }
}

NodeStatus Daemon::Impl::status() const
{
    const auto secondsSince = [](Instant then) {
        return std::chrono::duration_cast<std::chrono::seconds>(steadyNow() - then).count();
    };
    NodeStatus status;
    addProtocolStatus(m_plan.protocol->card(), *m_plan.setup, m_host->node(), status);
    addDiskStatus(filesystem(), m_plan.directory, status);
    describeRoundTrip(status);
    m_host->addTo(status);
    if (m_recentCommits.size() > reportsInStall) {
        status.committedBefore = m_recentCommits.front();
    }
    status.leads = m_host->roles().leads(m_host->node());
    status.roleSeconds = secondsSince(m_host->roles().since());
    status.leaderChanges = m_host->roles().leaderChanges();
    status.upSeconds = secondsSince(m_begun);
    for (const auto& member : m_membership.members) {
        if (std::ranges::contains(m_membership.roster.removed, member.id)) {
            status.removed.push_back(member.name);
        } else if (member.id != m_plan.self && !m_peers->isUp(member.id)) {
            status.unreached.push_back(member.name);
        }
    }
    m_replicas.addTo(status, m_host->node());
    m_rejoinCoordinator->addTo(status);
    addHostStatus(*m_host, status);
    m_alarms.addTo(status);
    if (m_plan.tls) {
        status.certificateExpires = m_plan.tls->expires;
    }
    if (!m_expiryWarning.empty()) {
        addCondition(status, {.name = "certificate", .text = m_expiryWarning});
    }
    return status;
}

std::string Daemon::Impl::configuration() const
{
    boost::json::object out;
    out["software"] = m_plan.software;
    out["cluster"] = m_plan.cluster;
    out["protocol"] = m_plan.protocol->card().id;
    out["id"] = m_plan.self.value;
    out["incarnation"] = m_incarnation;
    out["parameters"] = describe::toJson(m_plan.setup->parameters);
    out["directory"] = m_plan.directory;
    out["status"] = statusJson(status());
    out["needs"] = quorumRequirementsJson(m_plan.protocol->card(), *m_plan.setup);
    out["tls"] = m_plan.tls != nullptr;
    out["allowFaults"] = m_plan.allowFaults;
    boost::json::array members;
    for (const auto& member : m_membership.members) {
        members.push_back({{"id", member.id.value},
                           {"name", member.name},
                           {"peer", member.peer},
                           {"control", member.control}});
    }
    out["members"] = std::move(members);
    return boost::json::serialize(out);
}

Daemon::Daemon(std::shared_ptr<Impl> inside)
    : m_impl(std::move(inside))
{
}

Daemon::~Daemon()
{
    m_impl->stop("the node stops");
}

Result<std::unique_ptr<Daemon>> Daemon::open(const boost::asio::any_io_executor& executor,
                                             DaemonPlan plan, Log log)
{
    check(plan.protocol != nullptr && plan.setup != nullptr && plan.self, "a complete plan");
    auto inside = std::make_shared<Impl>(executor, std::move(plan), std::move(log));
    if (auto opened = inside->open(); !opened) {
        return opened.error();
    }
    std::unique_ptr<Daemon> daemon(new Daemon(inside));
    auto* raw = daemon.get();
    inside->host().onFailed = [raw](const Error& error) {
        raw->stop("the disk failed");
        if (raw->onFailed) {
            raw->onFailed(error);
        }
    };
    inside->onExcluded = [raw](const Error& error) {
        raw->stop(error.text());
        if (raw->onExcluded) {
            raw->onExcluded(error);
        }
    };
    inside->host().onCrash = [raw] {
        if (raw->onCrash) {
            raw->onCrash();
        }
    };
    return daemon;
}

Address Daemon::peerAddress() const
{
    return m_impl->peerListener().address();
}

std::optional<Address> Daemon::controlAddress() const
{
    const auto* listener = m_impl->controlListener();
    return listener == nullptr ? std::nullopt : std::optional(listener->address());
}

void Daemon::begin(std::vector<MemberAddress> members)
{
    m_impl->begin(std::move(members));
}

void Daemon::stop(const std::string& why)
{
    m_impl->stop(why);
}

Host& Daemon::host()
{
    return m_impl->host();
}

std::size_t Daemon::connectionCount() const
{
    return m_impl->connections();
}

NodeStatus Daemon::status() const
{
    return m_impl->status();
}

} // namespace lightcone::real::cluster
