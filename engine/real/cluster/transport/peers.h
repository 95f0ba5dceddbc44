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

/// A node's outgoing connections, one to each peer, for its messages. It connects, and reconnects
/// when a connection ends. Messages to a peer that is not connected are lost.
class PeerConnections final : public MessageSender
{
public:
    struct Plan
    {
        Hello hello{}; ///< the Hello for every peer; `to` is filled in
        std::vector<MemberAddress> members{}; ///< may include this node
        TlsPtr tls{};
        TransportSettings transport{};
        RedialBackoff::Settings redial{};
        std::uint64_t seed = 0; ///< of the jitter

        std::function<PeerReport()> report{};
        std::function<Origin()> origin{}; ///< for each Hello
        std::function<Bytes()> dataReport{}; ///< follows the reports that no message causes

        /// Follows the first data report of a connection, and that of announce().
        std::function<Bytes()> knownDisks{};

        /// A peer says that this node must not take part: Data, Duplicate or Removed.
        std::function<void(const MemberAddress& peer, Rejection, const std::string& why)>
            onExcluded{};
    };

    using OnContact = std::function<void(NodeId peer, bool up, const std::string& why)>;

    PeerConnections(const boost::asio::any_io_executor&, Plan, OnContact, Log);
    ~PeerConnections() override;
    PeerConnections(const PeerConnections&) = delete;
    PeerConnections& operator=(const PeerConnections&) = delete;

    /// Begins to dial.
    void start();

    /// Closes all connections and does not reconnect.
    void stop(const std::string& why);

    /// That peer has just connected to us, so it is reachable: connect to it now.
    void connectNow(NodeId peer);

    bool send(NodeId to, const MessageHeader&, const node::PayloadPtr&) override;
    void confirmWrites(NodeId to) override;

    /// Sends the current PeerReport to all peers.
    void reportToAll();

    /// The same, and no further message goes to a peer before the data report.
    void announce();

    /// Connects to added members, disconnects removed ones, and passes the roster on.
    void setRoster(const Roster&);

    [[nodiscard]] bool isUp(NodeId peer) const;

    /// 0 without a connection.
    [[nodiscard]] Duration roundTrip(NodeId peer) const;

    /// SenderIdentity::boot of the process that last answered at the peer's address; 0: not known.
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
    node::PayloadPtr m_encoded; ///< the message that m_body contains: a broadcast is encoded once
    std::map<std::uint16_t, Instant> m_tooLarge; ///< when each type of message was last logged
    bool m_stopped = false;
    std::shared_ptr<PeerConnections*> m_self; ///< for late callbacks
};

} // namespace lightcone::real::cluster
