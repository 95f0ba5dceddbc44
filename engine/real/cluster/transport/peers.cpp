#include "engine/real/cluster/transport/peers.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/storage/peer_records.h"

#include <utility>

namespace lightcone::real::cluster {

/// The connection to one peer.
struct PeerConnections::OutboundConnection
{
    OutboundConnection(const boost::asio::any_io_executor& executor, MemberAddress to,
                       const RedialBackoff::Settings& settings)
        : peer(std::move(to))
        , redial(settings)
        , timer(executor)
    {
    }

    MemberAddress peer;
    RedialBackoff redial;
    boost::asio::steady_timer timer;
    std::unique_ptr<Dial> dialing;
    ConnectionPtr connection;
    std::string lastWhy; ///< the reason for the last failure, kept so that it is logged only once
    PeerReport reported; ///< the last report sent on this connection
    Instant confirmed{}; ///< when confirmWrites() last reported to this peer
    bool awaitsDataReport = false;
    std::uint64_t boot = 0;
    bool removed = false;

    void report(const PeerReport& now, BytesView dataReport = {})
    {
        if (connection && connection->send(FrameKind::Report, describe::toBytes(now), dataReport)) {
            reported = now;
            awaitsDataReport = awaitsDataReport && dataReport.empty();
        }
    }

    void reportIfChanged(const PeerReport& now)
    {
        if (now != reported) {
            report(now);
        }
    }

    void close(const std::string& why)
    {
        timer.cancel();
        dialing.reset();
        if (const auto open = std::exchange(connection, nullptr)) {
            open->close(why);
        }
    }
};

/// Detects when an outbound connection closes. Peers send no frames on such a connection.
class PeerConnections::CloseReceiver final : public FrameReceiver
{
public:
    CloseReceiver(std::weak_ptr<PeerConnections*> peers, NodeId peer)
        : m_peers(std::move(peers))
        , m_peer(peer)
    {
    }

    Result<void> onFrame(FrameKind, BytesView) override
    {
        return fail("received a frame on a send-only peer connection");
    }

    void onClosed(const std::string& why) override
    {
        if (const auto peers = m_peers.lock()) {
            (*peers)->closed(*(*peers)->m_outbound.at(m_peer), why);
        }
    }

private:
    std::weak_ptr<PeerConnections*> m_peers;
    NodeId m_peer;
};

PeerConnections::PeerConnections(const boost::asio::any_io_executor& executor, Plan plan,
                                 OnContact onContact, Log log)
    : m_executor(executor)
    , m_plan(std::move(plan))
    , m_onContact(std::move(onContact))
    , m_log(std::move(log))
    , m_dice(m_plan.seed)
    , m_self(std::make_shared<PeerConnections*>(this))
{
    for (const auto& member : m_plan.members) {
        if (member.id != m_plan.hello.from) {
            m_outbound.emplace(
                member.id, std::make_unique<OutboundConnection>(executor, member, m_plan.redial));
        }
    }
}

PeerConnections::~PeerConnections() = default;

void PeerConnections::start()
{
    for (auto& [id, outbound] : m_outbound) {
        dial(*outbound);
    }
}

void PeerConnections::stop(const std::string& why)
{
    m_stopped = true;
    for (auto& [id, outbound] : m_outbound) {
        outbound->close(why);
    }
}

void PeerConnections::reportToAll()
{
    const auto now = m_plan.report();
    const auto dataReport = m_plan.dataReport();
    Bytes withDisks;
    for (auto& [id, outbound] : m_outbound) {
        const bool awaits = outbound->connection && outbound->awaitsDataReport;
        if (awaits && withDisks.empty()) {
            withDisks = dataReport + m_plan.knownDisks();
        }
        outbound->report(now, awaits ? withDisks : dataReport);
    }
}

void PeerConnections::announce()
{
    for (auto& [id, outbound] : m_outbound) {
        outbound->awaitsDataReport = true;
    }
    reportToAll();
}

void PeerConnections::setRoster(const Roster& roster)
{
    m_roster = roster;
    for (const auto& member : roster.added) {
        if (member.id != m_plan.hello.from && !m_outbound.contains(member.id)) {
            auto& added = m_outbound[member.id];
            added = std::make_unique<OutboundConnection>(m_executor, member, m_plan.redial);
            dial(*added);
        }
    }
    for (auto& [id, outbound] : m_outbound) {
        sendRoster(*outbound);
    }
    for (const auto id : roster.removed) {
        if (const auto found = m_outbound.find(id); found != m_outbound.end()) {
            found->second->removed = true;
            found->second->close("an operator has removed this member");
        }
    }
}

void PeerConnections::sendRoster(OutboundConnection& outbound) const
{
    if (outbound.connection && m_roster != Roster{}) {
        outbound.connection->send(FrameKind::Roster, describe::toBytes(m_roster));
    }
}

void PeerConnections::connectNow(NodeId peer)
{
    const auto found = m_outbound.find(peer);
    if (found == m_outbound.end() || m_stopped) {
        return;
    }
    auto& outbound = *found->second;
    if (!outbound.connection && !outbound.dialing && outbound.timer.cancel() > 0) {
        outbound.redial.reset();
        dial(outbound);
    }
}

bool PeerConnections::isUp(NodeId peer) const
{
    const auto found = m_outbound.find(peer);
    return found != m_outbound.end() && found->second->connection;
}

Duration PeerConnections::roundTrip(NodeId peer) const
{
    return isUp(peer) ? m_outbound.at(peer)->connection->roundTrip() : Duration();
}

std::uint64_t PeerConnections::bootOf(NodeId peer) const
{
    const auto found = m_outbound.find(peer);
    return found == m_outbound.end() ? 0 : found->second->boot;
}

bool PeerConnections::send(NodeId to, const MessageHeader& header, const node::PayloadPtr& message)
{
    const auto found = m_outbound.find(to);
    // No message may be sent before the data report. If the queue had no room for that report, the
    // next periodic report tries again.
    if (found == m_outbound.end() || !found->second->connection
        || found->second->awaitsDataReport) {
        return false;
    }
    // The message may acknowledge a write, so report the number of durable records first.
    found->second->reportIfChanged(m_plan.report());
    if (m_encoded != message) {
        m_body.clear();
        message->encode(m_body);
        m_encoded = message;
    }
    // Header and message are encoded separately and sent as one frame.
    m_header.clear();
    const auto kind = append(header, m_header);
    if (frameHeadBytes + m_header.size() + m_body.size() > m_plan.transport.link.maxFrameBytes) {
        logTooLarge(found->second->peer.name, *message);
        return false;
    }
    return found->second->connection->send(kind, m_header, m_body);
}

void PeerConnections::confirmWrites(NodeId to)
{
    const auto found = m_outbound.find(to);
    const auto now = steadyNow();
    if (found != m_outbound.end() && now - found->second->confirmed >= betweenDurableUpdates) {
        found->second->confirmed = now;
        found->second->reportIfChanged(m_plan.report());
    }
}

/// Logs a message that is too large to send. A protocol would resend such a message forever, so
/// each message type is logged at most once a minute.
void PeerConnections::logTooLarge(const std::string& peer, const node::Payload& message)
{
    const auto now = steadyNow();
    const auto [last, isNew] = m_tooLarge.try_emplace(message.tag(), now);
    if (isNew || now - last->second >= std::chrono::minutes(1)) {
        last->second = now;
        m_log(LogLevel::Error, "a message is too large to be sent",
              {{"peer", peer},
               {"type", std::string(message.name())},
               {"bytes", std::to_string(m_body.size())},
               {"limit", std::to_string(m_plan.transport.link.maxFrameBytes)}});
    }
}

void PeerConnections::dial(OutboundConnection& outbound)
{
    const auto address = parseAddress(outbound.peer.peer);
    if (!address) {
        m_log(LogLevel::Error, "cannot dial a peer",
              {{"peer", outbound.peer.name}, {"why", address.error().message}});
        return;
    }
    Dial::Plan plan;
    plan.address = *address;
    plan.tls = m_plan.tls;
    plan.name = outbound.peer.name;
    plan.hello = m_plan.hello;
    plan.hello.to = outbound.peer.id;
    plan.hello.origin = m_plan.origin();
    plan.settings = m_plan.transport;
    const auto id = outbound.peer.id;
    const std::weak_ptr weak(m_self);
    outbound.dialing = Dial::start(
        m_executor, std::move(plan),
        [weak, id](const ConnectionPtr& connection, const Welcome& welcome) -> ReceiverPtr {
            const auto self = weak.lock();
            if (!self || (*self)->m_stopped) {
                return nullptr;
            }
            (*self)->opened(*(*self)->m_outbound.at(id), connection, welcome);
            return std::make_shared<CloseReceiver>(weak, id);
        },
        [weak, id](const std::string& why, std::optional<Rejection> rejected) {
            const auto self = weak.lock();
            if (!self) {
                return;
            }
            auto& there = *(*self)->m_outbound.at(id);
            if (rejected == Rejection::Data || rejected == Rejection::Duplicate
                || rejected == Rejection::Removed) {
                (*self)->m_plan.onExcluded(there.peer, *rejected, why);
                return;
            }
            const bool lasts = rejected && rejected != Rejection::Busy;
            if (why != there.lastWhy) {
                there.lastWhy = why;
                (*self)->m_log(lasts ? LogLevel::Warning : LogLevel::Info, "cannot reach a peer",
                               {{"peer", there.peer.name}, {"at", there.peer.peer}, {"why", why}});
            }
            (*self)->scheduleRedial(there, lasts);
        });
}

void PeerConnections::opened(OutboundConnection& outbound, const ConnectionPtr& connection,
                             const Welcome& welcome)
{
    outbound.connection = connection;
    outbound.awaitsDataReport = true;
    outbound.boot = welcome.belongs.boot;
    outbound.report(m_plan.report(), m_plan.dataReport() + m_plan.knownDisks());
    sendRoster(outbound);
    outbound.redial.reset();
    outbound.lastWhy.clear();
    m_log(LogLevel::Info, "peer reached",
          {{"peer", outbound.peer.name}, {"at", outbound.peer.peer}});
    m_onContact(outbound.peer.id, true, {});
}

void PeerConnections::closed(OutboundConnection& outbound, const std::string& why)
{
    if (m_stopped || outbound.removed) {
        return;
    }
    outbound.connection.reset();
    m_log(LogLevel::Info, "peer lost", {{"peer", outbound.peer.name}, {"why", why}});
    m_onContact(outbound.peer.id, false, why);
    scheduleRedial(outbound, false);
}

void PeerConnections::scheduleRedial(OutboundConnection& outbound, bool wasRejected)
{
    if (m_stopped || outbound.removed) {
        return;
    }
    outbound.timer.expires_after(outbound.redial.nextDelay(m_dice, wasRejected));
    outbound.timer.async_wait([weak = std::weak_ptr(m_self),
                               id = outbound.peer.id](const boost::system::error_code& cancelled) {
        const auto self = weak.lock();
        if (!cancelled && self && !(*self)->m_stopped) {
            (*self)->dial(*(*self)->m_outbound.at(id));
        }
    });
    // The failed attempt may be the caller. It keeps itself alive until its callback returns.
    outbound.dialing.reset();
}

} // namespace lightcone::real::cluster
