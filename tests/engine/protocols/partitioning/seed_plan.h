#pragma once

#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/trace_history.h"
#include "engine/protocols/partitioning/history.h"
#include "tests/engine/protocols/partitioning/cluster.h"
#include "tests/support/seeds.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

/// Random runs with load, faults and operator requests, and the checks at their end.
namespace lightcone::protocols::partitioning {

using namespace std::chrono_literals;
using test::SeedPlan;

/// Returns a random key. Rows are letters from "a" on, so that ranges can be split. The column
/// strategy adds a column of any group.
inline std::string anyKey(Dice& dice, Strategy strategy, std::uint32_t rows)
{
    std::string key(1, static_cast<char>('a' + dice.below(rows)));
    if (strategy == Strategy::Column) {
        static const std::vector<std::string> columns{".name", ".price", ".text", ".stock", ""};
        key += columns[dice.below(columns.size())];
    }
    return key;
}

inline node::PayloadPtr anyOperation(Dice& dice, std::uint32_t number, Strategy strategy,
                                     std::uint32_t rows)
{
    const auto key = anyKey(dice, strategy, rows);
    const auto value = std::to_string(number);
    switch (dice.below(10)) {
    case 0:
    case 1:
    case 2:
    case 3:
        return node::makePayload<Request>(kv::Put{key, value});
    case 4:
        return node::makePayload<Request>(kv::Delete{key});
    case 5:
        return node::makePayload<Request>(kv::Cas{key, std::nullopt, value});
    case 6:
        return dice.chance(0.5) ? node::makePayload<Request>(Scan{"c", "t", {}})
                                : node::makePayload<Request>(Project{key.substr(0, 1), {}});
    default:
        return node::makePayload<Request>(kv::Get{key});
    }
}

inline const Parameters& parametersOf(const node::SetupPtr& setup)
{
    return *static_cast<const Parameters*>(setup->typed.get());
}

inline const Partitioning* mapServiceOf(const sim::Simulation& world)
{
    const auto id = mapId(parametersOf(world.setup()));
    for (const auto& sight : world.sights()) {
        if (sight.id == id && sight.node != nullptr) {
            return &node::machineOf<Partitioning>(*sight.node);
        }
    }
    return nullptr;
}

/// Returns a random operator request for the map service: a node joins or leaves, or a shard is
/// moved, split or merged.
inline node::PayloadPtr anyOrder(Dice& dice, ShardId shard, NodeId store, bool loses)
{
    switch (dice.below(10)) {
    case 0:
    case 1:
        return node::makePayload<Request>(Add{store});
    case 2:
        return node::makePayload<Request>(Drain{store});
    case 3:
        return node::makePayload<Request>(Rebalance{});
    case 4:
        return node::makePayload<Request>(Split{shard, std::nullopt});
    case 5:
        return node::makePayload<Request>(Split{shard, anyKey(dice, Strategy::Range, 24)});
    case 6:
        return node::makePayload<Request>(Merge{shard});
    default:
        return loses && dice.chance(0.3) ? node::makePayload<Request>(Lose{store})
                                         : node::makePayload<Request>(Move{shard, store});
    }
}

/// Returns a random operator action: starting a spare node, or any possible request.
inline std::optional<sim::Action> anyWish(const sim::Simulation& world, Dice& dice, bool loses)
{
    const auto stores = storeIds(parametersOf(world.setup()));
    const auto store = stores[dice.below(stores.size())];
    if (!world.whyNot(sim::StartNode{store})) {
        return sim::StartNode{store};
    }
    const auto* map = mapServiceOf(world);
    if (map == nullptr) {
        return std::nullopt;
    }
    const auto& places = map->directory().places;
    const auto shard = places.empty() ? ShardId(1) : places[dice.below(places.size())].shard;
    sim::Request ask;
    ask.client = clientId(4);
    ask.body = anyOrder(dice, shard, store, loses);
    return ask;
}

/// Checks that every change ends once the clients have stopped, and that the map then agrees with
/// the owners about every shard.
std::optional<std::string> movesEnd(sim::Simulation world);

/// The clients' observations as a history. A scan counts as a read of each of its keys.
analysis::history::History historyOf(const test::History& seen);

/// Returns a message if no order of the operations explains the clients' observations.
std::optional<std::string> linearizable(const test::History& seen);

inline SeedPlan planOf(const Parameters& parameters, bool loses = false)
{
    SeedPlan plan;
    plan.protocol = &partitioningProtocol();
    plan.setup = setupOf(parameters);
    plan.settings.clients = 4;
    plan.settings.clientPatience = 1500ms;
    plan.extraAct = [loses](const sim::Simulation& world, Dice& dice) {
        return anyWish(world, dice, loses);
    };
    plan.extraGap = 250ms;
    plan.checker = [loses](const sim::Simulation& world, const test::History& history) {
        const auto open = movesEnd(world);
        return open || loses ? open : linearizable(history);
    };
    plan.vary = [](SeedPlan& each, Dice& dice) {
        auto changed = parametersOf(each.setup);
        changed.chunk = 1 + static_cast<std::uint32_t>(dice.below(4));
        changed.concurrentMoves = 1 + static_cast<std::uint32_t>(dice.below(4));
        changed.retention = dice.between(Duration(0), Duration(400ms));
        changed.slots = 4 + static_cast<std::uint32_t>(dice.below(12));
        changed.tokens = 1 + static_cast<std::uint32_t>(dice.below(4));
        changed.retry = dice.between(Duration(20ms), Duration(100ms));
        if (changed.lease == Duration(0) && dice.chance(0.2)) {
            changed.lease = 300ms;
        }
        each.setup = setupOf(changed);
        // Few rows, so that operations collide, or enough for many shards.
        const auto rows = dice.chance(0.3) ? 4 : 24;
        each.request = [strategy = changed.strategy, rows](Dice& any, std::uint32_t number) {
            return anyOperation(any, number, strategy, rows);
        };
    };
    return plan;
}

} // namespace lightcone::protocols::partitioning
