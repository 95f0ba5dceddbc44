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

/// Mistakes that people really make with partitioning.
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
    bool cancelsMoves = true;
    std::uint32_t silentAfter = 10;
    std::uint32_t loadMemory = 50;
    std::string release{};
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (strategy, nodes, spares, routers, slots, tokens, weights, bounds, groups,
                       chunk, concurrentMoves, splitKeys, splitLoad, mergeKeys, balance, retry,
                       report, retention, lease, leaseDriftBound, mistake, cancelsMoves,
                       silentAfter, loadMemory, release))

/// Whether keys are placed by their hash, so that the set of nodes determines the owners.
constexpr bool isHashed(Strategy strategy)
{
    return strategy == Strategy::Modulo || strategy == Strategy::Consistent
        || strategy == Strategy::Rendezvous;
}

/// The relative share of keys of each storage node.
using Weights = boost::container::flat_map<NodeId, std::uint32_t>;

/// "s1=2 s4=3"; other nodes have weight 1. The error names the wrong word.
Result<Weights> parseWeights(const Parameters&);

/// The first keys of the second, third, … range in ascending order: "g n t".
Result<std::vector<std::string>> parseBounds(const Parameters&);

/// Columns that belong together: "name price | text | stock". The first group also takes keys
/// without a column.
Result<std::vector<std::vector<std::string>>> parseGroups(const Parameters&);

/// Returns one sentence about the first parameter that is out of range.
Result<void> validate(const Parameters&);

// Node ids: routers come first, then the map service, then storage nodes including spare ones.
[[nodiscard]] NodeId routerId(std::uint32_t number);
[[nodiscard]] NodeId mapId(const Parameters&);
[[nodiscard]] NodeId storeId(const Parameters&, std::uint32_t number);

/// All storage nodes, including spare ones.
[[nodiscard]] std::vector<NodeId> storeIds(const Parameters&);

} // namespace lightcone::protocols::partitioning
