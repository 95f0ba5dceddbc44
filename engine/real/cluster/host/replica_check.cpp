#include "engine/real/cluster/host/replica_check.h"

#include "engine/core/hash.h"
#include "engine/describe/described.h"
#include "engine/real/cluster/clocks.h"

#include <algorithm>
#include <bit>
#include <fmt/format.h>
#include <span>
#include <utility>

namespace lightcone::real::cluster {

namespace {

constexpr std::size_t maxDigests = 16;

// Under load, the interval between digests is the longer of this time and this multiple of the time
// that one digest takes.
constexpr Duration betweenDigests = std::chrono::seconds(1);
constexpr int costsBetweenDigests = 50;

// After a digest, the node waits about this multiple of the digest's cost before it starts another,
// even if the load changes suddenly.
constexpr int costsOfRest = 20;

std::uint64_t hashOfEntries(const kv::Entries& entries)
{
    Hasher hasher;
    for (const auto& [key, value] : entries) {
        hasher.add(key);
        hasher.add(value);
    }
    return hasher.value();
}

std::string differenceText(const std::vector<std::string>& peers, std::uint64_t index)
{
    return fmt::format("its data differs from that of {} at entry {}", namesText(peers), index);
}

} // namespace

ReplicaCheck::ReplicaCheck(const node::Protocol& protocol, Log log)
    : m_protocol(&protocol)
    , m_replicated(node::replicatedOf(protocol))
    , m_log(std::move(log))
{
}

void ReplicaCheck::afterStep(const node::Node& node)
{
    const auto replica = m_replicated != nullptr ? m_replicated->replicaOf(node) : node::Replica{};
    const auto before = std::exchange(m_applied, replica.applied);
    if (replica.store == nullptr || m_applied == before) {
        return;
    }
    m_perStep = std::max(m_perStep, m_applied - std::min(before, m_applied));
    if (m_copy && !advanceCopy(node, std::min(m_applied, m_target))) {
        m_copy.reset();
    }
    if (!m_copy && m_applied <= m_target && m_target - m_applied <= 2 * m_perStep && mayHash()) {
        m_copy = copyOf(node, replica);
    }
    if (m_applied >= m_target) {
        if (m_copy) {
            beginHash(*std::exchange(m_copy, std::nullopt));
        }
        updateTargetIndex();
    }
}

/// Applies the log entries up to `index` to the copy of the store. Returns false if the log has
/// dropped or replaced entries that the copy needs.
bool ReplicaCheck::advanceCopy(const node::Node& node, std::uint64_t index)
{
    auto& copy = *m_copy;
    if (index < copy.index || m_replicated->historyAt(node, copy.index) != copy.history) {
        return false;
    }
    const auto begin = steadyNow();
    while (copy.index < index) {
        if (!m_replicated->applyAgain(node, ++copy.index, copy.store)) {
            return false;
        }
    }
    copy.history = m_replicated->historyAt(node, index);
    copy.took += steadyNow() - begin;
    return true;
}

void ReplicaCheck::updateTargetIndex()
{
    m_target = (m_applied / m_stride + 1) * m_stride;
}

void ReplicaCheck::tick(const node::Node& node, Duration interval)
{
    const auto replica = m_replicated != nullptr ? m_replicated->replicaOf(node) : node::Replica{};
    if (replica.store == nullptr) {
        return;
    }
    collectHash();
    m_applied = replica.applied;
    const auto before = std::exchange(m_appliedAtTick, m_applied);
    if (before == m_applied) {
        m_copy.reset();
        if (mayHash()
            && findOwnDigest(m_applied, m_replicated->historyAt(node, m_applied)) == nullptr) {
            beginHash(copyOf(node, replica));
        }
    }
    m_perTick = std::max(m_perTick / 2, m_applied - std::min(before, m_applied));
    m_perStep -= m_perStep / 4;
    const auto ticks = std::max(betweenDigests, costsBetweenDigests * m_cost) / interval;
    m_stride = std::bit_ceil(m_perTick * static_cast<std::uint64_t>(ticks));
    if (!m_copy) {
        updateTargetIndex();
    }
    // A leader may have truncated this node's log, so lower the index from which equal hashes
    // count.
    const auto last = node::rescueOf(*m_protocol).positionOf(node, false).last;
    for (auto& [id, peer] : m_peers) {
        peer.from = std::min(peer.from, last);
    }
}

ReplicaCheck::StoreCopy ReplicaCheck::copyOf(const node::Node& node,
                                             const node::Replica& replica) const
{
    return {replica.applied, m_replicated->historyAt(node, replica.applied), *replica.store};
}

bool ReplicaCheck::mayHash() const
{
    return !m_hashing.valid() && steadyNow() >= m_restsUntil;
}

/// Hashes the copy on another thread. Copies of a store share their entries, so that thread can
/// read the copy while the node keeps running. If no thread can be started, collectHash() computes
/// the hash.
void ReplicaCheck::beginHash(StoreCopy copy)
{
    m_hashing = std::async(
        std::launch::async | std::launch::deferred,
        [](const std::shared_ptr<StoreCopy>& of) {
            const auto begin = steadyNow();
            const auto hash = hashOfEntries(std::exchange(of->store, {}).entries());
            return HashResult{{of->index, of->history, hash}, of->took + (steadyNow() - begin)};
        },
        std::make_shared<StoreCopy>(std::move(copy)));
}

void ReplicaCheck::collectHash()
{
    if (!m_hashing.valid() || m_hashing.wait_for(Duration::zero()) == std::future_status::timeout) {
        return;
    }
    const auto [digest, took] = m_hashing.get();
    // Limit how fast the estimate grows. One slow measurement may only mean that the thread was
    // descheduled.
    m_cost = std::min(took, 2 * m_cost + betweenDigests / costsBetweenDigests);
    m_restsUntil = steadyNow() + costsOfRest * m_cost - betweenDigests / 4;
    auto& newest = m_digests.newest;
    if (newest.size() == maxDigests) {
        newest.erase(newest.begin());
    }
    newest.push_back(digest);
}

const Digest* ReplicaCheck::findOwnDigest(std::uint64_t index, std::uint64_t history) const
{
    const auto found = std::ranges::find_if(m_digests.newest, [&](const Digest& each) {
        return each.index == index && each.history == history;
    });
    return found == m_digests.newest.end() ? nullptr : &*found;
}

Bytes ReplicaCheck::digests() const
{
    return m_digests.newest.empty() ? Bytes() : describe::toBytes(m_digests);
}

/// Records where this node's log ends. Equal hashes count only from that index on, because two
/// diverged histories still share a prefix.
void ReplicaCheck::onPeerConnected(NodeId peer, const node::Node& node)
{
    m_peers[peer] = {.from = node::rescueOf(*m_protocol).positionOf(node, false).last};
}

Result<void> ReplicaCheck::compareDigests(const node::Member& member, BytesView digests)
{
    ByteReader head(digests);
    if (digests.empty() || describe::decode<std::uint32_t>(head) != m_digests.method) {
        return {};
    }
    ByteReader reader(digests);
    const auto heard = describe::decode<Digests>(reader);
    if (!reader.ok()) {
        return fail("expected digests after the data report, found bytes that are invalid from "
                    "position "
                    + std::to_string(reader.position()));
    }
    auto& peer = m_peers[member.id];
    peer.name = member.name;
    std::vector<Digest> differing;
    const std::span all(heard.newest);
    for (const auto& theirs : all.last(std::min(all.size(), maxDigests))) {
        const auto* mine = findOwnDigest(theirs.index, theirs.history);
        if (mine != nullptr && mine->hash != theirs.hash) {
            differing.push_back(theirs);
        } else if (mine != nullptr && theirs.index >= peer.from) {
            peer.equalAt = theirs.index;
        }
    }
    if (!differing.empty()) {
        if (peer.differing.empty()) {
            m_log(LogLevel::Error, "the replicas differ",
                  {{"peer", peer.name}, {"entry", std::to_string(differing.front().index)}});
        }
        peer.differing = std::move(differing);
    }
    return {};
}

std::string ReplicaCheck::whyOutvoted(const node::Node& node) const
{
    for (const auto& [id, peer] : m_peers) {
        for (const auto& digest : peer.differing) {
            const auto voters = node::rescueOf(*m_protocol).positionOf(node, false).members;
            std::vector<std::string> agreeing;
            for (const auto& [other, peerReport] : m_peers) {
                if (std::ranges::contains(voters, other)
                    && std::ranges::contains(peerReport.differing, digest)) {
                    agreeing.push_back(peerReport.name);
                }
            }
            if (2 * agreeing.size() > voters.size()) {
                return differenceText(agreeing, digest.index);
            }
        }
    }
    return {};
}

void ReplicaCheck::addTo(NodeStatus& status, const node::Node& node) const
{
    using Kind = node::Replica::Kind;
    // Assume that the protocol may replicate data, unless it has rules for lost disks and still
    // declares no applied index. Those rules show that the author has considered replicas.
    const bool mayHaveCopies = dynamic_cast<const node::Rescuable*>(m_protocol) == nullptr
        || m_protocol->card().state->fieldWith(describe::Facet::Applied);
    const auto kind = m_replicated != nullptr ? m_replicated->replicaOf(node).kind
        : mayHaveCopies                       ? Kind::Unordered
                                              : Kind::None;
    status.comparison = kind == Kind::Ordered ? comparesByHash
        : kind == Kind::Unordered             ? cannotCompare
                                              : nothingToCompare;
    std::vector<std::string> differing;
    std::uint64_t index = 0;
    for (const auto& [id, peer] : m_peers) {
        if (std::ranges::contains(status.unreached, peer.name)
            || std::ranges::contains(status.removed, peer.name)) {
            continue;
        }
        if (!peer.differing.empty()) {
            differing.push_back(peer.name);
            index = std::max(index, peer.differing.front().index);
        } else if (peer.equalAt) {
            status.equalTo.push_back(peer.name);
            status.equalAt = std::max(status.equalAt, static_cast<std::int64_t>(*peer.equalAt));
        }
    }
    if (!differing.empty()) {
        addCondition(status, {.name = "differs", .text = differenceText(differing, index)});
    }
}

} // namespace lightcone::real::cluster
