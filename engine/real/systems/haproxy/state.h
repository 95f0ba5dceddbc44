#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/facet.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

/// The settings of a cluster, and the states of its members. Names are the same as in Lightcone's
/// own load balancer wherever it has the same concept.
namespace lightcone::real::systems::haproxy {

enum class Algorithm : std::uint8_t {
    RoundRobin,
    StaticRoundRobin,
    LeastConnections,
    Random,
    TwoChoices,
    First,
    Hash,
};
BOOST_DESCRIBE_ENUM(Algorithm, RoundRobin, StaticRoundRobin, LeastConnections, Random, TwoChoices,
                    First, Hash)

enum class RetryOn : std::uint8_t { ConnectFailure, AnyError };
BOOST_DESCRIBE_ENUM(RetryOn, ConnectFailure, AnyError)

struct Parameters
{
    std::uint32_t backends = 3;
    Algorithm algorithm = Algorithm::RoundRobin;
    std::uint32_t retries = 3;
    RetryOn retryOn = RetryOn::ConnectFailure;
    bool retriesWrites = true;
    bool redispatch = true;
    std::string weights{};
    Duration timeout = std::chrono::seconds(2);
    std::uint32_t maxConnections = 0;
    Duration probeEvery = std::chrono::milliseconds(500);
    std::uint32_t unhealthyAfter = 3;
    std::uint32_t healthyAfter = 2;
    Duration serviceTime = std::chrono::milliseconds(10);
    std::uint32_t concurrency = 1;
    std::uint32_t queueLimit = 64;
    bool deduplicates = false;
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (backends, algorithm, retries, retryOn, retriesWrites, redispatch, weights,
                       timeout, maxConnections, probeEvery, unhealthyAfter, healthyAfter,
                       serviceTime, concurrency, queueLimit, deduplicates))

enum class Role : std::uint8_t {
    Backend,
    Balancer,
    Degraded, ///< a Lightcone backend that is slow or failing
    Full, ///< a Lightcone backend whose queue is full
    // The roles of a server that is known only from a watched HAProxy.
    Suspect,
    Down,
    Drained,
    Maintenance,
};
BOOST_DESCRIBE_ENUM(Role, Backend, Balancer, Degraded, Full, Suspect, Down, Drained, Maintenance)

/// A server's status in HAProxy's statistics.
enum class Standing : std::uint8_t {
    Up,
    Suspect, ///< the server has failed a health check, but still gets requests
    Down,
    Drained,
    Maintenance,
    Unchecked, ///< the server has had no health check, or its status is not recognised
};
BOOST_DESCRIBE_ENUM(Standing, Up, Suspect, Down, Drained, Maintenance, Unchecked)

/// A server's row in HAProxy's statistics. The comments name the columns.
struct Upstream
{
    Standing standing = Standing::Up; ///< status
    std::uint64_t weight = 0;
    std::uint64_t inFlight = 0; ///< scur
    /// Qcur: the requests that wait in HAProxy for this particular server.
    std::uint64_t queued = 0;
    std::uint64_t chosen = 0; ///< stot
    std::uint64_t errors = 0; ///< econ and eresp
    /// The server's fraction of about the newest hundred requests that `chosen` counted.
    double share = 0;
    Duration meanTime{}; ///< rtime
    Duration peakTime{}; ///< rtime_max
    std::string check{}; ///< check_status and check_code, if the last health check failed
};
BOOST_DESCRIBE_STRUCT(Upstream, (),
                      (standing, weight, inFlight, queued, chosen, errors, share, meanTime,
                       peakTime, check))

/// A request at one of Lightcone's backends.
struct Job
{
    RequestId request{};
    std::string key{};
    Instant arrived{};
};
BOOST_DESCRIBE_STRUCT(Job, (), (request, key, arrived))

struct State
{
    Role role = Role::Backend;
    /// The requests at a backend, or the requests that wait in the balancer.
    std::uint64_t queue = 0;

    // The balancer's fields.
    /// Algo, if HAProxy reports it and all its backends use the same algorithm.
    std::string algorithm{};
    std::map<NodeId, Upstream> backends{};
    std::vector<NodeId> drained{};
    std::uint64_t requests = 0; ///< stot
    std::uint64_t failed = 0; ///< hrsp_5xx
    std::uint64_t retries = 0; ///< wretr
    std::uint64_t redispatches = 0; ///< wredis
    std::vector<std::string> alarms{};

    // A backend's fields.
    std::uint64_t atWork = 0;
    std::vector<Job> jobs{}; ///< the oldest first
    double slow = 1;
    double failing = 0;
    /// Not a Facet::Detail, because a request whose client has gone ends without an event.
    std::uint64_t served = 0;
    std::string wrote{}; ///< the backend's newest write: "x=2"

    // The fields of a server that is known only from a watched HAProxy.
    std::string server{}; ///< "web/s1"
    std::string check{};
};
BOOST_DESCRIBE_STRUCT(State, (),
                      (role, queue, algorithm, backends, drained, requests, failed, retries,
                       redispatches, alarms, atWork, jobs, slow, failing, served, wrote, server,
                       check))

constexpr auto tones(describe::Tag<Role>)
{
    using describe::Tone;
    return std::to_array<describe::EnumeratorTone>({{"Backend", Tone::Calm},
                                                    {"Balancer", Tone::Strong},
                                                    {"Degraded", Tone::Bad},
                                                    {"Full", Tone::Bad},
                                                    {"Suspect", Tone::Busy},
                                                    {"Down", Tone::Bad},
                                                    {"Drained", Tone::Busy},
                                                    {"Maintenance", Tone::Busy}});
}

constexpr auto tones(describe::Tag<Standing>)
{
    using describe::Tone;
    return std::to_array<describe::EnumeratorTone>(
        {{"Up", Tone::Calm}, {"Suspect", Tone::Busy}, {"Down", Tone::Bad}});
}

constexpr auto facets(describe::Tag<Upstream>)
{
    using describe::Facet;
    return std::to_array<describe::FieldFacet>(
        {{"inFlight", Facet::Level}, {"share", Facet::Share}});
}

constexpr auto facets(describe::Tag<State>)
{
    using describe::Facet;
    return std::to_array<describe::FieldFacet>({{"role", Facet::Role},
                                                {"queue", Facet::Level},
                                                {"drained", Facet::Detail},
                                                {"requests", Facet::Detail},
                                                {"failed", Facet::Detail},
                                                {"retries", Facet::Detail},
                                                {"redispatches", Facet::Detail},
                                                {"alarms", Facet::Badge},
                                                {"atWork", Facet::Detail},
                                                {"jobs", Facet::Detail},
                                                {"wrote", Facet::Detail},
                                                {"server", Facet::Detail},
                                                {"check", Facet::Badge}});
}

} // namespace lightcone::real::systems::haproxy
