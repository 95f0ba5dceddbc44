#pragma once

#include "engine/protocols/partitioning/keyspace.h"
#include "engine/protocols/partitioning/parameters.h"

#include <boost/container/flat_map.hpp>
#include <boost/container/flat_set.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::protocols::partitioning {

enum class Membership : std::uint8_t {
    Active,
    Draining, ///< moves its shards to other nodes
    Lost, ///< will never come back; its disk is lost too
};
BOOST_DESCRIBE_ENUM(Membership, Active, Draining, Lost)

/// A storage node as the map service knows it.
struct Store
{
    std::uint32_t weight = 1;
    Membership membership = Membership::Active;
    friend bool operator==(const Store&, const Store&) = default;
};
BOOST_DESCRIBE_STRUCT(Store, (), (weight, membership))

using Stores = boost::container::flat_map<NodeId, Store>;

/// Maps keys to points, and shards to nodes, according to the strategy. Its results depend only on
/// the parameters and the arguments.
class Placement
{
public:
    /// The parameters must be valid.
    explicit Placement(const Parameters&);

    /// Returns the key's position in the key space, or nullopt if its column belongs to no group.
    [[nodiscard]] std::optional<Point> pointOf(std::string_view key) const;

    /// Returns the points of a row's columns, or of all its columns if `columns` is empty. Columns
    /// without a group are ignored.
    [[nodiscard]] Spans pointsOfRow(const std::string& row,
                                    const std::set<std::string>& columns) const;

    /// Returns the spans that contain the rows in [from, to). An empty `to` means unbounded.
    [[nodiscard]] Spans spansOfRows(const std::string& from, const std::string& to,
                                    const std::set<std::string>& columns) const;

    /// Returns the initial storage nodes, without the spares.
    [[nodiscard]] Stores initialStores() const;

    /// Returns the initial map, which has epoch 1.
    [[nodiscard]] Places initialShardMap() const;

    /// Returns the node among `stores` that a hash strategy assigns to the shard. The result is
    /// empty for other strategies, and if no node is active.
    [[nodiscard]] NodeId ownerOf(const Place& place, const Stores& stores) const;

    [[nodiscard]] const Weights& weights() const { return m_weights; }
    [[nodiscard]] const std::vector<std::vector<std::string>>& groups() const { return m_groups; }

private:
    struct Token
    {
        Point at;
        NodeId node;
    };

    [[nodiscard]] std::vector<std::size_t> groupsWith(const std::set<std::string>& columns) const;
    [[nodiscard]] NodeId ringOwner(const Place&, const Stores&) const;
    [[nodiscard]] static NodeId rendezvousOwner(const Place&, const Stores&);
    [[nodiscard]] static NodeId moduloOwner(const Place&, const Stores&);

    Parameters m_parameters;
    Weights m_weights;
    std::vector<std::vector<std::string>> m_groups;
    std::map<std::string, std::size_t, std::less<>> m_groupOf; ///< the group index of each column
    std::vector<Token> m_tokens; ///< the ring tokens of all possible nodes, clockwise
};

/// Returns a node's score for a slot; the node with the highest score owns the slot. Weights follow
/// Schindelhauer and Schomaker 2005.
double rendezvousScore(NodeId node, ShardId slot, std::uint32_t weight);

constexpr auto tones(describe::Tag<Membership>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{EnumeratorTone{"Active", Tone::Good}, EnumeratorTone{"Draining", Tone::Busy},
                      EnumeratorTone{"Lost", Tone::Bad}};
}

/// Returns true if the node accepts shards: it is in `stores`, and neither draining nor lost.
bool isActive(const Stores& stores, NodeId node);

} // namespace lightcone::protocols::partitioning
