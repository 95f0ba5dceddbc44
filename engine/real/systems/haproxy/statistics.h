#pragma once

#include "engine/core/error.h"
#include "engine/real/systems/haproxy/state.h"
#include "engine/trace/symptom.h"

#include <deque>
#include <span>
#include <string_view>

/// HAProxy's statistics as CSV, from `show stat` or from its stats page. They are hostile.
namespace lightcone::real::systems::haproxy {

struct ServerStatistics
{
    std::string proxy;
    std::string name;
    std::string address{}; ///< HAProxy tells it only to an operator, or with `stats show-legends`
    Upstream metrics{}; ///< without the share

    [[nodiscard]] std::string identity() const { return proxy + "/" + name; }
};

/// The requests that a frontend, a backend or a server has ended since HAProxy started.
struct ResponseCounts
{
    std::uint64_t all = 0;
    std::uint64_t failed = 0; ///< with 5xx; without HTTP, by an error of the connection
};

struct Statistics
{
    static constexpr std::size_t maxServers = 256;

    State balancer{.role = Role::Balancer}; ///< without `backends`
    std::vector<ServerStatistics> servers{}; ///< those in maintenance come last

    // Also of the servers beyond the limit.
    std::size_t serverCount = 0;
    std::vector<trace::Symptom> symptoms{};
    std::map<std::string, ResponseCounts> responses{}; ///< by proxy, or by a server's identity
};

/// Columns are found by name, and a missing one counts as empty. proxy: the only backend that
/// counts; empty for all. The error has no subject, and repeats nothing of the text.
Result<Statistics> readStatistics(std::string_view csv, std::string_view proxy = {});

/// Each server's share of the newest requests, from the counters of successive polls.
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

    std::deque<Sample> m_samples{Sample{}}; ///< the oldest first; each has a higher total
};

/// Finds where requests fail, from the counters of successive polls. Only newer requests end that.
class RecentFailures
{
public:
    std::vector<trace::Symptom> find(const std::map<std::string, ResponseCounts>&, Instant now);

private:
    struct Window
    {
        std::deque<std::pair<Instant, ResponseCounts>>
            samples{}; ///< each has more than the one before
        bool fails = false;
    };

    std::map<std::string, Window> m_windows;
};

/// The state of a server that cannot be asked, as one or more balancers see it. The first one's
/// health checks count.
State serverState(std::string identity, std::span<const Upstream> views);

} // namespace lightcone::real::systems::haproxy
