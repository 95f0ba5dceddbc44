#pragma once

#include "engine/node/deadline.h"
#include "engine/protocols/partitioning/durable.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

/// Volatile state, which a crash deletes.
namespace lightcone::protocols::partitioning {

template <class T>
using PerNode = boost::container::flat_map<NodeId, T>;

enum class Role : std::uint8_t {
    Router,
    MapService,
    Storage,
};
BOOST_DESCRIBE_ENUM(Role, Router, MapService, Storage)

/// Selects the keys of a scan or a projection.
struct Query
{
    std::string from{};
    std::optional<std::string> to{}; ///< nullopt: only the row `from`
    std::set<std::string> columns{};
};
BOOST_DESCRIBE_STRUCT(Query, (), (from, to, columns))

/// A client's operation that a router is executing.
struct Ask
{
    std::uint64_t number = 0; ///< identifies the request's retry timer
    Instant begun{};
    std::uint32_t tries = 0;
    bool waits = false; ///< true if the request waits for a newer map
    std::optional<kv::Operation> operation{};
    std::optional<Query> query{};
    Spans missing{}; ///< for a query: the spans without a response
    std::map<std::string, std::string> found{};
    NodeSet nodes{}; ///< the nodes that have responded
};
BOOST_DESCRIBE_STRUCT(Ask, (),
                      (number, begun, tries, waits, operation, query, missing, found, nodes))

/// The clients' deadlines, keyed by Ask::number.
using Deadlines = boost::container::flat_map<std::uint64_t, node::Deadline>;

/// A router's fan-out: how many of its operations involved one storage node, and how many involved
/// several.
struct Touching
{
    std::uint64_t one = 0;
    std::uint64_t several = 0;
    std::uint64_t nodes = 0; ///< the number of nodes in the last operation
    NodeId last{}; ///< the node that responded last
    Duration took{};
};
BOOST_DESCRIBE_STRUCT(Touching, (), (one, several, nodes, last, took))

constexpr auto facets(describe::Tag<Touching>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"one", Facet::Level}, FieldFacet{"several", Facet::Level},
                      FieldFacet{"nodes", Facet::Level}, FieldFacet{"took", Facet::Level}};
}

/// A storage node's load, summed from the last reports of its shards.
struct StoreLoad
{
    std::uint64_t shards = 0;
    std::uint64_t keys = 0;
    std::uint64_t rate = 0; ///< requests per second
};
BOOST_DESCRIBE_STRUCT(StoreLoad, (), (shards, keys, rate))

struct KnownLoad
{
    std::uint64_t keys = 0;
    std::uint64_t rate = 0;
};
BOOST_DESCRIBE_STRUCT(KnownLoad, (), (keys, rate))

/// An exponentially weighted average of a shard's reported load.
struct AverageLoad
{
    double requests = 0;
    double seconds = 0;

    [[nodiscard]] double rate() const { return seconds > 0 ? requests / seconds : 0; }

    /// Returns an upper bound of the rate's variance, assuming that requests arrive independently.
    [[nodiscard]] double variance() const { return seconds > 0 ? rate() / seconds : 0; }
};
BOOST_DESCRIBE_STRUCT(AverageLoad, (), (requests, seconds))

enum class Phase : std::uint8_t {
    Copying, ///< sends all keys that existed when the move began
    CatchingUp, ///< sends the keys that were written in the meantime
    HandingOver, ///< sends the rest; writes wait now
};
BOOST_DESCRIBE_ENUM(Phase, Copying, CatchingUp, HandingOver)

/// A shard that is moving to another node.
struct Outgoing
{
    Epoch number = 0;
    NodeId to{};
    std::uint64_t attempt = 0;
    Phase phase = Phase::Copying;
    std::uint64_t piece = 0; ///< the number of the current piece
    Cells cells{}; ///< the current piece's cells
    std::deque<std::string> rest{}; ///< keys that were not sent yet, ascending
    std::set<std::string> dirty{}; ///< keys that were written after they were sent
    std::uint32_t rounds = 0; ///< rounds of catching up
};
BOOST_DESCRIBE_STRUCT(Outgoing, (), (number, to, attempt, phase, piece, cells, rest, dirty, rounds))

/// The probes of one move: see Copy.
struct Probes
{
    std::uint64_t sent = 0;
    /// The value of `sent` when the piece was last sent or acknowledged.
    std::uint64_t beforePiece = 0;
};
BOOST_DESCRIBE_STRUCT(Probes, (), (sent, beforePiece))

/// The recent requests for one shard.
struct Asked
{
    std::uint64_t requests = 0; ///< the count since the last report
    std::vector<Point> recent{}; ///< the newest points, to split the shard where the load is
};
BOOST_DESCRIBE_STRUCT(Asked, (), (requests, recent))

constexpr auto tones(Tag<Role>)
{
    using describe::EnumeratorTone;
    return std::array{EnumeratorTone{"Router", Tone::Calm},
                      EnumeratorTone{"MapService", Tone::Strong}};
}
constexpr auto tones(Tag<Phase>)
{
    using describe::EnumeratorTone;
    return std::array{EnumeratorTone{"Copying", Tone::Busy},
                      EnumeratorTone{"CatchingUp", Tone::Busy},
                      EnumeratorTone{"HandingOver", Tone::Strong}};
}
constexpr auto facets(Tag<Outgoing>)
{
    return std::array{FieldFacet{"number", Facet::Epoch}, FieldFacet{"to", Facet::Peer},
                      FieldFacet{"attempt", Facet::Detail}, FieldFacet{"rest", Facet::Detail}};
}

} // namespace lightcone::protocols::partitioning
