#include "engine/explain/episodes/elections.h"

#include "engine/faults/actions/stored_act.h"

#include <algorithm>
#include <bit>

namespace lightcone::explain::episodes {
namespace {

/// A single campaign is reported as failed once it has lasted this long.
constexpr Duration longCampaign = std::chrono::seconds(1);

/// A campaign that began at most this long before a recovery does not count as blocked by the
/// fault.
constexpr Duration shortCampaign = std::chrono::milliseconds(50);

} // namespace

ElectionTracker::ElectionTracker(ClusterTracker& cluster, EpisodeCollector& findings)
    : m_cluster(&cluster)
    , m_findings(&findings)
{
}

void ElectionTracker::handleFirstEvent(EventId id, Instant at)
{
    m_start = {EpisodeKind::Start, EpisodeType::Start, at, at};
    m_start.event = id;
    m_start.evidence = {id};
    m_start.amount = static_cast<std::uint64_t>(
        std::ranges::count(m_cluster->about().members, false, &node::Member::spare));
}

void ElectionTracker::handleFaultOrRecovery(const Episode& change)
{
    m_isDisturbed = m_isDisturbed || change.type != EpisodeType::Join;
    if (change.kind != EpisodeKind::Recovery) {
        return;
    }
    for (auto& [node, series] : m_series) {
        recordCampaignFailure(node, series, EventId(change.event.value - 1), change.from);
        const auto& faults =
            series.failureCause ? series.failureCause->faults : series.episode.faults;
        if (std::ranges::find_first_of(faults, change.faults) != faults.end()) {
            addCause(series.episode, series.failureCause, Duration(2));
            series.recoveredAt = change.from;
            series.recovery = change.id();
        }
    }
}

void ElectionTracker::recordCampaignFailure(NodeId node, CampaignSeries& series, EventId id,
                                            Instant at)
{
    const auto cause = m_cluster->requestAnalysis().hasMarks()
        ? m_cluster->whyLeaderless(node, id, at)
        : m_cluster->causeOfUnavailability(at, at).cause;
    // A node that has never heard from the current leader cannot mark that it misses the leader's
    // messages. So also look for a silence on that link.
    const auto unheard = m_cluster->isLeader(m_cluster->leader)
        ? m_cluster->causeOfSilence(m_cluster->leader, node, at).cause
        : nullptr;
    if (unheard || analysis::requests::hasRootCauses(cause)) {
        series.failureCause = unheard ? unheard : cause;
    }
}

/// Counts another campaign when a candidate's election timer fires again. Lane changes cannot show
/// this, because a repeated pre-vote changes neither the role nor the epoch.
void ElectionTracker::handleTimer(EventId id, const trace::Event& event)
{
    const auto found = m_series.find(event.node);
    if (found != m_series.end() && found->second.episode.open && found->second.timer == event.tag) {
        auto& series = found->second;
        if (std::has_single_bit(series.episode.amount) || series.episode.amount % 8 == 0) {
            recordCampaignFailure(event.node, series, EventId(id.value - 1), event.at);
            addCause(series.episode, series.failureCause,
                     Duration(std::min<std::uint64_t>(series.episode.amount, 8)));
        }
        ++series.episode.amount;
        series.newest = id;
        series.newestAt = event.at;
    }
}

/// Handles a message from a node whose steps are not recorded. If the receiver is a follower in a
/// later epoch, the sender may be the new leader, so the leader becomes unknown.
void ElectionTracker::handleUnrecordedSend(const trace::Event& send)
{
    const auto* receiver = m_cluster->find(send.peer);
    if (receiver == nullptr || !m_cluster->hasFacet(describe::Facet::Votes)
        || m_cluster->electionRoleOf(receiver->lane) != ElectionRole::Other
        || receiver->lane.epoch <= m_cluster->leaderEpoch) {
        return;
    }
    m_unrecordedEpoch = receiver->lane.epoch;
    m_isDisturbed = std::exchange(m_cluster->leader, {}) || m_isDisturbed;
    endStepDown(send.at);
    if (const auto series = m_series.find(send.peer); series != m_series.end()) {
        series->second.hasFollowed = true;
    }
}

bool ElectionTracker::handleLaneChange(const trace::LaneChange& before,
                                       const trace::LaneChange& after)
{
    const auto& event = m_cluster->trace()[after.event];
    const auto was = m_cluster->electionRoleOf(before);
    const auto rank = m_cluster->electionRoleOf(after);
    const auto series = m_series.find(after.node);
    // Only a leader that gives up its role on its own has stepped down. A leader that learns of a
    // later epoch or of a new view was deposed by other nodes.
    const bool byItself = event.kind == trace::Kind::Timer
        ? m_cluster->capabilities().seesRequests
        : event.kind == trace::Kind::Deliver && before.epoch == after.epoch
            && m_cluster->capabilities().seesCauses && m_cluster->hasFacet(describe::Facet::Votes);
    if (was == ElectionRole::Leads && rank != ElectionRole::Leads && after.node == m_cluster->leader
        && after.life == trace::Life::Up && byItself) {
        recordStepDown(after, event.at);
    }
    if (rank == ElectionRole::Campaigns) {
        const bool isCounted = series != m_series.end() && series->second.timer;
        if (was != ElectionRole::Campaigns
            || (!isCounted && before.role == after.role && before.epoch != after.epoch)) {
            recordCampaign(after, event);
        }
        return false;
    }
    if (rank == ElectionRole::Proposes) {
        m_series.clear();
    } else if (series != m_series.end() && series->second.episode.open) {
        series->second.episode.open = false;
        series->second.episode.to = event.at;
        series->second.hasFollowed = rank != ElectionRole::Leads
            && event.kind == trace::Kind::Deliver && m_cluster->isLeader(m_cluster->leader)
            && after.epoch == m_cluster->leaderEpoch;
    }
    if (rank != ElectionRole::Leads) {
        return false;
    }
    if (!isNewLeader(before, after)) {
        if (after.node == m_cluster->leader) {
            m_cluster->leaderEpoch = std::max(m_cluster->leaderEpoch, after.epoch);
            endStepDown(event.at);
        }
        return false;
    }
    const auto former = m_cluster->leader;
    recordWin(after, event.at, !before.event && !m_cluster->capabilities().seesRequests);
    return former && former != after.node;
}

bool ElectionTracker::isNewLeader(const trace::LaneChange& before,
                                  const trace::LaneChange& after) const
{
    const auto& cluster = *m_cluster;
    const bool isNewer = after.epoch > cluster.leaderEpoch;
    const bool keepsRole = before.event && before.role == after.role;
    if (!cluster.leader || m_series.contains(after.node)) {
        return after.epoch >= m_unrecordedEpoch;
    }
    if (after.node == cluster.leader) {
        // A primary can keep its role through a view change, so a later epoch is a new win only in
        // a protocol with votes, or in a log.
        return isNewer
            && (cluster.hasFacet(describe::Facet::Votes) || cluster.capabilities().readsLines);
    }
    if (cluster.hasShards || !before.event) {
        return !keepsRole;
    }
    return isNewer || (!keepsRole && after.epoch == cluster.leaderEpoch);
}

void ElectionTracker::recordCampaign(const trace::LaneChange& lane, const trace::Event& event)
{
    // If the node has followed a leader since its last campaign, this campaign starts a new series.
    if (const auto old = m_series.find(lane.node);
        old != m_series.end() && old->second.hasFollowed) {
        m_findings->addRepeat(old->second.episode);
        m_series.erase(old);
    }
    auto [entry, isNew] = m_series.try_emplace(lane.node);
    auto& series = entry->second;
    if (isNew) {
        series.episode = {EpisodeKind::Election, EpisodeType::Unwon, event.at, event.at};
        series.episode.event = lane.event;
        series.episode.nodes = {lane.node};
        series.episode.formerLeader = m_cluster->leader;
        series.episode.evidence = {lane.event};
        const auto why = whyCampaign(lane.node, lane.event, event);
        why.applyTo(series.episode);
        series.startCause = why.cause;
    }
    series.episode.open = true;
    ++series.episode.amount;
    series.newest = lane.event;
    series.newestAt = event.at;
    if (event.kind == trace::Kind::Timer && m_cluster->capabilities().seesRequests) {
        series.timer = event.tag;
    }
}

TriggerWithCause ElectionTracker::whyCampaign(NodeId node, EventId id,
                                              const trace::Event& step) const
{
    const auto& trace = m_cluster->trace();
    const auto because = [&](Trigger::Kind kind, NodeId who, EventId evidence) {
        return TriggerWithCause{
            {.kind = kind, .node = who, .from = step.at, .to = step.at, .evidence = evidence}};
    };
    if (m_cluster->capabilities().seesCauses && step.kind == trace::Kind::Deliver) {
        if (step.detail == static_cast<std::uint8_t>(trace::Channel::Request)) {
            return because(Trigger::Kind::Request, node, id);
        }
        if (step.peer == m_cluster->leader && m_cluster->isLeader(step.peer)) {
            return because(Trigger::Kind::HandOver, step.peer, id);
        }
    }
    const EventId act(id.value - 1);
    const auto verb = act && step.kind == trace::Kind::Timer
        ? faults::actions::actOf(trace.about(), trace[act]).verb
        : faults::actions::Verb::Other;
    if (verb == faults::actions::Verb::FireTimer) {
        return because(Trigger::Kind::Timer, node, act);
    }
    // Marks record which messages the node has missed. Without marks, only a complete silence of
    // the leader can be detected.
    auto found = whySilent(node, step.at);
    const auto marked = m_cluster->whyLeaderless(node, id, step.at);
    // In manual stepping, the user may pick a timer that was due anyway because of a fault. The
    // fault is then the better explanation.
    if (verb == faults::actions::Verb::Pick && !marked && !found.cause) {
        return because(Trigger::Kind::Timer, node, act);
    }
    return marked && (!found.cause || found.cause->faults != marked->faults)
        ? TriggerWithCause{{}, marked}
        : found;
}

TriggerWithCause ElectionTracker::whySilent(NodeId receiver, Instant now) const
{
    auto found = m_cluster->causeOfSilence(m_cluster->leader, receiver, now);
    if (!found.cause && m_stepDown) {
        found = {{.kind = Trigger::Kind::SteppedDown,
                  .node = m_cluster->leader,
                  .from = m_stepDown->from,
                  .to = now,
                  .evidence = m_stepDown->event},
                 m_stepDown->reasons.empty()
                     ? nullptr
                     : std::make_shared<const analysis::requests::CauseChain>(
                           m_stepDown->reasons.front().cause)};
    }
    return found;
}

void ElectionTracker::recordStepDown(const trace::LaneChange& lane, Instant at)
{
    endStepDown(at);
    m_stepDown = Episode{EpisodeKind::Election, EpisodeType::StepDown, at, at, true};
    m_stepDown->event = lane.event;
    m_stepDown->nodes = {lane.node};
    m_stepDown->evidence = {lane.event};
    if (m_cluster->requestAnalysis().hasMarks()) {
        addCause(*m_stepDown, m_cluster->whyLeaderless(lane.node, lane.event, at));
        return;
    }
    analysis::requests::CausePtr cause;
    std::size_t silent = 0;
    for (const auto& peer : m_cluster->members()) {
        const auto why = m_cluster->causeOfSilence(peer.id, lane.node, at).cause;
        cause = analysis::requests::mergeCauses(cause, why);
        silent += why ? 1 : 0;
    }
    addCause(*m_stepDown, 2 * silent >= m_cluster->members().size() ? cause : nullptr);
}

void ElectionTracker::endStepDown(Instant at)
{
    if (m_stepDown) {
        m_stepDown->open = false;
        m_stepDown->to = at;
        m_findings->add(std::move(*m_stepDown));
        m_stepDown.reset();
    }
}

/// Merges the campaigns that led to an election into its episode. Campaigns that could not succeed,
/// because they ran behind a cut link or before a recovery, remain separate episodes.
void ElectionTracker::mergeCampaignsInto(Episode& election)
{
    const auto winner = election.nodes.front();
    std::optional<Episode> first;
    analysis::requests::CausePtr beginning;
    EventId recovery; // the recovery that unblocked a candidate
    bool hasWaited = false; // true if the winner itself had to wait for a recovery
    for (auto entry = m_series.begin(); entry != m_series.end();) {
        auto& [node, series] = *entry;
        auto episode = series.episode;
        if (series.hasFollowed || m_cluster->isCut(node, winner)
            || m_cluster->isCut(winner, node)) {
            ++entry;
            continue;
        }
        if (series.recoveredAt > episode.from + shortCampaign) {
            const bool goesOn = node == winner || series.newestAt >= series.recoveredAt;
            episode.amount -= goesOn && episode.amount > 1 ? 1 : 0;
            episode.to = std::min(episode.open ? election.to : episode.to,
                                  std::max(series.newestAt, *series.recoveredAt));
            episode.open = false;
            m_findings->add(episode);
            recovery = series.recovery;
            hasWaited = hasWaited || node == winner;
            episode = {.from = std::max(series.newestAt, *series.recoveredAt),
                       .event = series.newest,
                       .amount = 1};
            if (!goesOn) {
                entry = m_series.erase(entry);
                continue;
            }
        }
        election.amount += episode.amount;
        if (episode.event < election.event) {
            election.event = episode.event;
            election.from = episode.from;
        }
        const bool isKnown = episode.trigger.kind != Trigger::Kind::Unknown
            || (series.startCause && !episode.reasons.empty());
        if (isKnown && (!first || node == winner)) {
            first = std::move(episode);
            beginning = series.startCause;
        }
        entry = m_series.erase(entry);
    }
    election.follows = recovery;
    if (first && !hasWaited) {
        election.evidence.insert(election.evidence.begin(), first->evidence.begin(),
                                 first->evidence.end());
        election.trigger = first->trigger;
        addCause(election, beginning);
    } else if (election.event != election.evidence.front()) {
        election.evidence.insert(election.evidence.begin(), election.event);
    }
}

/// Finds the cause of a leader change for which no campaign was seen. Either the winner or a
/// monitor that promoted it may have stopped hearing from the former leader.
void ElectionTracker::explainTakeover(Episode& election) const
{
    const auto& cluster = *m_cluster;
    const bool votes =
        cluster.hasFacet(describe::Facet::Votes) || cluster.capabilities().readsLines;
    election.type = votes ? EpisodeType::Elected : EpisodeType::Failover;
    const auto winner = election.nodes.front();
    // If a node with another role, such as a monitor, chooses the leader, only the messages that
    // this node has missed count.
    const auto& members = cluster.about().members;
    const auto self = std::ranges::find(members, winner, &node::Member::id);
    const auto other = std::ranges::find_if(
        members, [&](const node::Member& each) { return !votes && each.role != self->role; });
    auto found = cluster.causeOfSilence(election.formerLeader,
                                        other != members.end() ? other->id : winner, election.to);
    if (cluster.requestAnalysis().hasMarks()) {
        const auto marked = cluster.whyLeaderless(winner, election.event, election.to);
        found = marked && found.cause && found.cause->faults == marked->faults
            ? found
            : TriggerWithCause{{}, marked};
    } else if (!votes && other == members.end() && found.trigger.kind != Trigger::Kind::Down) {
        return; // an operator may have promoted the winner
    }
    found.applyTo(election);
}

void ElectionTracker::recordWin(const trace::LaneChange& lane, Instant at, bool isFirstSight)
{
    auto& cluster = *m_cluster;
    Episode election{EpisodeKind::Election, EpisodeType::Elected, at, at};
    election.event = lane.event;
    election.nodes = {lane.node};
    election.evidence = {lane.event};
    election.formerLeader = cluster.hasShards ? NodeId{} : cluster.leader;
    election.epoch = lane.epoch > cluster.leaderEpoch ? lane.epoch : 0;
    mergeCampaignsInto(election);
    if (election.amount == 0 && election.formerLeader) {
        explainTakeover(election);
    }
    const bool hasTerms =
        cluster.hasFacet(describe::Facet::Votes) || cluster.capabilities().readsLines;
    if (hasTerms && lane.epoch != 0 && lane.epoch == cluster.leaderEpoch
        && election.formerLeader != lane.node && cluster.isLeader(election.formerLeader)) {
        election.type = EpisodeType::Rival;
        election.epoch = lane.epoch;
    }
    // In a sharded cluster, the first polls find several leaders, one after the other.
    if (isFirstSight && cluster.isLeader(cluster.leader)
        && !cluster.hasFacet(describe::Facet::Votes)) {
        cluster.hasShards = true;
    }
    if (isFirstSight && (!cluster.leader || cluster.hasShards)) {
        addNode(m_start.nodes, lane.node);
    } else if (!cluster.leader && !m_isDisturbed
               && election.amount <= 2 * cluster.members().size()) {
        m_start.nodes = election.nodes;
        m_start.isWon = election.amount > 0;
        m_start.from = election.amount > 0 ? election.from : m_start.from;
        m_start.to = at;
        m_start.epoch = election.epoch;
        m_start.evidence = election.evidence;
    } else {
        m_findings->add(std::move(election));
    }
    if (!isFirstSight || lane.epoch >= cluster.leaderEpoch) {
        m_unrecordedEpoch = 0;
        cluster.leader = lane.node;
        cluster.leaderEpoch = std::max(cluster.leaderEpoch, lane.epoch);
    }
    endStepDown(at);
}

void ElectionTracker::tick(Instant now)
{
    std::erase_if(m_series, [&](auto& entry) {
        const auto& episode = entry.second.episode;
        // Keep a series longer while there is no leader, because it may still become part of the
        // next election.
        const auto wait =
            EpisodeCollector::repeatGap * (m_cluster->isLeader(m_cluster->leader) ? 1 : 5);
        const bool isOver = !episode.open && now - episode.to > wait;
        if (isOver) {
            m_findings->add(episode);
        }
        return isOver;
    });
}

void ElectionTracker::appendOpenEpisodes(Instant now, std::vector<Episode>& episodes) const
{
    if (m_start.event) {
        episodes.push_back(m_start);
    }
    for (const auto& [node, series] : m_series) {
        if (series.episode.amount > 1 || now - series.episode.from > longCampaign) {
            episodes.push_back(series.episode);
            episodes.back().to = series.episode.open ? now : series.episode.to;
        }
    }
    if (m_stepDown) {
        episodes.push_back(*m_stepDown);
        episodes.back().to = now;
    }
}

void ElectionTracker::updateStatus(ClusterStatus& present) const
{
    const auto& cluster = *m_cluster;
    // With some parameters a protocol has no leader, for example as a quorum store or as
    // single-decree Paxos.
    present.hasLeaders =
        cluster.leader || (!cluster.capabilities().seesRequests && cluster.hasLeaders());
    const auto* leader = cluster.find(cluster.leader);
    for (const auto& member : cluster.members()) {
        if (cluster.isLeader(member.id)) {
            const bool isCurrent = cluster.hasShards || member.id == cluster.leader;
            // A real node counts as a stale leader only if it has taken a step since its
            // successor's election. Otherwise its current role is unknown.
            if (isCurrent || !cluster.detectsSilenceLate() || leader == nullptr
                || member.step > leader->lane.event) {
                (isCurrent ? present.leaders : present.staleLeaders).push_back(member.id);
            }
        }
    }
}

} // namespace lightcone::explain::episodes
