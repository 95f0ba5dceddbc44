#pragma once

#include "engine/faults/disk_guard/guard.h"
#include "engine/node/rescue.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/storage/folder.h"
#include "engine/real/cluster/storage/peer_records.h"
#include "engine/real/cluster/storage/storage.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Runs a faults::disk_guard::AncestryGuard on a real node: stores the guard's knowledge in files,
/// and exchanges it in greetings and reports.
class DiskGuard
{
public:
    /// Opens the guard and records this boot durably.
    static Result<std::unique_ptr<DiskGuard>> open(Filesystem&, const Storage&, const node::Setup&,
                                                   const FolderFooting&, NodeId self,
                                                   std::uint64_t boot, Log);

    /// Returns the peers of which the data directory has a record.
    [[nodiscard]] std::vector<NodeId> peers() const { return m_records->peers(); }

    /// Returns this disk's newest boots, encoded for Hello::ancestry.
    [[nodiscard]] Bytes newestBoots() const;

    /// Returns the known boots of all disks, encoded for the peers' mergeKnownDisks(). `durable` is
    /// this node's count of durable records.
    [[nodiscard]] Bytes knownDisks(std::uint64_t durable);

    /// Returns why the sender of the Hello must not participate, or an empty string if it may.
    std::string checkPeer(const std::string& name, const Hello&);
    void onPeerConnected(const std::string& name, const Hello&);

    /// Records a peer's count of durable records. Returns true if forkOf() has changed.
    bool setPeerDurable(NodeId peer, std::uint64_t durable);

    /// Merges the result of a peer's knownDisks(), and returns true if it contained new boots. An
    /// error closes the connection. `canDiverge` is true if writes that the peer has taken without
    /// this node would be a second history.
    Result<bool> mergeKnownDisks(const std::string& name, NodeId peer, BytesView, bool canDiverge);

    /// Discards what is known about other disks, because the cluster was recovered from a single
    /// surviving node.
    void joinLineage(std::int64_t);

    /// Returns the member for whose disk the peer knows a conflicting history. Returns no id if
    /// there is no conflict, so that the peer's messages may be processed.
    [[nodiscard]] NodeId forkOf(NodeId peer) const;

    /// Returns why the peer was rejected, unless the peer has been accepted since.
    [[nodiscard]] std::string refusalOf(NodeId peer) const;

    [[nodiscard]] bool isStored() const { return m_isStored; }
    Result<void> store();

private:
    struct Peer
    {
        std::uint64_t boot = 0; ///< the peer's last boot that this node has seen
        NodeId fork{};
        std::uint64_t refusedBoot = 0;
        std::string refusal{};
    };

    DiskGuard(Filesystem&, std::string directory, NodeId self, FolderAncestry, Log);
    void boot(const Storage&, const node::Setup&, node::Footing, std::uint64_t id);
    [[nodiscard]] std::string whyBehindItsCounts(const std::string& name, const Hello&,
                                                 const faults::disk_guard::Ancestry&) const;
    void refuse(const std::string& name, Peer&, std::uint64_t boot, const std::string& why);

    Filesystem* m_files;
    std::string m_directory;
    NodeId m_self;
    std::int64_t m_lineage;
    faults::disk_guard::AncestryGuard m_guard;
    Log m_log;
    std::unique_ptr<PeerRecords> m_records;
    std::map<NodeId, Peer> m_peers;
    bool m_isStored = false;
};

} // namespace lightcone::real::cluster
