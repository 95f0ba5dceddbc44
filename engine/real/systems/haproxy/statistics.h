#pragma once

#include "engine/core/error.h"
#include "engine/real/systems/haproxy/state.h"
#include "engine/trace/symptom.h"

#include <deque>
#include <span>
#include <string_view>

/// Parses HAProxy's CSV statistics, from `show stat` or from the stats page. The input is
/// untrusted.
namespace lightcone::real::systems::haproxy {

struct ServerStatistics
{
    std::string proxy;
    std::string name;
    std::string address{}; ///< HAProxy reports it only to an operator, or with `stats show-legends`
    Upstream metrics{}; ///< Upstream::share is not set

    [[nodiscard]] std::string identity() const { return proxy + "/" + name; }
};

/// The requests that a frontend, a backend or a server has completed since HAProxy started.
struct ResponseCounts
{
    std::uint64_t all = 0;
    std::uint64_t failed = 0; ///< responses with 5xx or, without HTTP, connection errors
};

struct Statistics
{
    static constexpr std::size_t maxServers = 256;

    State balancer{.role = Role::Balancer}; ///< without `backends`
    std::vector<ServerStatistics> servers{}; ///< servers in maintenance come last

    // These members also cover the servers beyond maxServers.
    std::size_t serverCount = 0;
    std::vector<trace::Symptom> symptoms{};
    /// Keyed by the proxy's name or the server's identity.
    std::map<std::string, ResponseCounts> responses{};
};

/// Parses the CSV. Columns are found by name, and a missing column counts as empty. `proxy` selects
/// one backend; if it is empty, all backends count. The error text has no grammatical subject, and
/// never quotes the input.
Result<Statistics> readStatistics(std::string_view csv, std::string_view proxy = {});

/// Computes each server's share of the newest requests from the counters of successive polls.
class RecentShares
{
public:
    void updateShares(std::vector<ServerStatistics>&);

private:
    struct Sample
    {
        std::uint64_t total = 0;
        std::map<std::string, std::uint64_t> counts{};
    };

    std::deque<Sample> m_samples{Sample{}}; ///< the oldest first; the totals increase
};

/// Finds the proxies and servers whose requests are failing, from the counters of successive polls.
/// Only newer requests clear a failure; time alone does not.
class RecentFailures
{
public:
    std::vector<trace::Symptom> find(const std::map<std::string, ResponseCounts>&, Instant now);

private:
    struct Window
    {
        /// Each sample has more requests than the previous one.
        std::deque<std::pair<Instant, ResponseCounts>> samples{};
        bool fails = false;
    };

    std::map<std::string, Window> m_windows;
};

/// Returns the state of a server that cannot be polled itself, as seen by one or more balancers.
/// The health checks of the first balancer are used.
State serverState(std::string identity, std::span<const Upstream> views);

} // namespace lightcone::real::systems::haproxy
