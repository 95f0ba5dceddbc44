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

/// What a strategy says about keys, shards and nodes: a pure function of the parameters.
class Placement
{
public:
    /// The parameters must be valid.
    explicit Placement(const Parameters&);

    /// Nothing if the key's column belongs to no group.
    [[nodiscard]] std::optional<Point> pointOf(std::string_view key) const;

    /// The points of a row's columns; all columns if none are given. Columns without a group are
    /// ignored.
    [[nodiscard]] Spans pointsOfRow(const std::string& row,
                                    const std::set<std::string>& columns) const;

    /// The points of the rows from `from` up to `to` (excluded); an empty `to` is the end.
    [[nodiscard]] Spans spansOfRows(const std::string& from, const std::string& to,
                                    const std::set<std::string>& columns) const;

    /// The initial stores, without spare ones.
    [[nodiscard]] Stores initialStores() const;

    /// The initial map, epoch 1.
    [[nodiscard]] Places initialShardMap() const;

    /// The owner of the place for these stores. Only for hashes; none if there is no active store.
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
    std::map<std::string, std::size_t, std::less<>> m_groupOf; ///< by column
    std::vector<Token> m_tokens; ///< of all possible nodes, clockwise
};

/// The score of a node for a slot: the highest one owns it. Weights follow Schindelhauer and
/// Schomaker 2005.
double rendezvousScore(NodeId node, ShardId slot, std::uint32_t weight);

constexpr auto tones(describe::Tag<Membership>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{EnumeratorTone{"Active", Tone::Good}, EnumeratorTone{"Draining", Tone::Busy},
                      EnumeratorTone{"Lost", Tone::Bad}};
}

/// Whether the node takes shards.
bool isActive(const Stores& stores, NodeId node);

} // namespace lightcone::protocols::partitioning
