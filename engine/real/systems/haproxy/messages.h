#pragma once

#include "engine/real/systems/haproxy/state.h"

#include <variant>

/// The messages between HAProxy and Lightcone's backends, the clients' requests, and the backends'
/// writes.
namespace lightcone::real::systems::haproxy {

/// HAProxy forwards a request to a backend. A retry is the same message again.
struct Forward
{
    RequestId request{}; ///< none if an outside client sent the request
    std::string key{}; ///< as in the request's target
    bool writes = false;
};
BOOST_DESCRIBE_STRUCT(Forward, (), (request, key, writes))

struct Response
{
    RequestId request{};
    std::uint32_t status = 200;
    std::uint64_t value = 0;
    Duration waited{}; ///< the time in the backend's queue
};
BOOST_DESCRIBE_STRUCT(Response, (), (request, status, value, waited))

/// A health check.
struct Check
{
};
BOOST_DESCRIBE_STRUCT(Check, (), ())

struct CheckAnswer
{
    bool passed = false;
};
BOOST_DESCRIBE_STRUCT(CheckAnswer, (), (passed))

using Message = std::variant<Forward, Response, Check, CheckAnswer>;

struct Fetch
{
    std::string key{};
};
BOOST_DESCRIBE_STRUCT(Fetch, (), (key))

struct Increment
{
    std::string key{};
};
BOOST_DESCRIBE_STRUCT(Increment, (), (key))

struct Weigh
{
    std::vector<std::uint32_t> weights{};
};
BOOST_DESCRIBE_STRUCT(Weigh, (), (weights))

struct Drain
{
    NodeId backend{};
};
BOOST_DESCRIBE_STRUCT(Drain, (), (backend))

struct Undrain
{
    NodeId backend{};
};
BOOST_DESCRIBE_STRUCT(Undrain, (), (backend))

struct Balance
{
    Algorithm algorithm = Algorithm::RoundRobin;
};
BOOST_DESCRIBE_STRUCT(Balance, (), (algorithm))

struct Slow
{
    double times = 1;
};
BOOST_DESCRIBE_STRUCT(Slow, (), (times))

struct Fail
{
    double share = 0;
};
BOOST_DESCRIBE_STRUCT(Fail, (), (share))

using Request = std::variant<Fetch, Increment, Weigh, Drain, Undrain, Balance, Slow, Fail>;

struct Served
{
    NodeId backend{};
    std::uint64_t value = 0;
    /// The time until the backend began the request: in both queues, and in earlier attempts.
    Duration waited{};
    std::uint32_t retries = 0;
};
BOOST_DESCRIBE_STRUCT(Served, (), (backend, value, waited, retries))

struct Configured
{
    std::string change{}; ///< in HAProxy's words: "weight 3 1 1"
};
BOOST_DESCRIBE_STRUCT(Configured, (), (change))

/// The backend's slowdown factor and failure rate from now on.
struct Condition
{
    double times = 1;
    double failing = 0;
};
BOOST_DESCRIBE_STRUCT(Condition, (), (times, failing))

using Reply = std::variant<Served, Configured, Condition>;

/// A backend has executed a write on the database that all backends share.
struct Incremented
{
    RequestId request{};
    std::string key{};
    std::uint64_t value = 0;
    bool again = false; ///< true if the request had already been executed
};
BOOST_DESCRIBE_STRUCT(Incremented, (), (request, key, value, again))

using Write = std::variant<Incremented>;

constexpr describe::CommandHelp help(describe::Tag<Fetch>)
{
    return {"Reads a counter, with GET.", "fetch x", true};
}
constexpr describe::CommandHelp help(describe::Tag<Increment>)
{
    return {"Adds one to a counter, with POST.", "increment x"};
}
constexpr describe::CommandHelp help(describe::Tag<Weigh>)
{
    return {"Sets the weights of all backends, from 0 to 256.", "weigh [2, 1, 1]"};
}
constexpr describe::CommandHelp help(describe::Tag<Drain>)
{
    return {"Stops sending new requests to the backend.", "drain b1"};
}
constexpr describe::CommandHelp help(describe::Tag<Undrain>)
{
    return {"Resumes sending requests to the backend.", "undrain b1"};
}
constexpr describe::CommandHelp help(describe::Tag<Balance>)
{
    return {"Reloads HAProxy with another algorithm.", "balance leastConnections"};
}
constexpr describe::CommandHelp help(describe::Tag<Slow>)
{
    return {"Multiplies the target backend's service time by this factor.", "slow 10"};
}
constexpr describe::CommandHelp help(describe::Tag<Fail>)
{
    return {"Makes the target backend fail this fraction of its requests. At 1, its health checks "
            "fail too.",
            "fail 0.5"};
}

constexpr describe::Tone tone(describe::Tag<Forward>)
{
    return describe::Tone::Busy;
}
constexpr describe::Tone tone(describe::Tag<Response>)
{
    return describe::Tone::Good;
}
constexpr describe::Tone tone(describe::Tag<CheckAnswer>)
{
    return describe::Tone::Calm;
}

constexpr auto facets(describe::Tag<Forward>)
{
    return std::array{describe::FieldFacet{"request", describe::Facet::Detail}};
}
constexpr auto facets(describe::Tag<Response>)
{
    return std::array{describe::FieldFacet{"request", describe::Facet::Detail}};
}
constexpr auto facets(describe::Tag<Fetch>)
{
    return std::array{describe::FieldFacet{"key", describe::Facet::Key}};
}
constexpr auto facets(describe::Tag<Increment>)
{
    return std::array{describe::FieldFacet{"key", describe::Facet::Key}};
}

} // namespace lightcone::real::systems::haproxy
