#include "engine/explain/episodes/episode_collector.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

void addReason(Episode& episode, const analysis::requests::CauseChain& cause, Duration weight)
{
    constexpr std::size_t maximum = 6;
    const auto rowOf = [](const analysis::requests::CauseChain& each) {
        return each.waits.empty() ? 0 : each.waits.back().row;
    };
    auto& all = episode.reasons;
    auto same = std::ranges::find_if(all, [&](const WeightedCause& each) {
        return each.cause.faults == cause.faults && rowOf(each.cause) == rowOf(cause)
            && each.cause.rootCauses.empty() == cause.rootCauses.empty();
    });
    same = same != all.end() ? same : all.insert(same, {cause});
    same->weight += weight;
    for (; same != all.begin() && std::prev(same)->weight < same->weight; --same) {
        std::iter_swap(same, std::prev(same));
    }
    all.resize(std::min(all.size(), maximum));
}

ClientImpact ownCostOf(const Episode& episode)
{
    auto own = episode.kind == EpisodeKind::Outage || episode.kind == EpisodeKind::OfProtocol
        ? episode.impact
        : ClientImpact{};
    if (!episode.consequences.empty()) {
        // The counts of single requests belong to the consequences, so leave them out.
        own = {.outage = episode.is(EpisodeType::Outage) ? own.outage : Duration::zero(),
               .latency = own.latency};
    }
    return own;
}

} // namespace

void addCause(Episode& episode, const analysis::requests::CausePtr& cause, Duration weight)
{
    if (cause) {
        addReason(episode, *cause, weight);
        analysis::requests::addFaults(episode.faults, cause->faults);
        const auto& faults = episode.reasons.front().cause.faults;
        episode.follows = faults.empty() ? EventId{} : faults.back();
    }
}

Episode episodeAt(EpisodeKind kind, EpisodeType type, EventId id, Instant from, Instant to)
{
    Episode episode{kind, type, from, to};
    episode.event = id;
    episode.evidence = {id};
    return episode;
}

void addNode(std::vector<NodeId>& nodes, NodeId node)
{
    const auto place = std::ranges::lower_bound(nodes, node);
    if (node && (place == nodes.end() || *place != node)) {
        nodes.insert(place, node);
    }
}

void addImpact(ClientImpact& into, const ClientImpact& cost)
{
    into.outage += cost.outage;
    into.refused += cost.refused;
    into.timedOut += cost.timedOut;
    into.failed += cost.failed;
    into.slow += cost.slow;
    into.stale += cost.stale;
    if (cost.latency > into.latency) {
        into.latency = cost.latency;
        into.baselineLatency = cost.baselineLatency;
    }
}

void addRequestsOf(Episode& into, const Episode& other)
{
    constexpr std::size_t maxKeys = 100;
    addImpact(into.impact, other.impact);
    for (const auto client : other.clients) {
        addNode(into.clients, client);
    }
    for (const auto& key : other.keys) {
        const auto place = std::ranges::lower_bound(into.keys, key);
        if (place == into.keys.end() || *place != key) {
            into.keys.insert(place, key);
        }
    }
    into.isAggregate = into.isAggregate || into.keys.size() > maxKeys;
    into.keys.resize(std::min(into.keys.size(), maxKeys));
}

void mergeRepeat(Episode& into, const Episode& repeat)
{
    constexpr std::size_t maxEvidence = 8;
    into.isAggregate = into.isAggregate
        || (into.is(EpisodeType::Unwon)
            && std::chrono::abs(into.to - repeat.to) > std::chrono::milliseconds(300));
    // A checker may report its violations in any order. Keep the text of the earliest violation,
    // because the episode shows its time.
    if (into.kind == EpisodeKind::BrokenCheck && repeat.from < into.from) {
        into.text = repeat.text;
    }
    into.isSuspect = into.isSuspect && repeat.isSuspect;
    into.count += repeat.count;
    into.from = std::min(into.from, repeat.from);
    into.to = std::max(into.to, repeat.to);
    into.open = into.open || repeat.open;
    // These amounts are merged by their maximum, not their sum: lagging nodes lack the same
    // entries, and the amount of a backlog is the length of one queue.
    const bool isLevel = into.kind == EpisodeKind::CatchUp || into.type == EpisodeType::Overload
        || into.type == EpisodeType::Backlog;
    into.isAggregate = into.isAggregate || repeat.isAggregate
        || (into.kind == EpisodeKind::CatchUp && into.amount != repeat.amount);
    analysis::requests::addFaults(into.faults, repeat.faults);
    for (const auto& reason : repeat.reasons) {
        addReason(into, reason.cause, reason.weight);
    }
    for (const auto& [node, time] : repeat.timeByNode) {
        into.timeByNode[node] += time;
    }
    if (into.type == EpisodeType::Outage
        && (into.trigger.kind != repeat.trigger.kind || into.trigger.node != repeat.trigger.node)) {
        into.trigger = {};
    }
    into.amount = isLevel ? std::max(into.amount, repeat.amount) : into.amount + repeat.amount;
    addRequestsOf(into, repeat);
    for (const auto node : repeat.nodes) {
        addNode(into.nodes, node);
    }
    if (into.is(EpisodeType::Labelled) && !into.groups.empty() && !repeat.groups.empty()) {
        for (const auto peer : repeat.groups.front()) {
            if (!std::ranges::contains(into.groups.front(), peer)) {
                into.groups.front().push_back(peer);
            }
        }
    }
    for (const auto event : repeat.evidence) {
        if (into.evidence.size() < maxEvidence && !std::ranges::contains(into.evidence, event)) {
            into.evidence.insert(std::ranges::upper_bound(into.evidence, event), event);
        }
    }
}

void addToDigest(Episode& digest, const Episode& episode)
{
    if (digest.type != EpisodeType::Earlier) {
        digest = {EpisodeKind::Fault, EpisodeType::Earlier, episode.from, episode.from};
        digest.count = 0;
        digest.event = episode.event;
        digest.timeResolution = episode.timeResolution;
        digest.dropped = episode.dropped;
    }
    for (const auto& each : episode.consequences) {
        addToDigest(digest, each);
    }
    digest.from = std::min(digest.from, episode.from);
    if (episode.type == EpisodeType::Earlier) {
        digest.to = std::max(digest.to, episode.to);
        return;
    }
    auto part = episode;
    part.consequences.clear();
    part.impact = ownCostOf(episode);
    part.reasons.clear();
    part.faults.clear();
    part.shared.clear();
    part.first.clear();
    part.clients.clear();
    part.keys.clear();
    part.trigger = {};
    digest.count += part.count;
    digest.to = std::max(digest.to, isFaultOrRecovery(part) ? part.from : part.to);
    addImpact(digest.impact, part.impact);
    const auto same = std::ranges::find_if(
        digest.consequences, [&](const Episode& each) { return isRepeatOf(each, part); });
    if (same != digest.consequences.end()) {
        mergeRepeat(*same, part);
    } else {
        digest.consequences.push_back(std::move(part));
    }
}

void EpisodeCollector::addNodeState(const Episode& episode)
{
    constexpr std::size_t maxSpells = 256;
    m_nodeStates.push_back(episode);
    if (m_nodeStates.size() > maxSpells) {
        m_nodeStates.pop_front();
    }
}

void EpisodeCollector::add(Episode episode)
{
    m_all.push_back(std::move(episode));
    if (m_all.size() < maxEpisodes) {
        return;
    }
    constexpr std::size_t maxKeptChecks = 10;
    std::vector<Episode> kept(1);
    for (std::size_t i = 0; i < m_all.size(); ++i) {
        // The first violations never go into the digest, however long the run is.
        const bool stays =
            m_all[i].kind == EpisodeKind::BrokenCheck && kept.size() <= maxKeptChecks;
        if (i < maxEpisodes / 2 && !stays) {
            addToDigest(kept.front(), m_all[i]);
        } else {
            kept.push_back(std::move(m_all[i]));
        }
    }
    m_all = std::move(kept);
    m_repeats.clear();
}

void EpisodeCollector::addRepeat(Episode episode)
{
    const std::tuple key(episode.type, episode.label, episode.follows,
                         isClientImpact(episode) ? episode.faults : analysis::requests::FaultIds{});
    if (const auto known = m_repeats.find(key); known != m_repeats.end()) {
        auto& previous = m_all[known->second];
        if (episode.from - previous.to <= repeatGap) {
            if (previous.kind == EpisodeKind::OfProtocol
                && (previous.count == 1 || episode.from < previous.from)) {
                previous.first = {episode.from < previous.from ? episode : previous};
            }
            mergeRepeat(previous, episode);
            return;
        }
    }
    add(std::move(episode));
    m_repeats[key] = m_all.size() - 1;
}

} // namespace lightcone::explain::episodes
