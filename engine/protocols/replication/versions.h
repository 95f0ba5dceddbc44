#pragma once

#include "engine/core/time.h"
#include "engine/kv/shared_map.h"
#include "engine/protocols/replication/entry.h"
#include "engine/protocols/replication/parameters.h"

#include <string>

/// Versions of a value in a quorum store, and how two sets of them are merged.
namespace lightcone::protocols::replication {

/// Identifies one write of a key: its writer, and its number there, from 1. A writer is a
/// coordinator on one disk: on the first disk it has the node's own name.
struct Dot
{
    NodeId node{};
    std::uint64_t number = 0;
    friend constexpr auto operator<=>(const Dot&, const Dot&) = default;
};
BOOST_DESCRIBE_STRUCT(Dot, (), (node, number))

/// The node's name as a writer on a later disk: n103, n203 and so on for n3. Two disks get the same
/// name only if their numbers differ by a multiple of about 43 million.
NodeId writerOf(NodeId node, std::uint64_t disk);

NodeId coordinatorOf(const Dot& dot);

/// A set of writes of one key: for each node all writes up to a number, and some after a gap. A
/// plain vector clock cannot express "the second and not the first", so two clients that write
/// through one coordinator would hide each other's writes (Preguica et al. 2012).
struct Clock
{
    PerNode<std::uint64_t> upTo{};
    FlatSet<Dot> beyond{};

    [[nodiscard]] bool empty() const { return upTo.empty() && beyond.empty(); }
    [[nodiscard]] bool contains(const Dot& dot) const;
    [[nodiscard]] std::uint64_t newestOf(NodeId node) const; ///< 0: it has none of that node
    void add(const Dot& dot);
    void add(const Clock& clock);
    friend bool operator==(const Clock&, const Clock&) = default;
};
BOOST_DESCRIBE_STRUCT(Clock, (), (upTo, beyond))

/// A value that was written, or the deletion of a key.
struct Version
{
    Dot dot{};
    Clock context{}; ///< the versions that its writer had seen, which it replaces
    Instant at{}; ///< the coordinator's timestamp
    RequestId request{};
    std::optional<std::string> value{}; ///< none: deleted
    friend bool operator==(const Version&, const Version&) = default;
};
BOOST_DESCRIBE_STRUCT(Version, (), (dot, context, at, request, value))

/// Concurrent versions of one key: none replaces another. Sorted by dot.
using Siblings = std::vector<Version>;
using Versions = kv::SharedMap<std::string, Siblings>;

/// A coordinator's newest number, by key.
using IssuedNumbers = kv::SharedMap<std::string, std::uint64_t>;

/// Adds new versions and removes replaced ones. Returns whether anything changed.
bool mergeInto(Siblings& siblings, const Siblings& more, Versioning versioning);

/// Whether every version in `needed` is present or replaced.
bool covers(const Siblings& siblings, const Siblings& needed, Versioning versioning);

/// All writes that these versions include and replace.
Clock contextOf(const Siblings& siblings);

/// The distinct values, without deletions, in order.
std::vector<std::string> valuesOf(const Siblings& siblings);

/// The lengths of the key and its values.
std::size_t bytesOfKey(const std::string& key, const Siblings& versions);

constexpr auto facets(describe::Tag<Version>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"dot", Facet::Detail}, FieldFacet{"context", Facet::Detail},
                      FieldFacet{"at", Facet::Detail}, FieldFacet{"request", Facet::Detail},
                      FieldFacet{"value", Facet::Content}};
}

} // namespace lightcone::protocols::replication
