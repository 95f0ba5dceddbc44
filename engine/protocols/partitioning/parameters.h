#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::protocols::partitioning {

/// How keys are assigned to nodes.
enum class Strategy : std::uint8_t {
    Range, ///< sorted intervals of keys, split and merged as they grow and shrink
    Modulo, ///< the hash modulo the number of nodes
    Consistent, ///< the next token clockwise on a hash ring (Karger et al. 1997)
    Rendezvous, ///< the node whose hash with the slot is the highest (Thaler, Ravishankar 1998)
    Column, ///< groups of columns on separate nodes; a row is assembled by its key
};
BOOST_DESCRIBE_ENUM(Strategy, Range, Modulo, Consistent, Rendezvous, Column)

/// Injected bugs. Each is a mistake that occurs in real partitioned systems.
enum class Mistake : std::uint8_t {
    None,
    NoVersionCheck,
    OldOwnerServes,
    ModuloSoldAsCheap,
};
BOOST_DESCRIBE_ENUM(Mistake, None, NoVersionCheck, OldOwnerServes, ModuloSoldAsCheap)

struct Parameters
{
    Strategy strategy = Strategy::Consistent;
    std::uint32_t nodes = 3;
    std::uint32_t spares = 1;
    std::uint32_t routers = 2;
    std::uint32_t slots = 24;
    std::uint32_t tokens = 4;
    std::string weights{};
    std::string bounds{};
    std::string groups = "name price | text | stock";
    std::uint32_t chunk = 8;
    std::uint32_t concurrentMoves = 2;
    std::uint32_t splitKeys = 0;
    std::uint32_t splitLoad = 0;
    std::uint32_t mergeKeys = 0;
    bool balance = false;
    Duration retry = std::chrono::milliseconds(60);
    Duration report = std::chrono::milliseconds(100);
    Duration retention = std::chrono::milliseconds(500);
    Duration lease = std::chrono::milliseconds(0);
    double leaseDriftBound = 1.1;
    Mistake mistake = Mistake::None;
    std::uint32_t silentAfter = 10;
    std::uint32_t loadMemory = 50;
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (strategy, nodes, spares, routers, slots, tokens, weights, bounds, groups,
                       chunk, concurrentMoves, splitKeys, splitLoad, mergeKeys, balance, retry,
                       report, retention, lease, leaseDriftBound, mistake, silentAfter, loadMemory))

/// Returns true if keys are placed by their hash, so that the set of nodes determines the owners.
constexpr bool isHashed(Strategy strategy)
{
    return strategy == Strategy::Modulo || strategy == Strategy::Consistent
        || strategy == Strategy::Rendezvous;
}

/// Each storage node's relative share of the keys.
using Weights = boost::container::flat_map<NodeId, std::uint32_t>;

/// Parses `weights`, such as "s1=2 s4=3". Unlisted nodes have weight 1. An error names the invalid
/// entry.
Result<Weights> parseWeights(const Parameters&);

/// Parses `bounds`, such as "g n t": the first key of each range after the first, in ascending
/// order.
Result<std::vector<std::string>> parseBounds(const Parameters&);

/// Parses `groups`, such as "name price | text | stock": the columns that are stored together. The
/// first group also gets the keys without a column.
Result<std::vector<std::vector<std::string>>> parseGroups(const Parameters&);

/// Returns an error that describes the first parameter that is out of range.
Result<void> validate(const Parameters&);

// Node ids: routers come first, then the map service, then storage nodes including spare ones.
[[nodiscard]] NodeId routerId(std::uint32_t number);
[[nodiscard]] NodeId mapId(const Parameters&);
[[nodiscard]] NodeId storeId(const Parameters&, std::uint32_t number);

/// Returns all storage nodes, including the spares.
[[nodiscard]] std::vector<NodeId> storeIds(const Parameters&);

} // namespace lightcone::protocols::partitioning
