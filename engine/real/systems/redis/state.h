#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/facet.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// The settings of a cluster, and the state that a member reports. Names are the same as in
/// Lightcone's own replication wherever it has the same concept.
namespace lightcone::real::systems::redis {

struct Parameters
{
    std::uint32_t replicas = 2;
    std::uint32_t sentinels = 3;
    std::uint32_t quorum = 0;
    Duration suspectAfter = std::chrono::seconds(2);
    Duration failoverTimeout = std::chrono::seconds(4);
    Duration linkTimeout = std::chrono::seconds(5);
    std::uint32_t minReplicas = 0;
    Duration maxLag = std::chrono::seconds(2);
    bool appendOnly = true;
    bool chatter = false;
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (replicas, sentinels, quorum, suspectAfter, failoverTimeout, linkTimeout,
                       minReplicas, maxLag, appendOnly, chatter))

enum class Role : std::uint8_t {
    Joining, ///< a replica that is receiving a snapshot
    Backup, ///< any other replica
    Primary,
    Monitor, ///< a Sentinel
};
BOOST_DESCRIBE_ENUM(Role, Joining, Backup, Primary, Monitor)

constexpr auto tones(describe::Tag<Role>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{EnumeratorTone{"Joining", Tone::Busy}, EnumeratorTone{"Backup", Tone::Calm},
                      EnumeratorTone{"Primary", Tone::Strong},
                      EnumeratorTone{"Monitor", Tone::Neutral}};
}

/// How a Sentinel or a replica sees its link to the primary.
enum class Link : std::uint8_t {
    Up,
    Suspect, ///< Sentinel's SDOWN: this Sentinel gets no responses from the primary
    Down, ///< Sentinel's ODOWN: a quorum gets no responses; for a replica: no connection
};
BOOST_DESCRIBE_ENUM(Link, Up, Suspect, Down)

/// The phase of a failover that a Sentinel has begun.
enum class Failover : std::uint8_t { Electing, Promoting, Redirecting };
BOOST_DESCRIBE_ENUM(Failover, Electing, Promoting, Redirecting)

/// What a Redis Cluster node reports about the whole cluster.
enum class ClusterHealth : std::uint8_t {
    Unknown, ///< the node refuses to report it
    Ok,
    Down, ///< the node responds with CLUSTERDOWN
};
BOOST_DESCRIBE_ENUM(ClusterHealth, Unknown, Ok, Down)

using Store = std::map<std::string, std::string>;

struct State
{
    Role role = Role::Joining;

    /// A Sentinel's configuration epoch. A server has no epoch of its own, so it gets the epoch in
    /// which the Sentinels named the primary of its history. In Redis Cluster, this is the epoch of
    /// the node's shard.
    std::uint64_t epoch = 0;
    NodeId primary{}; ///< the primary that a replica follows, or that a Sentinel names to clients
    std::optional<Link> link{};
    std::vector<std::string> alarms{};

    // A server's fields.
    std::vector<NodeId> members{}; ///< a primary, then its replicas that are online
    std::uint64_t offset = 0;
    std::uint64_t lagBytes = 0; ///< how far the server is behind the primary of its history
    /// The time since a lagging replica last heard from its primary, in whole seconds.
    Duration lagTime{};
    /// True if the server's stream has bytes that the newest primary will never have.
    bool strays = false;
    std::uint64_t keys = 0;
    /// Only in clusters that Lightcone started, while there are few keys.
    std::optional<Store> store{};
    /// The offset that each replica has acknowledged.
    std::map<NodeId, std::uint64_t> acknowledged{};
    std::string history{};
    std::string formerHistory{}; ///< the history from which `history` has branched off
    std::uint64_t branchedAt = 0; ///< the last offset that both histories share

    // A Sentinel's fields.
    std::string group{}; ///< the Sentinel's name for the primary and its replicas
    std::uint32_t quorum = 0;
    std::vector<NodeId> suspects{}; ///< also set for a Redis Cluster node
    std::optional<Failover> failover{};

    // The fields of a Redis Cluster node.
    std::optional<ClusterHealth> cluster{};
    std::optional<std::uint32_t> slots{}; ///< the number of hash slots that the node serves
};
BOOST_DESCRIBE_STRUCT(State, (),
                      (role, epoch, primary, link, alarms, members, offset, lagBytes, lagTime,
                       strays, keys, store, acknowledged, history, formerHistory, branchedAt, group,
                       quorum, suspects, failover, cluster, slots))

constexpr auto facets(describe::Tag<State>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{
        FieldFacet{"role", Facet::Role},           FieldFacet{"epoch", Facet::Epoch},
        FieldFacet{"primary", Facet::Peer},        FieldFacet{"alarms", Facet::Badge},
        FieldFacet{"members", Facet::Order},       FieldFacet{"offset", Facet::Applied},
        FieldFacet{"lagBytes", Facet::Level},      FieldFacet{"lagTime", Facet::Level},
        FieldFacet{"keys", Facet::Level},          FieldFacet{"store", Facet::Store},
        FieldFacet{"acknowledged", Facet::Detail}, FieldFacet{"formerHistory", Facet::Detail},
        FieldFacet{"branchedAt", Facet::Detail},   FieldFacet{"group", Facet::Detail}};
}

} // namespace lightcone::real::systems::redis
