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

/// Which connections a node's two ports accept, and what may be sent on them.
namespace lightcone::real::cluster {

/// What a node says about itself in its Welcome.
struct NodeIdentity
{
    std::string software{};
    std::string cluster{};
    std::string clusterId{}; ///< empty: it has none
    std::string protocol{};
    std::uint64_t shapes = 0;
    std::uint64_t exchanged = 0; ///< messageShapes(); 0: only `shapes` counts
    NodeId self{};
    std::uint64_t incarnation = 0;
    std::vector<MemberAddress> members{};
    std::vector<NodeId> removed{};
    Duration roundTrip{}; ///< that its time-outs are made for
    std::uint64_t boot = 0; ///< SenderIdentity::boot

    [[nodiscard]] Welcome welcome() const;
    [[nodiscard]] const MemberAddress* member(NodeId) const;

    /// Why the Hello does not fit this node: another cluster, protocol or node, or an incompatible
    /// build. Nothing when it fits.
    [[nodiscard]] std::optional<Rejected> mismatch(const Hello&) const;
};

/// The peer port: messages of peers and requests of clients.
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

    /// Why a peer must not take part, because of its data; nothing if it may. Asked last.
    std::function<std::optional<Rejected>(const MemberAddress&, const Hello&)> checkPeerData;

    /// Whether the process that sent this Hello is the one that answers at its member's address.
    /// Until then it is not heard: it may be a copy that somebody tries on other ports.
    std::function<bool(const Hello&)> isAtItsAddress;

    /// For the Welcome of a peer.
    std::function<PeerStatus()> peerStatus;

    /// Called once for each connection, before its first frame is heard.
    std::function<void(const MemberAddress&, const Hello&)> onPeerVerified;

    /// Called with what follows a report. An error ends the connection.
    std::function<Result<void>(NodeId, BytesView)> onDataReport;

    /// Called when a peer sends a report, and with an empty report when its connection ends.
    std::function<void(NodeId, const PeerReport&)> onReport;
    std::function<void(const Roster&)> onRoster;

    /// Accepts connections from now on.
    void open(NodeIdentity identity) { m_identity = std::move(identity); }

    std::variant<Admission, Rejected> onHello(const Hello&, const ConnectionPtr&) override;

    /// Tells connected clients of new members, before the members that they know are gone.
    void sendRosterToClients(const Roster&);

    /// This node has reached the peer, so isAtItsAddress may have changed.
    void onPeerReached(NodeId peer);

    /// Lets connections continue that were held back.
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
    std::vector<std::weak_ptr<Connection>> m_clients; ///< those with wire 2 or later
    std::map<NodeId, std::weak_ptr<PeerReceiver>> m_peers; ///< the newest connection of each peer
};

/// The control port, for explorers.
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
