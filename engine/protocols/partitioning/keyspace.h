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

/// The position of a key in the key space: a text whose order is the order of the space. For ranges
/// it is the row, for hashes eight hexadecimal digits, for columns "group/row".
using Point = std::string;

/// Compares like strings do. It checks the first byte itself, because most points differ there.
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
    /// The intersection of the two spans.
    [[nodiscard]] SpanView intersection(SpanView other) const;
};

/// An interval of points without its end; an empty end means no end.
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

/// Removes one span from others.
Spans without(Spans spans, SpanView taken);

/// A shard as maps know it: its points, its owner, and the change that made it so.
struct Place
{
    Point begin{};
    Point end{};
    ShardId shard = 0;
    Epoch epoch = 0;
    NodeId owner{};
    NodeId movesTo{}; ///< none: it does not move
    double share = 0; ///< of the ring, from 0 to 1; 0 if points have no measure

    [[nodiscard]] Span span() const { return {begin, end}; }
    [[nodiscard]] SpanView view() const { return {begin, end}; }
    friend bool operator==(const Place&, const Place&) = default;
};
BOOST_DESCRIBE_STRUCT(Place, (), (begin, end, shard, epoch, owner, movesTo, share))

/// sorted by begin, without overlaps
using Places = std::vector<Place>;

/// The place that contains the point; nullptr if there is none.
const Place* find(const Places& places, std::string_view point);

/// Applies `fresh` to the spans where it is newer than `places`. Returns whether there were any.
bool mergeIntoMap(Places& places, const Place& fresh);

/// The part of a key before its first dot; the column follows.
std::string_view rowOf(std::string_view key);
std::string_view columnOf(std::string_view key);

/// Where a scan up to `row` can stop: all keys of earlier rows are less than the result. The row
/// itself is not enough. For example, row "a" is before row "a-", but its key "a.x" is after it.
std::string keyBoundOf(std::string_view row);

/// A hash as a point, and the share of the ring between two such points.
std::uint32_t hashOf(std::string_view text);
Point hashPoint(std::uint32_t hash);
double shareOf(const Span& span);

/// "[g, n)", "[, g)" for messages.
std::string textOf(const Span& span);

constexpr auto facets(describe::Tag<Place>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"owner", Facet::Peer}, FieldFacet{"movesTo", Facet::WaitingFor},
                      FieldFacet{"share", Facet::Level}};
}

} // namespace lightcone::protocols::partitioning
