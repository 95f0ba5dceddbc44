#pragma once

#include "engine/kv/entries.h"
#include "engine/kv/store.h"
#include "engine/protocols/partitioning/keyspace.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::protocols::partitioning {

/// The state of a node's copy of a shard.
enum class Standing : std::uint8_t {
    Owned,
    Frozen, ///< being handed over: the new owner may or may not have the shard yet
    Retired, ///< the new owner has the shard; an old copy is still here
    Gone, ///< the old copy was discarded; only the new owner's name is kept
};
BOOST_DESCRIBE_ENUM(Standing, Owned, Frozen, Retired, Gone)

/// Each client's newest write and its result, so that a retried write takes effect only once. The
/// sessions move with the shard.
using Sessions = boost::container::flat_map<NodeId, kv::Session>;

/// A key and its value. A value of nullopt means that the key was deleted.
struct Cell
{
    std::string key;
    std::optional<std::string> value;
    friend bool operator==(const Cell&, const Cell&) = default;
};
BOOST_DESCRIBE_STRUCT(Cell, (), (key, value))

using Cells = std::vector<Cell>;

/// Returns the total length of the cells' keys and values.
std::size_t bytesOf(const Cells&);

/// A part of the key space and its data.
struct Shard
{
    Point begin{};
    Point end{};
    Epoch epoch = 0;
    Standing standing = Standing::Owned;
    NodeId to{}; ///< the node that the shard has moved to, or is being handed to
    Epoch handed = 0; ///< the number of the move that hands the shard over
    Epoch asked = 0; ///< the last split or merge (completed or not), or cancelled move
    kv::Entries entries{};
    Sessions sessions{};

    [[nodiscard]] Span span() const { return {begin, end}; }
    [[nodiscard]] SpanView view() const { return {begin, end}; }
    [[nodiscard]] bool hasData() const { return standing != Standing::Gone; }

    /// Returns the stored result if the request is a retry or outdated, and nullopt for a new
    /// write.
    [[nodiscard]] std::optional<kv::Result> cachedResult(RequestId id) const;

    /// Executes a new write of a client.
    void execute(RequestId id, const kv::Operation& operation);
    [[nodiscard]] kv::Result read(std::string_view key) const;
    void put(const Cells& cells);
};
BOOST_DESCRIBE_STRUCT(Shard, (),
                      (begin, end, epoch, standing, to, handed, asked, entries, sessions))

/// The received part of a shard that is moving here.
struct Incoming
{
    Point begin{};
    Point end{};
    NodeId from{};
    Epoch number = 0; ///< the move's number
    std::uint64_t attempt = 0; ///< the sender's attempt; a newer attempt restarts the copy
    std::uint64_t pieces = 0; ///< the number of pieces received
    kv::Entries entries{};

    void put(const Cells& cells);
};
BOOST_DESCRIBE_STRUCT(Incoming, (), (begin, end, from, number, attempt, pieces, entries))

/// Merges `other` into `into`, keeping the newest session of each client.
void mergeSessions(Sessions& into, const Sessions& other);

constexpr auto tones(describe::Tag<Standing>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{EnumeratorTone{"Owned", Tone::Good}, EnumeratorTone{"Frozen", Tone::Busy},
                      EnumeratorTone{"Retired", Tone::Calm}};
}

constexpr auto facets(describe::Tag<Cell>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"key", Facet::Key}, FieldFacet{"value", Facet::Content}};
}

constexpr auto facets(describe::Tag<Shard>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"epoch", Facet::Epoch}, FieldFacet{"to", Facet::Peer},
                      FieldFacet{"handed", Facet::Detail}, FieldFacet{"asked", Facet::Detail},
                      FieldFacet{"sessions", Facet::Detail}};
}

} // namespace lightcone::protocols::partitioning
