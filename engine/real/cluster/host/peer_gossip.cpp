#include "engine/real/cluster/host/peer_gossip.h"

#include "engine/core/hash.h"
#include "engine/describe/described.h"
#include "engine/real/cluster/host/fixed/parameters.h"
#include "engine/real/cluster/host/replica_check.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

namespace {

/// This limit is far above the number of members of any cluster.
constexpr std::size_t maxReplacedDisks = 4096;

std::uint64_t hashOfParameterText(const std::string& text)
{
    Hasher hasher;
    hasher.add(text);
    return hasher.value();
}

std::int64_t replacedIn(const FolderNews& disks, NodeId member)
{
    const auto found = disks.replaced.find(member);
    return found == disks.replaced.end() ? 0 : found->second;
}

} // namespace

PeerGossip::PeerGossip(NodeId self, std::int64_t replaced, FolderNews stored,
                       FolderParameters parameters)
    : m_self(self)
    , m_replaced(replaced)
    , m_own{std::move(stored), true}
{
    mergeReplacements({{self, replaced}});
    for (const auto& each : parameters.fixed) {
        if (each.isShared) {
            const auto key = hashOfParameterText(each.name + " " + each.part);
            m_own.parameters[key] = hashOfParameterText(each.value);
            m_parameterTexts[key] = parameterText(each);
        }
    }
}

/// If there are no digests, Digests with the method 0 fill their position. Receivers ignore that
/// method.
Bytes PeerGossip::appendTo(Bytes digests) const
{
    return (digests.empty() ? describe::toBytes(Digests{0}) : std::move(digests))
        + describe::toBytes(m_own);
}

std::vector<NodeId> PeerGossip::onPeerConnected(const Hello& hello)
{
    m_peers.erase(hello.from);
    if (hello.belongs.folder.empty()) {
        return {};
    }
    m_peers[hello.from].replaced = hello.belongs.replaced;
    return mergeReplacements({{hello.from, hello.belongs.replaced}});
}

Result<std::vector<NodeId>> PeerGossip::handleUpdate(NodeId peer, BytesView bytes)
{
    ByteReader reader(bytes);
    static_cast<void>(describe::decode<Digests>(reader));
    auto heard = describe::decode<News>(reader);
    auto& news = m_peers[peer].update;
    news.reset();
    if (!reader.ok()) {
        return fail("expected digests and news, found bytes that are invalid from position "
                    + std::to_string(reader.position()));
    }
    news = std::move(heard);
    // This build does not read the list. During an upgrade, a replaced peer of the previous release
    // would otherwise wait for each member that is down.
    if (m_own.disks.listeners.insert(peer).second) {
        m_own.isStored = false;
    }
    return mergeReplacements(news->disks.replaced);
}

BytesView PeerGossip::remainderOf(BytesView bytes)
{
    ByteReader reader(bytes);
    static_cast<void>(describe::decode<Digests>(reader));
    static_cast<void>(describe::decode<News>(reader));
    return reader.ok() ? bytes.substr(reader.position()) : BytesView();
}

std::vector<NodeId> PeerGossip::mergeReplacements(const std::map<NodeId, std::int64_t>& replaced)
{
    std::vector<NodeId> members;
    for (const auto& [member, when] : replaced) {
        if (when > replacedIn(m_own.disks, member)
            && m_own.disks.replaced.size() < maxReplacedDisks) {
            m_own.disks.replaced[member] = when;
            m_own.isStored = false;
            members.push_back(member);
        }
    }
    std::erase(members, m_self);
    return members;
}

bool PeerGossip::knowsThisDisk(const News& news) const
{
    return replacedIn(news.disks, m_self) >= m_replaced;
}

bool PeerGossip::isUninformed(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    if (found == m_peers.end()) {
        return false;
    }
    const auto& news = found->second.update;
    return !news || !news->isStored || !knowsThisDisk(*news);
}

std::map<NodeId, Host::Distrust> PeerGossip::distrusted() const
{
    std::map<NodeId, Host::Distrust> peers;
    for (const auto& [id, peer] : m_peers) {
        if (!whyIgnored(id).empty()) {
            peers[id] = Host::Distrust::Messages;
        } else if (peer.update && !knowsThisDisk(*peer.update)) {
            // The peer does not know of this node's new disk yet, so its votes are meant for the
            // old disk.
            peers[id] = Host::Distrust::Votes;
        }
    }
    return peers;
}

std::string PeerGossip::whyIgnored(NodeId id) const
{
    const auto found = m_peers.find(id);
    if (found == m_peers.end()) {
        return {};
    }
    const auto& [replaced, news] = found->second;
    if (replaced < replacedIn(m_own.disks, id)) {
        return "has last connected with a data directory that was replaced since";
    }
    if (!news) {
        return {};
    }
    for (const auto& [key, value] : m_own.parameters) {
        const auto theirs = news->parameters.find(key);
        if (theirs != news->parameters.end() && theirs->second != value) {
            return "differs in " + m_parameterTexts.at(key) + ": give all members the same value";
        }
    }
    return {};
}

} // namespace lightcone::real::cluster
