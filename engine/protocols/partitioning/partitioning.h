#pragma once

#include "engine/kv/repeats.h"
#include "engine/node/hosted.h"
#include "engine/protocols/partitioning/marks.h"
#include "engine/protocols/partitioning/state.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace lightcone::protocols::partitioning {

enum class Timer : std::uint8_t {
    Again, ///< router: an operation has no response yet
    Drive, ///< map service: a change is not complete yet
    Report, ///< storage node: reports to the map service
    Resend, ///< storage node: a piece of a shard is not acknowledged yet
    Discard, ///< storage node: discards an old copy
};
BOOST_DESCRIBE_ENUM(Timer, Again, Drive, Report, Resend, Discard)

/// A router, the map service or a storage node of a partitioned store. This class holds the state,
/// and passes each input to the class of the node's role.
class Partitioning
{
public:
    using Message = partitioning::Message;
    using Request = partitioning::Request;
    using Reply = partitioning::Reply;
    using Write = partitioning::Write;
    using Timer = partitioning::Timer;
    using Parameters = partitioning::Parameters;
    using Durable = partitioning::Durable;
    using Out = node::Out<Partitioning>;
    using Moment = node::Moment;

    explicit Partitioning(node::Seat<Partitioning> seat);

    static node::Card card();
    static Result<std::vector<node::Member>> members(const Parameters& parameters);
    static std::vector<std::unique_ptr<node::Invariant>> invariants(const node::SetupPtr& setup);

    void onStart(const Moment& moment, const Durable& disk, Out& out);
    void onMessage(const Moment& moment, NodeId from, const Message& message, Out& out);
    void onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out);
    void onRequest(const Moment& moment, RequestId id, const Request& request, Out& out);

    [[nodiscard]] NodeId self() const { return m_seat.self; }
    [[nodiscard]] const Parameters& parameters() const { return m_seat.parameters(); }
    [[nodiscard]] const Placement& placement() const { return *m_placement; }
    [[nodiscard]] Role role() const { return m_role; }

    /// Returns the newest version of the map that this node knows of.
    [[nodiscard]] Epoch version() const { return m_version; }
    [[nodiscard]] const Places& shardMap() const { return m_places; }
    [[nodiscard]] const std::map<RequestId, Ask>& pendingRequests() const { return m_asks; }
    [[nodiscard]] const Touching& fanOut() const { return m_touching; }
    [[nodiscard]] const Directory& directory() const { return m_directory; }
    [[nodiscard]] const Holdings& holdings() const { return m_holdings; }
    [[nodiscard]] const std::map<ShardId, Outgoing>& outgoing() const { return m_outgoing; }
    [[nodiscard]] const PerNode<StoreLoad>& loads() const { return m_loads; }
    [[nodiscard]] double skew() const { return m_skew; }

private:
    friend class RoleView;
    friend class Router;
    friend class StorageNode;
    friend class Migration;
    friend class MapService;
    friend class OperatorHandler;
    friend class Rebalancer;
    friend class Planner;

    template <class Held>
    void deliver(const Moment&, NodeId from, const Held& message, Out&);

    [[nodiscard]] NodeId mapService() const { return mapId(parameters()); }
    [[nodiscard]] std::string nameOf(NodeId node) const;

    /// Applies the write to the state in memory, and writes it to disk.
    void commit(Write write, Out& out);

    node::Seat<Partitioning> m_seat;
    std::shared_ptr<const Placement> m_placement;

    Role m_role = Role::Router;
    Epoch m_version = 0;
    /// Router: pending requests. Map service: pending changes. Storage node: requests since the
    /// last report.
    std::uint64_t m_load = 0;
    Directory m_directory{};
    Holdings m_holdings{};
    Places m_places{}; ///< a router's copy of the map
    std::map<RequestId, Ask> m_asks{};
    std::uint64_t m_asksBegun = 0;
    Touching m_touching{};
    PerNode<StoreLoad> m_loads{};
    double m_skew = 0; ///< the highest load of a storage node divided by the mean
    std::map<ShardId, KnownLoad> m_known{};
    std::map<ShardId, Instant> m_quiet{}; ///< when each recently changed shard's cooldown ends
    /// When shards were last moved because of their load. In the future while averages are
    /// suspended.
    Instant m_balancedAt{};
    PerNode<Instant> m_leases{}; ///< when the lease of each storage node ends at the latest
    std::map<ShardId, Outgoing> m_outgoing{};
    std::vector<Do> m_held{}; ///< requests that wait for an incoming shard
    std::map<ShardId, Asked> m_asked{};
    std::uint64_t m_round = 0; ///< the number of the last report
    std::map<std::uint64_t, Instant> m_reports{}; ///< when each unacknowledged report was sent
    Instant m_reportedAt{};
    Instant m_leaseUntil{};
    PerNode<Duration> m_silences{}; ///< how long each node has been silent while others reported
    Instant m_heardAt{}; ///< when the newest report arrived
    std::map<ShardId, AverageLoad> m_averages{};
    Deadlines m_deadlines{};
    kv::Repeats m_repeats{};
    Instant m_mapAskedAt{};
    std::map<ShardId, Probes> m_probes{};
    std::uint32_t m_idleReports = 0; ///< acknowledged reports since an incoming move last advanced

    BOOST_DESCRIBE_CLASS(Partitioning, (), (), (),
                         (m_role, m_version, m_load, m_directory, m_holdings, m_places, m_asks,
                          m_asksBegun, m_touching, m_loads, m_skew, m_known, m_quiet, m_balancedAt,
                          m_leases, m_outgoing, m_held, m_asked, m_round, m_reports, m_reportedAt,
                          m_leaseUntil, m_silences, m_heardAt, m_averages, m_deadlines, m_repeats,
                          m_mapAskedAt, m_probes, m_idleReports))
};

constexpr auto facets(Tag<Partitioning>)
{
    return std::array{
        FieldFacet{"role", Facet::Role},         FieldFacet{"version", Facet::Epoch},
        FieldFacet{"load", Facet::Level},        FieldFacet{"skew", Facet::Level},
        FieldFacet{"places", Facet::KeySpace},   FieldFacet{"asksBegun", Facet::Detail},
        FieldFacet{"known", Facet::Detail},      FieldFacet{"quiet", Facet::Detail},
        FieldFacet{"leases", Facet::Detail},     FieldFacet{"asked", Facet::Detail},
        FieldFacet{"round", Facet::Detail},      FieldFacet{"reports", Facet::Detail},
        FieldFacet{"reportedAt", Facet::Detail}, FieldFacet{"leaseUntil", Facet::Detail},
        FieldFacet{"silences", Facet::Detail},   FieldFacet{"heardAt", Facet::Detail},
        FieldFacet{"averages", Facet::Detail},   FieldFacet{"deadlines", Facet::Detail},
        FieldFacet{"repeats", Facet::Detail},    FieldFacet{"mapAskedAt", Facet::Detail},
        FieldFacet{"probes", Facet::Detail},
    };
}

} // namespace lightcone::protocols::partitioning

// Instantiated once, in protocol.cpp, because the field lists generate much code.
namespace lightcone::node {
extern template class TypedPayload<protocols::partitioning::Message>;
extern template class TypedPayload<protocols::partitioning::Request>;
extern template class TypedPayload<protocols::partitioning::Reply>;
extern template class TypedPayload<protocols::partitioning::Write>;
} // namespace lightcone::node
