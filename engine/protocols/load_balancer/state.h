#pragma once

#include "engine/core/dice.h"
#include "engine/protocols/load_balancer/messages.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

/// The types that make up a node's state.
namespace lightcone::protocols::load_balancer {

/// The role of a node; for a backend also its condition.
enum class Role : std::uint8_t {
    Agent, ///< the client's library: timeouts, retries, hedging
    Balancer,
    Backend, ///< warm and healthy
    Warming, ///< a backend that has just started and is slower
    Degraded, ///< a backend that is slow, or fails requests
    Full, ///< a backend with a full queue
};
BOOST_DESCRIBE_ENUM(Role, Agent, Balancer, Backend, Warming, Degraded, Full)

constexpr auto tones(Tag<Role>)
{
    return std::array{
        EnumeratorTone{"Agent", Tone::Neutral}, EnumeratorTone{"Balancer", Tone::Strong},
        EnumeratorTone{"Backend", Tone::Calm},  EnumeratorTone{"Warming", Tone::Busy},
        EnumeratorTone{"Degraded", Tone::Bad},  EnumeratorTone{"Full", Tone::Bad}};
}

// --- An agent's state

/// An attempt that awaits its response.
struct Attempt
{
    std::uint32_t number = 0;
    NodeId balancer{};
};
BOOST_DESCRIBE_STRUCT(Attempt, (), (number, balancer))

/// A client's request that an agent has not completed yet.
struct Open
{
    RequestId request{};
    std::string key{};
    Instant since{};
    std::uint32_t attempts = 0; ///< attempts so far, including hedges
    std::uint32_t failures = 0; ///< failed attempts
    std::vector<Attempt> underWay{};
    NodeSet avoid{}; ///< backends on which the request has failed
};
BOOST_DESCRIBE_STRUCT(Open, (), (request, key, since, attempts, failures, underWay, avoid))

/// The result of a request, kept in case the client did not receive it. If `backend` is empty, the
/// request failed. If `attempts` is 0, the request was redirected to another agent.
struct Ended
{
    RequestId request{};
    NodeId backend{};
    std::uint32_t attempts = 0;
};
BOOST_DESCRIBE_STRUCT(Ended, (), (request, backend, attempts))

// --- A balancer's state

/// A backend's status, as a balancer sees it.
enum class Standing : std::uint8_t {
    Up,
    SlowStart, ///< is back, and gradually gets its share
    Ejected, ///< has failed too many requests
    Down, ///< fails its health checks
    Drained, ///< gets no new requests, by an operator's order
};
BOOST_DESCRIBE_ENUM(Standing, Up, SlowStart, Ejected, Down, Drained)

constexpr auto tones(Tag<Standing>)
{
    return std::array{EnumeratorTone{"Up", Tone::Calm}, EnumeratorTone{"SlowStart", Tone::Busy},
                      EnumeratorTone{"Ejected", Tone::Bad}, EnumeratorTone{"Down", Tone::Bad},
                      EnumeratorTone{"Drained", Tone::Neutral}};
}

/// What a balancer knows about a backend.
struct Upstream
{
    Standing standing = Standing::Up;
    std::uint32_t inFlight = 0;
    std::uint32_t penalties = 0; ///< failures that count as open requests for a while
    std::uint64_t chosen = 0;
    double share = 0; ///< the backend's share of recent picks, from 0 to 1
    Duration latency{}; ///< peak-EWMA; 0: unknown
    Instant latencyAt{};
    Report report{}; ///< the newest report
    std::uint32_t sinceReport = 0; ///< requests sent to the backend since the report
    std::uint32_t failuresInRow = 0;
    std::uint32_t ejections = 0; ///< multiplies ejectFor; decreases while the backend is healthy
    bool ejected = false;
    bool down = false;
    std::uint32_t probesFailed = 0; ///< consecutive failed probes
    std::uint32_t probesPassed = 0; ///< consecutive passed probes
    std::uint64_t probe = 0; ///< the last probe round with a response
    std::optional<Instant> startedSlowlyAt{}; ///< set only during slow start
    std::uint32_t turn = 0; ///< how often the backend has come back into service
};
BOOST_DESCRIBE_STRUCT(Upstream, (),
                      (standing, inFlight, penalties, chosen, share, latency, latencyAt, report,
                       sinceReport, failuresInRow, ejections, ejected, down, probesFailed,
                       probesPassed, probe, startedSlowlyAt, turn))
constexpr auto facets(Tag<Upstream>)
{
    return std::array{FieldFacet{"inFlight", Facet::Level}, FieldFacet{"share", Facet::Share},
                      FieldFacet{"latencyAt", Facet::Detail}, FieldFacet{"probe", Facet::Detail}};
}

/// How many requests a backend has served recently, whether in time or too late.
struct Throughput
{
    double served = 0; ///< a decaying count: after upstreamTimeout, a request counts 1/e
    Instant at{}; ///< when the last request was served
    bool hadQueue = false; ///< true if the backend had a queue at that time

    [[nodiscard]] double servedAt(Instant now, const Parameters& parameters) const
    {
        const auto gone = static_cast<double>(std::max(now - at, Duration::zero()).count());
        return served
            * portableExp(-gone / static_cast<double>(parameters.upstreamTimeout.count()));
    }
};
BOOST_DESCRIBE_STRUCT(Throughput, (), (served, at, hadQueue))

/// A request that a balancer has forwarded, and that awaits the backend's response.
struct Errand
{
    NodeId agent{};
    RequestId request{};
    std::uint32_t attempt = 0;
    NodeId backend{};
    Instant sentAt{};
    std::uint32_t turn = 0; ///< Upstream::turn when the request was sent
};
BOOST_DESCRIBE_STRUCT(Errand, (), (agent, request, attempt, backend, sentAt, turn))

/// The state of a round-robin algorithm.
struct Turn
{
    NodeId last{}; ///< for RoundRobin: the backend that was chosen last
    /// For SmoothWeighted: each backend's credit. For RoundRobin: each region's `last`, keyed by
    /// the region's first backend; and, keyed by the balancer itself, the total number of picks
    /// before which the round must not restart.
    PerNode<std::int64_t> current{};
};
BOOST_DESCRIBE_STRUCT(Turn, (), (last, current))

/// A client's last change on a balancer or backend. A repeated request gets the same response and
/// is not applied again, because other clients may have changed the settings since.
struct Operated
{
    RequestId request{};
    std::uint64_t version = 0; ///< the version that a balancer returned
};
BOOST_DESCRIBE_STRUCT(Operated, (), (request, version))

// --- A backend's state

/// A request at a backend.
struct Job
{
    Ticket ticket = 0;
    NodeId balancer{};
    Instant arrived{};
};
BOOST_DESCRIBE_STRUCT(Job, (), (ticket, balancer, arrived))

} // namespace lightcone::protocols::load_balancer
