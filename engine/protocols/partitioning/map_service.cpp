#include "engine/protocols/partitioning/map_service.h"

#include "engine/protocols/partitioning/rebalancer.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace lightcone::protocols::partitioning {

void MapService::start(const Moment& moment, Out& out)
{
    if (m_directory.version == 0) {
        commit(FoundMap{m_placement.initialShardMap(), m_placement.initialStores()}, out);
    }
    m_version = m_directory.version;
    m_load = m_directory.changes.size() + m_directory.wishes.size();
    for (const auto& each : m_directory.stores) {
        // The map service may have granted each node a lease just before it crashed.
        m_leases[each.first] = leaseEnd(moment);
    }
    out.applies("startsMap", m_version, m_directory.changes.size());
    resendOrders(moment, out);
}

/// Returns when a lease that is renewed now ends at the latest, on this node's clock. The result
/// allows for clock drift.
Instant MapService::leaseEnd(const Moment& moment) const
{
    const auto longest =
        static_cast<double>(parameters().lease.count()) * parameters().leaseDriftBound;
    return moment.now + Duration(static_cast<std::int64_t>(longest));
}

void MapService::onMessage(const Moment&, NodeId from, const AskMap&, Out& out)
{
    if (m_role == Role::MapService) {
        out.applies("sendsMap", m_directory.version);
        out.send(from, NewMap{m_directory.version, m_directory.places});
    }
}

void MapService::onMessage(const Moment& moment, NodeId from, const Report& news, Out& out)
{
    const auto store = m_directory.stores.find(from);
    if (store == m_directory.stores.end()) {
        out.ignoresBecause("the node is not in the map: it must be added first");
        return;
    }
    if (store->second.membership == Membership::Lost) {
        out.ignoresBecause("the node was declared lost");
        return; // Send no response, so that the node gets no lease.
    }
    m_leases[from] = leaseEnd(moment);
    out.applies("hearsReport");
    out.send(from, Heard{news.round, m_directory.version});
    if (planner().isSilent(from)) {
        Rebalancer(m_node).suspendAverages(moment);
    }
    const auto over = std::max<std::int64_t>(news.over.count(), 1);
    // The report may predate a move or a merge. So use its sizes and rates only for the shards that
    // the map assigns to the sender.
    for (const auto& place : m_directory.places) {
        const auto load = std::ranges::lower_bound(news.loads, place.shard, {}, &ShardLoad::shard);
        if (place.owner != from || load == news.loads.end() || load->shard != place.shard) {
            continue;
        }
        const auto perSecond =
            static_cast<double>(load->requests) * 1e9 / static_cast<double>(over);
        m_known[place.shard] = {load->keys, static_cast<std::uint64_t>(perSecond)};
        Rebalancer(m_node).addToAverage(moment, *load, news.over);
    }
    if (updateSuspicion(moment, from)) {
        startPlannedMoves(out);
    }
    Rebalancer(m_node).sumLoads();
    Rebalancer(m_node).considerRebalancing(moment, out);
}

std::size_t MapService::movesInProgress() const
{
    return static_cast<std::size_t>(
        std::ranges::count_if(m_directory.changes, [&](const auto& each) {
            return each.second.kind == ChangeKind::Move && !planner().isStalled(each.second);
        }));
}

/// Begins planned merges, and planned moves up to the limit of concurrentMoves.
void MapService::startPlannedMoves(Out& out)
{
    startPlannedMerges(out);
    retargetMoves(out);
    const auto wishes = m_directory.wishes;
    for (const auto& [shard, to] : wishes) {
        if (movesInProgress() >= parameters().concurrentMoves) {
            break;
        }
        const auto* place = m_directory.findShard(shard);
        if (place == nullptr || place->owner == to) {
            commit(SetWishes{{{shard, to, to}}}, out);
            continue;
        }
        const auto from = m_directory.stores.find(place->owner);
        const bool lost =
            from != m_directory.stores.end() && from->second.membership == Membership::Lost;
        if (m_directory.changeOf(shard) != nullptr || lost || planner().isPostponed(shard)) {
            continue;
        }
        Change move;
        move.kind = ChangeKind::Move;
        move.shard = shard;
        move.from = place->owner;
        move.to = to;
        out.applies("ordersMove", shard, move.from, to);
        beginChange(std::move(move), out);
    }
    m_load = m_directory.changes.size() + m_directory.wishes.size();
}

void MapService::startPlannedMerges(Out& out)
{
    const auto joins = m_directory.joins;
    for (const auto shard : joins) {
        const auto* left = m_directory.findShard(shard);
        const auto* right =
            left != nullptr && !left->end.empty() ? find(m_directory.places, left->end) : nullptr;
        if (right == nullptr) {
            commit(WishJoin{shard, false}, out);
            continue;
        }
        if (m_directory.changeOf(shard) != nullptr || m_directory.changeOf(right->shard) != nullptr
            || m_directory.wishes.contains(shard)) {
            continue;
        }
        if (left->owner != right->owner) {
            // Move the right shard to the left shard's owner. Skip this if that owner is silent and
            // the right shard must leave its node, because the shard would be stuck there.
            if (!planner().isSilent(left->owner) || isActive(m_directory.stores, right->owner)) {
                out.ends(subjects::plan(right->shard));
                out.infers(subjects::plan(right->shard), "", subjects::plan(shard));
                commit(SetWishes{{{right->shard, right->owner, left->owner}}}, out);
            }
            continue;
        }
        Change merge;
        merge.kind = ChangeKind::Merge;
        merge.shard = shard;
        merge.other = right->shard;
        merge.from = left->owner;
        beginChange(std::move(merge), out);
    }
}

void MapService::beginChange(Change change, Out& out)
{
    change.number = m_directory.version + 1;
    switch (change.kind) {
    case ChangeKind::Move:
        out.note("change {}: shard {} moves from {} to {}", change.number, change.shard,
                 nameOf(change.from), nameOf(change.to));
        break;
    case ChangeKind::Grant:
        out.note("change {}: shard {} of {} is given to {}", change.number, change.shard,
                 nameOf(change.from), nameOf(change.to));
        break;
    case ChangeKind::Split:
        out.note("change {}: shard {} is split", change.number, change.shard);
        break;
    case ChangeKind::Merge:
        out.note("change {}: shard {} is merged into shard {}", change.number, change.other,
                 change.shard);
        break;
    }
    if (change.kind == ChangeKind::Move || change.kind == ChangeKind::Merge) {
        out.infers(subjects::change(change.number), "", subjects::plan(change.shard));
    }
    commit(BeginChange{change}, out);
    sendOrder(change, out);
    out.arm(Timer::Drive, parameters().retry);
}

/// Sends the order for the change's current step to the node that must execute it.
void MapService::sendOrder(const Change& change, Out& out)
{
    const auto number = change.number;
    switch (change.kind) {
    case ChangeKind::Move:
        if (change.step == ChangeStep::Working) {
            if (shouldCancel(change)) {
                // Released asks the owner to cancel the move. Migrate is sent too, because the move
                // must continue if the owner cannot cancel it.
                out.send(change.from, Released{number, change.shard});
            }
            out.send(change.from, Migrate{number, change.shard, change.to});
        } else {
            out.send(change.from, Release{number, change.shard});
        }
        break;
    case ChangeKind::Grant:
        if (const auto* place = m_directory.findShard(change.shard)) {
            out.send(change.to, Grant{number, change.shard, place->begin, place->end});
        }
        break;
    case ChangeKind::Split:
        out.send(change.from, SplitShard{number, change.shard, change.other, change.at});
        break;
    case ChangeKind::Merge:
        out.send(change.from, MergeShards{number, change.shard, change.other});
        break;
    }
}

void MapService::resendOrders(const Moment& moment, Out& out)
{
    reassignLostShards(moment, out);
    for (const auto& [number, change] : m_directory.changes) {
        out.applies("repeatsOrder", change.shard, number);
        sendOrder(change, out);
    }
    const bool waitsForLeases = std::ranges::any_of(m_directory.places, [&](const Place& place) {
        const auto owner = m_directory.stores.find(place.owner);
        return owner != m_directory.stores.end() && owner->second.membership == Membership::Lost;
    });
    if (!m_directory.changes.empty() || waitsForLeases) {
        out.arm(Timer::Drive, parameters().retry);
    }
    // Planned changes may have been blocked by the changes of a lost node, which have ended now.
    startPlannedMoves(out);
}

/// Records the new owner in the map, once that node has the shard.
void MapService::commitHandOver(Epoch number, std::uint64_t keys, Out& out)
{
    const auto found = m_directory.changes.find(number);
    // Both the old and the new owner report a handover, and only the first report changes the map.
    const bool isNews =
        found != m_directory.changes.end() && found->second.step == ChangeStep::Working;
    if (!isNews) {
        out.ignoresBecause("the map already shows this move");
        return;
    }
    const auto change = found->second;
    commit(HandOver{number, keys}, out); // Rule: publishesOwner
    out.applies("publishesOwner", change.shard, change.to, m_directory.version);
    out.note("version {}: shard {} is {}'s", m_directory.version, change.shard, nameOf(change.to));
    if (change.kind == ChangeKind::Move) {
        sendOrder(m_directory.changes.at(number), out);
    }
    Rebalancer(m_node).sumLoads();
    startPlannedMoves(out);
}

void MapService::onMessage(const Moment&, NodeId, const Handed& news, Out& out)
{
    commitHandOver(news.number, news.keys, out);
}

void MapService::onMessage(const Moment&, NodeId, const Released& news, Out& out)
{
    const auto found = m_directory.changes.find(news.number);
    if (found != m_directory.changes.end() && found->second.step == ChangeStep::Releasing) {
        out.applies("endsMove");
        commit(EndChange{news.number, true, {}}, out);
        startPlannedMoves(out);
    }
}

void MapService::onMessage(const Moment& moment, NodeId, const Reshaped& news, Out& out)
{
    const auto found = m_directory.changes.find(news.number);
    if (found == m_directory.changes.end()) {
        out.ignoresBecause("the change is over already");
        return;
    }
    const auto change = found->second;
    if (change.kind == ChangeKind::Move) {
        endCancelledMove(moment, change, out);
        return;
    }
    commit(EndChange{news.number, news.done, news.at}, out); // Rule: publishesShape
    out.applies("publishesShape", change.shard, m_directory.places.size());
    m_known.erase(change.shard);
    m_known.erase(change.other);
    if (news.done) {
        m_averages.erase(change.shard);
        m_averages.erase(change.other);
    }
    // Leave both shards unchanged for a while, because their reported load predates the split or
    // merge.
    Rebalancer(m_node).startCooldown(moment, change.shard);
    Rebalancer(m_node).startCooldown(moment, change.other);
    if (!news.done) {
        out.note("shard {} stays as it is", change.shard);
    } else if (change.kind == ChangeKind::Split) {
        out.note("version {}: shard {} begins at {}", m_directory.version, change.other, news.at);
        out.infers(subjects::plan(change.other), "", subjects::plan(change.shard));
    } else {
        out.note("version {}: shard {} is a part of shard {}", m_directory.version, change.other,
                 change.shard);
    }
    startPlannedMoves(out);
}

/// Gives the shards of lost nodes to other nodes, once the lost nodes' leases have ended.
void MapService::reassignLostShards(const Moment& moment, Out& out)
{
    const auto stores = m_directory.stores;
    for (const auto& [node, store] : stores) {
        const auto lease = m_leases.find(node);
        const bool reassigns =
            // A shard has no second copy, so only an operator may give its data up.
            store.membership == Membership::Lost
            // The node may only be unreachable, and then serves until its lease ends. Reassigning
            // its shards earlier would give them two owners (Chang et al. §5.2).
            && (lease == m_leases.end() || lease->second <= moment.now);
        if (reassigns) {
            reassignLostShards(node, out);
        }
    }
}

void MapService::reassignLostShards(NodeId lost, Out& out)
{
    const auto changes = m_directory.changes;
    for (const auto& [number, change] : changes) {
        const bool gives = change.from == lost && change.kind != ChangeKind::Grant;
        const bool takes = change.to == lost && change.step == ChangeStep::Working;
        if (!gives && !takes) {
            continue;
        }
        out.applies("closesLost", change.shard, lost);
        commit(EndChange{number, false, {}}, out);
        if (change.kind == ChangeKind::Move && change.step == ChangeStep::Working) {
            // Give the shard to the surviving node of the move: its source or its target.
            const auto* place = m_directory.findShard(change.shard);
            grantShard(*place, lost, takes ? change.from : change.to, out);
        }
    }
    const auto places = m_directory.places;
    for (const auto& place : places) {
        if (place.owner == lost && m_directory.changeOf(place.shard) == nullptr) {
            const auto wish = m_directory.wishes.find(place.shard);
            grantShard(place, lost,
                       wish != m_directory.wishes.end() ? wish->second
                                                        : planner().fallbackOwnerOf(place),
                       out);
        }
    }
}

void MapService::grantShard(const Place& place, NodeId lost, NodeId to, Out& out)
{
    Change change;
    change.kind = ChangeKind::Grant;
    change.shard = place.shard;
    change.from = place.owner;
    change.to = to;
    out.applies("grantsLost", place.shard, lost, to);
    beginChange(std::move(change), out);
    out.infers(subjects::change(m_directory.version), "", subjects::lease(lost));
}

bool MapService::shouldCancel(const Change& move) const
{
    return m_directory.wishes.contains(move.shard) || planner().isSilent(move.to);
}

void MapService::endCancelledMove(const Moment& moment, const Change& move, Out& out)
{
    const bool isWantedAgain = !m_directory.wishes.contains(move.shard);
    out.applies("endsCancelled", move.shard, move.to);
    commit(EndChange{move.number, false, {}}, out);
    out.note("change {} is cancelled: shard {} stays {}'s", move.number, move.shard,
             nameOf(move.from));
    if (isWantedAgain) {
        commit(SetWishes{{{move.shard, move.from, move.to}}}, out);
    } else {
        cancelMerge(move.shard, out);
        Rebalancer(m_node).startCooldown(moment, move.shard);
    }
    out.send(move.to, NewMap{m_directory.version, m_directory.places});
    startPlannedMoves(out);
}

/// Cancels a planned merge of `right` with its left neighbour. Otherwise that merge would restart
/// the move of `right` that was just cancelled.
void MapService::cancelMerge(ShardId right, Out& out)
{
    const auto& places = m_directory.places;
    const auto place = std::ranges::find(places, right, &Place::shard);
    if (place != places.begin() && m_directory.joins.contains(std::prev(place)->shard)) {
        commit(WishJoin{std::prev(place)->shard, false}, out);
    }
}

/// Updates how long each storage node has not reported. Returns true if a node has become silent,
/// or has resumed reporting. Time counts only while other reports arrive, so a map service that was
/// paused or cut off suspects no node.
bool MapService::updateSuspicion(const Moment& moment, NodeId reporter)
{
    if (parameters().silentAfter == 0) {
        return false;
    }
    const auto passed = std::clamp<Duration>(moment.now - std::exchange(m_heardAt, moment.now),
                                             Duration(0), parameters().report);
    bool isNews = false;
    for (const auto& [node, store] : m_directory.stores) {
        const bool was = planner().isSilent(node);
        auto& silence = m_silences[node];
        silence = node == reporter ? Duration(0) : silence + passed;
        isNews = isNews || was != planner().isSilent(node);
    }
    return isNews;
}

/// Chooses a new target for each shard that must leave a drained or lost node, if its planned
/// target has stopped reporting and another node still reports.
void MapService::retargetMoves(Out& out)
{
    for (const auto& place : m_directory.places) {
        const auto target = planner().destinationOf(place);
        if (!planner().isSilent(target) || isActive(m_directory.stores, place.owner)) {
            continue;
        }
        if (const auto refuge = planner().fallbackOwnerOf(place);
            refuge && !planner().isSilent(refuge)) {
            out.note("{} does not report: shard {} goes to {} instead", nameOf(target), place.shard,
                     nameOf(refuge));
            out.applies("avoidsSilent", place.shard, target, refuge);
            commit(SetWishes{{{place.shard, target, refuge}}}, out);
        }
    }
}

} // namespace lightcone::protocols::partitioning
