#pragma once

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
    Again, ///< router: an operation has no answer yet
    Drive, ///< map service: a change is not complete yet
    Report, ///< storage node: reports to the map service
    Resend, ///< storage node: a piece of a shard has no answer yet
    Discard, ///< storage node: discards an old copy
};
BOOST_DESCRIBE_ENUM(Timer, Again, Drive, Report, Resend, Discard)

/// A router, the map service or a storage node of a partitioned store. One source file for each
/// part of the protocol: router (clients and owners), serving (a storage node's answers), migration
/// (moving shards), cancellation (of moves), map_service (the map and its changes), operator (the
/// operator's requests), balance (automatic splits, merges and moves), silence (nodes that do not
/// report).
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

    /// The newest known version of the map.
    [[nodiscard]] Epoch version() const { return m_version; }
    [[nodiscard]] const Places& places() const { return m_places; }
    [[nodiscard]] const std::map<RequestId, Ask>& asks() const { return m_asks; }
    [[nodiscard]] const Touching& touching() const { return m_touching; }
    [[nodiscard]] const Directory& directory() const { return m_directory; }
    [[nodiscard]] const Holdings& holdings() const { return m_holdings; }
    [[nodiscard]] const std::map<ShardId, Outgoing>& outgoing() const { return m_outgoing; }
    [[nodiscard]] const PerNode<StoreLoad>& loads() const { return m_loads; }
    [[nodiscard]] double skew() const { return m_skew; }

    /// Whether the change waits for a node that does not report.
    [[nodiscard]] bool isStalled(const Change&) const;

private:
    // router.cpp
    void onMessage(const Moment&, NodeId, const NewMap&, Out&);
    void onMessage(const Moment&, NodeId, const Done&, Out&);
    void onMessage(const Moment&, NodeId, const Gathered&, Out&);
    void onMessage(const Moment&, NodeId, const Moved&, Out&);
    void route(const Moment&, RequestId, kv::Operation, Out&);
    void gather(const Moment&, RequestId, Query, Spans, Out&);
    Ask& newAsk(const Moment&, RequestId);
    void dispatch(RequestId, Ask&, Out&);
    void sendGathers(RequestId, Ask&, Out&);
    void tryAgain(std::uint64_t number, Out&);
    void askMap(Out&);
    void count(const Moment&, NodeId last, const Ask&);

    // serving.cpp
    void foundStore(Out&);
    void onMessage(const Moment&, NodeId, const Do&, Out&);
    void onMessage(const Moment&, NodeId, const Gather&, Out&);
    void onMessage(const Moment&, NodeId, const Heard&, Out&);
    void onMessage(const Moment&, NodeId, const SplitShard&, Out&);
    void onMessage(const Moment&, NodeId, const MergeShards&, Out&);
    void serve(ShardId, const Do&, Out&);
    void serveHeld(const Moment&, ShardId, Out&);
    [[nodiscard]] bool mayServe(const Moment&) const;
    [[nodiscard]] bool serves(const Moment&, ShardId, Epoch, std::string_view point) const;
    void collect(const Shard&, const Span&, const Gather&, Cells&, std::size_t& bytes) const;
    void sayMoved(const Moment&, NodeId router, RequestId, const Spans&, Out&);
    void markRejection(const Moment&, RequestId, std::string_view point, Out&) const;
    [[nodiscard]] std::optional<Place> knowledgeOf(std::string_view point) const;
    void countRequest(ShardId, const Point&);
    void report(const Moment&, Out&);
    [[nodiscard]] Point middleOf(ShardId) const;

    // migration.cpp
    void onMessage(const Moment&, NodeId, const Migrate&, Out&);
    void onMessage(const Moment&, NodeId, const Copy&, Out&);
    void onMessage(const Moment&, NodeId, const Copied&, Out&);
    void onMessage(const Moment&, NodeId, const Adopted&, Out&);
    void onMessage(const Moment&, NodeId, const Release&, Out&);
    void onMessage(const Moment&, NodeId, const Grant&, Out&);
    void beginAttempt(ShardId, Epoch number, NodeId to, Out&);
    void nextPiece(ShardId, Out&);
    void sendPiece(ShardId, Out&);
    void retire(ShardId, Epoch number, NodeId to, Out&);
    void adopt(const Moment&, NodeId from, const Copy&, Out&);
    void sayAdopted(NodeId from, ShardId, Epoch number, Out&);
    void noteWrite(ShardId, const std::string& key);

    // cancellation.cpp
    [[nodiscard]] bool isUnwanted(const Change&) const;
    void cancelMove(const Released&, Out&);
    void endCancelled(const Moment&, const Change&, Out&);
    void giveUpMerge(ShardId right, Out&);
    void discardCancelled(const NewMap&, Out&);

    // map_service.cpp
    void foundMap(const Moment&, Out&);
    [[nodiscard]] Instant leaseEnd(const Moment&) const;
    void onMessage(const Moment&, NodeId, const AskMap&, Out&);
    void onMessage(const Moment&, NodeId, const Report&, Out&);
    void onMessage(const Moment&, NodeId, const Handed&, Out&);
    void onMessage(const Moment&, NodeId, const Released&, Out&);
    void onMessage(const Moment&, NodeId, const Reshaped&, Out&);
    void handOver(Epoch number, std::uint64_t keys, Out&);
    void begin(Change, Out&);
    void drive(const Change&, Out&);
    void driveAll(const Moment&, Out&);
    void pump(Out&);
    void pumpJoins(Out&);
    void replaceLost(const Moment&, Out&);
    void replaceLost(NodeId, Out&);
    void grant(const Place&, NodeId lost, NodeId to, Out&);
    void keepQuiet(const Moment&, ShardId);
    void sumLoads();
    [[nodiscard]] std::size_t movesUnderWay() const;

    // silence.cpp
    bool countSilence(const Moment&, NodeId reporter);
    [[nodiscard]] bool isSilent(NodeId) const;
    [[nodiscard]] bool isPostponed(ShardId) const;
    [[nodiscard]] Stores takers(const Stores&) const;
    [[nodiscard]] NodeId refugeOf(const Place&) const;
    void avoidSilent(Out&);

    // operator.cpp
    void operate(const Moment&, RequestId, const Add&, Out&);
    void operate(const Moment&, RequestId, const Drain&, Out&);
    void operate(const Moment&, RequestId, const Lose&, Out&);
    void operate(const Moment&, RequestId, const Move&, Out&);
    void operate(const Moment&, RequestId, const Split&, Out&);
    void operate(const Moment&, RequestId, const Merge&, Out&);
    void operate(const Moment&, RequestId, const Rebalance&, Out&);
    [[nodiscard]] bool repeatAnswer(RequestId, Out&) const;
    void answer(RequestId, const Planned&, Out&);
    void resize(RequestId, NodeId, Store, Out&);
    [[nodiscard]] std::vector<Wish> wishesFor(const Stores& after, NodeId changed) const;
    [[nodiscard]] double least(const Stores& after, NodeId changed) const;
    void recordWishes(const std::vector<Wish>&, Out&);
    void plan(RequestId, const std::vector<Wish>&, Out&);
    [[nodiscard]] bool isStore(RequestId, NodeId, Out&) const;
    [[nodiscard]] std::size_t activeStores(NodeId without = {}) const;

    // balance.cpp
    /// The weight of a shard, and its owner.
    struct Weighed
    {
        ShardId shard;
        NodeId owner;
        double weight;
        double variance; ///< of the weight
    };
    enum class Spread : std::uint8_t {
        Displaced, ///< only shards that must leave their node
        ToOne,
        All,
        Lasting, ///< like All, by the average load, and only for a gain that is no noise
    };
    void addToAverage(const ShardLoad&, Duration over);
    [[nodiscard]] AverageLoad averageOf(ShardId) const;
    [[nodiscard]] bool isHot(ShardId, std::uint64_t rate) const;
    [[nodiscard]] bool isSkewLasting() const;
    [[nodiscard]] double gainOf(const std::vector<Wish>&) const;
    [[nodiscard]] std::vector<Wish> lastingMoves() const;
    static Weighed* bestToMove(std::vector<Weighed>&, NodeId from, NodeId to, double gap);
    void considerShape(const Moment&, Out&);
    void considerSplit(const Moment&, const Place&, Out&);
    void considerMerge(const Moment&, const Place&, const Place&, Out&);
    [[nodiscard]] bool isQuiet(const Moment&, ShardId) const;
    void considerMoves(const Moment&, Out&);
    [[nodiscard]] std::vector<Weighed> weighed(Spread) const;
    [[nodiscard]] double measureOf(const Place&) const;
    [[nodiscard]] std::vector<Wish> evenly(const Stores& stores, Spread, NodeId joins = {}) const;
    [[nodiscard]] NodeId leastLoaded(const Stores& stores) const;
    [[nodiscard]] NodeId goesTo(const Place&) const;

    [[nodiscard]] bool makes(Mistake mistake) const { return parameters().mistake == mistake; }
    [[nodiscard]] NodeId mapService() const { return mapId(parameters()); }
    [[nodiscard]] std::string nameOf(NodeId node) const;

    /// Changes the state in memory in the same way as on disk.
    void commit(Write write, Out& out);

    node::Seat<Partitioning> m_seat;
    std::shared_ptr<const Placement> m_placement;

    Role m_role = Role::Router;
    Epoch m_version = 0;
    std::uint64_t m_load = 0; ///< its load: operations, requests since the last report
    Directory m_directory{};
    Holdings m_holdings{};
    Places m_places{}; ///< a router's copy of the map
    std::map<RequestId, Ask> m_asks{};
    std::uint64_t m_asksBegun = 0;
    Touching m_touching{};
    PerNode<StoreLoad> m_loads{};
    double m_skew = 0; ///< the highest load of a storage node divided by the mean
    std::map<ShardId, KnownLoad> m_known{};
    std::map<ShardId, Instant> m_quiet{}; ///< was split or merged recently; stays unchanged until
                                          ///< then
    Instant m_balancedAt{}; ///< when shards were last moved because of their load
    PerNode<Instant> m_leases{}; ///< when the lease of each storage node ends at the latest
    std::map<ShardId, Outgoing> m_outgoing{};
    std::vector<Do> m_held{}; ///< for shards that are about to arrive
    std::map<ShardId, Asked> m_asked{};
    std::uint64_t m_round = 0; ///< the number of reports
    std::map<std::uint64_t, Instant> m_reports{}; ///< when unanswered reports were sent
    Instant m_reportedAt{};
    Instant m_leaseUntil{};
    PerNode<Duration> m_silences{}; ///< for how long only other nodes have reported
    Instant m_heardAt{}; ///< when the newest report arrived
    std::map<ShardId, AverageLoad> m_averages{};

    BOOST_DESCRIBE_CLASS(Partitioning, (), (), (),
                         (m_role, m_version, m_load, m_directory, m_holdings, m_places, m_asks,
                          m_asksBegun, m_touching, m_loads, m_skew, m_known, m_quiet, m_balancedAt,
                          m_leases, m_outgoing, m_held, m_asked, m_round, m_reports, m_reportedAt,
                          m_leaseUntil, m_silences, m_heardAt, m_averages))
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
        FieldFacet{"averages", Facet::Detail},
    };
}

} // namespace lightcone::protocols::partitioning

// Instantiated once, in protocol.cpp, because the code that follows from the field lists is large.
namespace lightcone::node {
extern template class TypedPayload<protocols::partitioning::Message>;
extern template class TypedPayload<protocols::partitioning::Request>;
extern template class TypedPayload<protocols::partitioning::Reply>;
extern template class TypedPayload<protocols::partitioning::Write>;
} // namespace lightcone::node
