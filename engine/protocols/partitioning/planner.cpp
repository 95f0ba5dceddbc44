#include "engine/protocols/partitioning/planner.h"

#include <algorithm>

namespace lightcone::protocols::partitioning {
namespace {

/// The min relative gain of automatic balancing. After a move, the target's load must be at least
/// this fraction below the load that the source had before. A whole plan must also reach this value
/// in gainOf().
constexpr double minGain = 0.1;

/// Returns true if the difference is more than three standard deviations.
bool exceedsNoise(double difference, double variance)
{
    return difference > 0 && difference * difference > 9 * variance;
}

} // namespace

/// Returns true if the node has missed more than silentAfter reports. Silence affects only where
/// and when shards move, never who owns them, so a wrong suspicion loses no data.
bool Planner::isSilent(NodeId node) const
{
    const auto silence = m_silences.find(node);
    return silence != m_silences.end()
        && silence->second > parameters().silentAfter * parameters().report;
}

/// Returns true if the change waits for a node that does not report.
bool Planner::isStalled(const Change& change) const
{
    return isSilent(change.to) || (change.kind != ChangeKind::Grant && isSilent(change.from));
}

/// Returns true if the shard cannot reach its destination until a silent node is back.
bool Planner::isPostponed(ShardId shard) const
{
    const auto* place = m_directory.findShard(shard);
    const auto* change = m_directory.changeOf(shard);
    return (change != nullptr && isStalled(*change))
        || (place != nullptr && (isSilent(place->owner) || isSilent(destinationOf(*place))));
}

/// Returns the active storage nodes that report, or all active nodes if none reports.
Stores Planner::eligibleStores(const Stores& stores) const
{
    Stores active;
    Stores heard;
    for (const auto& [node, store] : stores) {
        if (store.membership == Membership::Active) {
            active[node] = store;
            if (!isSilent(node)) {
                heard[node] = store;
            }
        }
    }
    return heard.empty() ? active : heard;
}

/// Returns the node that should get a shard that cannot stay with its owner.
NodeId Planner::fallbackOwnerOf(const Place& place) const
{
    const auto stores = eligibleStores(m_directory.stores);
    return isHashed(parameters().strategy) ? m_placement.ownerOf(place, stores)
                                           : emptiestStore(stores);
}

NodeId Planner::destinationOf(const Place& place) const
{
    const auto wish = m_directory.wishes.find(place.shard);
    return wish != m_directory.wishes.end() ? wish->second
        : place.movesTo                     ? place.movesTo
                                            : place.owner;
}

/// Returns the moves that are needed when the set of storage nodes becomes `after`.
std::vector<Wish> Planner::movesForResize(const Stores& after, NodeId changed) const
{
    const auto member = after.find(changed);
    const bool joins = member->second.membership == Membership::Active;
    if (!isHashed(parameters().strategy)) {
        return balancingMoves(after, joins ? BalanceMode::ToOne : BalanceMode::Displaced, changed);
    }
    std::vector<Wish> wishes;
    for (const auto& place : m_directory.places) {
        const auto was = destinationOf(place);
        const auto owner = m_placement.ownerOf(place, after);
        // A shard that an operator has moved away from its hashed owner stays where it is, unless
        // its node leaves.
        const bool placed = m_placement.ownerOf(place, m_directory.stores) != was;
        const bool mustGo = !joins && was == changed;
        if (was != owner && (!placed || mustGo)) {
            wishes.push_back({place.shard, was, owner});
        }
    }
    return wishes;
}

/// Returns the share of the key space that must move so that each node's share matches its weight.
double Planner::minShareToMove(const Stores& after, NodeId changed) const
{
    const auto member = after.find(changed);
    if (member->second.membership != Membership::Active) {
        double held = 0;
        for (const auto& place : m_directory.places) {
            held += destinationOf(place) == changed ? keySpaceShareOf(place) : 0;
        }
        return held;
    }
    double all = 0;
    for (const auto& [node, store] : after) {
        all += store.membership == Membership::Active ? store.weight : 0;
    }
    return member->second.weight / all;
}

AverageLoad Planner::averageOf(ShardId shard) const
{
    const auto found = m_averages.find(shard);
    return found == m_averages.end() ? AverageLoad{} : found->second;
}

/// Returns true if the shard's request rate exceeds splitLoad, so that the shard should be split.
/// If automatic merges are on, a short burst could cause a split that a merge then reverts. So the
/// average rate must exceed splitLoad too, unless the reported rate is far above the limit.
bool Planner::isHot(ShardId shard, std::uint64_t rate) const
{
    const auto& given = parameters();
    if (given.splitLoad == 0 || rate <= given.splitLoad) {
        return false;
    }
    return given.loadMemory == 0 || given.mergeKeys == 0
        || averageOf(shard).rate() > given.splitLoad
        || exceedsNoise(static_cast<double>(rate - given.splitLoad),
                        given.splitLoad / inSeconds(given.report));
}

/// Returns true if some node's average load is at least maxSkew times the mean of all nodes.
/// Returns false while a shard's load has not been reported yet.
bool Planner::isSkewLasting() const
{
    std::map<NodeId, double> loads;
    double maximum = 0;
    double all = 0;
    for (const auto& shard : weightedShards(BalanceMode::Lasting)) {
        if (isSilent(shard.owner)) {
            continue;
        }
        if (!m_averages.contains(shard.shard)) {
            return false;
        }
        loads[shard.owner] += shard.weight;
        maximum = std::max(maximum, loads[shard.owner]);
        all += shard.weight;
    }
    return maximum * static_cast<double>(eligibleStores(m_directory.stores).size())
        >= maxSkew * all;
}

/// Returns the shard's share of the hash ring or, if keys are not hashed, its share of all keys.
double Planner::keySpaceShareOf(const Place& place) const
{
    if (isHashed(parameters().strategy)) {
        return place.share;
    }
    std::uint64_t all = 0;
    for (const auto& [shard, known] : m_known) {
        all += known.keys;
    }
    const auto known = m_known.find(place.shard);
    if (all == 0) {
        return 1.0 / static_cast<double>(m_directory.places.size());
    }
    const auto keys = known == m_known.end() ? 0 : known->second.keys;
    return static_cast<double>(keys) / static_cast<double>(all);
}

/// Returns the shards with their weights for balancing. The weight is the request rate or, if no
/// shard gets requests, the number of keys. An empty, idle shard still has a small weight.
std::vector<Planner::WeightedShard> Planner::weightedShards(BalanceMode spread) const
{
    const bool busy =
        std::ranges::any_of(m_known, [](const auto& each) { return each.second.rate > 0; });
    std::vector<WeightedShard> shards;
    for (const auto& place : m_directory.places) {
        if (spread == BalanceMode::Lasting) {
            // Count a shard for its current owner, not for its planned destination, because the
            // owner serves the shard while its move is postponed.
            if (m_directory.changeOf(place.shard) == nullptr) {
                const auto average = averageOf(place.shard);
                shards.push_back(
                    {place.shard, place.owner, average.rate() + 0.01, average.variance()});
            }
            continue;
        }
        const auto found = m_known.find(place.shard);
        const auto known = found == m_known.end() ? KnownLoad{} : found->second;
        const auto weight = static_cast<double>(busy ? known.rate : known.keys);
        shards.push_back({place.shard, destinationOf(place), weight + 0.01, 0});
    }
    return shards;
}

/// Returns the heaviest shard of node `from` whose weight is below the load difference `gap` by
/// more than the statistical noise. Returns nullptr if there is no such shard.
Planner::WeightedShard* Planner::bestToMove(std::vector<WeightedShard>& shards, NodeId from,
                                            NodeId to, double gap)
{
    double variance = 0;
    for (const auto& shard : shards) {
        variance += shard.owner == from || shard.owner == to ? shard.variance : 0;
    }
    WeightedShard* best = nullptr;
    for (auto& shard : shards) {
        const bool better = shard.owner == from
            && exceedsNoise(gap - shard.weight, variance - shard.variance)
            && (best == nullptr || shard.weight > best->weight);
        best = better ? &shard : best;
    }
    return best;
}

/// Plans moves that balance the load. First, each shard without an active owner goes to the least
/// loaded node. Then, if the mode `spread` allows it, the most loaded node gives a shard to the
/// least loaded or the joining node: its heaviest shard whose move improves the balance. This
/// repeats until no such shard is left. Silent nodes neither give nor receive shards.
std::vector<Wish> Planner::balancingMoves(const Stores& stores, BalanceMode spread,
                                          NodeId joins) const
{
    auto shards = weightedShards(spread);
    std::map<NodeId, double> loads;
    for (const auto& [node, store] : eligibleStores(stores)) {
        loads[node] = 0;
    }
    if (spread == BalanceMode::ToOne) {
        loads[joins] = 0;
    }
    const auto takes = [&](NodeId node) { return loads.contains(node); };
    std::map<ShardId, Wish> wishes;
    const auto lightest = [&] {
        return std::ranges::min_element(loads, {}, [](const auto& each) { return each.second; });
    };
    const auto send = [&](WeightedShard& shard, NodeId to) {
        auto& wish = wishes[shard.shard];
        wish.shard = shard.shard;
        wish.was = wish.was ? wish.was : shard.owner;
        wish.to = to;
        shard.owner = to;
        loads[to] += shard.weight;
    };
    for (const auto& shard : shards) {
        if (takes(shard.owner)) {
            loads[shard.owner] += shard.weight;
        }
    }
    for (auto& shard : shards) {
        if (!isActive(stores, shard.owner) && spread != BalanceMode::Lasting) {
            send(shard, lightest()->first);
        }
    }
    for (std::size_t round = 0; spread != BalanceMode::Displaced && round < shards.size();
         ++round) {
        const auto heavy =
            std::ranges::max_element(loads, {}, [](const auto& each) { return each.second; });
        const auto light = spread == BalanceMode::ToOne ? loads.find(joins) : lightest();
        const auto gap = heavy->second - light->second;
        const auto slack = spread == BalanceMode::Lasting ? minGain * heavy->second : 0;
        auto* best = bestToMove(shards, heavy->first, light->first, gap - slack);
        if (best == nullptr) {
            break;
        }
        heavy->second -= best->weight;
        send(*best, light->first);
    }
    std::vector<Wish> list;
    for (const auto& [shard, wish] : wishes) {
        if (wish.was != wish.to) {
            list.push_back(wish);
        }
    }
    return list;
}

NodeId Planner::emptiestStore(const Stores& stores) const
{
    std::map<NodeId, std::uint64_t> shards;
    for (const auto& [node, store] : stores) {
        if (store.membership == Membership::Active) {
            shards[node] = 0;
        }
    }
    for (const auto& place : m_directory.places) {
        if (const auto found = shards.find(destinationOf(place)); found != shards.end()) {
            ++found->second;
        }
    }
    const auto minimum =
        std::ranges::min_element(shards, {}, [](const auto& each) { return each.second; });
    return minimum == shards.end() ? NodeId{} : minimum->first;
}

/// Returns how much the moves improve the balance: the decrease in the sum of the nodes' squared
/// average loads, divided by the square of the mean load.
double Planner::gainOf(const std::vector<Wish>& wishes) const
{
    std::map<NodeId, double> loads;
    double all = 0;
    for (const auto& shard : weightedShards(BalanceMode::Lasting)) {
        loads[shard.owner] += shard.weight;
        all += isSilent(shard.owner) ? 0 : shard.weight;
    }
    double gain = 0;
    for (const auto& wish : wishes) {
        const auto rate = averageOf(wish.shard).rate();
        loads[wish.was] -= rate;
        gain += 2 * rate * (loads[wish.was] - loads[wish.to]);
        loads[wish.to] += rate;
    }
    const auto mean = all / static_cast<double>(eligibleStores(m_directory.stores).size());
    return all > 0 ? gain / (mean * mean) : 0;
}

/// Returns the moves that correct a lasting skew, or none if the plan from the average loads gains
/// too little. A second plan, computed from the newest reports, is preferred if it gains about as
/// much.
std::vector<Wish> Planner::movesForLastingSkew() const
{
    const auto lasting = balancingMoves(m_directory.stores, BalanceMode::Lasting);
    const auto gain = gainOf(lasting);
    if (gain < minGain) {
        return {};
    }
    const auto newest = balancingMoves(m_directory.stores, BalanceMode::All);
    // The plan from the newest reports must gain 10 % more if it has more moves, and may gain 10 %
    // less otherwise.
    const auto needed = newest.size() > lasting.size() ? 1 + minGain : 1 - minGain;
    return gainOf(newest) >= needed * gain ? newest : lasting;
}

} // namespace lightcone::protocols::partitioning
