#include "engine/real/cluster/transport/gatekeepers.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/clocks.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

/// Receives the messages of a peer. The gatekeeper lives as long as the host.
class PeerGatekeeper::PeerReceiver final : public FrameReceiver
{
public:
    PeerReceiver(PeerGatekeeper& port, const Hello& hello, const ConnectionPtr& connection)
        : m_port(&port)
        , m_host(port.m_host)
        , m_peer(*port.m_identity->member(hello.from))
        , m_hello(hello)
        , m_connection(connection)
    {
    }

    Result<void> onFrame(FrameKind kind, BytesView body) override
    {
        if (!m_met) {
            verifyPeer();
        }
        return m_met ? handleFrame(kind, body) : bufferEarlyFrame(kind, body);
    }

    /// Starts processing the peer's frames, once the sender is verified to be the process at the
    /// member's address.
    void verifyPeer()
    {
        const auto connection = m_connection.lock();
        if (m_met || !connection || m_host.expired() || !acceptsFrames()
            || !m_port->isAtItsAddress(m_hello)) {
            return;
        }
        m_met = true;
        m_port->onPeerVerified(m_peer, m_hello);
        for (const auto& [kind, body] : std::exchange(m_early, {})) {
            if (const auto heard = handleFrame(kind, body); !heard) {
                connection->close(heard.error().message);
                return;
            }
        }
    }

    Result<void> handleFrame(FrameKind kind, BytesView body)
    {
        const auto host = m_host.lock();
        if (!host) {
            return fail("the node is about to stop");
        }
        if (kind == FrameKind::Report) {
            return onReport(body);
        }
        if (kind == FrameKind::Roster) {
            const auto roster = readRoster(body);
            if (!roster) {
                return roster.error();
            }
            m_port->onRoster(*roster);
            return {};
        }
        if (kind != FrameKind::Message && kind != FrameKind::TimedMessage) {
            return fail("expected messages only on a peer's connection");
        }
        const auto message = readMessage(body, kind);
        if (!message) {
            return message.error();
        }
        return host->deliver(m_peer.id, m_hello.incarnation, message->header, message->rest);
    }

    void onClosed(const std::string& why) override
    {
        const bool wasCurrent = !std::exchange(m_connection, {}).expired();
        if (wasCurrent && !m_host.expired()) {
            m_port->m_log(LogLevel::Info, "peer disconnected",
                          {{"peer", m_peer.name}, {"why", why}});
            m_port->onReport(m_peer.id, {});
        }
    }

    [[nodiscard]] bool acceptsFrames() const override
    {
        const auto host = m_host.lock();
        return !host || !host->paused();
    }

    void supersede()
    {
        if (const auto connection = std::exchange(m_connection, {}).lock()) {
            connection->close("it has reconnected");
        }
    }

    /// Returns a rejection if the Hello comes from another process that claims to be this member.
    /// Either the member has restarted and this connection will soon end, or the member runs twice.
    /// Only a response to a challenge proves that it runs twice, because a congested link can still
    /// deliver the frames of a process that has exited.
    std::optional<Rejected> checkDuplicate(const Hello& hello)
    {
        const auto connection = m_connection.lock();
        const auto boot = hello.belongs.boot;
        const auto own = m_hello.belongs.boot;
        if (!connection || !m_met || boot == own) {
            return std::nullopt;
        }
        if (std::exchange(m_rival, boot) != boot) {
            connection->challenge();
        }
        if (connection->isChallengeAnswered()) {
            return Rejected{Rejection::Duplicate,
                            m_peer.name + " runs twice: an older process is connected from "
                                + connection->remote().address};
        }
        return Rejected{Rejection::Busy,
                        "an earlier connection of " + m_peer.name + " is still open: try again"};
    }

private:
    /// Buffers a frame until the peer is verified. That needs this node's own connection to the
    /// peer, which usually opens a moment later.
    Result<void> bufferEarlyFrame(FrameKind kind, BytesView body)
    {
        constexpr std::size_t maxBytes = std::size_t{1} << 20U;
        constexpr std::size_t maxFrames = 1024;
        if (steadyNow() - m_since > std::chrono::seconds(5)) {
            return fail("this process does not answer at " + m_peer.peer + ", the address of "
                        + m_peer.name
                        + ", so it is not heard: read a copy with 'lightcone-node inspect'");
        }
        if (m_early.size() < maxFrames && m_earlyBytes + body.size() <= maxBytes) {
            m_early.emplace_back(kind, body);
            m_earlyBytes += body.size();
        } else if (kind == FrameKind::Report) {
            // A message may be dropped, but a report may not, because later messages may depend on
            // it.
            return fail("too many frames have come before " + m_peer.name
                        + " answered at its address: connect again");
        }
        return {};
    }

    Result<void> onReport(BytesView body)
    {
        const auto report = readReport(body);
        if (!report) {
            return report.error();
        }
        m_port->onReport(m_peer.id, report->header);
        return report->rest.empty() ? Result<void>()
                                    : m_port->onDataReport(m_peer.id, report->rest);
    }

    PeerGatekeeper* m_port;
    std::weak_ptr<Host> m_host;
    MemberAddress m_peer;
    Hello m_hello;
    Instant m_since = steadyNow();
    bool m_met = false;
    std::vector<std::pair<FrameKind, Bytes>> m_early; ///< the frames received before verification
    std::size_t m_earlyBytes = 0;
    std::weak_ptr<Connection> m_connection; ///< empty once the connection has ended
    std::uint64_t m_rival = 0; ///< the boot of another process that claims to be this member
};

namespace {

/// Receives the requests of a client.
class ClientReceiver final : public FrameReceiver,
                             public Requester,
                             public std::enable_shared_from_this<ClientReceiver>
{
public:
    ClientReceiver(std::weak_ptr<Host> host, std::shared_ptr<const std::vector<MemberAddress>> all,
                   Log log, ConnectionPtr connection)
        : m_host(std::move(host))
        , m_members(std::move(all))
        , m_log(std::move(log))
        , m_connection(std::move(connection))
    {
    }

    Result<void> onFrame(FrameKind kind, BytesView body) override
    {
        const auto host = m_host.lock();
        if (!host) {
            return fail("the node is about to stop");
        }
        if (kind != FrameKind::Request && kind != FrameKind::TimedRequest) {
            return fail("expected requests only on a client's connection");
        }
        const auto request = readRequest(body, kind);
        if (!request) {
            return request.error();
        }
        const auto now = host->readClock();
        auto times = m_ages.timesOf(request->header, now, host->lastInterruption(), *m_connection);
        times.queueDelay += m_sendDelay.measure(now, m_connection->queued());
        return host->handleRequest(request->header.request, request->rest, shared_from_this(),
                                   times);
    }

    void onAnswer(RequestId request, node::Answer answer, const node::PayloadPtr& body) override
    {
        m_body.clear();
        ReplyHeader header{request, encodeAnswer(answer, *body, m_body), {}};
        if (const auto* redirect = node::payloadIf<node::Redirect>(body.get())) {
            header.address = addressOf(redirect->to);
        }
        m_head.clear();
        append(header, m_head);
        m_sendDelay.addBytes(frameHeadBytes + m_head.size() + m_body.size());
        if (!m_connection->send(FrameKind::Reply, m_head, m_body)) {
            m_connection->close("too many replies are waiting to be read");
        }
    }

    [[nodiscard]] std::string_view missingCredential() const override
    {
        const auto& remote = m_connection->remote();
        return remote.role == Role::Operator ? std::string_view() : remote.operatorCredential;
    }

    void onClosed(const std::string& why) override
    {
        m_log(LogLevel::Debug, "client disconnected",
              {{"from", m_connection->remote().address}, {"why", why}});
    }

    [[nodiscard]] bool acceptsFrames() const override
    {
        const auto host = m_host.lock();
        return !host || !host->paused();
    }

private:
    [[nodiscard]] std::string addressOf(NodeId node) const
    {
        for (const auto& member : *m_members) {
            if (member.id == node) {
                return member.peer;
            }
        }
        return {};
    }

    std::weak_ptr<Host> m_host;
    std::shared_ptr<const std::vector<MemberAddress>> m_members;
    Log m_log;
    const ConnectionPtr m_connection;
    RequestAges m_ages{steadyNow()};
    SendQueueDelay m_sendDelay;
    Bytes m_head; ///< kept to reuse its memory
    Bytes m_body;
};

Rejected stillClosed()
{
    return {Rejection::Busy, "the node is still starting: try again"};
}

} // namespace

Welcome NodeIdentity::welcome() const
{
    Welcome out;
    out.software = software;
    out.cluster = cluster;
    out.protocol = protocol;
    out.shapes = shapes;
    out.node = self;
    out.incarnation = incarnation;
    out.members = members;
    out.belongs.clusterId = clusterId;
    out.belongs.boot = boot;
    out.belongs.exchanged = exchanged;
    out.roundTrip = roundTrip;
    return out;
}

const MemberAddress* NodeIdentity::member(NodeId id) const
{
    const auto found = std::ranges::find(members, id, &MemberAddress::id);
    return found == members.end() ? nullptr : &*found;
}

std::optional<Rejected> NodeIdentity::mismatch(const Hello& hello) const
{
    const bool peer = hello.purpose == Purpose::Peer;
    if ((peer || !hello.cluster.empty()) && hello.cluster != cluster) {
        return Rejected{Rejection::Cluster,
                        "this is cluster '" + cluster + "', not '" + hello.cluster + "'"};
    }
    const auto& wanted = hello.belongs.clusterId;
    if (!wanted.empty() && !clusterId.empty() && wanted != clusterId) {
        return Rejected{Rejection::Cluster,
                        "this is another cluster of the name '" + cluster + "': its id is "
                            + clusterId + ", not " + wanted};
    }
    if ((peer || !hello.protocol.empty()) && hello.protocol != protocol) {
        return Rejected{Rejection::Protocol,
                        "this cluster runs " + protocol + ", not '" + hello.protocol + "'"};
    }
    if ((peer || hello.belongs.exchanged != 0) && hello.belongs.exchanged != exchanged) {
        return Rejected{Rejection::Build,
                        "its build (" + hello.software + ") describes " + protocol
                            + " differently from this node's (" + software
                            + "): both sides need the same version"};
    }
    if (hello.to && hello.to != self) {
        const auto* requested = member(hello.to);
        const auto* here = member(self);
        return Rejected{Rejection::Node,
                        "this is " + (here == nullptr ? "another node" : here->name) + ", not "
                            + (requested == nullptr ? "node " + std::to_string(hello.to.value)
                                                    : requested->name)};
    }
    return std::nullopt;
}

std::optional<Rejected> PeerGatekeeper::whyNoPeer(const Hello& hello,
                                                  const RemoteIdentity& visitor) const
{
    const auto* member = m_identity->member(hello.from);
    if (member == nullptr || hello.from == m_identity->self) {
        return Rejected{Rejection::Node,
                        "node " + std::to_string(hello.from.value)
                            + " is not one of this node's peers"};
    }
    if (visitor.isAuthenticated && visitor.role != Role::Peer) {
        return Rejected{Rejection::Role,
                        "a peer needs a peer's certificate: that of '" + visitor.name + "' is for "
                            + describe::nameOf(visitor.role)};
    }
    if (visitor.isAuthenticated && visitor.name != member->name) {
        return Rejected{Rejection::Node,
                        "it claims to be " + member->name + ", but its certificate is for '"
                            + visitor.name + "'"};
    }
    if (std::ranges::contains(m_identity->removed, hello.from)) {
        return Rejected{Rejection::Removed, "an operator has removed " + member->name};
    }
    return std::nullopt;
}

std::variant<Gatekeeper::Admission, Rejected>
PeerGatekeeper::onHello(const Hello& hello, const ConnectionPtr& connection)
{
    const auto& visitor = connection->remote();
    if (!m_identity) {
        return stillClosed();
    }
    if (hello.purpose == Purpose::Control) {
        return Rejected{Rejection::Purpose, "explorers must use the control port"};
    }
    if (auto mismatch = m_identity->mismatch(hello)) {
        return std::move(*mismatch);
    }
    std::erase_if(m_connections, [](const auto& each) { return each.expired(); });
    if (hello.purpose == Purpose::Client) {
        if (visitor.isAuthenticated && visitor.role != Role::Client
            && visitor.role != Role::Operator) {
            return Rejected{Rejection::Role,
                            "requests are for clients and operators: the certificate of '"
                                + visitor.name + "' is for " + describe::nameOf(visitor.role)};
        }
        m_connections.push_back(connection);
        std::erase_if(m_clients, [](const auto& each) { return each.expired(); });
        m_clients.push_back(connection);
        auto members = std::make_shared<const std::vector<MemberAddress>>(m_identity->members);
        return Admission{
            m_identity->welcome(),
            std::make_shared<ClientReceiver>(m_host, std::move(members), m_log, connection)};
    }
    if (auto rejected = whyNoPeer(hello, visitor)) {
        return std::move(*rejected);
    }
    const auto older = m_peers[hello.from].lock();
    if (auto rejected = older ? older->checkDuplicate(hello) : std::nullopt) {
        return std::move(*rejected);
    }
    if (auto rejected = checkPeerData(*m_identity->member(hello.from), hello)) {
        return std::move(*rejected);
    }
    if (older) {
        older->supersede();
    }
    auto receiver = std::make_shared<PeerReceiver>(*this, hello, connection);
    m_peers[hello.from] = receiver;
    m_connections.push_back(connection);
    onReport(hello.from, {});
    m_onPeer(hello.from);
    receiver->verifyPeer();
    auto welcome = m_identity->welcome();
    welcome.presence = peerStatus();
    return Admission{std::move(welcome), std::move(receiver)};
}

void PeerGatekeeper::sendRosterToClients(const Roster& roster)
{
    const auto body = describe::toBytes(roster);
    for (const auto& each : m_clients) {
        if (const auto connection = each.lock()) {
            connection->send(FrameKind::Roster, body);
        }
    }
}

void PeerGatekeeper::onPeerReached(NodeId peer)
{
    if (const auto receiver = m_peers[peer].lock()) {
        receiver->verifyPeer();
    }
}

void PeerGatekeeper::wake()
{
    for (const auto& each : m_connections) {
        if (const auto connection = each.lock()) {
            connection->wake();
        }
    }
}

void PeerGatekeeper::closeAll(const std::string& why)
{
    for (const auto& each : m_connections) {
        if (const auto connection = each.lock()) {
            connection->close(why);
        }
    }
}

std::size_t PeerGatekeeper::connectionCount() const
{
    return static_cast<std::size_t>(
        std::ranges::count_if(m_connections, [](const auto& each) { return !each.expired(); }));
}

std::variant<Gatekeeper::Admission, Rejected>
ControlGatekeeper::onHello(const Hello& hello, const ConnectionPtr& connection)
{
    const auto& visitor = connection->remote();
    if (!m_identity) {
        return stillClosed();
    }
    if (hello.purpose != Purpose::Control) {
        return Rejected{Rejection::Purpose,
                        "this is the control port: peers and clients must use the peer port"};
    }
    if (auto mismatch = m_identity->mismatch(hello)) {
        return std::move(*mismatch);
    }
    if (auto why = ControlPort::whyRoleIsRejected(visitor.role); !why.empty()) {
        return Rejected{Rejection::Role, std::move(why)};
    }
    m_log(LogLevel::Info, "explorer connected",
          {{"name", visitor.name},
           {"role", describe::nameOf(visitor.role)},
           {"from", visitor.address}});
    auto receiver = m_port->addConnection(connection);
    if (onExplorer) {
        onExplorer();
    }
    return Admission{m_identity->welcome(), std::move(receiver)};
}

} // namespace lightcone::real::cluster
