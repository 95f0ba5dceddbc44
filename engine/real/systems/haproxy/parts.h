#pragma once

#include "engine/real/systems/haproxy/messages.h"
#include "engine/real/systems/system.h"

/// What the system is made of.
namespace lightcone::real::systems::haproxy {

/// HAProxy is the first member, and the backends follow.
constexpr NodeId balancerId{1};
constexpr std::string_view balancerRole = "balancer";
constexpr std::string_view backendRole = "backend";

// In the configuration that we write.
constexpr std::string_view proxyName = "service";
constexpr std::string_view socketName = "stats.sock";
constexpr std::string_view masterSocketName = "master.sock";
constexpr std::string_view configurationName = "haproxy.cfg";
constexpr std::uint32_t maxWeight = 256;

const System& haproxySystem();

node::Card haproxyCard();
void adaptCardToWatching(node::Card&);

Result<std::vector<node::Member>> membersOf(const Parameters&);
Launch launchOf(const Layout&, NodeId);
std::string_view balanceOf(Algorithm); ///< its word in the configuration
std::string configurationOf(const Layout&, const Parameters&);

Result<std::unique_ptr<Service>> backendOf(ServiceHost&);
std::unique_ptr<Decoder> decoderOf();

/// layout: nullptr for an HAProxy that is not ours.
std::unique_ptr<Client> clientOf(Loop&, const Contact&, const Layout* layout);

std::unique_ptr<Probe> probeOf(Loop&, const Contact&, Resolve);
std::unique_ptr<Observer> observerOf(const Layout&);
std::unique_ptr<Checker> checkerOf(const Layout&);

inline Parameters parametersOf(const Layout& layout)
{
    return describe::fromValue<Parameters>(layout.parameters).value();
}

inline Contact socketOf(const Layout& layout, std::string_view name = socketName)
{
    return {.address = {layout.of(balancerId).folder / name}, .isOurs = true};
}

} // namespace lightcone::real::systems::haproxy
