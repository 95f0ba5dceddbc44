#pragma once

#include "engine/core/dice.h"
#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/transport/transport.h"
#include "engine/real/cluster/wire/link.h"

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Keeps one outgoing connection to each peer, on which the node sends its messages, and reconnects
/// when a connection ends. Messages to a peer that is not connected are lost.
class PeerConnections final : public MessageSender
{
public:
    struct Plan
    {
        Hello hello{}; ///< sent to every peer, with `to` filled in
        std::vector<MemberAddress> members{}; ///< may include this node
        TlsPtr tls{};
        TransportSettings transport{};
        RedialBackoff::Settings redial{};
        std::uint64_t seed = 0; ///< for the random jitter of redial delays

        std::function<PeerReport()> report{};
        std::function<Origin()> origin{}; ///< called for each Hello
        /// Returns the bytes to append to each PeerReport, except those that are sent ahead of a
        /// message.
        std::function<Bytes()> dataReport{};

        /// Returns the bytes to append to the first data report of a connection, and to the data
        /// report that announce() sends.
        std::function<Bytes()> knownDisks{};

        /// Called when a peer rejects this node with Rejection::Data, Duplicate or Removed, which
        /// means that this node must not participate.
        std::function<void(const MemberAddress& peer, Rejection, const std::string& why)>
            onExcluded{};
    };

    using OnContact = std::function<void(NodeId peer, bool up, const std::string& why)>;

    PeerConnections(const boost::asio::any_io_executor&, Plan, OnContact, Log);
    ~PeerConnections() override;
    PeerConnections(const PeerConnections&) = delete;
    PeerConnections& operator=(const PeerConnections&) = delete;

    /// Starts dialing the peers.
    void start();

    /// Closes all connections and does not reconnect.
    void stop(const std::string& why);

    /// Dials the peer without waiting for the backoff. Call this when the peer has just connected
    /// to this node, and so is reachable.
    void connectNow(NodeId peer);

    bool send(NodeId to, const MessageHeader&, const node::PayloadPtr&) override;
    void confirmWrites(NodeId to) override;

    /// Sends the current PeerReport to all peers.
    void reportToAll();

    /// Like reportToAll(), but also ensures that each peer gets the data report before any further
    /// message.
    void announce();

    /// Connects to added members, disconnects from removed members, and forwards the roster to the
    /// peers.
    void setRoster(const Roster&);

    [[nodiscard]] bool isUp(NodeId peer) const;

    /// Returns the measured round trip to the peer, or 0 if the peer is not connected.
    [[nodiscard]] Duration roundTrip(NodeId peer) const;

    /// Returns the SenderIdentity::boot of the process that last responded at the peer's address,
    /// or 0 if unknown.
    [[nodiscard]] std::uint64_t bootOf(NodeId peer) const;

private:
    struct OutboundConnection;
    class CloseReceiver;

    void dial(OutboundConnection&);
    void scheduleRedial(OutboundConnection&, bool wasRejected);
    void opened(OutboundConnection&, const ConnectionPtr&, const Welcome&);
    void sendRoster(OutboundConnection&) const;
    void closed(OutboundConnection&, const std::string& why);
    void logTooLarge(const std::string& peer, const node::Payload& message);

    boost::asio::any_io_executor m_executor;
    Plan m_plan;
    OnContact m_onContact;
    Log m_log;
    Dice m_dice;
    Roster m_roster;
    std::map<NodeId, std::unique_ptr<OutboundConnection>> m_outbound;
    Bytes m_header; ///< kept to reuse its memory
    Bytes m_body;
    node::PayloadPtr m_encoded; ///< the message in m_body, so that a broadcast is encoded once
    /// When each message type was last logged as too large.
    std::map<std::uint16_t, Instant> m_tooLarge;
    bool m_stopped = false;
    std::shared_ptr<PeerConnections*> m_self; ///< for callbacks that may outlive this object
};

} // namespace lightcone::real::cluster
