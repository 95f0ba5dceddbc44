#pragma once

#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/storage/folder.h"

#include <boost/describe/class.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Follows the Digests. Releases up to 0.4 neither send nor read it. A newer build may append
/// members.
struct News
{
    FolderNews disks{};
    bool isStored = false; ///< the sender still knows `disks` after a crash

    /// The shared node::FixedParameter values: a hash of name and part, and a hash of the value.
    std::map<std::uint64_t, std::uint64_t> parameters{};
};
BOOST_DESCRIBE_STRUCT(News, (), (disks, isStored, parameters))

/// What a node and its peers tell each other about replaced disks and fixed parameters, and what
/// follows from that. It does no input or output.
class PeerGossip
{
public:
    /// `replaced` is this node's FolderIdentity::replaced.
    PeerGossip(NodeId self, std::int64_t replaced, FolderNews stored, FolderParameters);

    /// The encoded Digests, which may be empty, and then the News.
    [[nodiscard]] Bytes appendTo(Bytes digests) const;

    /// Both return the members whose replacement this node did not know. `hear` takes what a peer's
    /// after() gave, or the Digests of an earlier release.
    std::vector<NodeId> onPeerConnected(const Hello&);
    Result<std::vector<NodeId>> handleUpdate(NodeId peer, BytesView);

    /// The bytes that follow what a peer's after() gave; none if that is invalid.
    [[nodiscard]] static BytesView remainderOf(BytesView);

    /// What must be written to the data directory; nullptr if nothing.
    [[nodiscard]] const FolderNews* unstored() const
    {
        return m_own.isStored ? nullptr : &m_own.disks;
    }
    void markStored() { m_own.isStored = true; }

    /// See node::Positions::uninformed.
    [[nodiscard]] bool isUninformed(NodeId peer) const;

    [[nodiscard]] std::map<NodeId, Host::Distrust> distrusted() const;

    /// Why no message of this peer counts; follows its name. Empty if they do.
    [[nodiscard]] std::string whyIgnored(NodeId peer) const;

private:
    struct Peer
    {
        std::int64_t replaced = 0; ///< of the disk that it has connected with
        std::optional<News> update{};
    };

    std::vector<NodeId> mergeReplacements(const std::map<NodeId, std::int64_t>& replaced);
    void setListener(NodeId peer, bool listens);
    [[nodiscard]] bool knowsThisDisk(const News&) const;

    NodeId m_self;
    std::int64_t m_replaced;
    News m_own;
    std::map<std::uint64_t, std::string> m_parameterTexts;
    std::map<NodeId, Peer> m_peers;
};

} // namespace lightcone::real::cluster
