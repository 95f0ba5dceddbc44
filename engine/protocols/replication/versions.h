#pragma once

#include "engine/core/time.h"
#include "engine/kv/shared_map.h"
#include "engine/protocols/replication/entry.h"
#include "engine/protocols/replication/parameters.h"

#include <string>

/// Versions of a value in a quorum store, and how two sets of them are merged.
namespace lightcone::protocols::replication {

/// Identifies one write of a key by its writer and the writer's counter, which starts at 1. A
/// writer is a coordinator together with one disk. On its first disk, a node's writer name is its
/// id.
struct Dot
{
    NodeId node{};
    std::uint64_t number = 0;
    friend constexpr auto operator<=>(const Dot&, const Dot&) = default;
};
BOOST_DESCRIBE_STRUCT(Dot, (), (node, number))

/// Returns the node's writer name on a later disk: n103, n203 and so on for n3. Two disks get the
/// same name only if their numbers differ by a multiple of about 43 million.
NodeId writerOf(NodeId node, std::uint64_t disk);

NodeId coordinatorOf(const Dot& dot);

/// A set of writes of one key: for each writer, all numbers up to `upTo`, and single dots after a
/// gap. A plain vector clock cannot express "the second and not the first", so two clients that
/// write through one coordinator would hide each other's writes (Preguica et al. 2012).
struct Clock
{
    PerNode<std::uint64_t> upTo{};
    FlatSet<Dot> beyond{};

    [[nodiscard]] bool empty() const { return upTo.empty() && beyond.empty(); }
    [[nodiscard]] bool contains(const Dot& dot) const;
    /// 0 if the clock has no dot of the node.
    [[nodiscard]] std::uint64_t newestOf(NodeId node) const;
    void add(const Dot& dot);
    void add(const Clock& clock);
    friend bool operator==(const Clock&, const Clock&) = default;
};
BOOST_DESCRIBE_STRUCT(Clock, (), (upTo, beyond))

/// A value that was written, or the deletion of a key.
struct Version
{
    Dot dot{};
    Clock context{}; ///< the versions that the writer had seen, which this version replaces
    Instant at{}; ///< the coordinator's timestamp
    RequestId request{};
    std::optional<std::string> value{}; ///< nullopt: a deletion
    friend bool operator==(const Version&, const Version&) = default;
};
BOOST_DESCRIBE_STRUCT(Version, (), (dot, context, at, request, value))

/// Concurrent versions of one key: none replaces another. Sorted by dot.
using Siblings = std::vector<Version>;
using Versions = kv::SharedMap<std::string, Siblings>;

/// The last number that a coordinator has issued for each key.
using IssuedNumbers = kv::SharedMap<std::string, std::uint64_t>;

/// Adds the new versions in `more` to `siblings`, and removes the versions that they replace.
/// Returns true if `siblings` changed.
bool mergeInto(Siblings& siblings, const Siblings& more, Versioning versioning);

/// Returns true if `siblings` contains or replaces every version in `needed`.
bool covers(const Siblings& siblings, const Siblings& needed, Versioning versioning);

/// Returns the dots of these versions and of all versions that they replace.
Clock contextOf(const Siblings& siblings);

/// Returns the distinct values in sorted order, without deletions.
std::vector<std::string> valuesOf(const Siblings& siblings);

/// Returns the total length of the key and its values.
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
