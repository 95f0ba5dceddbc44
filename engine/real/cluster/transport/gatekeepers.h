#pragma once

#include "engine/real/cluster/host/control_port.h"
#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/wire/connection.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// The gatekeepers decide which connections a node's two ports accept, and what may be sent on
/// them.
namespace lightcone::real::cluster {

/// The information about itself that a node sends in its Welcome.
struct NodeIdentity
{
    std::string software{};
    std::string cluster{};
    std::string clusterId{}; ///< empty if the cluster has no id
    std::string protocol{};
    std::uint64_t shapes = 0; ///< watchedShapes()
    std::uint64_t exchanged = 0; ///< messageShapes()
    NodeId self{};
    std::uint64_t incarnation = 0;
    std::vector<MemberAddress> members{};
    std::vector<NodeId> removed{};
    Duration roundTrip{}; ///< the round trip that the node's timeouts are tuned for
    std::uint64_t boot = 0; ///< SenderIdentity::boot

    [[nodiscard]] Welcome welcome() const;
    [[nodiscard]] const MemberAddress* member(NodeId) const;

    /// Returns a rejection if the Hello is meant for another cluster, protocol or node, or comes
    /// from an incompatible build. Returns nullopt if the Hello matches this node.
    [[nodiscard]] std::optional<Rejected> mismatch(const Hello&) const;
};

/// Guards the peer port, which carries messages from peers and requests from clients.
class PeerGatekeeper final : public Gatekeeper
{
public:
    using OnPeer = std::function<void(NodeId)>;

    /// onPeer is called when a peer has connected.
    PeerGatekeeper(std::weak_ptr<Host> host, Log log, OnPeer onPeer)
        : m_host(std::move(host))
        , m_log(std::move(log))
        , m_onPeer(std::move(onPeer))
    {
    }

    /// Returns a rejection if a peer must not participate because of its data, and otherwise
    /// nullopt. This is the last check of a Hello.
    std::function<std::optional<Rejected>(const MemberAddress&, const Hello&)> checkPeerData;

    /// Returns whether the process that sent this Hello is the one that responds at the member's
    /// address. Until then its frames are not processed, because the sender may be a copy of the
    /// node that somebody is trying out on other ports.
    std::function<bool(const Hello&)> isAtItsAddress;

    /// Returns the status to include in the Welcome to a peer.
    std::function<PeerStatus()> peerStatus;

    /// Called once for each peer connection, before the connection's first frame is processed.
    std::function<void(const MemberAddress&, const Hello&)> onPeerVerified;

    /// Called with the bytes that follow a PeerReport. Returning an error closes the connection.
    std::function<Result<void>(NodeId, BytesView)> onDataReport;

    /// Called when a peer sends a report, and with an empty report when the peer's connection ends.
    std::function<void(NodeId, const PeerReport&)> onReport;
    std::function<void(const Roster&)> onRoster;

    /// Starts accepting connections.
    void open(NodeIdentity identity) { m_identity = std::move(identity); }

    std::variant<Admission, Rejected> onHello(const Hello&, const ConnectionPtr&) override;

    /// Sends the roster to connected clients, so that they learn of new members before the members
    /// that they know are gone.
    void sendRosterToClients(const Roster&);

    /// Call this when this node has connected to the peer, because the result of isAtItsAddress may
    /// have changed.
    void onPeerReached(NodeId peer);

    /// Resumes the connections whose frames were held back.
    void wake();

    void closeAll(const std::string& why);

    [[nodiscard]] std::size_t connectionCount() const;

private:
    class PeerReceiver;

    [[nodiscard]] std::optional<Rejected> whyNoPeer(const Hello&, const RemoteIdentity&) const;

    std::weak_ptr<Host> m_host;
    Log m_log;
    OnPeer m_onPeer;
    std::optional<NodeIdentity> m_identity;
    std::vector<std::weak_ptr<Connection>> m_connections;
    std::vector<std::weak_ptr<Connection>> m_clients;
    std::map<NodeId, std::weak_ptr<PeerReceiver>> m_peers; ///< the newest connection of each peer
};

/// Guards the control port, which explorers connect to.
class ControlGatekeeper final : public Gatekeeper
{
public:
    ControlGatekeeper(ControlPort& port, Log log)
        : m_port(&port)
        , m_log(std::move(log))
    {
    }

    void open(NodeIdentity identity) { m_identity = std::move(identity); }

    /// Called when an explorer has connected.
    std::function<void()> onExplorer;

    std::variant<Admission, Rejected> onHello(const Hello&, const ConnectionPtr&) override;

private:
    ControlPort* m_port;
    Log m_log;
    std::optional<NodeIdentity> m_identity;
};

} // namespace lightcone::real::cluster
