#include "engine/protocols/replication/hinted_handoff.h"

#include "engine/kv/batch.h"
#include "engine/protocols/replication/pacer.h"
#include "engine/protocols/replication/quorum_coordinator.h"
#include "engine/protocols/replication/quorum_replica.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {

/// Sets the versions that are held for the hint's owner. An empty list removes the hint, after its
/// delivery.
void HintedHandoff::setHint(const HintKey& hint, const Siblings& versions, Out& out)
{
    if (versions.empty()) {
        m_hints.erase(hint);
    } else {
        m_hints[hint] = versions;
    }
    if (m_hints.empty()) {
        out.ends(subject::hints);
    }
    m_lagEntries = m_hints.size();
    out.write(Hold{hint, versions});
}

void HintedHandoff::storeHint(const HintKey& hint, const Siblings& versions, Out& out)
{
    out.applies("holdsHint", hint.owner);
    QuorumCoordinator(m_node).recordWriters(versions);
    const auto held = m_hints.find(hint);
    auto merged = held == m_hints.end() ? Siblings{} : held->second;
    if (mergeInto(merged, versions, parameters().versions)) {
        out.note("holds {} for n{}", hint.key, hint.owner.value);
        setHint(hint, merged, out); // Rule: holdsHint
    }
}

/// Returns the next batch of hints to send to their owner. The batch is limited, because many hints
/// accumulate while the owner is down.
std::pair<Hints::const_iterator, Hints::const_iterator> HintedHandoff::dueHints(NodeId owner) const
{
    kv::Batch batch(parameters().window);
    const auto first = m_hints.from({owner, {}});
    const auto end = std::find_if(first, m_hints.end(), [&](const auto& each) {
        return each.first.owner != owner || !batch.add(bytesOfKey(each.first.key, each.second));
    });
    return {first, end};
}

void HintedHandoff::deliverHints(const Moment& moment, Out& out)
{
    if (!m_hints.empty()) {
        out.applies("handsOff", m_hints.size());
    }
    for (std::uint32_t owner = 1; !m_hints.empty() && owner <= parameters().nodes; ++owner) {
        offerTo(moment, NodeId(owner), out);
    }
    Pacer(m_node).reviewPacing(moment, out);
    out.arm(Timer::Handoff, parameters().handoff);
}

/// Sends the next batch of hints to their owner. A batch that fits into the smallest flow-control
/// window is resent on every call. A larger backlog is left to the pacer.
void HintedHandoff::offerTo(const Moment& moment, NodeId owner, Out& out)
{
    const auto [first, end] = dueHints(owner);
    std::uint64_t bytes = 0;
    for (auto each = first; each != end; ++each) {
        bytes += Pacer::estimateBytes(each->first.key, each->second);
    }
    Pacer pacer(m_node);
    if (bytes > kv::Feed::leastWindow) {
        pacer.beginPacing(moment, owner, out);
    }
    if (bytes != 0 && pacer.isPaced(owner)) {
        pacer.offerHints(owner);
        return;
    }
    for (auto each = first; each != end; ++each) {
        out.send(owner, HandOff{each->first.key, each->second});
    }
}

void HintedHandoff::onMessage(const Moment&, NodeId from, const HandOff& hint, Out& out)
{
    QuorumReplica(m_node).storeVersions(hint.key, hint.versions, out);
    Clock received;
    for (const auto& version : hint.versions) {
        received.add(version.dot);
    }
    out.send(from, HandedOff{hint.key, std::move(received)});
}

void HintedHandoff::onMessage(const Moment&, NodeId from, const HandedOff& handed, Out& out)
{
    const auto held = m_hints.find({from, handed.key});
    if (held == m_hints.end()) {
        out.ignoresBecause("it has handed that over already");
        return;
    }
    auto rest = held->second;
    rest.erase(
        std::remove_if(rest.begin(), rest.end(),
                       [&](const Version& each) { return handed.received.contains(each.dot); }),
        rest.end());
    if (rest.size() == held->second.size()) {
        out.ignoresBecause("it has handed that over already");
        return;
    }
    out.applies("dropsHint");
    ++m_repaired;
    out.note("has handed {} over to n{}", handed.key, from.value);
    const auto waiting = Pacer(m_node).isPaced(from) ? m_hints.end() : dueHints(from).second;
    const bool makesRoom = rest.empty() && waiting != m_hints.end() && waiting->first.owner == from
        && held->first < waiting->first;
    const auto next = makesRoom ? waiting->first : HintKey{};
    setHint({from, handed.key}, rest, out);
    if (makesRoom) {
        for (auto each = m_hints.from(next), end = dueHints(from).second; each != end; ++each) {
            out.send(from, HandOff{each->first.key, each->second});
        }
    }
}

} // namespace lightcone::protocols::replication
