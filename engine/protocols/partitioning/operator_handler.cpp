#include "engine/protocols/partitioning/operator_handler.h"

#include "engine/protocols/partitioning/map_service.h"
#include "engine/protocols/partitioning/rebalancer.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::partitioning {

/// Returns true if the request was already decided or is outdated. A retry of the client's last
/// request gets the stored response.
bool OperatorHandler::repeatResponse(RequestId id, Out& out) const
{
    const auto known = m_directory.answered.find(id.client);
    if (known == m_directory.answered.end() || known->second.sequence < id.sequence) {
        return false;
    }
    if (known->second.sequence == id.sequence) {
        out.applies("repeatsResult");
        if (known->second.answer.version == 0) {
            out.refuse(id, "it was refused already");
        } else {
            out.reply(id, known->second.answer);
        }
    }
    return true;
}

void OperatorHandler::commitAndReply(RequestId id, const Planned& planned, Out& out)
{
    commit(Answer{id, planned}, out);
    out.reply(id, planned);
}

/// Refuses the request, and stores the refusal. The reason for a refusal can go away, and a late
/// duplicate of the request would then be executed. The refusal is stored as a response with
/// version 0, which no map has.
void OperatorHandler::commitAndRefuse(RequestId id, std::string why, Out& out)
{
    commit(Answer{id, Planned{}}, out);
    out.refuse(id, std::move(why));
}

bool OperatorHandler::requireStore(RequestId id, NodeId node, Out& out)
{
    const auto stores = storeIds(parameters());
    if (std::ranges::find(stores, node) == stores.end()) {
        out.applies("refusesNode", node);
        commitAndRefuse(id,
                        fmt::format("expected a storage node, from {} to {}",
                                    nameOf(stores.front()), nameOf(stores.back())),
                        out);
        return false;
    }
    const auto known = m_directory.stores.find(node);
    if (known != m_directory.stores.end() && known->second.membership == Membership::Lost) {
        out.infers(id, "", subjects::lease(node));
        out.applies("refusesNode", node);
        commitAndRefuse(id, fmt::format("{} is lost, and what it had was given away", nameOf(node)),
                        out);
        return false;
    }
    return true;
}

std::size_t OperatorHandler::activeStores(NodeId without) const
{
    return static_cast<std::size_t>(
        std::ranges::count_if(m_directory.stores, [&](const auto& each) {
            return each.second.membership == Membership::Active && each.first != without;
        }));
}

void OperatorHandler::recordPlannedMoves(const std::vector<Wish>& wishes, Out& out)
{
    if (!wishes.empty()) {
        commit(SetWishes{wishes}, out);
    }
    for (const auto& wish : wishes) {
        out.learns(subjects::plan(wish.shard), "ordered");
    }
}

void OperatorHandler::changeMembership(RequestId id, NodeId node, Store store, Out& out)
{
    auto after = m_directory.stores;
    after[node] = store;
    const auto wishes = planner().movesForResize(after, node);
    Resize news;
    news.node = node;
    news.joins = store.membership == Membership::Active;
    news.shards = wishes.size();
    for (const auto& wish : wishes) {
        news.share += planner().keySpaceShareOf(*m_directory.findShard(wish.shard));
    }
    news.least = planner().minShareToMove(after, node);
    news.monotone = parameters().strategy != Strategy::Modulo || hasBug(Mistake::ModuloSoldAsCheap);
    if (parameters().strategy != Strategy::Modulo) {
        out.applies(news.joins ? "fillsNode" : "emptiesNode", node, wishes.size(),
                    m_directory.places.size());
    } else { // Rule: reshuffles, reshufflesAsCheap
        out.applies(news.monotone ? "reshufflesAsCheap" : "reshuffles", node, wishes.size(),
                    m_directory.places.size());
    }
    commit(SetStore{node, store, news}, out);
    recordPlannedMoves(wishes, out);
    const char* deed = news.joins              ? "joins"
        : store.membership == Membership::Lost ? "is lost"
                                               : "is drained";
    out.note("version {}: {} {}, {} of {} shards move", m_directory.version, nameOf(node), deed,
             wishes.size(), m_directory.places.size());
    commitAndReply(id, {m_directory.version, wishes.size(), news.share, news.least}, out);
    Rebalancer(m_node).sumLoads();
    MapService(m_node).startPlannedMoves(out);
}

void OperatorHandler::handleRequest(const Moment& moment, RequestId id, const Add& order, Out& out)
{
    if (!requireStore(id, order.node, out)) {
        return;
    }
    const auto known = m_directory.stores.find(order.node);
    if (known != m_directory.stores.end() && known->second.membership == Membership::Active) {
        out.applies("refusesNode", order.node);
        commitAndRefuse(id, fmt::format("{} takes part already", nameOf(order.node)), out);
        return;
    }
    // Keep an existing lease entry, because a node that was being drained may still serve under
    // that lease.
    m_leases.try_emplace(order.node, moment.now);
    changeMembership(id, order.node, {m_placement.weights().at(order.node), Membership::Active},
                     out);
}

void OperatorHandler::handleRequest(const Moment&, RequestId id, const Drain& order, Out& out)
{
    if (!requireStore(id, order.node, out)) {
        return;
    }
    const auto known = m_directory.stores.find(order.node);
    if (known == m_directory.stores.end() || known->second.membership == Membership::Draining) {
        out.applies("refusesNode", order.node);
        commitAndRefuse(
            id, fmt::format("{} takes no part, or is drained already", nameOf(order.node)), out);
        return;
    }
    if (activeStores(order.node) == 0) {
        out.applies("refusesNode", order.node);
        commitAndRefuse(id, fmt::format("{} is the last storage node", nameOf(order.node)), out);
        return;
    }
    changeMembership(id, order.node, {known->second.weight, Membership::Draining}, out);
}

void OperatorHandler::handleRequest(const Moment&, RequestId id, const Lose& order, Out& out)
{
    if (parameters().lease == Duration(0)) {
        out.applies("refusesLoss", order.node);
        commitAndRefuse(id,
                        fmt::format("without leases (lease=0) nobody can know that {} has stopped "
                                    "serving: start it again",
                                    nameOf(order.node)),
                        out);
        return;
    }
    if (!requireStore(id, order.node, out)) {
        return;
    }
    const auto known = m_directory.stores.find(order.node);
    if (known == m_directory.stores.end() || activeStores(order.node) == 0) {
        out.applies("refusesNode", order.node);
        commitAndRefuse(id,
                        fmt::format("{} {}", nameOf(order.node),
                                    known == m_directory.stores.end() ? "has nothing to lose"
                                                                      : "is the last storage node"),
                        out);
        return;
    }
    out.learns(subjects::lease(order.node), "lost");
    changeMembership(id, order.node, {known->second.weight, Membership::Lost}, out);
    out.arm(Timer::Drive, parameters().retry);
}

/// Plans moves that an operator has requested explicitly, and responds.
void OperatorHandler::planMoves(RequestId id, const std::vector<Wish>& wishes, Out& out)
{
    double share = 0;
    for (const auto& wish : wishes) {
        share += planner().keySpaceShareOf(*m_directory.findShard(wish.shard));
    }
    out.applies("plansMoves", wishes.size());
    recordPlannedMoves(wishes, out);
    commitAndReply(id, {m_directory.version, wishes.size(), share, 0}, out);
    MapService(m_node).startPlannedMoves(out);
}

void OperatorHandler::handleRequest(const Moment&, RequestId id, const Move& order, Out& out)
{
    const auto* place = m_directory.findShard(order.shard);
    if (place == nullptr) {
        out.applies("refusesShard");
        commitAndRefuse(
            id,
            fmt::format("there is no shard {}: the newest is {}", order.shard, m_directory.newest),
            out);
        return;
    }
    if (!requireStore(id, order.to, out)) {
        return;
    }
    const auto store = m_directory.stores.find(order.to);
    if (store == m_directory.stores.end() || store->second.membership != Membership::Active) {
        out.applies("refusesNode", order.to);
        commitAndRefuse(id, fmt::format("{} takes no shards: add it first", nameOf(order.to)), out);
        return;
    }
    const auto was = planner().destinationOf(*place);
    if (was != order.to && planner().isSilent(was)) {
        MapService(m_node).cancelMerge(order.shard, out);
    }
    planMoves(
        id, was == order.to ? std::vector<Wish>{} : std::vector<Wish>{{order.shard, was, order.to}},
        out);
}

void OperatorHandler::handleRequest(const Moment&, RequestId id, const Split& order, Out& out)
{
    const auto* place = m_directory.findShard(order.shard);
    if (parameters().strategy != Strategy::Range || place == nullptr) {
        out.applies("refusesShard");
        commitAndRefuse(id,
                        place == nullptr ? fmt::format("there is no shard {}: the newest is {}",
                                                       order.shard, m_directory.newest)
                                         : "only ranges are split (strategy=range)",
                        out);
        return;
    }
    if (order.at && (*order.at <= place->begin || !place->span().contains(*order.at))) {
        out.applies("refusesShard");
        commitAndRefuse(id,
                        fmt::format("expected a row inside of {}, found '{}'",
                                    textOf(place->span()), *order.at),
                        out);
        return;
    }
    if (const auto* change = m_directory.changeOf(order.shard)) {
        out.infers(id, "", subjects::change(change->number));
        out.applies("refusesShard");
        commitAndRefuse(id, fmt::format("shard {} is being changed, ask again later", order.shard),
                        out);
        return;
    }
    Change split;
    split.kind = ChangeKind::Split;
    split.shard = order.shard;
    split.other = m_directory.newest + 1;
    split.from = place->owner;
    split.at = order.at.value_or("");
    out.applies("ordersSplit", place->owner);
    MapService(m_node).beginChange(std::move(split), out);
    out.learns(subjects::change(m_directory.version), "ordered");
    commitAndReply(id, {m_directory.version, 0, 0, 0}, out);
}

void OperatorHandler::handleRequest(const Moment&, RequestId id, const Merge& order, Out& out)
{
    const auto* place = m_directory.findShard(order.shard);
    if (parameters().strategy != Strategy::Range) {
        out.applies("refusesShard");
        commitAndRefuse(id, "only ranges are merged (strategy=range)", out);
    } else if (place == nullptr) {
        out.applies("refusesShard");
        commitAndRefuse(
            id,
            fmt::format("there is no shard {}: the newest is {}", order.shard, m_directory.newest),
            out);
    } else if (place->end.empty()) {
        out.applies("refusesShard");
        commitAndRefuse(id, fmt::format("shard {} has none to its right", order.shard), out);
    } else {
        out.applies("plansMerge");
        commit(WishJoin{order.shard, true}, out);
        out.learns(subjects::plan(order.shard), "ordered");
        MapService(m_node).startPlannedMoves(out);
        commitAndReply(id, {m_directory.version, 0, 0, 0}, out);
    }
}

void OperatorHandler::handleRequest(const Moment&, RequestId id, const Rebalance&, Out& out)
{
    std::vector<Wish> wishes;
    if (isHashed(parameters().strategy)) {
        for (const auto& place : m_directory.places) {
            const auto owner = m_placement.ownerOf(place, m_directory.stores);
            if (owner && planner().destinationOf(place) != owner) {
                wishes.push_back({place.shard, planner().destinationOf(place), owner});
            }
        }
    } else {
        wishes = planner().balancingMoves(m_directory.stores, Planner::BalanceMode::All);
    }
    planMoves(id, wishes, out);
}

} // namespace lightcone::protocols::partitioning
