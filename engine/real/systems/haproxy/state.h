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

/// The settings of a cluster, and the states of its members. Where our own load balancer has a word
/// for the same thing, it is used here too.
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
    Degraded, ///< ours, and slow or failing
    Full, ///< ours, and its queue is full
    // Of a server that only a watched HAProxy tells of.
    Suspect,
    Down,
    Drained,
    Maintenance,
};
BOOST_DESCRIBE_ENUM(Role, Backend, Balancer, Degraded, Full, Suspect, Down, Drained, Maintenance)

/// A server's status in HAProxy's statistics.
enum class Standing : std::uint8_t {
    Up,
    Suspect, ///< it has failed a check, and still gets requests
    Down,
    Drained,
    Maintenance,
    Unchecked, ///< it has had no health check, or has a status that we do not know
};
BOOST_DESCRIBE_ENUM(Standing, Up, Suspect, Down, Drained, Maintenance, Unchecked)

/// What HAProxy's statistics say of a server. The comments name the columns.
struct Upstream
{
    Standing standing = Standing::Up; ///< status
    std::uint64_t weight = 0;
    std::uint64_t inFlight = 0; ///< scur
    std::uint64_t queued = 0; ///< qcur: they wait in HAProxy for this very server
    std::uint64_t chosen = 0; ///< stot
    std::uint64_t errors = 0; ///< econ and eresp
    double share = 0; ///< of about the newest hundred that `chosen` has counted
    Duration meanTime{}; ///< rtime
    Duration peakTime{}; ///< rtime_max
    std::string check{}; ///< check_status and check_code, if the last one has failed
};
BOOST_DESCRIBE_STRUCT(Upstream, (),
                      (standing, weight, inFlight, queued, chosen, errors, share, meanTime,
                       peakTime, check))

/// A request at one of our backends.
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
    std::uint64_t queue = 0; ///< a backend's requests; those that wait in the balancer

    // Of the balancer.
    std::string algorithm{}; ///< algo, if it tells that and all its backends have the same
    std::map<NodeId, Upstream> backends{};
    std::vector<NodeId> drained{};
    std::uint64_t requests = 0; ///< stot
    std::uint64_t failed = 0; ///< hrsp_5xx
    std::uint64_t retries = 0; ///< wretr
    std::uint64_t redispatches = 0; ///< wredis
    std::vector<std::string> alarms{};

    // Of a backend.
    std::uint64_t atWork = 0;
    std::vector<Job> jobs{}; ///< the oldest first
    double slow = 1;
    double failing = 0;
    std::uint64_t served = 0; ///< no detail: a request whose client has gone ends without an event
    std::string wrote{}; ///< its newest write: "x=2"

    // Of a server that only a watched HAProxy tells of.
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
