#include "engine/protocols/replication/anti_entropy.h"

#include "engine/kv/batch.h"
#include "engine/protocols/replication/quorum_replica.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

namespace lightcone::protocols::replication {

/// Compares one range with one of the other nodes that keep it. The next call continues with the
/// next range.
void AntiEntropy::compareNext(Out& out)
{
    std::vector<std::pair<NodeId, std::uint32_t>> pairs;
    for (std::uint32_t range = 0; range < m_ring.ranges(); ++range) {
        if (!m_ring.keeps(self(), range)) {
            continue;
        }
        for (const auto keeper : m_ring.keepers(range)) {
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

void AntiEntropy::onMessage(const Moment&, NodeId from, const Compare& compare, Out& out)
{
    const auto [range, place, hash] = compare;
    if (range >= m_ring.ranges() || !m_trees.has(place)) {
        return;
    }
    if (m_trees.hashAt(m_versions, range, place) == hash) {
        out.applies("findsEqual");
        return;
    }
    if (!m_trees.isLeaf(place)) {
        out.applies("narrowsDown");
        for (const auto child : {2 * place, 2 * place + 1}) {
            out.send(from, Compare{range, child, m_trees.hashAt(m_versions, range, child)});
        }
        return;
    }
    out.applies("exchangesKeys");
    sendInParts(from, Exchange{range, place, m_trees.keysOf(m_versions, range, place), true}, out);
}

/// Splits a large leaf into several messages. These ask for no reply, because each reply would
/// repeat the other parts. The receiver's keys come in a comparison in the opposite direction.
void AntiEntropy::sendInParts(NodeId to, Exchange whole, Out& out)
{
    while (true) {
        kv::Batch batch(std::numeric_limits<std::size_t>::max());
        const auto end = std::find_if(whole.keys.begin(), whole.keys.end(), [&](const auto& each) {
            return !batch.add(bytesOfKey(each.first, each.second));
        });
        if (end == whole.keys.end()) {
            out.send(to, std::move(whole));
            return;
        }
        whole.reply = false;
        out.send(to, Exchange{whole.range, whole.place, {whole.keys.begin(), end}, false});
        whole.keys.erase(whole.keys.begin(), end);
    }
}

void AntiEntropy::onMessage(const Moment&, NodeId from, const Exchange& exchange, Out& out)
{
    if (exchange.range >= m_ring.ranges() || !m_ring.keeps(self(), exchange.range)) {
        out.ignoresBecause("it does not keep these keys");
        return;
    }
    auto mine = m_trees.keysOf(m_versions, exchange.range, exchange.place);
    std::string changed;
    for (const auto& [key, versions] : exchange.keys) {
        if (m_ring.rangeOf(key) == exchange.range
            && QuorumReplica(m_node).keep(key, versions, out)) {
            changed += (changed.empty() ? "" : ", ") + key;
        }
    }
    if (!changed.empty()) {
        out.note("learns of {} by comparing with n{}", changed, from.value);
    }
    if (!exchange.reply) {
        return;
    }
    for (auto each = mine.begin(); each != mine.end();) {
        const auto theirs = exchange.keys.find(each->first);
        const bool known = theirs != exchange.keys.end()
            && covers(theirs->second, each->second, parameters().versions);
        each = known ? mine.erase(each) : std::next(each);
    }
    if (!mine.empty()) {
        m_repaired += mine.size();
        out.applies("exchangesKeys");
        sendInParts(from, Exchange{exchange.range, exchange.place, std::move(mine), false}, out);
    }
}

} // namespace lightcone::protocols::replication
