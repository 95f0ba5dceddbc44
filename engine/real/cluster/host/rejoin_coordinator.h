#pragma once

#include "engine/node/rescue.h"
#include "engine/real/cluster/host/disk_guard.h"
#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/host/peer_gossip.h"
#include "engine/real/cluster/host/roster.h"
#include "engine/real/cluster/host/status.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/storage/storage.h"

#include <boost/describe/class.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace lightcone::real::cluster {

/// Follows a PeerReport several times a second. A newer build may append members.
struct DataReport
{
    std::int64_t lineage = 0;
    node::Position position{};
};
BOOST_DESCRIBE_STRUCT(DataReport, (), (lineage, position))

/// For HostPlan::rescue. nullptr with a deliberate mistake, whose damage people want to watch.
const node::Rescue* rescueUnlessBugInjected(const node::Protocol&, const node::Setup&);

/// Brings a node back whose data an operator has replaced, restored or declared the only one, by
/// the rules of its protocol. It also tells the peers what they need for that, and keeps data of
/// different lineages and histories apart.
class RejoinCoordinator
{
public:
    static Result<std::unique_ptr<RejoinCoordinator>>
    open(Filesystem&, const Storage&, const node::Setup&, NodeId self, std::uint64_t boot, Log);

    /// Called when dataReport() has news that must reach each peer before the next message.
    std::function<void()> onReportChanged;

    /// Called when a blank node has joined a later lineage. It has accepted peers of any until now.
    std::function<void()> onLineage;

    /// Boots the node, now or when its peers have told enough. Both arguments outlive all calls.
    void begin(Host&, const Membership&);

    [[nodiscard]] Origin origin() const;

    /// The DataReport, these encoded Digests, and the News.
    [[nodiscard]] Bytes dataReport(Bytes digests) const;

    [[nodiscard]] const DiskGuard& guard() const { return *m_guard; }
    [[nodiscard]] Bytes knownDisks() { return m_guard->knownDisks(m_host->report().durable); }

    /// Why a peer must not take part, because of its data.
    std::optional<Rejected> checkPeerData(const std::string& name, const Hello&);
    void onPeerConnected(const Hello&);

    /// A peer has so many durable records; 0 also when its connection has ended.
    void setPeerDurable(NodeId peer, std::uint64_t durable);

    /// A peer has accepted this node's data.
    void acceptedBy(NodeId peer);

    /// For a peer's refusal of the data: what this node has done without that peer. Empty if its
    /// log is as it was.
    [[nodiscard]] std::string progressWithoutPeer(NodeId peer) const;

    /// Returns the bytes after the DataReport. The error: they begin with none, or with one of
    /// another lineage. None are returned of a peer that knows another history of a disk.
    Result<BytesView> handleDataReport(NodeId peer, BytesView dataReport);

    /// The node's history is not that of the others. It keeps its data, and takes no more part.
    void withdraw(const std::string& why);

    [[nodiscard]] PeerStatus peerStatus() const;

    /// Repeats what has failed on a full disk.
    void retry();

    /// Adds its alarms.
    void addTo(NodeStatus&) const;

private:
    RejoinCoordinator(Filesystem&, const Storage&, PeerGossip, Log);

    void advance();
    void applyReplacements(const std::vector<NodeId>& replaced);
    bool storeDiskUpdates();
    void storeBoots();
    Result<void> handleKnownDisks(NodeId peer, BytesView, const node::Position&);
    void addPeerAlarms(NodeStatus&) const;
    void tryToBoot();
    bool storeFooting(node::Footing);
    Result<void> store(const FolderFooting&);
    [[nodiscard]] std::string nameOf(NodeId) const;
    [[nodiscard]] std::string whyWaiting() const;

    Filesystem* m_files;
    std::string m_directory;
    const node::Rescue* m_rescue;
    std::int64_t m_declared; ///< FolderIdentity::replaced
    Log m_log;
    PeerGossip m_gossip;
    std::unique_ptr<DiskGuard> m_guard;
    std::set<NodeId> m_heardPeers; ///< whose connection has reported records
    FolderFooting m_footing;
    Host* m_host = nullptr;
    const Membership* m_membership = nullptr;
    node::Positions m_peers; ///< of this node's lineage
    std::unique_ptr<node::Rejoin> m_rejoin;
    node::Opening m_opening; ///< the newest answer of m_rejoin
    bool m_mayBoot = false;
    bool m_wasAccepted = false; ///< by any peer, in this boot
    bool m_hasCaughtUp = false;
    std::string m_whyWithdrawn;
    std::string m_withdrawalCause; ///< perhaps an alarm too, which m_whyWithdrawn replaces
    std::string m_storeError; ///< the last error of keep()
};

} // namespace lightcone::real::cluster
