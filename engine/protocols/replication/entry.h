#pragma once

#include "engine/core/flat_set.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/kv/log.h"
#include "engine/kv/operation.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// Types for log entries, views and lost writes.
namespace lightcone::protocols::replication {

using Epoch = std::uint64_t; ///< a view's number, from 1
using Index = std::uint64_t; ///< a write's sequence number, from 1; 0 is before the first
using NodeSet = FlatSet<NodeId>;
template <class T>
using PerNode = boost::container::flat_map<NodeId, T>;

/// A write in the log.
using Command = std::variant<kv::Put, kv::Delete, kv::Cas>;

inline const std::string& keyOf(const Command& command)
{
    return std::visit([](const auto& any) -> const std::string& { return any.key; }, command);
}

struct Entry
{
    Epoch epoch = 0; ///< the view in which the write was accepted
    Instant at{}; ///< time of acceptance, on the accepting node's clock
    RequestId request{};
    Command command{};
    friend bool operator==(const Entry&, const Entry&) = default;
};
BOOST_DESCRIBE_STRUCT(Entry, (), (epoch, at, request, command))

using Log = kv::Log<Entry>; ///< writes in order

/// The nodes that serve together: the primary and its backups, or the chain from head to tail.
struct View
{
    Epoch epoch = 0;
    std::vector<NodeId> members{};

    [[nodiscard]] bool contains(NodeId node) const
    {
        return std::find(members.begin(), members.end(), node) != members.end();
    }
    /// Returns the primary or head, or an empty NodeId if the view is empty.
    [[nodiscard]] NodeId front() const { return members.empty() ? NodeId{} : members.front(); }
    [[nodiscard]] NodeId back() const { return members.empty() ? NodeId{} : members.back(); }
    friend bool operator==(const View&, const View&) = default;
};
BOOST_DESCRIBE_STRUCT(View, (), (epoch, members))

/// Formats the nodes for a note, such as "n1 n3".
inline std::string namesOf(const std::vector<NodeId>& nodes)
{
    std::string text;
    for (const auto node : nodes) {
        text += (text.empty() ? "n" : " n") + std::to_string(node.value);
    }
    return text;
}

/// A log position that a session has seen: the write at `index`, accepted in view `epoch`.
struct Token
{
    Epoch epoch = 0;
    Index index = 0;
    friend constexpr auto operator<=>(const Token&, const Token&) = default;
};
BOOST_DESCRIBE_STRUCT(Token, (), (epoch, index))

/// Maps each view to the index of its first write. This gives the view of any write, even after its
/// entry was discarded.
using ViewStarts = boost::container::flat_map<Epoch, Index>;

/// Returns the view of the write at `index`, or 0 if the index precedes all views.
inline Epoch viewOf(const ViewStarts& starts, Index index)
{
    Epoch found = 0;
    for (const auto& [epoch, start] : starts) {
        if (start <= index) {
            found = epoch;
        }
    }
    return found;
}

/// A range of writes that were discarded, although they may have been acknowledged to clients.
struct LostRange
{
    Index first = 0;
    Index last = 0;
    friend bool operator==(const LostRange&, const LostRange&) = default;
};
BOOST_DESCRIBE_STRUCT(LostRange, (), (first, last))
using LostRanges = boost::container::flat_map<Epoch, LostRange>; ///< keyed by the writes' view

inline void addLost(LostRanges& ranges, Epoch epoch, const LostRange& more)
{
    const auto [place, isNew] = ranges.emplace(epoch, more);
    if (!isNew) {
        place->second.first = std::min(place->second.first, more.first);
        place->second.last = std::max(place->second.last, more.last);
    }
}

/// Maps a view to the index from which its writes were certainly never acknowledged. Only the
/// primary that accepted a write can acknowledge it, because a retry gets a new entry.
using Unacknowledged = boost::container::flat_map<Epoch, Index>;

/// Returns `ranges` without the writes that were certainly never acknowledged.
inline LostRanges without(const LostRanges& ranges, const Unacknowledged& never)
{
    LostRanges rest;
    for (auto [epoch, range] : ranges) {
        if (const auto from = never.find(epoch); from != never.end()) {
            range.last = std::min(range.last, from->second - 1);
        }
        if (range.first <= range.last) {
            rest.emplace(epoch, range);
        }
    }
    return rest;
}

inline std::uint64_t countOf(const LostRanges& ranges)
{
    std::uint64_t count = 0;
    for (const auto& [epoch, range] : ranges) {
        count += range.last + 1 - range.first;
    }
    return count;
}

constexpr auto facets(describe::Tag<Entry>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"epoch", Facet::Epoch}, FieldFacet{"at", Facet::Detail},
                      FieldFacet{"request", Facet::Detail}};
}
constexpr auto facets(describe::Tag<View>)
{
    return std::array{describe::FieldFacet{"epoch", describe::Facet::Epoch}};
}
constexpr auto facets(describe::Tag<Token>)
{
    return std::array{describe::FieldFacet{"epoch", describe::Facet::Epoch}};
}

} // namespace lightcone::protocols::replication
