#pragma once

#include "engine/protocols/partitioning/messages.h"

#include <boost/describe/class.hpp>

#include <array>
#include <map>
#include <set>
#include <vector>

/// The state that survives a crash. A node applies the same writes to its memory and to its disk,
/// so a restart needs no special code.
namespace lightcone::protocols::partitioning {

enum class ChangeKind : std::uint8_t {
    Move,
    Grant, ///< a lost node's shard goes to another node
    Split,
    Merge,
};
BOOST_DESCRIBE_ENUM(ChangeKind, Move, Grant, Split, Merge)

enum class ChangeStep : std::uint8_t {
    Working,
    Releasing, ///< in a move: the new owner has the shard; the old owner has yet to confirm
};
BOOST_DESCRIBE_ENUM(ChangeStep, Working, Releasing)

/// A change of the shard map that is in progress.
struct Change
{
    Epoch number = 0;
    ChangeKind kind = ChangeKind::Move;
    ChangeStep step = ChangeStep::Working;
    ShardId shard = 0;
    ShardId other = 0; ///< Split: the new right half; Merge: the shard that disappears
    NodeId from{}; ///< the shard's current owner
    NodeId to{}; ///< the new owner, for Move and Grant
    Point at{}; ///< the split point; empty: the owner chooses
};
BOOST_DESCRIBE_STRUCT(Change, (), (number, kind, step, shard, other, from, to, at))

/// A planned move, which begins when fewer than concurrentMoves are in progress.
struct Wish
{
    ShardId shard = 0;
    NodeId was{}; ///< the shard's previous owner or planned destination
    NodeId to{};
};
BOOST_DESCRIBE_STRUCT(Wish, (), (shard, was, to))

/// The last change of the set of storage nodes, and how much data it moves.
struct Resize
{
    NodeId node{};
    bool joins = false;
    std::uint64_t shards = 0; ///< the number of shards that move
    double share = 0; ///< the moved shards' share of the key space
    double least = 0; ///< the min share that any strategy would have to move
    std::uint64_t keys = 0; ///< keys moved since the resize, for any reason
    /// True if keys move only to a joining node, or only from a leaving node.
    bool monotone = false;
};
BOOST_DESCRIBE_STRUCT(Resize, (), (node, joins, shards, share, least, keys, monotone))

constexpr auto facets(describe::Tag<Resize>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"share", Facet::Level}, FieldFacet{"least", Facet::Level},
                      FieldFacet{"keys", Facet::Level}};
}

/// The last response to an operator, which is stored so that a retry gets the same response.
struct Answered
{
    std::uint32_t sequence = 0;
    Planned answer{};
};
BOOST_DESCRIBE_STRUCT(Answered, (), (sequence, answer))

/// The map service's durable state: the shard map, the storage nodes, and all pending changes.
struct Directory
{
    Epoch version = 0;
    Places places{};
    Stores stores{};
    ShardId newest = 0; ///< the highest shard id in use
    std::map<Epoch, Change> changes{};
    std::map<ShardId, NodeId> wishes{};
    /// Shards to merge with their right neighbour, once both are on one node.
    std::set<ShardId> joins{};
    Resize resize{};
    std::map<NodeId, Answered> answered{}; ///< by client

    [[nodiscard]] const Place* findShard(ShardId shard) const;
    [[nodiscard]] const Change* changeOf(ShardId shard) const;
};
BOOST_DESCRIBE_STRUCT(Directory, (),
                      (version, places, stores, newest, changes, wishes, joins, resize, answered))

/// A storage node's durable state.
struct Holdings
{
    bool founded = false; ///< true after the first boot
    std::map<ShardId, Shard> shards{};
    std::map<ShardId, Incoming> incoming{};
    std::uint64_t attempts = 0; ///< counts the attempts at copying, over all shards
};
BOOST_DESCRIBE_STRUCT(Holdings, (), (founded, shards, incoming, attempts))

// The disk writes of a storage node.

/// Stores the node's initial shards, at its first boot.
struct FoundStore
{
    Places places{};
};
BOOST_DESCRIBE_STRUCT(FoundStore, (), (places))

struct Execute
{
    ShardId shard = 0;
    RequestId request{};
    kv::Operation operation{};
};
BOOST_DESCRIBE_STRUCT(Execute, (), (shard, request, operation))

struct BeginAttempt
{
    std::uint64_t attempt = 0;
};
BOOST_DESCRIBE_STRUCT(BeginAttempt, (), (attempt))

/// Stores a piece of an incoming shard. The first piece of an attempt replaces the pieces of
/// earlier attempts. A piece with attempt 0 discards all stored pieces.
struct KeepPiece
{
    NodeId from{};
    Copy piece{};
};
BOOST_DESCRIBE_STRUCT(KeepPiece, (), (from, piece))

/// Stores the last piece of a shard, and makes this node the owner.
struct Adopt
{
    Copy piece{};
};
BOOST_DESCRIBE_STRUCT(Adopt, (), (piece))

struct Freeze
{
    ShardId shard = 0;
    Epoch number = 0;
    NodeId to{};
};
BOOST_DESCRIBE_STRUCT(Freeze, (), (shard, number, to))

struct Retire
{
    ShardId shard = 0;
    Epoch number = 0;
    NodeId to{};
};
BOOST_DESCRIBE_STRUCT(Retire, (), (shard, number, to))

struct Discard
{
    ShardId shard = 0;
};
BOOST_DESCRIBE_STRUCT(Discard, (), (shard))

struct TakeOver
{
    Grant grant{};
};
BOOST_DESCRIBE_STRUCT(TakeOver, (), (grant))

/// Splits a shard. If `at` is empty, only the change's number is recorded: the shard cannot be
/// split, or its move is cancelled.
struct CutShard
{
    ShardId shard = 0;
    Epoch number = 0;
    ShardId into = 0;
    Point at{};
    std::vector<std::string> right{}; ///< the keys of the right half
};
BOOST_DESCRIBE_STRUCT(CutShard, (), (shard, number, into, at, right))

struct JoinShards
{
    ShardId left = 0;
    ShardId right = 0;
    Epoch number = 0;
    bool done = false;
    NodeId self{};
};
BOOST_DESCRIBE_STRUCT(JoinShards, (), (left, right, number, done, self))

// The disk writes of the map service.

struct FoundMap
{
    Places places{};
    Stores stores{};
};
BOOST_DESCRIBE_STRUCT(FoundMap, (), (places, stores))

struct SetStore
{
    NodeId node{};
    Store store{};
    Resize resize{};
};
BOOST_DESCRIBE_STRUCT(SetStore, (), (node, store, resize))

struct SetWishes
{
    std::vector<Wish> wishes{};
};
BOOST_DESCRIBE_STRUCT(SetWishes, (), (wishes))

struct WishJoin
{
    ShardId shard = 0;
    bool wished = true;
};
BOOST_DESCRIBE_STRUCT(WishJoin, (), (shard, wished))

struct BeginChange
{
    Change change{};
};
BOOST_DESCRIBE_STRUCT(BeginChange, (), (change))

/// Records in the map that the new owner has the shard.
struct HandOver
{
    Epoch number = 0;
    std::uint64_t keys = 0;
};
BOOST_DESCRIBE_STRUCT(HandOver, (), (number, keys))

/// Ends a change. For Split and Merge, `done` says whether the change took place; `at` is the split
/// point.
struct EndChange
{
    Epoch number = 0;
    bool done = false;
    Point at{};
};
BOOST_DESCRIBE_STRUCT(EndChange, (), (number, done, at))

struct Answer
{
    RequestId request{};
    Planned answer{};
};
BOOST_DESCRIBE_STRUCT(Answer, (), (request, answer))

using Write = std::variant<FoundStore, Execute, BeginAttempt, KeepPiece, Adopt, Freeze, Retire,
                           Discard, TakeOver, CutShard, JoinShards, FoundMap, SetStore, SetWishes,
                           WishJoin, BeginChange, HandOver, EndChange, Answer>;

/// Applies a write. The same function updates a node's memory and its disk.
void applyWrite(const Write& write, Directory& directory, Holdings& holdings);

struct Durable
{
    Directory directory{}; ///< only on the map service
    Holdings holdings{}; ///< only on a storage node

    void apply(const Write& write) { applyWrite(write, directory, holdings); }
};
BOOST_DESCRIBE_STRUCT(Durable, (), (directory, holdings))

constexpr auto tones(Tag<ChangeKind>)
{
    using describe::EnumeratorTone;
    return std::array{EnumeratorTone{"Move", Tone::Busy}, EnumeratorTone{"Grant", Tone::Bad}};
}
constexpr auto facets(Tag<Directory>)
{
    return std::array{FieldFacet{"version", Facet::Epoch}, FieldFacet{"places", Facet::KeySpace},
                      FieldFacet{"newest", Facet::Detail}, FieldFacet{"answered", Facet::Detail}};
}
constexpr auto facets(Tag<Change>)
{
    return std::array{FieldFacet{"number", Facet::Epoch}};
}
constexpr auto facets(Tag<Execute>)
{
    return std::array{FieldFacet{"request", Facet::Detail}};
}

} // namespace lightcone::protocols::partitioning
