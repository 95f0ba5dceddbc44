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

/// The settings of a cluster, and what a member says of itself. Where our own replication has a
/// word for the same thing, it is used here too.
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
    Joining, ///< a replica that gets a snapshot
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

/// What a Sentinel or a replica thinks of its link to the primary.
enum class Link : std::uint8_t {
    Up,
    Suspect, ///< Sentinel's SDOWN: this one misses the answers
    Down, ///< Sentinel's ODOWN: a quorum does; a replica has no connection
};
BOOST_DESCRIBE_ENUM(Link, Up, Suspect, Down)

/// How far a Sentinel has come with a failover that it began.
enum class Failover : std::uint8_t { Electing, Promoting, Redirecting };
BOOST_DESCRIBE_ENUM(Failover, Electing, Promoting, Redirecting)

/// What a node of Redis Cluster says of the whole cluster.
enum class ClusterHealth : std::uint8_t {
    Unknown, ///< it refuses to tell
    Ok,
    Down, ///< it answers CLUSTERDOWN
};
BOOST_DESCRIBE_ENUM(ClusterHealth, Unknown, Ok, Down)

using Store = std::map<std::string, std::string>;

struct State
{
    Role role = Role::Joining;

    /// A Sentinel's configuration epoch. A server knows none, so it has the epoch in which the
    /// Sentinels named the primary of its history. In Redis Cluster, that of its shard.
    std::uint64_t epoch = 0;
    NodeId primary{}; ///< whom it follows, or names to clients
    std::optional<Link> link{};
    std::vector<std::string> alarms{};

    // A server.
    std::vector<NodeId> members{}; ///< a primary, then its replicas that are online
    std::uint64_t offset = 0;
    std::uint64_t lagBytes = 0; ///< behind the primary of its history
    Duration lagTime{}; ///< since a replica that lags has heard from it, in whole seconds
    bool strays = false; ///< its stream has bytes that the newest primary will never have
    std::uint64_t keys = 0;
    std::optional<Store> store{}; ///< only in our own clusters, while there are few keys
    std::map<NodeId, std::uint64_t> acknowledged{}; ///< the offsets of its replicas
    std::string history{};
    std::string formerHistory{}; ///< from which `history` has branched off
    std::uint64_t branchedAt = 0; ///< the last offset that both share

    // A Sentinel.
    std::string group{}; ///< its name for the primary and the replicas
    std::uint32_t quorum = 0;
    std::vector<NodeId> suspects{}; ///< also of a node of Redis Cluster
    std::optional<Failover> failover{};

    // A node of Redis Cluster.
    std::optional<ClusterHealth> cluster{};
    std::optional<std::uint32_t> slots{}; ///< how many it serves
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
