#pragma once

#include "engine/real/systems/haproxy/messages.h"
#include "engine/real/systems/system.h"

/// The parts of the HAProxy system.
namespace lightcone::real::systems::haproxy {

/// HAProxy is the first member, and the backends follow.
constexpr NodeId balancerId{1};
constexpr std::string_view balancerRole = "balancer";
constexpr std::string_view backendRole = "backend";

// Names in the configuration that Lightcone writes.
constexpr std::string_view proxyName = "service";
constexpr std::string_view socketName = "stats.sock";
constexpr std::string_view masterSocketName = "master.sock";
constexpr std::string_view configurationName = "haproxy.cfg";
constexpr std::uint32_t maxWeight = 256;

const System& haproxySystem();

node::Card haproxyCard();
void adaptCardToWatching(node::Card&);

Result<std::vector<node::Member>> membersOf(const Parameters&);
LaunchSpec launchOf(const ClusterLayout&, NodeId);
std::string_view balanceKeyword(Algorithm); ///< the algorithm's keyword in the configuration
std::string configurationOf(const ClusterLayout&, const Parameters&);

Result<std::unique_ptr<Service>> makeBackend(ServiceHost&);
std::unique_ptr<Decoder> makeDecoder();

/// `layout` is nullptr for an HAProxy that Lightcone has not started.
std::unique_ptr<Client> makeClient(IoLoop&, const ConnectionConfig&, const ClusterLayout* layout);

std::unique_ptr<Probe> makeProbe(IoLoop&, const ConnectionConfig&, MemberResolver);
std::unique_ptr<MessageObserver> makeObserver(const ClusterLayout&);
std::unique_ptr<Checker> makeChecker(const ClusterLayout&);

inline Parameters parametersOf(const ClusterLayout& layout)
{
    return describe::fromValue<Parameters>(layout.parameters).value();
}

inline ConnectionConfig socketOf(const ClusterLayout& layout, std::string_view name = socketName)
{
    return {.address = {layout.siteOf(balancerId).folder / name}, .isOurs = true};
}

} // namespace lightcone::real::systems::haproxy
