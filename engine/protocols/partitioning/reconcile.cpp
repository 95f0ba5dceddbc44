#include "engine/protocols/partitioning/reconcile.h"

#include "engine/node/reconciling.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

bool isLatestCopy(const Shard& shard)
{
    return shard.standing == Standing::Owned || shard.standing == Standing::Frozen;
}

void addWrite(node::Opening& opening, Write write)
{
    opening.writes.push_back(node::makePayload(std::move(write)));
}

/// Returns the restored map, updated with everything that the peers know.
Ownership mergeOwnership(const Partitioning& map, const node::Positions& peers)
{
    auto all = ownershipKnownTo(map);
    Places hearsay;
    for (const auto& [peer, position] : peers.byNode) {
        const auto theirs = node::detailOf<Ownership>(peers, peer).value_or(Ownership{});
        all.maxEpoch = std::max(all.maxEpoch, theirs.maxEpoch);
        all.maxShard = std::max(all.maxShard, theirs.maxShard);
        for (const auto& place : theirs.places) {
            if (place.owner == peer) {
                mergeIntoMap(all.places, place);
            } else {
                hearsay.push_back(place);
            }
        }
        all.moves.insert(all.moves.end(), theirs.moves.begin(), theirs.moves.end());
    }
    for (const auto& place : hearsay) {
        if (std::ranges::any_of(all.places, [&](const Place& known) {
                return known.epoch < place.epoch && known.view().overlaps(place.view());
            })) {
            mergeIntoMap(all.places, place);
        }
    }
    std::set<ShardId> used;
    for (auto& place : all.places) {
        place.movesTo = {};
        place.share = isHashed(map.parameters().strategy) ? shareOf(place.span()) : 0;
        // If restored disks have forgotten a split, two entries can have the same shard id.
        if (!used.insert(place.shard).second) {
            place.shard = ++all.maxShard;
            place.epoch = ++all.maxEpoch;
        }
    }
    return all;
}

/// Returns the disk writes that rebuild a restored map from the peers' knowledge. Of the changes in
/// progress, only the moves that storage nodes still work on are kept.
node::Opening rebuildMap(const Partitioning& map, const node::Positions& peers)
{
    const auto all = mergeOwnership(map, peers);
    node::Opening opening{.why = "the shards of the storage nodes"};
    auto stores = map.directory().stores;
    for (const auto& move : all.moves) {
        stores.try_emplace(move.to);
    }
    for (const auto& place : all.places) {
        if (stores[place.owner].membership != Membership::Lost
            && !node::detailOf<Ownership>(peers, place.owner)
            && !std::ranges::contains(opening.waitsFor, place.owner)) {
            opening.waitsFor.push_back(place.owner);
        }
    }
    for (const auto& [number, change] : map.directory().changes) {
        addWrite(opening, EndChange{number, false, {}});
    }
    addWrite(opening, FoundMap{all.places, stores});
    for (const auto& move : all.moves) {
        const auto place = std::ranges::find(all.places, move.shard, &Place::shard);
        if (place == all.places.end()) {
            continue;
        }
        const bool hasArrived = place->epoch == move.number;
        if (hasArrived || (place->epoch < move.number && place->owner == move.from)) {
            addWrite(opening, BeginChange{move});
        }
        if (hasArrived) {
            addWrite(opening, HandOver{move.number, 0});
        }
    }
    auto version = all.maxEpoch + 1;
    // Grant a shard anew if its owner in the rebuilt map does not have it. For example, the shard
    // was moved to that node, whose disk was then restored from a backup that predates the move.
    for (const auto& place : all.places) {
        const auto theirs = node::detailOf<Ownership>(peers, place.owner);
        if (theirs && peers.isWhole(place.owner)
            && std::ranges::none_of(theirs->places, [&](const Place& each) {
                   return each.shard == place.shard && each.owner == place.owner;
               })) {
            addWrite(opening,
                     BeginChange{{.number = version++,
                                  .kind = ChangeKind::Grant,
                                  .shard = place.shard,
                                  .from = place.owner,
                                  .to = place.owner}});
        }
    }
    // Begin a split and abandon it at once, to skip the change numbers and shard ids already used.
    addWrite(opening,
             BeginChange{{.number = version, .kind = ChangeKind::Split, .other = all.maxShard}});
    addWrite(opening, EndChange{version, false, {}});
    return opening;
}

/// Builds the shard for a map entry from the keys that the restored disk has in its span.
Copy gatherShard(const Partitioning& store, const Place& place)
{
    Copy piece{.number = place.epoch, .shard = place.shard, .begin = place.begin, .end = place.end};
    const auto add = [&](const kv::Entries& entries) {
        for (const auto& [key, value] : entries) {
            const auto point = store.placement().pointOf(key);
            if (point && place.view().contains(*point)) {
                piece.cells.push_back({key, value});
            }
        }
    };
    for (const auto& [id, incoming] : store.holdings().incoming) {
        add(incoming.entries);
    }
    for (const auto& [id, shard] : store.holdings().shards) {
        if (isLatestCopy(shard) && shard.view().overlaps(place.view())) {
            add(shard.entries);
            mergeSessions(piece.sessions, shard.sessions);
        }
    }
    return piece;
}

node::Opening followMap(const Partitioning& store, const node::Positions& peers)
{
    const auto service = mapId(store.parameters());
    const auto map = node::detailOf<Ownership>(peers, service);
    if (!map || !peers.isWhole(service)) {
        return {{service}, "the map"};
    }
    node::Opening opening;
    const auto& shards = store.holdings().shards;
    for (const auto& [id, shard] : shards) {
        const auto* place = find(map->places, shard.begin);
        if (isLatestCopy(shard) && place != nullptr && place->epoch > shard.epoch) {
            addWrite(opening, Retire{id, place->epoch, place->owner});
        }
    }
    for (const auto& place : map->places) {
        const auto own = shards.find(place.shard);
        const bool isBehind = own == shards.end() || own->second.epoch < place.epoch
            || (own->second.epoch == place.epoch && own->second.span() != place.span());
        if (place.owner == store.self() && isBehind) {
            addWrite(opening, Adopt{gatherShard(store, place)});
        }
    }
    return opening;
}

} // namespace

Ownership ownershipKnownTo(const Partitioning& member)
{
    const auto& directory = member.directory();
    const auto self = member.self();
    Ownership known{std::max(member.version(), directory.version), directory.newest,
                    member.role() == Role::Router ? member.shardMap() : directory.places};
    for (const auto& [id, shard] : member.holdings().shards) {
        known.maxEpoch = std::max({known.maxEpoch, shard.epoch, shard.handed, shard.asked});
        known.maxShard = std::max(known.maxShard, id);
        if (isLatestCopy(shard)) {
            known.places.push_back({shard.begin, shard.end, id, shard.epoch, self});
        } else if (shard.to != self) {
            // The shard has moved away. If `to` were this node, the shard would have been merged
            // into its neighbour instead.
            known.places.push_back({shard.begin, shard.end, id, shard.handed, shard.to});
        }
    }
    for (const auto& [id, move] : member.outgoing()) {
        known.maxEpoch = std::max(known.maxEpoch, move.number);
        known.moves.push_back({.number = move.number, .shard = id, .from = self, .to = move.to});
    }
    for (const auto& [id, incoming] : member.holdings().incoming) {
        known.maxEpoch = std::max(known.maxEpoch, incoming.number);
    }
    for (const auto& place : known.places) {
        known.maxEpoch = std::max(known.maxEpoch, place.epoch);
        known.maxShard = std::max(known.maxShard, place.shard);
    }
    return known;
}

node::Opening reconcileShards(const node::Node& stored, const node::Positions& peers)
{
    const auto& member = node::machineOf<Partitioning>(stored);
    return member.role() == Role::MapService ? rebuildMap(member, peers)
        : member.role() == Role::Storage     ? followMap(member, peers)
                                             : node::Opening();
}

} // namespace lightcone::protocols::partitioning
