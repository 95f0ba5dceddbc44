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

/// A node's report of replaced disks and fixed parameters. On the wire it follows the Digests.
/// A newer build may append members.
struct News
{
    FolderNews disks{};
    bool isStored = false; ///< true if the sender has stored `disks` durably

    /// The node::FixedParameter values that all members share. Maps a hash of the name and part to
    /// a hash of the value.
    std::map<std::uint64_t, std::uint64_t> parameters{};
};
BOOST_DESCRIBE_STRUCT(News, (), (disks, isStored, parameters))

/// Tracks what a node and its peers report to each other about replaced disks and fixed parameters,
/// and derives which peers to distrust. The class does no I/O.
class PeerGossip
{
public:
    /// `replaced` is this node's FolderIdentity::replaced.
    PeerGossip(NodeId self, std::int64_t replaced, FolderNews stored, FolderParameters);

    /// Returns the encoded `digests`, which may be empty, followed by this node's encoded News.
    [[nodiscard]] Bytes appendTo(Bytes digests) const;

    /// Returns the members whose disk replacement this node did not know of.
    std::vector<NodeId> onPeerConnected(const Hello&);

    /// Takes the result of a peer's appendTo(). Returns the members
    /// whose disk replacement this node did not know of.
    Result<std::vector<NodeId>> handleUpdate(NodeId peer, BytesView);

    /// Returns the bytes that follow the result of a peer's appendTo(). Returns no bytes if that
    /// result is invalid.
    [[nodiscard]] static BytesView remainderOf(BytesView);

    /// Returns the news that must be written to the data directory, or nullptr if it is already
    /// stored.
    [[nodiscard]] const FolderNews* unstored() const
    {
        return m_own.isStored ? nullptr : &m_own.disks;
    }
    void markStored() { m_own.isStored = true; }

    /// See node::Positions::uninformed.
    [[nodiscard]] bool isUninformed(NodeId peer) const;

    [[nodiscard]] std::map<NodeId, Host::Distrust> distrusted() const;

    /// Returns why all messages from this peer are ignored, as a phrase to follow the peer's name.
    /// Returns an empty string if they are not ignored.
    [[nodiscard]] std::string whyIgnored(NodeId peer) const;

private:
    struct Peer
    {
        std::int64_t replaced = 0; ///< FolderIdentity::replaced from the peer's Hello
        std::optional<News> update{};
    };

    std::vector<NodeId> mergeReplacements(const std::map<NodeId, std::int64_t>& replaced);
    [[nodiscard]] bool knowsThisDisk(const News&) const;

    NodeId m_self;
    std::int64_t m_replaced;
    News m_own;
    std::map<std::uint64_t, std::string> m_parameterTexts;
    std::map<NodeId, Peer> m_peers;
};

} // namespace lightcone::real::cluster
