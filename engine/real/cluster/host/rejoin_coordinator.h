#pragma once

#include "engine/node/rescue.h"
#include "engine/real/cluster/host/advice/advice.h"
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

/// The lineage and log position of a node's data. Sent after a PeerReport, several times a second.
/// A newer build may append members.
struct DataReport
{
    std::int64_t lineage = 0;
    node::Position position{};
};
BOOST_DESCRIBE_STRUCT(DataReport, (), (lineage, position))

/// Returns the value for HostPlan::rescue. Returns nullptr if the setup has an injected bug,
/// because users then want to watch the bug's damage.
const node::Rescue* rescueUnlessBugInjected(const node::Protocol&, const node::Setup&);

/// Rejoins a node to its cluster, by the rules of its protocol, after an operator has replaced or
/// restored the node's data or declared it the only surviving copy. The coordinator also sends the
/// peers what they need for their own rejoin, and keeps data of different lineages and histories
/// apart.
class RejoinCoordinator
{
public:
    static Result<std::unique_ptr<RejoinCoordinator>>
    open(Filesystem&, const Storage&, const node::Setup&, NodeId self, std::uint64_t boot, Log);

    /// Called when dataReport() has changed in a way that each peer must learn before the next
    /// message.
    std::function<void()> onReportChanged;

    /// Called when a node without data has joined a later lineage. Until then, the node has
    /// accepted peers of any lineage.
    std::function<void()> onLineage;

    /// Boots the node, either now or once its peers have reported enough. Both arguments must
    /// outlive all later calls.
    void begin(Host&, const Membership&);

    [[nodiscard]] Origin origin() const;

    /// Returns the encoded DataReport, followed by `digests` and the News.
    [[nodiscard]] Bytes dataReport(Bytes digests) const;

    [[nodiscard]] const DiskGuard& guard() const { return *m_guard; }
    [[nodiscard]] Bytes knownDisks() { return m_guard->knownDisks(m_host->report().durable); }

    /// Returns a rejection if the peer must not participate because of its data.
    std::optional<Rejected> checkPeerData(const std::string& name, const Hello&);
    void onPeerConnected(const Hello&);

    /// Records a peer's count of durable records. `durable` is also 0 when the peer's connection
    /// has ended.
    void setPeerDurable(NodeId peer, std::uint64_t durable);

    /// Call this when a peer has accepted this node's data.
    void acceptedBy(NodeId peer);

    /// Describes how this node's log has advanced without the peer, for the error message when that
    /// peer rejects the data. Returns an empty string if the log is unchanged.
    [[nodiscard]] std::string progressWithoutPeer(NodeId peer) const;

    /// Handles a peer's DataReport and returns the bytes that follow it. Fails if the DataReport is
    /// invalid or belongs to another lineage. Returns no bytes if the peer knows a conflicting
    /// history of some disk.
    Result<BytesView> handleDataReport(NodeId peer, BytesView dataReport);

    /// Withdraws the node because its history has diverged from that of the other members. The node
    /// keeps its data but no longer participates.
    void withdraw(const std::string& why);

    [[nodiscard]] PeerStatus peerStatus() const;

    /// Retries the writes that failed because the disk was full.
    void retry();

    /// Adds the coordinator's alarms to the status.
    void addTo(NodeStatus&) const;

private:
    RejoinCoordinator(Filesystem&, const Storage&, PeerGossip, Log);

    [[nodiscard]] bool choosesReplica() const;
    void recordAbsentPeers();
    void advance();
    void applyReplacements(const std::vector<NodeId>& replaced);
    bool storeDiskUpdates();
    void storeBoots();
    Result<void> handleKnownDisks(NodeId peer, BytesView, const node::Position&);
    void addPeerAlarms(NodeStatus&) const;
    void tryToBoot();
    void tryToBootNewSpare();
    bool storeFooting(node::Footing);
    Result<void> store(const FolderFooting&);
    [[nodiscard]] std::string nameOf(NodeId) const;
    [[nodiscard]] std::string whyWaiting() const;

    Filesystem* m_files;
    std::string m_directory;
    const node::Rescue* m_rescue;
    RepairAbilities m_abilities;
    std::int64_t m_declared; ///< FolderIdentity::replaced
    Log m_log;
    PeerGossip m_gossip;
    std::unique_ptr<DiskGuard> m_guard;
    std::set<NodeId> m_heardPeers; ///< peers whose connection has reported durable records
    FolderFooting m_footing;
    Host* m_host = nullptr;
    const Membership* m_membership = nullptr;
    node::Positions m_peers; ///< the positions of the peers in this node's lineage
    std::unique_ptr<node::Rejoin> m_rejoin;
    node::Opening m_opening; ///< the latest result from m_rejoin
    /// True while a spare that has never had data waits to learn its cluster's lineage. Its footing
    /// is Blank until then, like that of a replaced node. But it has lost nothing, so it does not
    /// rejoin.
    bool m_isNewSpare = false;
    bool m_mayBoot = false;
    std::set<NodeId> m_acceptingPeers; ///< peers that have accepted the data in this boot
    bool m_hasWorkedWithPeer = false; ///< in this boot
    bool m_hasCaughtUp = false;
    std::string m_whyWithdrawn;
    /// The argument of withdraw(). If an alarm has the same text, m_whyWithdrawn replaces that
    /// alarm.
    std::string m_withdrawalCause;
    std::string m_storeError; ///< the last error from writing to the data directory
};

} // namespace lightcone::real::cluster
