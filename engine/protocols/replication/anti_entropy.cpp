#include "engine/protocols/replication/anti_entropy.h"

#include "engine/kv/batch.h"
#include "engine/protocols/replication/pacer.h"
#include "engine/protocols/replication/quorum_replica.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace lightcone::protocols::replication {
namespace {

/// Returns a sample of a Merkle leaf: the keys that fit into the smallest flow-control window,
/// starting at a random key. Sending the whole leaf could occupy the link to a busy peer until
/// operations time out. Later comparisons cover the other keys.
Exchange sampleOf(const node::Moment& moment, const Exchange& whole)
{
    Exchange sample{whole.range, whole.place, {}, false};
    auto next = std::next(whole.keys.begin(),
                          static_cast<std::ptrdiff_t>(moment.dice.next() % whole.keys.size()));
    for (std::uint64_t bytes = 0; sample.keys.size() < whole.keys.size();) {
        bytes += Pacer::estimateBytes(next->first, next->second);
        if (bytes > kv::Feed::leastWindow && !sample.keys.empty()) {
            break;
        }
        sample.keys[next->first] = next->second;
        next = std::next(next) == whole.keys.end() ? whole.keys.begin() : std::next(next);
    }
    return sample;
}

} // namespace

/// Starts a Merkle comparison of one key range with another replica of that range. Successive calls
/// cycle through all pairs of range and replica.
void AntiEntropy::startNextComparison(Out& out)
{
    std::vector<std::pair<NodeId, std::uint32_t>> pairs;
    for (std::uint32_t range = 0; range < m_ring.ranges(); ++range) {
        if (!m_ring.isReplica(self(), range)) {
            continue;
        }
        for (const auto keeper : m_ring.replicasOf(range)) {
            if (keeper != self()) {
                pairs.emplace_back(keeper, range);
            }
        }
    }
    if (!pairs.empty()) {
        const auto [node, range] = pairs[m_compared++ % pairs.size()];
        out.applies("compares", node, range);
        out.send(node, Compare{range, 1, m_trees.hashAt(m_versions, range, 1)});
    }
    out.arm(Timer::AntiEntropy, parameters().antiEntropy);
}

void AntiEntropy::onMessage(const Moment& moment, NodeId from, const Compare& compare, Out& out)
{
    const auto [range, place, hash] = compare;
    if (range >= m_ring.ranges() || !m_trees.isValidPosition(place)) {
        return;
    }
    if (m_trees.hashAt(m_versions, range, place) == hash) {
        out.applies("findsEqual");
        return;
    }
    if (!m_trees.isLeaf(place)) {
        out.applies("narrowsDown");
        // If the peer is busy, compare only one child, chosen at random. Later comparisons cover
        // the rest of the tree.
        const auto skipped = Pacer(m_node).isBusy(from) ? 2 * place + moment.dice.next() % 2 : 0;
        for (const auto child : {2 * place, 2 * place + 1}) {
            if (child != skipped) {
                out.send(from, Compare{range, child, m_trees.hashAt(m_versions, range, child)});
            }
        }
        return;
    }
    if (!Pacer(m_node).hasWindowSpace(from)) {
        Pacer(m_node).defer(moment, from, MerkleLeaf{range, place}, out);
        return;
    }
    out.applies("exchangesKeys");
    sendLeaf(moment, from, {range, place}, out);
}

void AntiEntropy::sendLeaf(const Moment& moment, NodeId to, const MerkleLeaf& leaf, Out& out)
{
    const auto [range, place] = leaf;
    sendInParts(moment, to, {range, place, m_trees.keysOf(m_versions, range, place), true}, out);
}

/// Sends the keys of a Merkle leaf, split into several messages if the leaf is large. A part
/// requests no reply, because the receiver would send back the keys of all other parts. Keys that
/// only the receiver has arrive later, through a comparison in the opposite direction.
void AntiEntropy::sendInParts(const Moment& moment, NodeId to, const Exchange& whole, Out& out)
{
    if (Pacer(m_node).failsOperations(to) && !whole.keys.empty()) {
        if (auto sample = sampleOf(moment, whole); sample.keys.size() < whole.keys.size()) {
            Pacer(m_node).send(moment, to, std::move(sample), out);
            return;
        }
    }
    auto next = whole.keys.begin();
    do {
        kv::Batch batch(std::numeric_limits<std::size_t>::max());
        const auto end = std::find_if(next, whole.keys.end(), [&](const auto& each) {
            return !batch.add(bytesOfKey(each.first, each.second));
        });
        if (next == whole.keys.begin() && end == whole.keys.end()) {
            Pacer(m_node).send(moment, to, whole, out);
            return;
        }
        Exchange part{whole.range, whole.place, {}, false};
        for (; next != end; ++next) {
            part.keys[next->first] = next->second;
        }
        Pacer(m_node).send(moment, to, std::move(part), out);
    } while (next != whole.keys.end());
}

void AntiEntropy::onMessage(const Moment& moment, NodeId from, const Exchange& exchange, Out& out)
{
    if (exchange.range >= m_ring.ranges() || !m_ring.isReplica(self(), exchange.range)) {
        out.ignoresBecause("it does not keep these keys");
        return;
    }
    auto mine = m_trees.keysOf(m_versions, exchange.range, exchange.place);
    std::string changed;
    for (const auto& [key, versions] : exchange.keys) {
        if (m_ring.rangeOf(key) == exchange.range
            && QuorumReplica(m_node).storeVersions(key, versions, out)) {
            changed += (changed.empty() ? "" : ", ") + key;
        }
    }
    if (!changed.empty()) {
        out.note("learns of {} by comparing with n{}", changed, from.value);
    }
    if (!exchange.reply) {
        return;
    }
    for (const auto& [key, theirs] : exchange.keys) {
        const auto own = mine.find(key);
        if (own != mine.end() && covers(theirs, own->second, parameters().versions)) {
            mine.erase(key);
        }
    }
    if (!mine.empty() && !Pacer(m_node).hasWindowSpace(from)) {
        Pacer(m_node).defer(moment, from, MerkleLeaf{exchange.range, exchange.place}, out);
    } else if (!mine.empty()) {
        m_repaired += mine.size();
        out.applies("exchangesKeys");
        sendInParts(moment, from, Exchange{exchange.range, exchange.place, std::move(mine), false},
                    out);
    }
}

} // namespace lightcone::protocols::replication
