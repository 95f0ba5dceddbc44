#include "engine/explain/episodes/lost_writes.h"

#include "engine/explain/episodes/episode_collector.h"
#include "engine/render/drawing/meaning.h"
#include "engine/trace/rollback_loss.h"

namespace lightcone::explain::episodes {
namespace {

/// Returns why the node that acknowledged a write could no longer supply it: the node lost its
/// disk, went down, or was replaced as the leader.
analysis::requests::CausePtr whyGone(const ClusterTracker& cluster,
                                     const analysis::requests::Request& write, EventId step)
{
    using ConditionKind = analysis::requests::FaultCondition::Kind;
    const auto& event = cluster.trace()[step];
    const auto& conditions = cluster.requestAnalysis().conditions();
    for (const auto kind : {ConditionKind::Rejoining, ConditionKind::Down}) {
        for (const auto& each : conditions.during(write.triedAt, event.at, kind, write.responder)) {
            if (each.from >= write.triedAt
                && (kind == ConditionKind::Rejoining || each.to >= event.at)) {
                return analysis::requests::causeOf(
                    {kind == ConditionKind::Down ? analysis::requests::RootCause::Kind::Down
                                                 : analysis::requests::RootCause::Kind::Rejoining,
                     write.responder,
                     {},
                     each.fault,
                     each.event});
            }
        }
    }
    return analysis::requests::withoutWaits(cluster.whyLeaderless(event.node, step, event.at));
}

} // namespace

bool isRollbackLoss(const Episode& episode)
{
    return episode.is(EpisodeType::LostWrite) && !episode.values.empty()
        && episode.values.front().second.starts_with(trace::rollbackLossPrefix);
}

Episode episodeOfLoss(const ClusterTracker& cluster, const trace::WriteLoss& loss)
{
    const auto& facts = cluster.requestAnalysis();
    const auto& about = cluster.about();
    const auto& event = cluster.trace()[loss.at];
    auto episode =
        episodeAt(EpisodeKind::LostWrite, EpisodeType::LostWrite, loss.at, event.at, event.at);
    episode.amount = loss.writes.size();
    episode.values = {{"remark", loss.text}};
    addNode(episode.nodes, event.node);
    const analysis::requests::Request* first = nullptr;
    for (const auto id : loss.writes) {
        const auto* write = facts.requests().find(analysis::requests::traceRequestId(id, about));
        if (write != nullptr && write->end && (first == nullptr || write->end < first->end)) {
            first = write;
        }
    }
    if (first == nullptr || !cluster.trace()[first->begin].payload) {
        return episode;
    }
    episode.formerLeader = first->responder;
    episode.text =
        render::entryText(cluster.trace()[first->begin].payload->describe(), about.names());
    if (isRollbackLoss(episode)) {
        // The write was replicated, so no crash explains the loss. The checker's remark explains it
        // instead.
        return episode;
    }
    analysis::requests::CausePtr cause;
    const auto self = std::ranges::find(about.members, first->responder, &node::Member::id);
    const auto isPeer = [&](const node::Member& each) {
        return self != about.members.end() && each.id != self->id && each.role == self->role;
    };
    for (const auto& member : about.members) {
        if (isPeer(member)) {
            cause = analysis::requests::mergeCauses(
                cause, facts.whyUnreplicated(*first, member.id, std::max(event.at, first->ended)));
        }
    }
    addCause(episode, analysis::requests::mergeCauses(cause, whyGone(cluster, *first, loss.at)));
    return episode;
}

} // namespace lightcone::explain::episodes
