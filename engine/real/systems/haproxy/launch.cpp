#include "engine/language/plural.h"
#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/wire.h"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>

namespace lightcone::real::systems::haproxy {

namespace {

/// Parses the `weights` setting. If it is empty, every backend has weight 1.
Result<std::vector<std::uint64_t>> weightsOf(const Parameters& parameters)
{
    auto text = parameters.weights;
    std::ranges::replace(text, ',', ' ');
    std::istringstream words(text);
    std::vector<std::uint64_t> weights;
    bool fit = true;
    for (std::string word; words >> word;) {
        const auto weight = weights.emplace_back(leadingNumber(word));
        fit = fit && std::to_string(weight) == word && weight <= maxWeight;
    }
    if (weights.empty()) {
        weights.assign(parameters.backends, 1);
    }
    if (!fit || weights.size() != parameters.backends) {
        return fail(fmt::format("weights: expected {} from 0 to {}",
                                language::counted(parameters.backends, "weight"), maxWeight));
    }
    return weights;
}

std::int64_t inMilliseconds(Duration time)
{
    return std::chrono::ceil<std::chrono::milliseconds>(time).count();
}

/// Returns the global, defaults and frontend sections of the configuration. A single thread keeps
/// HAProxy's balancing decisions in order. The stats socket has no password, so it is created in
/// the member's private folder, which is the working directory.
std::string frontOf(const MemberSite& site, const Parameters& parameters)
{
    return fmt::format(R"(global
    nbthread 1
    maxconn 2000
    no strict-limits
    noreuseport
    stats socket unix@{0} mode 600 level admin
    log stdout format raw local0

defaults
    mode http
    log global
    timeout client 24h
    timeout connect {1}ms
    timeout queue {1}ms
    timeout server {1}ms
    timeout check {1}ms

frontend front
    bind 127.0.0.1:{2}
    option httplog
    http-after-response set-header X-Balancer "{3}"
    default_backend {4}
)",
                       socketName, inMilliseconds(parameters.timeout), site.clientPort,
                       Routing::format, proxyName);
}

std::string backendsOf(const ClusterLayout& layout, const Parameters& parameters)
{
    auto text = fmt::format("\nbackend {}\n    balance {}\n    retries {}\n", proxyName,
                            balanceKeyword(parameters.algorithm), parameters.retries);
    text += parameters.algorithm == Algorithm::Hash ? "    hash-type consistent\n" : "";
    text += parameters.retryOn == RetryOn::AnyError ? "    retry-on all-retryable-errors\n" : "";
    text += parameters.retriesWrites ? "" : "    http-request disable-l7-retry if METH_POST\n";
    text += parameters.redispatch ? "    option redispatch 1\n" : "";
    std::string options;
    if (parameters.probeEvery > Duration::zero()) {
        text += "    option httpchk\n";
        options =
            fmt::format(" check inter {}ms fall {} rise {}", inMilliseconds(parameters.probeEvery),
                        parameters.unhealthyAfter, parameters.healthyAfter);
    }
    const auto weights = weightsOf(parameters).value();
    for (std::size_t i = 0; i < weights.size(); ++i) {
        const auto& site = layout.sites[i + 1];
        text += fmt::format("    server {} 127.0.0.1:{} weight {} maxconn {}{}\n", site.member.name,
                            site.proxyPort, weights[i], parameters.maxConnections, options);
    }
    return text;
}

} // namespace

Result<std::vector<node::Member>> membersOf(const Parameters& parameters)
{
    if (const auto weights = weightsOf(parameters); !weights) {
        return weights.error();
    }
    std::vector<node::Member> members{{balancerId, "lb1", std::string(balancerRole), 0}};
    for (std::uint32_t i = 1; i <= parameters.backends; ++i) {
        members.push_back({NodeId(i + 1), fmt::format("b{}", i), std::string(backendRole), 1});
    }
    return members;
}

LaunchSpec launchOf(const ClusterLayout& layout, NodeId id)
{
    const auto& site = layout.siteOf(id);
    if (id != balancerId) {
        return {{}, {}, {fmt::format("{}/{}", proxyName, site.member.name)}};
    }
    const std::string file(configurationName);
    return {{"haproxy", "-W", "-db", "-S", fmt::format("unix@{},mode,600", masterSocketName), "-f",
             file},
            {{file, configurationOf(layout, parametersOf(layout))}}};
}

std::string_view balanceKeyword(Algorithm algorithm)
{
    constexpr std::array words{"roundrobin", "static-rr", "leastconn", "random(1)",
                               "random(2)",  "first",     "uri"};
    return words.at(static_cast<std::size_t>(algorithm));
}

std::string configurationOf(const ClusterLayout& layout, const Parameters& parameters)
{
    return frontOf(layout.siteOf(balancerId), parameters) + backendsOf(layout, parameters);
}

} // namespace lightcone::real::systems::haproxy
