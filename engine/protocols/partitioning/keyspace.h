#pragma once

#include "engine/core/ids.h"
#include "engine/describe/facet.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::protocols::partitioning {

using ShardId = std::uint64_t; ///< from 1
using Epoch = std::uint64_t; ///< the number of a change of the map, from 1; higher is newer

/// The position of a key in the key space, as a string whose sort order is the order of the space.
/// For ranges it is the row, for hashes eight hexadecimal digits, for columns "group/row".
using Point = std::string;

/// Returns a < b. The first byte is compared inline, because most points differ there.
inline bool precedes(std::string_view a, std::string_view b)
{
    if (a.empty() || b.empty() || a.front() == b.front()) {
        return a < b;
    }
    return static_cast<unsigned char>(a.front()) < static_cast<unsigned char>(b.front());
}

/// A Span that does not own its points.
struct SpanView
{
    std::string_view begin{};
    std::string_view end{};

    [[nodiscard]] bool contains(std::string_view point) const
    {
        return !precedes(point, begin) && (end.empty() || precedes(point, end));
    }
    [[nodiscard]] bool overlaps(SpanView other) const
    {
        return (end.empty() || precedes(other.begin, end))
            && (other.end.empty() || precedes(begin, other.end));
    }
    [[nodiscard]] SpanView intersection(SpanView other) const;
};

/// The half-open interval of points [begin, end). An empty `end` means unbounded.
struct Span
{
    Point begin{};
    Point end{};

    [[nodiscard]] SpanView view() const { return {begin, end}; }
    [[nodiscard]] bool contains(std::string_view point) const { return view().contains(point); }
    [[nodiscard]] bool overlaps(const Span& other) const { return view().overlaps(other.view()); }
    [[nodiscard]] Span intersection(const Span& other) const;
    friend bool operator==(const Span&, const Span&) = default;
};
BOOST_DESCRIBE_STRUCT(Span, (), (begin, end))

using Spans = std::vector<Span>;

/// Returns `spans` without the points in `taken`.
Spans without(Spans spans, SpanView taken);

/// An entry of the shard map: a shard's span, its owner, and the epoch of its last change.
struct Place
{
    Point begin{};
    Point end{};
    ShardId shard = 0;
    Epoch epoch = 0;
    NodeId owner{};
    NodeId movesTo{}; ///< the target of a move in progress; otherwise empty
    double share = 0; ///< of the hash ring, from 0 to 1; 0 if keys are not hashed

    [[nodiscard]] Span span() const { return {begin, end}; }
    [[nodiscard]] SpanView view() const { return {begin, end}; }
    friend bool operator==(const Place&, const Place&) = default;
};
BOOST_DESCRIBE_STRUCT(Place, (), (begin, end, shard, epoch, owner, movesTo, share))

/// A shard map: entries sorted by `begin`, without overlaps.
using Places = std::vector<Place>;

/// Returns the entry that contains the point, or nullptr if there is none.
const Place* find(const Places& places, std::string_view point);

/// Updates the map with `fresh`, wherever `fresh` is newer than the map's entries. Returns true if
/// it was newer anywhere.
bool mergeIntoMap(Places& places, const Place& fresh);

/// Returns the part of a key before its first dot. The rest is the column.
std::string_view rowOf(std::string_view key);
std::string_view columnOf(std::string_view key);

/// Returns the key at which a scan up to `row` can stop: all keys of earlier rows are less than the
/// result. The row itself is not such a bound. For example, row "a" sorts before row "a-", but its
/// key "a.x" sorts after "a-".
std::string keyBoundOf(std::string_view row);

/// Helpers for hashed keys: a text's hash, a hash as a point, and the share of the ring that a span
/// covers.
std::uint32_t hashOf(std::string_view text);
Point hashPoint(std::uint32_t hash);
double shareOf(const Span& span);

/// Formats a span as "[g, n)" or "[, g)".
std::string textOf(const Span& span);

constexpr auto facets(describe::Tag<Place>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"owner", Facet::Peer}, FieldFacet{"movesTo", Facet::WaitingFor},
                      FieldFacet{"share", Facet::Level}};
}

} // namespace lightcone::protocols::partitioning
