#include "engine/explain/episodes/replicas.h"

#include "engine/explain/episodes/degradations.h"
#include "engine/explain/episodes/lost_writes.h"
#include "engine/render/drawing/meaning.h"
#include "engine/trace/silence.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

using describe::Facet;
using namespace std::chrono_literals;

constexpr Duration toleratedLag = 600ms;

std::string fieldName(const trace::RunInfo& about, Facet facet)
{
    const auto& state = about.card.state;
    const auto field = state ? state->fieldWith(facet) : std::nullopt;
    return field ? state->fields[*field].name : "";
}

std::optional<std::uint64_t> numberOf(const describe::Value& value)
{
    return value.exists() ? render::numberIn(&value) : std::nullopt;
}

/// Returns the index of the last log entry from an epoch before `epoch`, or nullopt if that entry
/// is hidden in a snapshot.
std::optional<std::uint64_t> lastBefore(const describe::Value::List& log, std::uint64_t start,
                                        std::uint64_t epoch)
{
    const auto first = std::ranges::partition_point(
        log, [&](const describe::Value& entry) { return render::entryEpoch(entry) < epoch; });
    if (start == 0 || (first == log.begin() && !log.empty() && start > 1)) {
        return std::nullopt;
    }
    return start - 1 + static_cast<std::uint64_t>(first - log.begin());
}

/// Turns an unfinished catch-up into a lag. The lag is nested under the fault that made the node
/// fall behind, instead of under the recovery.
void makeLag(Episode& episode)
{
    if (std::exchange(episode.type, EpisodeType::Lag) == EpisodeType::CatchUp) {
        episode.follows = episode.parts.size() == 1 ? episode.parts.front() : EventId{};
    }
}

RequestId requestOfEntry(const describe::Value& entry)
{
    for (const auto& field : render::elementsOf(&entry)) {
        if (field.exists() && field.kind() == describe::ShapeKind::Request) {
            return field.asRequest();
        }
    }
    return {};
}

} // namespace

ReplicaTracker::ReplicaTracker(ClusterTracker& cluster, EpisodeCollector& findings)
    : m_cluster(&cluster)
    , m_findings(&findings)
    , m_log(fieldName(cluster.about(), Facet::Log))
    , m_logStart(fieldName(cluster.about(), Facet::LogStart))
{
    const auto& about = cluster.about();
    if (!cluster.capabilities().readsLines) {
        // A log file reports a node's position too rarely to track its lag.
        m_position =
            fieldName(about, cluster.hasFacet(Facet::Applied) ? Facet::Applied : Facet::Committed);
    }
    if (cluster.hasLeaders() && cluster.hasFacet(Facet::Votes)
        && cluster.capabilities().seesCrashes) {
        m_quorum = fieldName(about, Facet::Quorum);
    }
    m_reportsDivergence = !m_log.empty() && !m_logStart.empty()
        && std::ranges::contains(about.card.pictures.episodes, "divergence",
                                 &node::EpisodeCard::name);
}

std::uint64_t ReplicaTracker::maxPositionBefore(Instant at) const
{
    const auto after =
        std::ranges::upper_bound(m_maxPositions, at, {}, [](auto each) { return each.first; });
    return after == m_maxPositions.begin() ? 0 : std::prev(after)->second;
}

/// Returns true if the node is expected to hold data. A monitor holds none, and a spare receives
/// none until it is added.
bool ReplicaTracker::isReplica(NodeId node) const
{
    const auto& members = m_cluster->about().members;
    const auto self = std::ranges::find(members, node, &node::Member::id);
    const auto hasData = [&](const node::Member& member) {
        const auto found = m_replicas.find(member.id);
        return found != m_replicas.end() && found->second.position > 0U;
    };
    if (self == members.end() || m_cluster->hasShards) {
        return false;
    }
    return hasData(*self)
        || (!self->spare && m_cluster->find(node)->lane.tone != describe::Tone::Neutral
            && std::ranges::any_of(members, [&](const node::Member& other) {
                   return other.role == self->role && hasData(other);
               }));
}

void ReplicaTracker::closeEpisode(std::optional<Episode>& episode, Instant at)
{
    if (episode) {
        episode->open = false;
        episode->to = at;
        episode->sample = m_sample;
        m_findings->addNodeState(*episode);
        m_findings->add(std::move(*episode));
        episode.reset();
    }
}

ReplicaTracker ReplicaTracker::copyFor(EpisodeCollector& findings) const
{
    auto copy = *this;
    copy.m_findings = &findings;
    return copy;
}

bool ReplicaTracker::mayLagOrDiverge() const
{
    return std::ranges::any_of(m_replicas, [](const auto& each) {
        return each.second.episode || each.second.divergence || each.second.mayDiverge;
    });
}

/// Returns the position that the node should have reached before `change`, if that change lets it
/// catch up. Returns nullopt for any other change.
std::optional<std::uint64_t> ReplicaTracker::entriesMissedBefore(const Episode& change,
                                                                 NodeId node) const
{
    const auto type = change.type;
    const bool isNamed = std::ranges::contains(change.nodes, node);
    const bool boots = type == EpisodeType::DiskReplaced || type == EpisodeType::Restart
        || type == EpisodeType::Resume || type == EpisodeType::Answer;
    if (boots || !m_cluster->find(node)->isUp()) {
        return boots && isNamed ? std::optional(maxPositionBefore(change.from)) : std::nullopt;
    }
    const auto* degradation = findDegradation(type);
    const bool isOfOneNode =
        type == EpisodeType::Join || (degradation != nullptr && degradation->isOfNode);
    if (change.kind != EpisodeKind::Recovery || m_cluster->isCut(m_cluster->leader, node)
        || (isOfOneNode && !isNamed)) {
        return std::nullopt;
    }
    // Even a well-connected follower is one heartbeat behind. So unless its link was cut, compare
    // with the position of 200 ms earlier.
    const bool wasCut = m_cluster->isHealedAt(m_cluster->leader, node, change.from);
    const auto why = m_cluster->requestAnalysis().whySilent(node, {m_cluster->leader},
                                                            change.from - 200ms, change.from);
    if (!wasCut && why
        && std::ranges::find_first_of(why->faults, change.faults) == why->faults.end()) {
        return std::nullopt; // another fault still blocks the node
    }
    return maxPositionBefore(wasCut ? change.from : change.from - 200ms);
}

void ReplicaTracker::handleFaultOrRecovery(const Episode& change)
{
    const bool isEmptied = change.verb == faults::actions::Verb::ReplaceDisk;
    for (auto& [node, replica] : m_replicas) {
        const bool isNamed = std::ranges::contains(change.nodes, node);
        if (isNamed && isEmptied) {
            replica.position = 0;
        }
        if (isNamed && change.type == EpisodeType::Silence && m_cluster->detectsSilenceLate()
            && replica.episode && replica.episode->event > m_cluster->find(node)->step) {
            // The lag was found after the node's last step, when its position was already unknown.
            replica.episode.reset();
        }
        if (isNamed && change.kind == EpisodeKind::Fault && replica.episode
            && !m_cluster->find(node)->isUp()) {
            makeLag(*replica.episode);
            closeEpisode(replica.episode, change.from);
        }
        if (!replica.position || *replica.position >= entriesMissedBefore(change, node).value_or(0)
            || !isReplica(node) || (replica.episode && replica.episode->type != EpisodeType::Lag)) {
            continue;
        }
        // The catch-up replaces an open lag episode, which would report the same number of entries.
        replica.target = maxPositionBefore(change.from);
        replica.episode =
            Episode{EpisodeKind::CatchUp, EpisodeType::CatchUp, change.from, change.from, true};
        replica.episode->event = change.event;
        replica.episode->follows = change.id();
        replica.episode->parts =
            change.kind == EpisodeKind::Recovery ? change.faults : change.parts;
        replica.episode->nodes = {node};
        replica.episode->evidence = {change.event};
        replica.episode->amount = m_log.empty() ? 0 : replica.target - *replica.position;
    }
}

void ReplicaTracker::trackPosition(NodeId node, Replica& replica, std::uint64_t position,
                                   EventId id, Instant at)
{
    const Duration tolerance = m_cluster->capabilities().seesEachState ? toleratedLag : 3s;
    const auto top = m_maxPositions.back().second;
    auto& episode = replica.episode;
    if (episode && episode->type == EpisodeType::CatchUp) {
        // In a protocol without votes, a promoted node would reach the target with its own new
        // writes, which is not a catch-up.
        if (m_cluster->isLeader(node) && !m_cluster->hasFacet(Facet::Votes)) {
            makeLag(*episode);
            closeEpisode(episode, at);
        } else if (m_cluster->isLeader(node) && node == m_cluster->leader && m_reportsDivergence
                   && position < replica.target) {
            // An elected leader fetches no entries: either it already has them, or it replaces
            // them. In contrast, a deposed leader that has not yet heard of its successor does
            // catch up.
            episode.reset();
        } else if (position >= replica.target) {
            episode->evidence.push_back(id);
            closeEpisode(episode, at);
        }
        return;
    }
    if (*replica.position >= maxPositionBefore(at - tolerance) || !m_cluster->find(node)->isUp()) {
        closeEpisode(episode, at);
        return;
    }
    const bool mayBeSilent = m_cluster->detectsSilenceLate()
        && at - m_cluster->find(node)->steppedAt >= tolerance
        && *replica.position >= maxPositionBefore(at - trace::silentAfter - 2s);
    // Start no lag episode while the leader is gone, because no node advances then.
    const bool isLed = !m_cluster->leader || m_cluster->isLeader(m_cluster->leader);
    if (!episode && !mayBeSilent && isLed && isReplica(node)) {
        const auto passed = std::ranges::upper_bound(m_maxPositions, *replica.position, {},
                                                     [](auto each) { return each.second; });
        episode = Episode{EpisodeKind::CatchUp, EpisodeType::Lag, passed->first, at, true};
        episode->event = id;
        episode->nodes = {node};
        episode->evidence = {id};
        const auto why = m_cluster->causeOfSilence(m_cluster->leader, node, at);
        if (2 * (why.trigger.to - why.trigger.from) >= tolerance) {
            why.applyTo(*episode);
        } else {
            // Some of the leader's messages still arrive, or the node's responses do not.
            const auto& facts = m_cluster->requestAnalysis();
            const auto there = facts.whySilent(node, {m_cluster->leader}, passed->first, at);
            const auto cause =
                there ? there : facts.whySilent(m_cluster->leader, {node}, passed->first, at);
            addCause(*episode,
                     cause ? analysis::requests::withoutWaits(cause)
                           : m_cluster->whyLeaderless(node, id, at));
        }
    }
    if (episode && !m_log.empty()) {
        episode->amount = std::max(episode->amount, top - *replica.position);
    }
}

void ReplicaTracker::sample(EventId id, Instant at, const trace::MemberFields& fields)
{
    if (!needsStates()) {
        return;
    }
    std::vector<std::pair<NodeId, std::uint64_t>> positions;
    auto top = m_maxPositions.empty() ? 0 : m_maxPositions.back().second;
    if (m_log.empty() && m_cluster->leader) {
        // Use only the leader's position, because the offsets of different histories are not
        // comparable.
        top = numberOf(fields.field(m_cluster->leader, m_position)).value_or(top);
    }
    for (const auto& member : m_cluster->members()) {
        // Skip a real node that has only just appeared. Its recording may begin with a restart,
        // after which it applies its log again from a low position.
        if (m_cluster->detectsSilenceLate() && !m_replicas.contains(member.id)
            && (!member.step || at - member.listensSince < toleratedLag)) {
            continue;
        }
        if (const auto position = numberOf(fields.field(member.id, m_position))) {
            positions.emplace_back(member.id, *position);
            auto& known = m_replicas[member.id].position;
            known = std::max(known.value_or(0), *position);
            top = m_log.empty() && m_cluster->leader ? top : std::max(top, *position);
        }
    }
    // A failover can lose entries, so the highest position can fall.
    if (const auto led =
            std::ranges::find(positions, m_cluster->leader, [](auto each) { return each.first; });
        led != positions.end() && !m_cluster->hasFacet(Facet::Votes)
        && m_cluster->isLeader(led->first)) {
        top = *m_replicas[led->first].position;
    }
    for (auto each = m_maxPositions.rbegin(); each != m_maxPositions.rend() && each->second > top;
         ++each) {
        each->second = top;
    }
    m_maxPositions.emplace_back(at, top);
    while (m_maxPositions.size() > 2 && at - m_maxPositions[1].first > 5s) {
        m_maxPositions.pop_front();
    }
    m_sample = id;
    std::uint64_t highest = 0;
    for (const auto& [node, position] : positions) {
        highest = std::max(highest, position);
    }
    for (const auto& [node, position] : positions) {
        m_replicas[node].behind = m_log.empty() ? 0 : highest - position;
        trackPosition(node, m_replicas[node], position, id, at);
    }
    compareLogs(id, at, fields);
}

/// Reads the quorum size from the nodes' states. If the nodes disagree, uses the smallest size, so
/// that a missing quorum is never reported wrongly.
void ReplicaTracker::readQuorum(Instant at, const trace::MemberFields& fields)
{
    std::uint64_t minimum = 0;
    for (const auto& member : m_cluster->members()) {
        const auto quorum =
            m_quorum.empty() ? std::nullopt : numberOf(fields.field(member.id, m_quorum));
        minimum = quorum > 0U && (minimum == 0 || *quorum < minimum) ? *quorum : minimum;
    }
    if (minimum != 0 && minimum != m_cluster->quorum) {
        m_cluster->quorum = minimum;
        m_cluster->updateStalls(at);
    }
}

void ReplicaTracker::compareLogs(EventId id, Instant at, const trace::MemberFields& fields)
{
    const auto mayDiverge = [](const auto& each) { return each.second.mayDiverge; };
    if (std::ranges::none_of(m_replicas, mayDiverge)) {
        return;
    }
    const auto lastOld = [&](NodeId node, std::uint64_t epoch) -> std::optional<std::uint64_t> {
        const auto log = fields.field(node, m_log);
        const auto start = numberOf(fields.field(node, m_logStart));
        return log.exists() && start ? lastBefore(render::elementsOf(&log), *start, epoch)
                                     : std::nullopt;
    };
    if (!m_inherited && m_cluster->isLeader(m_cluster->leader)) {
        m_inherited = lastOld(m_cluster->leader, m_cluster->leaderEpoch);
    }
    for (auto& [node, replica] : m_replicas) {
        const auto position = numberOf(fields.field(node, m_position));
        if (!replica.mayDiverge || !m_inherited || !position
            || !std::ranges::contains(fields.changed(), node)) {
            continue;
        }
        // An open divergence keeps the epoch and the common index of the leader that first lacked
        // the entries, even if another leader follows.
        auto& divergence = replica.divergence;
        const auto epoch = divergence ? divergence->epoch : m_cluster->leaderEpoch;
        replica.common = divergence ? replica.common : *m_inherited;
        const auto last = lastOld(node, epoch).value_or(0);
        if (last <= replica.common || *position > replica.common) {
            if (last > replica.common) { // a later leader has kept the entries
                divergence.reset();
            }
            closeEpisode(divergence, at);
            replica.mayDiverge = m_cluster->find(node)->lane.epoch < m_cluster->leaderEpoch
                && *position <= *m_inherited;
            continue;
        }
        if (!divergence) {
            divergence = episodeAt(EpisodeKind::CatchUp, EpisodeType::Divergence, id, at, at);
            divergence->open = true;
            divergence->nodes = {node};
            divergence->epoch = epoch;
            addCause(*divergence, m_failover);
        }
        divergence->amount = last - replica.common;
    }
}

void ReplicaTracker::handleFailover(EventId id, NodeId former, const trace::StateSource& states)
{
    const auto& cluster = *m_cluster;
    m_inherited.reset();
    const auto at = cluster.trace()[id].at;
    m_failover =
        analysis::requests::withoutWaits(cluster.causeOfSilence(former, cluster.leader, at).cause);
    for (auto& [node, replica] : m_replicas) {
        replica.mayDiverge = m_reportsDivergence;
    }
    // Search the logs for lost writes only if nothing else reports them. In a protocol with votes,
    // a winner that lacks an acknowledged entry violates an invariant. A trace with marks stores
    // its own list of lost writes.
    if (cluster.requestAnalysis().hasMarks() || m_log.empty() || cluster.hasFacet(Facet::Votes)
        || !cluster.capabilities().seesEachState) {
        return;
    }
    const auto state = states.at(id);
    const auto field = [&](NodeId node, const std::string& name) {
        const auto* found = state.node(node);
        return found != nullptr && found->state.exists() ? found->state.find(name) : nullptr;
    };
    const auto& kept = render::elementsOf(field(cluster.leader, m_log));
    const auto end = render::numberIn(field(cluster.leader, m_logStart)).value_or(1) + kept.size();
    auto index = render::numberIn(field(former, m_logStart)).value_or(1);
    const auto applied = render::numberIn(field(former, m_position)).value_or(0);
    trace::WriteLoss loss{id};
    for (const auto& entry : render::elementsOf(field(former, m_log))) {
        const auto request = requestOfEntry(entry);
        const auto isIt = [&](const auto& each) { return requestOfEntry(each) == request; };
        const auto* asked = cluster.requestAnalysis().requests().find(request);
        if (index >= end && index <= applied && asked != nullptr && asked->isDone()
            && asked->responder == former && std::ranges::none_of(kept, isIt)) {
            loss.writes.push_back(request);
        }
        ++index;
    }
    if (!loss.writes.empty()) {
        m_findings->add(episodeOfLoss(cluster, loss));
    }
}

void ReplicaTracker::appendOpenEpisodes(Instant now, std::vector<Episode>& episodes) const
{
    for (const auto& [node, replica] : m_replicas) {
        for (const auto* episode : {&replica.episode, &replica.divergence}) {
            if (*episode) {
                episodes.push_back(**episode);
                episodes.back().to = now;
                episodes.back().sample = m_sample;
                episodes.back().amount =
                    episode == &replica.episode ? replica.behind : (*episode)->amount;
            }
        }
    }
}

} // namespace lightcone::explain::episodes
