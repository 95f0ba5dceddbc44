#include "engine/real/cluster/client/client.h"

#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/real/cluster/client/seed_addresses.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/status.h"
#include "engine/real/cluster/random_seed.h"
#include "engine/real/cluster/round_trip.h"
#include "engine/real/cluster/transport/dial_race.h"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <list>
#include <utility>

namespace lightcone::real::cluster {

/// The state shared with pending callbacks, which may outlive the ClusterClient.
class ClusterClient::Impl final : public std::enable_shared_from_this<Impl>
{
public:
    Impl(boost::asio::any_io_executor executor, ClientPlan plan)
        : m_executor(std::move(executor))
        , m_plan(std::move(plan))
        , m_dice(randomSeed())
        , m_timer(m_executor)
    {
    }

    void open(OnOpen onOpen)
    {
        check(!m_onOpen && !m_protocol, "a cluster is opened once");
        m_onOpen = std::move(onOpen);
        const auto contact = std::make_shared<DialRace>(
            m_executor, seedDialPlans(),
            [this](const ConnectionPtr& connection, const Welcome& welcome) {
                return onWelcome(connection, welcome);
            },
            [this](const Error& error) { opened(error); });
        m_opening = contact;
        contact->start(m_plan.settings.patience);
    }

    void close()
    {
        m_over = true;
        m_timer.cancel();
        m_opening.reset();
        m_seedAddresses.reset();
        m_onOpen = nullptr;
        for (auto& [id, server] : m_servers) {
            server.dial.reset();
            server.redialing.reset();
            if (const auto connection = std::exchange(server.connection, nullptr)) {
                connection->close("the client has finished");
            }
        }
        for (auto& waiting : m_waiting) {
            waiting.clear();
        }
    }

    [[nodiscard]] const Welcome& welcome() const { return m_welcome; }
    [[nodiscard]] const node::Protocol& protocol() const
    {
        check(m_protocol != nullptr, "a cluster that was opened");
        return *m_protocol;
    }
    [[nodiscard]] const std::vector<NodeId>& servers() const { return m_order; }
    [[nodiscard]] std::size_t clients() const { return m_clients.size(); }
    [[nodiscard]] std::uint64_t timedOutAttempts() const { return m_timedOutAttempts; }

    std::size_t addClient()
    {
        check(m_protocol != nullptr, "a cluster that was opened");
        const auto place = m_clients.size();
        m_clients.emplace_back(drawId(place), m_order, m_plan.settings, *m_protocol,
                               [this, place] { return drawId(place); });
        m_waiting.emplace_back();
        return place;
    }

    RequestId submit(std::size_t client, node::PayloadPtr body, OnResult onAnswered, NodeId only)
    {
        auto effects = spareEffects();
        const auto request =
            m_clients[client].submit(steadyNow(), std::move(body), only, {}, effects);
        m_waiting[client].push_back({request, std::move(onAnswered)});
        performEffects(client, std::move(effects));
        return request;
    }

private:
    /// The connection to one node, and the requests that wait for it.
    struct Server
    {
        MemberAddress member{};
        Address address{};
        ConnectionPtr connection{};
        Instant sentAt{}; ///< when the last request was sent, or else when the Welcome arrived
        std::unique_ptr<Dial> dial{};
        std::vector<node::Client::Transmit> pending{}; ///< requests to send once connected
        RedialBackoff redial{};
        Instant notBefore{}; ///< the earliest time of the next dial
        std::unique_ptr<boost::asio::steady_timer> redialing{};
    };

    struct PendingOperation
    {
        RequestId request;
        OnResult onAnswered;
        std::uint32_t tries = 0;
        std::uint32_t unanswered = 0; ///< the attempts that were sent and got no response
        bool readOnly = false;
        Instant triedAt{};

        void settleAttempt() { unanswered -= unanswered > 0 ? 1 : 0; }
    };

    class ReplyReceiver final : public FrameReceiver
    {
    public:
        ReplyReceiver(std::weak_ptr<Impl> inside, NodeId server)
            : m_impl(std::move(inside))
            , m_server(server)
        {
        }
        Result<void> onFrame(FrameKind kind, BytesView body) override
        {
            const auto inside = m_impl.lock();
            if (!inside || inside->m_over) {
                return {};
            }
            if (kind == FrameKind::Roster) {
                const auto roster = readRoster(body);
                if (!roster) {
                    return roster.error();
                }
                inside->addNewMembers(roster->added);
                return {};
            }
            if (kind != FrameKind::Reply) {
                return fail(fmt::format("a client expects replies, not a frame of kind {}",
                                        static_cast<int>(kind)));
            }
            return inside->onReply(m_server, body);
        }
        void onClosed(const std::string&) override
        {
            if (const auto inside = m_impl.lock(); inside && !inside->m_over) {
                inside->onClosed(m_server);
            }
        }

    private:
        std::weak_ptr<Impl> m_impl;
        NodeId m_server;
    };

    [[nodiscard]] Dial::Plan dialPlan(const Address& address) const
    {
        Dial::Plan plan;
        plan.address = address;
        plan.tls = m_plan.tls;
        plan.hello.purpose = Purpose::Client;
        plan.hello.software = m_plan.software;
        plan.hello.cluster = m_plan.cluster;
        plan.hello.belongs.clusterId = m_plan.clusterId;
        plan.hello.protocol = m_plan.protocol;
        plan.hello.token = m_plan.token;
        plan.settings = m_plan.transport;
        return plan;
    }

    [[nodiscard]] std::vector<Dial::Plan> seedDialPlans() const
    {
        std::vector<Dial::Plan> plans;
        for (const auto& address : m_plan.addresses) {
            plans.push_back(dialPlan(address));
        }
        return plans;
    }

    /// Returns an unused random id for the client with this index, and registers the id.
    NodeId drawId(std::size_t place)
    {
        auto id = randomClient(m_dice);
        while (!m_clientIndices.emplace(id, place).second) {
            id = randomClient(m_dice);
        }
        return id;
    }

    // Finding the cluster

    ReceiverPtr onWelcome(const ConnectionPtr& connection, const Welcome& welcome)
    {
        m_welcome = welcome;
        const auto fitting = clientSettingsFor(welcome.roundTrip, connection->roundTrip());
        auto& settings = m_plan.settings;
        settings.timeout = m_plan.adaptsTimeout ? fitting.timeout : settings.timeout;
        settings.patience = m_plan.adaptsDeadline ? fitting.patience : settings.patience;
        if (auto known = readWelcome(); !known) {
            // Posted, because the callback may destroy this object.
            boost::asio::post(m_executor, [self = weak_from_this(), error = known.error()] {
                if (const auto inside = self.lock(); inside && !inside->m_over) {
                    inside->opened(error);
                }
            });
            return nullptr;
        }
        auto& server = m_servers[welcome.node];
        server.connection = connection;
        server.sentAt = steadyNow();
        m_plan.cluster = welcome.cluster;
        if (!welcome.belongs.clusterId.empty()) {
            m_plan.clusterId = welcome.belongs.clusterId;
        }
        m_seedAddresses =
            std::make_unique<SeedAddresses>(m_executor, seedDialPlans(), welcome.members);
        const auto timeout = std::chrono::milliseconds(300) + 4 * connection->roundTrip();
        m_seedAddresses->probe(timeout, [self = weak_from_this()] {
            if (const auto inside = self.lock(); inside && !inside->m_over) {
                inside->opened({});
            }
        });
        return std::make_shared<ReplyReceiver>(weak_from_this(), welcome.node);
    }

    /// Reads the members and the protocol from the Welcome.
    Result<void> readWelcome()
    {
        const auto* protocol =
            m_plan.findProtocol ? m_plan.findProtocol(m_welcome.protocol) : nullptr;
        if (protocol == nullptr) {
            return fail("the cluster runs '" + m_welcome.protocol
                        + "', a protocol that this build does not know");
        }
        if (m_welcome.belongs.exchanged != messageShapes(protocol->card())) {
            return fail("the cluster runs an incompatible build of " + m_welcome.protocol + " ("
                        + m_welcome.software + "), whose request types differ");
        }
        for (const auto& member : m_welcome.members) {
            if (!member.takesRequests) {
                continue;
            }
            const auto address = parseAddress(member.peer);
            if (!address) {
                return fail("the cluster reports an invalid address for " + member.name + ": "
                            + address.error().message);
            }
            addServer(member, *address);
        }
        if (m_order.empty()) {
            return fail("no member of the cluster accepts requests");
        }
        // Equivalent nodes: start with the node that responded first. Nodes in tiers may give
        // different responses, so start with the node at the first address.
        auto first = std::ranges::find_if(
            m_order, [&](NodeId id) { return m_servers[id].address == m_plan.addresses.front(); });
        if (first == m_order.end() || protocol->card().layout == node::Layout::Ring) {
            first = std::ranges::find(m_order, m_welcome.node);
        }
        if (first != m_order.end()) {
            std::rotate(m_order.begin(), first, m_order.end());
        }
        m_protocol = protocol;
        return {};
    }

    void addServer(const MemberAddress& member, const Address& address)
    {
        auto& server = m_servers[member.id];
        server.member = member;
        server.address = address;
        server.redial = RedialBackoff(m_plan.redial);
        m_order.push_back(member.id);
    }

    void opened(const Result<void>& result)
    {
        if (const auto onOpen = std::exchange(m_onOpen, nullptr)) {
            onOpen(result);
        }
    }

    // Talking to one node

    void transmit(const node::Client::Transmit& what)
    {
        auto& server = m_servers[what.to];
        if (server.connection) {
            send(server, what);
            return;
        }
        if (!server.dial && steadyNow() < server.notBefore) {
            unreachable(what.to, what.request, Attempt::Unsent);
            return;
        }
        server.pending.push_back(what);
        if (!server.dial) {
            dial(what.to);
        }
    }

    void send(Server& server, const node::Client::Transmit& what)
    {
        m_head.clear();
        m_body.clear();
        const auto now = steadyNow();
        RequestHeader header{.request = what.request, .sincePrevious = now - server.sentAt};
        if (const auto waiter = waiterFor(what.request)) {
            header.timeLeft = m_clients[*waiter].timeLeft(now);
            header.age = m_plan.settings.patience - header.timeLeft;
        }
        const auto kind = append(header, m_head);
        what.body->encode(m_body);
        // If the queue is full, the node cannot keep up. The request is then dropped, and times
        // out.
        server.sentAt = server.connection->send(kind, m_head, m_body) ? now : server.sentAt;
    }

    void dial(NodeId id)
    {
        auto& server = m_servers[id];
        m_seedAddresses->probe(); // a member may have been down during earlier probes
        auto plan = dialPlan(m_seedAddresses->addressOf(id, server.address));
        plan.hello.protocol = m_welcome.protocol;
        plan.hello.belongs.exchanged = messageShapes(m_protocol->card());
        plan.hello.to = id;
        plan.name = m_plan.tls ? server.member.name : "";
        server.dial = Dial::start(
            m_executor, std::move(plan),
            [self = weak_from_this(), id](const ConnectionPtr& connection,
                                          const Welcome& welcome) -> ReceiverPtr {
                const auto inside = self.lock();
                if (!inside || inside->m_over) {
                    return nullptr;
                }
                inside->addNewMembers(welcome.members);
                inside->m_servers[id].connection = connection;
                inside->m_servers[id].sentAt = steadyNow();
                boost::asio::post(inside->m_executor, [self, id] {
                    if (const auto still = self.lock(); still && !still->m_over) {
                        still->connected(id);
                    }
                });
                return std::make_shared<ReplyReceiver>(self, id);
            },
            [self = weak_from_this(), id](const std::string&,
                                          const std::optional<Rejection>& rejected) {
                if (const auto inside = self.lock(); inside && !inside->m_over) {
                    inside->notConnected(id, rejected.has_value());
                }
            });
    }

    void connected(NodeId id)
    {
        auto& server = m_servers[id];
        server.dial.reset();
        server.redial.reset();
        const auto pending = std::exchange(server.pending, {});
        for (const auto& each : pending) {
            if (server.connection && waiterFor(each.request)) {
                send(server, each);
            }
        }
    }

    void notConnected(NodeId id, bool wasRejected)
    {
        auto& server = m_servers[id];
        server.dial.reset();
        const bool hasOther = m_seedAddresses->switchAddress(id);
        server.notBefore = steadyNow() + server.redial.nextDelay(m_dice, wasRejected && !hasOther);
        for (const auto& each : std::exchange(server.pending, {})) {
            unreachable(id, each.request, Attempt::Unsent);
        }
    }

    void onClosed(NodeId id)
    {
        m_servers[id].connection = nullptr;
        for (std::size_t place = 0; place < m_clients.size(); ++place) {
            if (const auto request = m_clients[place].current()) {
                unreachable(id, *request, Attempt::Sent);
            }
        }
    }

    enum class Attempt : std::uint8_t { Sent, Unsent };

    void unreachable(NodeId id, RequestId request, Attempt attempt)
    {
        const auto place = waiterFor(request);
        if (!place) {
            return;
        }
        if (attempt == Attempt::Unsent) {
            m_clients[*place].onUnsent(request);
            waitingOf(*place, request)->settleAttempt();
        }
        auto effects = spareEffects();
        m_clients[*place].onUnreachable(steadyNow(), id, request, effects);
        performEffects(*place, std::move(effects));
    }

    /// Returns the index of the client that waits for this request, or nullopt if none does.
    [[nodiscard]] std::optional<std::size_t> waiterFor(RequestId request) const
    {
        const auto place = m_clientIndices.find(request.client);
        const bool waits =
            place != m_clientIndices.end() && m_clients[place->second].current() == request;
        return waits ? std::optional(place->second) : std::nullopt;
    }

    std::list<PendingOperation>::iterator waitingOf(std::size_t place, RequestId request)
    {
        auto& open = m_waiting[place];
        const auto found = std::ranges::find_if(open, [&](const PendingOperation& each) {
            return each.request.sequence == request.sequence;
        });
        check(found != open.end(), "an operation that was submitted and has not ended");
        return found;
    }

    Result<void> onReply(NodeId from, BytesView frame)
    {
        const auto reply = readReply(frame);
        if (!reply) {
            return reply.error();
        }
        const auto& header = reply->header;
        const auto place = waiterFor(header.request);
        if (!place) {
            return {}; // a reply to an earlier attempt
        }
        const auto body = bodyOf(header.answer, reply->rest);
        if (!body) {
            return body.error();
        }
        waitingOf(*place, header.request)->settleAttempt();
        auto effects = spareEffects();
        m_clients[*place].onReply(steadyNow(), from, header.request, header.answer, *body, effects);
        performEffects(*place, std::move(effects));
        return {};
    }

    /// Adds the members that have joined since this client connected.
    void addNewMembers(const std::vector<MemberAddress>& members)
    {
        for (const auto& member : members) {
            const auto address = parseAddress(member.peer);
            if (!address || !member.takesRequests || m_servers.contains(member.id)) {
                continue;
            }
            addServer(member, *address);
            for (auto& client : m_clients) {
                client.addServer(member.id);
            }
        }
    }

    [[nodiscard]] Result<node::PayloadPtr> bodyOf(node::Answer answer, BytesView bytes) const
    {
        switch (answer) {
        case node::Answer::Done:
            return m_protocol->payload(node::PayloadRole::Reply, bytes);
        case node::Answer::Redirected:
            return decodePayload<node::Redirect>(bytes);
        case node::Answer::Refused:
            return decodePayload<node::Refusal>(bytes);
        case node::Answer::Unknown:
            break;
        }
        return fail("expected done, refused or redirected in a reply, found unknown");
    }

    template <class T>
    static Result<node::PayloadPtr> decodePayload(BytesView bytes)
    {
        auto value = describe::fromBytes<T>(bytes);
        return value ? Result<node::PayloadPtr>(node::makePayload(std::move(*value)))
                     : value.error();
    }

    // Operations of the clients

    /// Returns an empty list of effects, reusing memory if possible. Several lists can be in use at
    /// once, because callbacks submit requests while effects are performed.
    node::Client::Effects spareEffects()
    {
        if (m_spareEffects.empty()) {
            return {};
        }
        auto effects = std::move(m_spareEffects.back());
        m_spareEffects.pop_back();
        return effects;
    }

    void performEffects(std::size_t place, node::Client::Effects effects)
    {
        for (const auto& effect : effects) {
            if (m_over) {
                return;
            }
            std::visit([&](const auto& what) { performEffect(place, what); }, effect);
        }
        effects.clear();
        m_spareEffects.push_back(std::move(effects));
        if (!m_over) {
            wakeFor(m_clients[place]);
        }
    }

    void performEffect(std::size_t /*place*/, const node::Client::Begin&) { }

    void performEffect(std::size_t place, const node::Client::Transmit& what)
    {
        const auto waiting = waitingOf(place, what.request);
        ++waiting->unanswered;
        waiting->triedAt = steadyNow();
        if (++waiting->tries == 2) { // `readOnly` matters only after a retry
            const auto* card = node::cardOfRequest(m_protocol->card(), *what.body);
            waiting->readOnly = card != nullptr && card->readOnly;
        }
        transmit(what);
    }

    void performEffect(std::size_t /*place*/, const node::Client::TimedOut&)
    {
        ++m_timedOutAttempts;
    }

    void performEffect(std::size_t /*place*/, const node::Client::Renewed& what)
    {
        m_clientIndices.erase(what.was);
    }

    void performEffect(std::size_t place, const node::Client::Finish& what)
    {
        const auto waiting = waitingOf(place, what.request);
        const auto reported = std::move(*waiting);
        m_waiting[place].erase(waiting);
        OperationResult answered{what.request, what.answer,    what.by,
                                 what.body,    reported.tries, reported.triedAt};
        if (what.answer == node::Answer::Unknown && what.by) {
            answered.body = node::makePayload(node::Refusal{std::string(node::lostSession)});
        } else if (mayBeExecuted(reported, what)) {
            answered.answer = node::Answer::Unknown;
        }
        if (reported.onAnswered) {
            reported.onAnswered(answered);
        }
    }

    /// Returns true if a refused request may still have been executed, e.g. by an earlier attempt.
    static bool mayBeExecuted(const PendingOperation& reported, const node::Client::Finish& what)
    {
        if (what.answer == node::Answer::Done) {
            return false;
        }
        const auto* refusal = node::payloadIf<node::Refusal>(what.body.get());
        const auto cause =
            refusal != nullptr ? causeOfRefusal(refusal->reason) : RefusalCause::Other;
        return (reported.unanswered > 0 && !reported.readOnly) || cause == RefusalCause::LargeAnswer
            || (reported.tries > 1 && cause == RefusalCause::DiskFull);
    }

    void wakeFor(const node::Client& client)
    {
        const auto due = client.due();
        if (due && (!m_timerAt || *due < *m_timerAt)) {
            wakeAt(*due);
        }
    }

    void wakeAt(Instant due)
    {
        m_timerAt = due;
        m_timer.expires_after(std::max(due - steadyNow(), Duration::zero()));
        m_timer.async_wait([self = weak_from_this()](const boost::system::error_code& cancelled) {
            if (const auto inside = self.lock(); inside && !cancelled && !inside->m_over) {
                inside->onTimer();
            }
        });
    }

    void onTimer()
    {
        m_timerAt.reset();
        const auto now = steadyNow();
        std::optional<Instant> next;
        for (std::size_t place = 0; place < m_clients.size() && !m_over; ++place) {
            if (const auto due = m_clients[place].due(); due && *due <= now) {
                auto effects = spareEffects();
                m_clients[place].onDue(now, effects);
                performEffects(place, std::move(effects));
            }
            if (m_over) {
                return;
            }
            if (const auto due = m_clients[place].due(); due && (!next || *due < *next)) {
                next = due;
            }
        }
        if (next && (!m_timerAt || *next < *m_timerAt)) {
            wakeAt(*next);
        }
    }

    boost::asio::any_io_executor m_executor;
    ClientPlan m_plan;
    Dice m_dice;
    boost::asio::steady_timer m_timer;
    std::optional<Instant> m_timerAt;
    OnOpen m_onOpen;
    std::shared_ptr<DialRace> m_opening;
    std::unique_ptr<SeedAddresses> m_seedAddresses;
    Welcome m_welcome;
    const node::Protocol* m_protocol = nullptr;
    std::map<NodeId, Server> m_servers;
    std::vector<NodeId> m_order;
    std::vector<node::Client> m_clients;
    std::unordered_map<NodeId, std::size_t> m_clientIndices;
    std::vector<std::list<PendingOperation>> m_waiting; ///< for each client, oldest first
    std::vector<node::Client::Effects> m_spareEffects;
    Bytes m_head;
    Bytes m_body;
    std::uint64_t m_timedOutAttempts = 0;
    bool m_over = false;
};

ClusterClient::ClusterClient(boost::asio::any_io_executor executor, ClientPlan plan)
    : m_impl(std::make_shared<Impl>(std::move(executor), std::move(plan)))
{
}

ClusterClient::~ClusterClient()
{
    m_impl->close();
}

void ClusterClient::open(OnOpen onOpen)
{
    m_impl->open(std::move(onOpen));
}

const Welcome& ClusterClient::welcome() const
{
    return m_impl->welcome();
}

const node::Protocol& ClusterClient::protocol() const
{
    return m_impl->protocol();
}

const std::vector<NodeId>& ClusterClient::servers() const
{
    return m_impl->servers();
}

std::size_t ClusterClient::addClient()
{
    return m_impl->addClient();
}

std::size_t ClusterClient::clients() const
{
    return m_impl->clients();
}

RequestId ClusterClient::submit(std::size_t client, node::PayloadPtr body, OnResult onAnswered,
                                NodeId only)
{
    return m_impl->submit(client, std::move(body), std::move(onAnswered), only);
}

std::uint64_t ClusterClient::timedOutAttempts() const
{
    return m_impl->timedOutAttempts();
}

} // namespace lightcone::real::cluster
