#include "engine/protocols/replication/quorum_replica.h"

#include "engine/protocols/replication/hinted_handoff.h"
#include "engine/protocols/replication/pacer.h"
#include "engine/protocols/replication/quorum_coordinator.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {

void QuorumReplica::start(const Durable& disk, Out& out)
{
    m_role = Role::Replica;
    m_versions = disk.versions;
    m_hints = disk.hints;
    m_issued = disk.issued;
    m_writer = disk.view.epoch == 0 ? disk.view.front() : NodeId{};
    for (const auto& [key, versions] : m_versions) {
        QuorumCoordinator(m_node).recordWriters(versions);
    }
    for (const auto& [hint, versions] : m_hints) {
        QuorumCoordinator(m_node).recordWriters(versions);
    }
    // Build the Merkle trees now, before the node serves, because large trees take seconds.
    for (std::uint32_t range = 0; range < m_ring.ranges(); ++range) {
        static_cast<void>(m_trees.hashAt(m_versions, range, 1));
    }
    m_lagEntries = m_hints.size();
    m_conflicts = static_cast<std::uint64_t>(
        std::ranges::count_if(m_versions, [](const auto& each) { return each.second.size() > 1; }));
    out.applies("startsReplica", m_versions.size());
    out.arm(Timer::Handoff, parameters().handoff);
    out.arm(Timer::AntiEntropy, parameters().antiEntropy);
}

void QuorumReplica::onMessage(const Moment&, NodeId from, const StoreVersions& store, Out& out)
{
    if (store.owner && store.owner != self()) {
        if (m_hints.empty()) {
            out.learns(subject::hints, "", subject::operation(store.operation));
        }
        HintedHandoff(m_node).storeHint({store.owner, store.key}, store.versions, out);
    } else {
        storeVersions(store.key, store.versions, out);
    }
    if (store.operation != 0) {
        out.send(from, Stored{store.operation});
    }
}

void QuorumReplica::onMessage(const Moment& moment, NodeId from, const Fetch& fetch, Out& out)
{
    if (isProbe(fetch)) {
        Pacer(m_node).beginPacingAll(moment, out);
    }
    auto versions = m_node.versionsOf(fetch.key);
    out.applies(isProbe(fetch) ? "answersProbe" : "sendsVersions", versions.size());
    out.send(from, Fetched{fetch.operation, std::move(versions)});
}

bool QuorumReplica::storeVersions(const std::string& key, const Siblings& versions, Out& out)
{
    QuorumCoordinator(m_node).recordWriters(versions);
    if (versions.empty()) {
        return false;
    }
    auto& mine = m_versions[key];
    const bool conflicted = mine.size() > 1;
    // A version is news unless a stored version equals or replaces it (Dynamo §4.4).
    const bool isNews = mergeInto(mine, versions, parameters().versions);
    if (!isNews) {
        const auto isStored = [&](const Version& each) {
            return std::ranges::contains(mine, each.dot, &Version::dot);
        };
        out.applies("keepsOwn", out.isMarking() && std::ranges::all_of(versions, isStored));
        return false;
    }
    m_trees.invalidateKey(key);
    m_conflicts += (mine.size() > 1 ? 1 : 0) - (conflicted ? 1 : 0);
    // Versions that do not descend from each other are concurrent, and only a client can merge
    // them.
    const bool hasSiblings = mine.size() > 1;
    if (hasSiblings) {
        out.applies("keepsSiblings", mine.size());
        out.note("{} has {} versions that had not seen each other", key, mine.size());
    } else {
        out.applies("keepsNewer");
    }
    out.write(Keep{key, mine});
    return true;
}

} // namespace lightcone::protocols::replication
