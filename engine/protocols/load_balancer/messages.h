#pragma once

#include "engine/describe/facet.h"
#include "engine/protocols/load_balancer/parameters.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

/// The messages between agents, balancers and backends, the requests of clients, and the writes to
/// disk.
namespace lightcone::protocols::load_balancer {

/// Identifies a request that a balancer has forwarded to a backend. A number is never used twice.
using Ticket = std::uint64_t;

/// The result of one attempt.
enum class Outcome : std::uint8_t {
    Served,
    Failed, ///< the backend could not execute the request
    Overloaded, ///< the backend's queue is full
    TimedOut, ///< the backend did not respond in time
    Unavailable, ///< the balancer has no backend to use
};
BOOST_DESCRIBE_ENUM(Outcome, Served, Failed, Overloaded, TimedOut, Unavailable)

/// The settings that operators change at runtime, on all balancers. Each change creates a new
/// version, and the highest version wins.
struct Configuration
{
    std::uint64_t version = 0;
    std::vector<std::uint32_t> weights{}; ///< one for each backend, in order
    NodeSet drained{}; ///< backends that get no new requests
};
BOOST_DESCRIBE_STRUCT(Configuration, (), (version, weights, drained))

/// The load that a backend reports.
struct Report
{
    std::uint32_t waiting = 0;
    std::uint32_t running = 0;
    double utilisation = 0; ///< from 0 to 1, over about the last second
    std::uint64_t boot = 0; ///< the backend's boot count
};
BOOST_DESCRIBE_STRUCT(Report, (), (waiting, running, utilisation, boot))

/// An agent sends a balancer one attempt at a request.
struct Ask
{
    RequestId request{};
    std::uint32_t attempt = 1;
    std::string key{};
    NodeSet avoid{}; ///< backends that have failed this request
};
BOOST_DESCRIBE_STRUCT(Ask, (), (request, attempt, key, avoid))

/// A balancer forwards an attempt to a backend.
struct Forward
{
    Ticket ticket = 0;
    std::string key{};
    std::uint32_t attempt = 1;
};
BOOST_DESCRIBE_STRUCT(Forward, (), (ticket, key, attempt))

/// A backend's response to Forward.
struct Response
{
    Ticket ticket = 0;
    Outcome outcome = Outcome::Served;
    Report report{};
};
BOOST_DESCRIBE_STRUCT(Response, (), (ticket, outcome, report))

/// A balancer tells the agent the result of its attempt.
struct Relay
{
    RequestId request{};
    std::uint32_t attempt = 1;
    Outcome outcome = Outcome::Served;
    NodeId backend{}; ///< empty if no backend was used
};
BOOST_DESCRIBE_STRUCT(Relay, (), (request, attempt, outcome, backend))

/// An agent tells a balancer that it no longer needs this attempt.
struct Cancel
{
    RequestId request{};
    std::uint32_t attempt = 1;
};
BOOST_DESCRIBE_STRUCT(Cancel, (), (request, attempt))

/// A balancer withdraws a request. The backend drops the request if it is still in the queue.
struct Withdraw
{
    Ticket ticket = 0;
};
BOOST_DESCRIBE_STRUCT(Withdraw, (), (ticket))

/// An active health check.
struct Probe
{
    std::uint64_t round = 0;
};
BOOST_DESCRIBE_STRUCT(Probe, (), (round))

struct ProbeAnswer
{
    std::uint64_t round = 0;
    bool passed = false;
    Report report{};
};
BOOST_DESCRIBE_STRUCT(ProbeAnswer, (), (round, passed, report))

/// A balancer sends its configuration to another balancer.
struct Configure
{
    Configuration configuration{};
};
BOOST_DESCRIBE_STRUCT(Configure, (), (configuration))

/// Confirms that the change with this version is on the sender's disk.
struct Configured
{
    std::uint64_t version = 0;
};
BOOST_DESCRIBE_STRUCT(Configured, (), (version))

using Message = std::variant<Ask, Forward, Response, Relay, Cancel, Withdraw, Probe, ProbeAnswer,
                             Configure, Configured>;

/// A client's request to the service. It is idempotent.
struct Fetch
{
    std::string key{};
};
BOOST_DESCRIBE_STRUCT(Fetch, (), (key))

/// Sets the weights of all backends at once. Sent to a balancer.
struct Weigh
{
    std::vector<std::uint32_t> weights{};
};
BOOST_DESCRIBE_STRUCT(Weigh, (), (weights))

/// Stops sending new requests to the backend. Sent to a balancer.
struct Drain
{
    NodeId backend{};
};
BOOST_DESCRIBE_STRUCT(Drain, (), (backend))

/// Resumes sending requests to the backend. Sent to a balancer.
struct Undrain
{
    NodeId backend{};
};
BOOST_DESCRIBE_STRUCT(Undrain, (), (backend))

/// Makes the receiving backend this many times slower.
struct Slow
{
    double times = 1;
};
BOOST_DESCRIBE_STRUCT(Slow, (), (times))

/// Makes the receiving backend fail this share of its requests immediately.
struct Fail
{
    double share = 0;
};
BOOST_DESCRIBE_STRUCT(Fail, (), (share))

using Request = std::variant<Fetch, Weigh, Drain, Undrain, Slow, Fail>;

struct Fetched
{
    NodeId backend{};
    std::uint32_t attempts = 1;
};
BOOST_DESCRIBE_STRUCT(Fetched, (), (backend, attempts))

/// A backend's reply to Slow or Fail, with its condition from now on.
struct Condition
{
    double times = 1;
    double failing = 0;
};
BOOST_DESCRIBE_STRUCT(Condition, (), (times, failing))

using Reply = std::variant<Fetched, Configured, Condition>;

/// Records a boot. Tickets and reports contain the boot's number.
struct Booted
{
    std::uint64_t boot = 0;
};
BOOST_DESCRIBE_STRUCT(Booted, (), (boot))

using Write = std::variant<Booted, Configuration>;

using describe::EnumeratorTone;
using describe::Facet;
using describe::FieldFacet;
using describe::Tag;
using describe::Tone;

constexpr auto tones(Tag<Outcome>)
{
    return std::array{EnumeratorTone{"Served", Tone::Good}, EnumeratorTone{"Failed", Tone::Bad},
                      EnumeratorTone{"Overloaded", Tone::Bad},
                      EnumeratorTone{"TimedOut", Tone::Bad},
                      EnumeratorTone{"Unavailable", Tone::Bad}};
}

constexpr Tone tone(Tag<Ask>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Forward>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Response>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Relay>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Cancel>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Withdraw>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Probe>)
{
    return Tone::Neutral;
}
constexpr Tone tone(Tag<ProbeAnswer>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<Configure>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Configured>)
{
    return Tone::Calm;
}

constexpr auto facets(Tag<Configuration>)
{
    return std::array{FieldFacet{"version", Facet::Epoch}};
}
constexpr auto facets(Tag<Report>)
{
    return std::array{FieldFacet{"boot", Facet::Detail}};
}
constexpr auto facets(Tag<Ask>)
{
    return std::array{FieldFacet{"request", Facet::Detail}, FieldFacet{"avoid", Facet::Detail}};
}
constexpr auto facets(Tag<Forward>)
{
    return std::array{FieldFacet{"ticket", Facet::Detail}};
}
constexpr auto facets(Tag<Response>)
{
    return std::array{FieldFacet{"ticket", Facet::Detail}, FieldFacet{"report", Facet::Detail}};
}
constexpr auto facets(Tag<Relay>)
{
    return std::array{FieldFacet{"request", Facet::Detail}, FieldFacet{"attempt", Facet::Detail}};
}
constexpr auto facets(Tag<Cancel>)
{
    return std::array{FieldFacet{"request", Facet::Detail}};
}
constexpr auto facets(Tag<Probe>)
{
    return std::array{FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<ProbeAnswer>)
{
    return std::array{FieldFacet{"round", Facet::Detail}, FieldFacet{"report", Facet::Detail}};
}
constexpr auto facets(Tag<Configured>)
{
    return std::array{FieldFacet{"version", Facet::Epoch}};
}
constexpr auto facets(Tag<Fetch>)
{
    return std::array{FieldFacet{"key", Facet::Key}};
}
constexpr auto facets(Tag<Booted>)
{
    return std::array{FieldFacet{"boot", Facet::Detail}};
}

} // namespace lightcone::protocols::load_balancer
