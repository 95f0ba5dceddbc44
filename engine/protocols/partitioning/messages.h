#pragma once

#include "engine/core/flat_set.h"
#include "engine/kv/operation.h"
#include "engine/protocols/partitioning/placement.h"
#include "engine/protocols/partitioning/shard.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

/// The messages between routers, the map service and storage nodes, and the requests of clients.
namespace lightcone::protocols::partitioning {

using NodeSet = FlatSet<NodeId>;

/// A router asks for the map.
struct AskMap
{
    Epoch version = 0; ///< the version that the sender already has
};
BOOST_DESCRIBE_STRUCT(AskMap, (), (version))

struct NewMap
{
    Epoch version = 0;
    Places places{};
};
BOOST_DESCRIBE_STRUCT(NewMap, (), (version, places))

/// A client's operation, which a router sends to the key's owner according to its copy of the map.
/// During a handover, the old owner forwards it to the new owner.
struct Do
{
    RequestId request{};
    NodeId router{}; ///< the router that gets the response
    ShardId shard = 0;
    Epoch epoch = 0; ///< the epoch of the shard, as the sender knows it
    kv::Operation operation{};
};
BOOST_DESCRIBE_STRUCT(Do, (), (request, router, shard, epoch, operation))

struct Done
{
    RequestId request{};
    ShardId shard = 0;
    Epoch epoch = 0; ///< the epoch of the shard that served the operation
    kv::Result result{};
};
BOOST_DESCRIBE_STRUCT(Done, (), (request, shard, epoch, result))

/// Requests the cells in the given spans, for a scan or projection. Each span names the shard and
/// epoch that the router knows.
struct Gather
{
    RequestId request{};
    Places spans{};
    std::string from{}; ///< the first row
    std::optional<std::string> to{}; ///< the end row, exclusive; nullopt: only the row `from`
    std::set<std::string> columns{}; ///< empty: all columns
};
BOOST_DESCRIBE_STRUCT(Gather, (), (request, spans, from, to, columns))

struct Gathered
{
    RequestId request{};
    Spans covered{}; ///< the spans that were read; empty if the cells exceed maxScanBytes
    Cells cells{};
};
BOOST_DESCRIBE_STRUCT(Gathered, (), (request, covered, cells))

/// Limits a scan's result, which must fit into one message between real nodes.
constexpr std::size_t maxScanBytes = std::size_t{30} << 20;

/// Returns the size of a cell in a scan: its key, its value, and 4 bytes for their encoded lengths.
inline std::size_t scanBytesOf(const std::string& key, const std::string& value)
{
    return key.size() + value.size() + 4;
}

/// Rejects a request that this node may not serve, usually because the router has another version
/// of the map. Contains the map entries that this node knows for the requested keys.
struct Moved
{
    RequestId request{};
    Places places{};
};
BOOST_DESCRIBE_STRUCT(Moved, (), (request, places))

/// The map service tells the owner to move the shard to another node.
struct Migrate
{
    Epoch number = 0;
    ShardId shard = 0;
    NodeId to{};
};
BOOST_DESCRIBE_STRUCT(Migrate, (), (number, shard, to))

/// One piece of a moving shard. The last piece hands the shard over.
///
/// With attempt 0 the message is a probe: it has no content, and `piece` numbers the probes from 1.
/// The target only acknowledges a probe.
struct Copy
{
    Epoch number = 0;
    ShardId shard = 0;
    Point begin{};
    Point end{};
    std::uint64_t attempt = 0;
    std::uint64_t piece = 0;
    Cells cells{};
    bool last = false;
    Sessions sessions{}; ///< only in the last piece
};
BOOST_DESCRIBE_STRUCT(Copy, (), (number, shard, begin, end, attempt, piece, cells, last, sessions))

struct Copied
{
    Epoch number = 0;
    ShardId shard = 0;
    std::uint64_t attempt = 0;
    std::uint64_t piece = 0;
};
BOOST_DESCRIBE_STRUCT(Copied, (), (number, shard, attempt, piece))

/// The new owner tells the old owner and the map service that it now serves the shard.
struct Adopted
{
    Epoch number = 0;
    ShardId shard = 0;
    std::uint64_t keys = 0;
};
BOOST_DESCRIBE_STRUCT(Adopted, (), (number, shard, keys))

/// The old owner tells the map service that it has received Adopted.
struct Handed
{
    Epoch number = 0;
    ShardId shard = 0;
    std::uint64_t keys = 0;
};
BOOST_DESCRIBE_STRUCT(Handed, (), (number, shard, keys))

/// The map service tells the old owner that the map is updated.
struct Release
{
    Epoch number = 0;
    ShardId shard = 0;
};
BOOST_DESCRIBE_STRUCT(Release, (), (number, shard))

/// The old owner confirms Release. In the other direction, from the map service, the message asks
/// the owner to cancel the move. Nodes that cannot cancel moves ignore it.
struct Released
{
    Epoch number = 0;
    ShardId shard = 0;
};
BOOST_DESCRIBE_STRUCT(Released, (), (number, shard))

/// The map service gives the receiver a shard of a lost node. The receiver starts with the data
/// that it has of the shard, if any.
struct Grant
{
    Epoch number = 0;
    ShardId shard = 0;
    Point begin{};
    Point end{};
};
BOOST_DESCRIBE_STRUCT(Grant, (), (number, shard, begin, end))

struct SplitShard
{
    Epoch number = 0;
    ShardId shard = 0;
    ShardId into = 0; ///< the id of the right half
    Point at{}; ///< the split point; empty: the owner chooses
};
BOOST_DESCRIBE_STRUCT(SplitShard, (), (number, shard, into, at))

struct MergeShards
{
    Epoch number = 0;
    ShardId left = 0;
    ShardId right = 0;
};
BOOST_DESCRIBE_STRUCT(MergeShards, (), (number, left, right))

/// The result of a split, with its split point, or of a merge. With `done` false, it also reports a
/// cancelled move.
struct Reshaped
{
    Epoch number = 0;
    bool done = false;
    Point at{};
};
BOOST_DESCRIBE_STRUCT(Reshaped, (), (number, done, at))

/// The size of one shard, and its requests since the last report.
struct ShardLoad
{
    ShardId shard = 0;
    std::uint64_t keys = 0;
    std::uint64_t requests = 0;
    friend bool operator==(const ShardLoad&, const ShardLoad&) = default;
};
BOOST_DESCRIBE_STRUCT(ShardLoad, (), (shard, keys, requests))

/// A storage node's heartbeat to the map service, with the load of its shards.
struct Report
{
    std::uint64_t round = 0;
    Duration over{}; ///< the time since the previous report
    std::vector<ShardLoad> loads{};
};
BOOST_DESCRIBE_STRUCT(Report, (), (round, over, loads))

/// Acknowledges a Report. The storage node may serve for one lease, counted from when it sent the
/// report.
struct Heard
{
    std::uint64_t round = 0;
    Epoch version = 0;
};
BOOST_DESCRIBE_STRUCT(Heard, (), (round, version))

using Message = std::variant<AskMap, NewMap, Do, Done, Gather, Gathered, Moved, Migrate, Copy,
                             Copied, Adopted, Handed, Release, Released, Grant, SplitShard,
                             MergeShards, Reshaped, Report, Heard>;

/// Reads the rows in [from, to). If `columns` is empty, all columns are read.
struct Scan
{
    std::string from{};
    std::string to{};
    std::set<std::string> columns{};
};
BOOST_DESCRIBE_STRUCT(Scan, (), (from, to, columns))

/// Reads the given columns of one row. If `columns` is empty, all columns are read.
struct Project
{
    std::string row{};
    std::set<std::string> columns{};
};
BOOST_DESCRIBE_STRUCT(Project, (), (row, columns))

/// Adds a storage node that is already running.
struct Add
{
    NodeId node{};
};
BOOST_DESCRIBE_STRUCT(Add, (), (node))

/// Moves all shards from a storage node to the other nodes.
struct Drain
{
    NodeId node{};
};
BOOST_DESCRIBE_STRUCT(Drain, (), (node))

/// Declares that a storage node has failed and will not come back. Data that only this node had is
/// lost.
struct Lose
{
    NodeId node{};
};
BOOST_DESCRIBE_STRUCT(Lose, (), (node))

struct Move
{
    ShardId shard = 0;
    NodeId to{};
};
BOOST_DESCRIBE_STRUCT(Move, (), (shard, to))

/// Splits a shard at a row, or in the middle.
struct Split
{
    ShardId shard = 0;
    std::optional<std::string> at{};
};
BOOST_DESCRIBE_STRUCT(Split, (), (shard, at))

/// Merges a shard with its right neighbour.
struct Merge
{
    ShardId shard = 0;
};
BOOST_DESCRIBE_STRUCT(Merge, (), (shard))

/// Distributes the shards evenly or, with a hash strategy, moves them to the nodes that the hash
/// assigns.
struct Rebalance
{
};
BOOST_DESCRIBE_STRUCT(Rebalance, (), ())

using Request = std::variant<kv::Put, kv::Get, kv::Delete, kv::Cas, Scan, Project, Add, Drain, Lose,
                             Move, Split, Merge, Rebalance>;

/// The result of a scan or projection, and the storage nodes that contributed to it.
struct Found
{
    Cells cells{};
    NodeSet nodes{};
};
BOOST_DESCRIBE_STRUCT(Found, (), (cells, nodes))

/// Confirms that an operator's request is recorded. `moves` is the number of shards that will move,
/// `share` their share of the key space, and `least` the min share that any strategy would have to
/// move (0 unless the request changes the set of nodes).
struct Planned
{
    Epoch version = 0;
    std::uint64_t moves = 0;
    double share = 0;
    double least = 0;
};
BOOST_DESCRIBE_STRUCT(Planned, (), (version, moves, share, least))

using Reply = std::variant<kv::Result, Found, Planned>;

using describe::Facet;
using describe::FieldFacet;
using describe::Tag;
using describe::Tone;

constexpr Tone tone(Tag<AskMap>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<NewMap>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Do>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Done>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Gather>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Gathered>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Moved>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Migrate>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Copy>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Copied>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<Adopted>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Handed>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Release>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Grant>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<SplitShard>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<MergeShards>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Reshaped>)
{
    return Tone::Good;
}

constexpr auto facets(Tag<AskMap>)
{
    return std::array{FieldFacet{"version", Facet::Epoch}};
}
constexpr auto facets(Tag<NewMap>)
{
    return std::array{FieldFacet{"version", Facet::Epoch}, FieldFacet{"places", Facet::KeySpace}};
}
constexpr auto facets(Tag<Do>)
{
    return std::array{FieldFacet{"request", Facet::Detail}, FieldFacet{"router", Facet::Detail},
                      FieldFacet{"shard", Facet::Detail}, FieldFacet{"epoch", Facet::Epoch}};
}
constexpr auto facets(Tag<Done>)
{
    return std::array{FieldFacet{"request", Facet::Detail}, FieldFacet{"shard", Facet::Detail},
                      FieldFacet{"epoch", Facet::Epoch}};
}
constexpr auto facets(Tag<Gather>)
{
    return std::array{FieldFacet{"request", Facet::Detail}, FieldFacet{"spans", Facet::Detail}};
}
constexpr auto facets(Tag<Gathered>)
{
    return std::array{FieldFacet{"request", Facet::Detail}, FieldFacet{"covered", Facet::Detail}};
}
constexpr auto facets(Tag<Moved>)
{
    return std::array{FieldFacet{"request", Facet::Detail}};
}
constexpr auto facets(Tag<Copy>)
{
    return std::array{FieldFacet{"number", Facet::Epoch},    FieldFacet{"begin", Facet::Detail},
                      FieldFacet{"end", Facet::Detail},      FieldFacet{"attempt", Facet::Detail},
                      FieldFacet{"sessions", Facet::Detail}, FieldFacet{"last", Facet::Badge}};
}
constexpr auto facets(Tag<Copied>)
{
    return std::array{FieldFacet{"number", Facet::Epoch}, FieldFacet{"attempt", Facet::Detail}};
}
constexpr auto facets(Tag<Heard>)
{
    return std::array{FieldFacet{"round", Facet::Detail}, FieldFacet{"version", Facet::Epoch}};
}
constexpr auto facets(Tag<Report>)
{
    return std::array{FieldFacet{"round", Facet::Detail}, FieldFacet{"over", Facet::Detail}};
}

constexpr auto numberedFacets()
{
    return std::array{FieldFacet{"number", Facet::Epoch}};
}
constexpr auto facets(Tag<Migrate>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<Adopted>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<Handed>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<Release>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<Released>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<Grant>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<SplitShard>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<MergeShards>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<Reshaped>)
{
    return numberedFacets();
}
constexpr auto facets(Tag<Project>)
{
    return std::array{FieldFacet{"row", Facet::Key}};
}
constexpr auto facets(Tag<Planned>)
{
    return std::array{FieldFacet{"version", Facet::Epoch}};
}

} // namespace lightcone::protocols::partitioning
