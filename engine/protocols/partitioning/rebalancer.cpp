#include "engine/protocols/partitioning/rebalancer.h"

#include "engine/protocols/partitioning/map_service.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

/// After a split, a merge or a cancelled move, a shard stays unchanged for this many reports.
constexpr int quietReports = 5;

/// The number of report intervals between two load checks, so that the reported load reflects the
/// previous moves.
constexpr int balanceReports = 5;

} // namespace

/// Recomputes each node's load and the skew.
void Rebalancer::sumLoads()
{
    auto loads = std::move(m_loads);
    loads.clear();
    for (const auto& [node, store] : m_directory.stores) {
        if (store.membership == Membership::Active) {
            loads[node] = {};
        }
    }
    for (const auto& place : m_directory.places) {
        auto& load = loads[place.owner];
        ++load.shards;
        if (const auto known = m_known.find(place.shard); known != m_known.end()) {
            load.keys += known->second.keys;
            load.rate += known->second.rate;
        }
    }
    std::uint64_t maximum = 0;
    std::uint64_t all = 0;
    std::size_t heard = 0;
    for (const auto& [node, load] : loads) {
        if (!planner().isSilent(node)) {
            maximum = std::max(maximum, load.rate);
            all += load.rate;
            ++heard;
        }
    }
    m_skew = all == 0
        ? 0
        : static_cast<double>(maximum) * static_cast<double>(heard) / static_cast<double>(all);
    m_loads = std::move(loads);
}

void Rebalancer::startCooldown(const Moment& moment, ShardId shard)
{
    m_quiet[shard] = moment.now + quietReports * parameters().report;
}

/// Discards the average loads when a silent node returns, and suspends them for a while. That node
/// first serves its backlog of requests, while the other nodes may have been idle. The averages
/// would mistake this for skew.
void Rebalancer::suspendAverages(const Moment& moment)
{
    if (parameters().balance) {
        m_averages.clear();
        m_balancedAt = moment.now + parameters().silentAfter * parameters().report + refillTime();
    }
}

/// Returns how long new averages must collect reports before they may cause a move. With only a few
/// reports, random variation makes even a balanced load look skewed.
Duration Rebalancer::refillTime() const
{
    return parameters().loadMemory * parameters().report;
}

void Rebalancer::addToAverage(const Moment& moment, const ShardLoad& load, Duration over)
{
    const auto& given = parameters();
    if (given.loadMemory == 0 || over <= Duration(0) || (!given.balance && given.splitLoad == 0)) {
        return;
    }
    if (moment.now < m_balancedAt - refillTime()) {
        return;
    }
    const auto kept = 1 - 1.0 / given.loadMemory;
    auto& average = m_averages[load.shard];
    average.requests = average.requests * kept + static_cast<double>(load.requests);
    average.seconds = average.seconds * kept + inSeconds(over);
}

void Rebalancer::considerRebalancing(const Moment& moment, Out& out)
{
    const auto& bounds = parameters();
    const bool reshapes = bounds.splitKeys != 0 || bounds.splitLoad != 0 || bounds.mergeKeys != 0;
    const auto places = reshapes ? m_directory.places : Places();
    for (std::size_t i = 0; i < places.size(); ++i) {
        considerSplit(moment, places[i], out);
        if (i + 1 < places.size()) {
            considerMerge(moment, places[i], places[i + 1], out);
        }
    }
    if (parameters().balance) {
        considerMoves(moment, out);
    }
}

bool Rebalancer::isInCooldown(const Moment& moment, ShardId shard) const
{
    const auto quiet = m_quiet.find(shard);
    return quiet != m_quiet.end() && moment.now < quiet->second;
}

void Rebalancer::considerSplit(const Moment& moment, const Place& place, Out& out)
{
    const auto known = m_known.find(place.shard);
    if (known == m_known.end() || isInCooldown(moment, place.shard)
        || m_directory.changeOf(place.shard) != nullptr || planner().isSilent(place.owner)
        || (m_directory.wishes.contains(place.shard) && !planner().isPostponed(place.shard))) {
        return;
    }
    const auto& bounds = parameters();
    const bool large = bounds.splitKeys != 0 && known->second.keys > bounds.splitKeys;
    const bool hot = planner().isHot(place.shard, known->second.rate);
    if (!large && !hot) { // Rule: splitsLarge
        return;
    }
    out.note("shard {} has {} keys and is asked {} times a second: too {}", place.shard,
             known->second.keys, known->second.rate, large ? "large" : "hot");
    out.applies("splitsLarge", place.shard, known->second.keys, known->second.rate);
    Change split;
    split.kind = ChangeKind::Split;
    split.shard = place.shard;
    split.other = m_directory.newest + 1;
    split.from = place.owner;
    MapService(m_node).beginChange(std::move(split), out);
}

void Rebalancer::considerMerge(const Moment& moment, const Place& left, const Place& right,
                               Out& out)
{
    const auto& bounds = parameters();
    const auto a = m_known.find(left.shard);
    const auto b = m_known.find(right.shard);
    if (bounds.mergeKeys == 0 || a == m_known.end() || b == m_known.end()) {
        return;
    }
    const auto rate =
        std::max(static_cast<double>(a->second.rate + b->second.rate),
                 planner().averageOf(left.shard).rate() + planner().averageOf(right.shard).rate());
    const bool quiet = bounds.splitLoad == 0 || 2 * rate < bounds.splitLoad;
    const auto busy = [&](ShardId shard) {
        return isInCooldown(moment, shard) || m_directory.changeOf(shard) != nullptr
            || m_directory.wishes.contains(shard) || m_directory.joins.contains(shard);
    };
    if (a->second.keys + b->second.keys > bounds.mergeKeys || !quiet || busy(left.shard)
        || busy(right.shard) || planner().isSilent(left.owner) || planner().isSilent(right.owner)) {
        return;
    }
    out.note("shards {} and {} have {} keys together: too small", left.shard, right.shard,
             a->second.keys + b->second.keys);
    out.applies("mergesSmall", left.shard, right.shard, a->second.keys + b->second.keys);
    commit(WishJoin{left.shard, true}, out);
    out.infers(subjects::plan(left.shard), "");
    MapService(m_node).startPlannedMoves(out);
}

void Rebalancer::considerMoves(const Moment& moment, Out& out)
{
    const bool early = moment.now < m_balancedAt + balanceReports * parameters().report;
    if (m_skew < Planner::maxSkew || early) {
        return;
    }
    const bool rests =
        std::ranges::all_of(m_directory.wishes,
                            [&](const auto& each) { return planner().isPostponed(each.first); })
        && std::ranges::all_of(m_directory.changes,
                               [&](const auto& each) { return planner().isStalled(each.second); });
    const bool averages = parameters().loadMemory != 0;
    if (!rests || (averages && !planner().isSkewLasting())) {
        return;
    }
    const auto wishes = averages
        ? planner().movesForLastingSkew()
        : planner().balancingMoves(m_directory.stores, Planner::BalanceMode::All);
    if (!wishes.empty()) {
        m_balancedAt = moment.now;
        out.note("one node is asked {:.1f} times as much as the mean: {} shards move", m_skew,
                 wishes.size());
        out.applies("balances", wishes.size());
        commit(SetWishes{wishes}, out);
        for (const auto& wish : wishes) {
            out.infers(subjects::plan(wish.shard), "");
        }
        MapService(m_node).startPlannedMoves(out);
    }
}

} // namespace lightcone::protocols::partitioning
