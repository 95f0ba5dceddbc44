#pragma once

#include "engine/kv/concurrency_limits.h"
#include "engine/node/hosted.h"
#include "engine/protocols/load_balancer/choice.h"
#include "engine/protocols/load_balancer/durable.h"
#include "engine/protocols/load_balancer/marks.h"
#include "engine/protocols/load_balancer/topology.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace lightcone::protocols::load_balancer {

/// The timers of a node.
enum class Timer : std::uint8_t {
    Attempt, ///< agent: an attempt times out
    Retry, ///< agent: the back-off before the next attempt is over
    Hedge, ///< agent: an attempt takes so long that a second one starts
    Deadline, ///< agent: a request's overall deadline has passed
    Upstream, ///< balancer: a request to a backend times out
    Penalty, ///< balancer: a failure no longer counts as an open request
    Probe, ///< balancer: time for health checks
    Readmit, ///< balancer: an ejection has ended
    Weigh, ///< balancer: changes the next weight, with Mistake::WeightsOneByOne
    Service, ///< backend: a request is complete
    Warm, ///< backend: the warm-up is over
};
BOOST_DESCRIBE_ENUM(Timer, Attempt, Retry, Hedge, Deadline, Upstream, Penalty, Probe, Readmit,
                    Weigh, Service, Warm)

/// A node of a load-balanced service: an agent that sends the clients' requests, a balancer or a
/// backend, according to the Topology. This class holds the state, and passes each input to the
/// class of the node's role.
class LoadBalancer
{
public:
    using Message = load_balancer::Message;
    using Request = load_balancer::Request;
    using Reply = load_balancer::Reply;
    using Write = load_balancer::Write;
    using Timer = load_balancer::Timer;
    using Parameters = load_balancer::Parameters;
    using Durable = load_balancer::Durable;
    using Out = node::Out<LoadBalancer>;
    using Moment = node::Moment;

    explicit LoadBalancer(node::Seat<LoadBalancer> seat);

    static node::Card card();
    static Result<std::vector<node::Member>> members(const Parameters& parameters);
    static std::vector<std::unique_ptr<node::Invariant>> invariants(const node::SetupPtr& setup);

    void onStart(const Moment& moment, const Durable& disk, Out& out);
    void onMessage(const Moment& moment, NodeId from, const Message& message, Out& out);
    void onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out);
    void onRequest(const Moment& moment, RequestId id, const Request& request, Out& out);

    [[nodiscard]] NodeId self() const { return m_seat.self; }
    [[nodiscard]] const Parameters& parameters() const { return m_seat.parameters(); }
    [[nodiscard]] const Topology& topology() const { return *m_topology; }
    [[nodiscard]] Role role() const { return m_role; }
    [[nodiscard]] Tier tier() const { return m_topology->tierOf(self()); }

    /// Returns the time of the node's last step, on its own clock.
    [[nodiscard]] Instant asOf() const { return m_asOf; }
    [[nodiscard]] std::uint64_t queue() const { return m_queue; }
    [[nodiscard]] std::uint64_t served() const { return m_served; }
    [[nodiscard]] std::uint64_t failed() const { return m_failed; }
    [[nodiscard]] std::uint64_t retries() const { return m_retries; }
    [[nodiscard]] std::uint64_t hedges() const { return m_hedges; }

    // An agent's state.
    using OpenRequests = boost::container::flat_map<std::uint64_t, Open>;
    [[nodiscard]] const OpenRequests& openRequests() const { return m_open; }
    [[nodiscard]] const std::deque<Ended>& endedRequests() const { return m_ended; }
    [[nodiscard]] std::uint64_t tokens() const { return m_tokens; }

    // A balancer's state.
    using Jobs = boost::container::flat_map<Ticket, Errand>;
    [[nodiscard]] const PerNode<Upstream>& backends() const { return m_backends; }
    [[nodiscard]] const Jobs& forwardedRequests() const { return m_errands; }
    [[nodiscard]] const Configuration& configuration() const { return m_configuration; }
    [[nodiscard]] std::uint32_t weightOf(NodeId backend) const
    {
        return m_configuration.weights[m_topology->indexInTier(backend)];
    }

    /// Returns true if the backend is not ejected, down or drained. It may still be full.
    [[nodiscard]] bool isUsable(NodeId backend) const;

    /// Returns the current limit of open requests to the backend: maxInFlight, or less during slow
    /// start.
    [[nodiscard]] std::uint32_t inFlightLimit(const Upstream& upstream, Instant now) const;

    /// Returns true if the backend is slow, and has as many open requests as its queue can bear.
    [[nodiscard]] bool isSaturated(NodeId backend, std::uint32_t inFlight) const
    {
        const auto limit = m_limits.limitOf(backend);
        return limit
            && inFlight + 1 >= *limit + parameters().concurrency; // A limit of 1 means no queue.
    }

    /// Returns the progress of the backend's slow start, from 0 to 1. Outside slow start it is 1.
    [[nodiscard]] double slowStartRamp(const Upstream&, Instant now) const;

    /// Returns true if the backend is working through a queue, and the other backends either have
    /// queues too or serve at most twice as much on average. The backend's timeouts then indicate
    /// overload, which an ejection would make worse.
    [[nodiscard]] bool isOnlyBusy(NodeId backend) const;

    /// Returns the max number of backends that may be ejected at once.
    [[nodiscard]] std::size_t maxEjected() const;

    // A backend's state.
    using Running = boost::container::flat_map<std::uint64_t, Job>;
    [[nodiscard]] const std::deque<Job>& waiting() const { return m_waiting; }
    [[nodiscard]] const Running& running() const { return m_running; }
    [[nodiscard]] double utilisation() const { return m_utilisation; }
    [[nodiscard]] std::uint64_t boot() const { return m_boot; }

private:
    friend class Agent;
    friend class Balancer;
    friend class Picker;
    friend class Health;
    friend class Configurator;
    friend class Backend;
    friend class OperatorHandler;

    template <class Held>
    void deliver(const Moment&, NodeId from, const Held& message, Out&);
    void updateQueueLength();

    node::Seat<LoadBalancer> m_seat;
    std::shared_ptr<const Topology> m_topology;

    Role m_role = Role::Agent;
    std::uint64_t m_queue = 0; ///< the number of pending requests at this node
    double m_utilisation = 0; ///< backend: from 0 to 1
    std::uint64_t m_served = 0;
    std::uint64_t m_failed = 0;
    std::uint64_t m_retries = 0; ///< only on an agent
    std::uint64_t m_hedges = 0; ///< only on an agent
    std::uint64_t m_ejections = 0; ///< only on a balancer
    Instant m_asOf{};
    std::uint64_t m_boot = 0;
    std::uint64_t m_serial = 0; ///< the last number used for open requests, tickets and jobs

    OpenRequests m_open{};
    std::deque<Ended> m_ended{};
    std::uint64_t m_tokens = 0; ///< the retry budget, in thousandths of a retry
    NodeSet m_strays{}; ///< clients of other agents that were redirected once
    /// On an agent: the balancers that did not respond, and since when. On a balancer: the backends
    /// that were ejected earlier, and since when they have been healthy.
    PerNode<Instant> m_silent{};
    NodeId m_lastBalancer{};

    Configuration m_configuration{};
    PerNode<Upstream> m_backends{};
    Jobs m_errands{};
    Turn m_turn{};
    std::uint64_t m_round = 0; ///< the current probe round
    /// The configuration version that each other balancer has confirmed.
    PerNode<std::uint64_t> m_known{};
    std::vector<std::uint32_t> m_weightsToCome{}; ///< only with Mistake::WeightsOneByOne

    std::deque<Job> m_waiting{};
    Running m_running{};
    double m_slow = 1; ///< multiplies each service time
    double m_failing = 0; ///< the share of requests that fail
    Instant m_startedAt{};
    Instant m_meteredAt{}; ///< utilisation is computed up to this time
    std::deque<Operated> m_operated{}; ///< each client's last change on this node
    PerNode<Throughput> m_throughputs{}; ///< only on a balancer
    std::uint64_t m_openLimit = 0; ///< an overloaded agent's max open requests; 0: no limit
    /// On a balancer: for backends that respond late.
    kv::ConcurrencyLimits m_limits{};
    Instant m_probedAt{}; ///< when the current probe round began
    PerNode<Duration> m_lateProbes{}; ///< the longest round trip of a limited backend's probes

    // The Maglev table and the backends that it was built from; cached because building it is
    // expensive.
    std::shared_ptr<const std::pair<std::vector<NodeId>, MaglevTable>> m_maglev;

    BOOST_DESCRIBE_CLASS(LoadBalancer, (), (), (),
                         (m_role, m_queue, m_utilisation, m_served, m_failed, m_retries, m_hedges,
                          m_ejections, m_asOf, m_boot, m_serial, m_open, m_ended, m_tokens,
                          m_strays, m_silent, m_lastBalancer, m_configuration, m_backends,
                          m_errands, m_turn, m_round, m_known, m_weightsToCome, m_waiting,
                          m_running, m_slow, m_failing, m_startedAt, m_meteredAt, m_operated,
                          m_throughputs, m_openLimit, m_limits, m_probedAt, m_lateProbes))
};

constexpr auto facets(Tag<LoadBalancer>)
{
    return std::array{
        FieldFacet{"role", Facet::Role},           FieldFacet{"queue", Facet::Level},
        FieldFacet{"utilisation", Facet::Level},   FieldFacet{"failed", Facet::Badge},
        FieldFacet{"hedges", Facet::Badge},        FieldFacet{"retries", Facet::Badge},
        FieldFacet{"ejections", Facet::Badge},     FieldFacet{"asOf", Facet::Detail},
        FieldFacet{"boot", Facet::Detail},         FieldFacet{"serial", Facet::Detail},
        FieldFacet{"ended", Facet::Detail},        FieldFacet{"tokens", Facet::Detail},
        FieldFacet{"strays", Facet::Detail},       FieldFacet{"silent", Facet::Detail},
        FieldFacet{"lastBalancer", Facet::Detail}, FieldFacet{"errands", Facet::Detail},
        FieldFacet{"turn", Facet::Detail},         FieldFacet{"round", Facet::Detail},
        FieldFacet{"known", Facet::Detail},        FieldFacet{"weightsToCome", Facet::Detail},
        FieldFacet{"startedAt", Facet::Detail},    FieldFacet{"meteredAt", Facet::Detail},
        FieldFacet{"operated", Facet::Detail},     FieldFacet{"throughputs", Facet::Detail},
        FieldFacet{"openLimit", Facet::Detail},    FieldFacet{"limits", Facet::Detail},
        FieldFacet{"probedAt", Facet::Detail},     FieldFacet{"lateProbes", Facet::Detail}};
}

} // namespace lightcone::protocols::load_balancer

// Instantiated once, in protocol.cpp, because the field lists generate much code.
namespace lightcone::node {
extern template class TypedPayload<protocols::load_balancer::Message>;
extern template class TypedPayload<protocols::load_balancer::Request>;
extern template class TypedPayload<protocols::load_balancer::Reply>;
extern template class TypedPayload<protocols::load_balancer::Write>;
} // namespace lightcone::node
