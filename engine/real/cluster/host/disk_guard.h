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

/// Runs an faults::disk_guard::Guard on a real node: with its files, and the bytes of greetings and
/// reports. A peer of a release up to 0.5 sends no ancestry, and is judged by its counts alone.
class DiskGuard
{
public:
    /// Makes this boot durable.
    static Result<std::unique_ptr<DiskGuard>> open(Filesystem&, const Storage&, const node::Setup&,
                                                   const FolderFooting&, NodeId self,
                                                   std::uint64_t boot, Log);

    /// The peers that the directory has met.
    [[nodiscard]] std::vector<NodeId> peers() const { return m_records->peers(); }

    /// For Hello::ancestry.
    [[nodiscard]] Bytes newestBoots() const;

    /// For the peers' hear(). This node has so many durable records.
    [[nodiscard]] Bytes knownDisks(std::uint64_t durable);

    /// Why the sender must not take part; empty if it may.
    std::string checkPeer(const std::string& name, const Hello&);
    void onPeerConnected(const std::string& name, const Hello&);

    /// A peer has so many durable records. Returns whether forkOf() has changed.
    bool setPeerDurable(NodeId peer, std::uint64_t durable);

    /// Takes a peer's knownDisks(), and returns whether they had new boots. An error ends the
    /// connection. `hasLog`: the peer's protocol has one, and it has entries.
    Result<bool> mergeKnownDisks(const std::string& name, NodeId peer, BytesView, bool hasLog);

    /// The cluster was started again from one survivor, so what is known of other disks is void.
    void joinLineage(std::int64_t);

    /// The member of whose disk the peer knows another history; none if it may be heard.
    [[nodiscard]] NodeId forkOf(NodeId peer) const;

    /// Why the peer was refused, unless it has been accepted since.
    [[nodiscard]] std::string refusalOf(NodeId peer) const;

    [[nodiscard]] bool isStored() const { return m_isStored; }
    Result<void> store();

private:
    struct Peer
    {
        std::uint64_t boot = 0; ///< that was met last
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
