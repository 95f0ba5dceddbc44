#include "engine/protocols/load_balancer/load_balancer.h"

#include "engine/protocols/load_balancer/agent.h"
#include "engine/protocols/load_balancer/backend.h"
#include "engine/protocols/load_balancer/balancer.h"
#include "engine/protocols/load_balancer/configurator.h"
#include "engine/protocols/load_balancer/health.h"

#include <algorithm>
#include <type_traits>

namespace lightcone::protocols::load_balancer {
namespace {

/// The tiers between which a message travels.
struct TierRoute
{
    Tier from;
    Tier to;
};

TierRoute routeOf(const Message& message)
{
    struct RouteVisitor
    {
        TierRoute operator()(const Ask&) const { return {Tier::Agents, Tier::Balancers}; }
        TierRoute operator()(const Cancel&) const { return {Tier::Agents, Tier::Balancers}; }
        TierRoute operator()(const Relay&) const { return {Tier::Balancers, Tier::Agents}; }
        TierRoute operator()(const Forward&) const { return {Tier::Balancers, Tier::Backends}; }
        TierRoute operator()(const Withdraw&) const { return {Tier::Balancers, Tier::Backends}; }
        TierRoute operator()(const Probe&) const { return {Tier::Balancers, Tier::Backends}; }
        TierRoute operator()(const Response&) const { return {Tier::Backends, Tier::Balancers}; }
        TierRoute operator()(const ProbeAnswer&) const { return {Tier::Backends, Tier::Balancers}; }
        TierRoute operator()(const Configure&) const { return {Tier::Balancers, Tier::Balancers}; }
        TierRoute operator()(const Configured&) const { return {Tier::Balancers, Tier::Balancers}; }
    };
    return std::visit(RouteVisitor(), message);
}

template <class View, class T>
concept HandlesMessage =
    requires(View role, const node::Moment& moment, const T& message, LoadBalancer::Out& out) {
        role.onMessage(moment, NodeId{}, message, out);
    };

} // namespace

LoadBalancer::LoadBalancer(node::Seat<LoadBalancer> seat)
    : m_seat(std::move(seat))
    , m_topology(std::make_shared<const Topology>(m_seat.parameters()))
{
}

void LoadBalancer::onStart(const Moment& moment, const Durable& disk, Out& out)
{
    m_asOf = moment.now;
    m_startedAt = moment.now;
    switch (tier()) {
    case Tier::Agents:
        Agent(*this).start(out);
        break;
    case Tier::Balancers:
        Balancer(*this).start(moment, disk, out);
        break;
    case Tier::Backends:
        Backend(*this).start(moment, disk, out);
        break;
    }
}

template <class Held>
void LoadBalancer::deliver(const Moment& moment, NodeId from, const Held& message, Out& out)
{
    if constexpr (HandlesMessage<Agent, Held>) {
        Agent(*this).onMessage(moment, from, message, out);
    } else if constexpr (HandlesMessage<Balancer, Held>) {
        Balancer(*this).onMessage(moment, from, message, out);
    } else if constexpr (HandlesMessage<Health, Held>) {
        Health(*this).onMessage(moment, from, message, out);
    } else if constexpr (HandlesMessage<Configurator, Held>) {
        Configurator(*this).onMessage(moment, from, message, out);
    } else {
        Backend(*this).onMessage(moment, from, message, out);
    }
}

void LoadBalancer::onMessage(const Moment& moment, NodeId from, const Message& message, Out& out)
{
    m_asOf = moment.now;
    const auto way = routeOf(message);
    const bool isMember = from && from.value <= m_seat.members().size();
    if (!isMember || m_topology->tierOf(from) != way.from || tier() != way.to) {
        out.ignoresBecause("no such node sends that");
        return;
    }
    if (tier() == Tier::Backends) {
        Backend(*this).updateUtilisation(moment.now);
    }
    std::visit([&](const auto& held) { deliver(moment, from, held, out); }, message);
    updateQueueLength();
}

void LoadBalancer::onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out)
{
    m_asOf = moment.now;
    switch (timer) {
    case Timer::Attempt:
        Agent(*this).onAttemptTimeout(moment, about, out);
        break;
    case Timer::Retry:
        Agent(*this).retry(moment, about, out);
        break;
    case Timer::Hedge:
        Agent(*this).hedge(moment, about, out);
        break;
    case Timer::Deadline:
        Agent(*this).onDeadline(about, out);
        break;
    case Timer::Upstream:
        Balancer(*this).onUpstreamTimeout(moment, about, out);
        break;
    case Timer::Penalty:
        Balancer(*this).endPenalty(about, out);
        break;
    case Timer::Probe:
        Health(*this).sendProbes(moment, out);
        break;
    case Timer::Readmit:
        Health(*this).readmit(moment, NodeId(static_cast<std::uint32_t>(about)), out);
        break;
    case Timer::Weigh:
        Configurator(*this).applyNextWeight(moment, out);
        break;
    case Timer::Service:
        Backend(*this).updateUtilisation(moment.now);
        Backend(*this).onServed(moment, about, out);
        break;
    case Timer::Warm:
        out.applies("warmsUp");
        break; // updateQueueLength() below updates the backend's role.
    }
    updateQueueLength();
}

void LoadBalancer::onRequest(const Moment& moment, RequestId id, const Request& held, Out& out)
{
    m_asOf = moment.now;
    std::visit(
        [&]<class Held>(const Held& each) {
            if constexpr (std::is_same_v<Held, Fetch>) {
                Agent(*this).handleRequest(moment, id, each, out);
            } else if constexpr (std::is_same_v<Held, Slow> || std::is_same_v<Held, Fail>) {
                Backend(*this).handleRequest(moment, id, each, out);
            } else {
                Configurator(*this).handleRequest(moment, id, each, out);
            }
        },
        held);
    updateQueueLength();
}

void LoadBalancer::updateQueueLength()
{
    switch (tier()) {
    case Tier::Agents:
        m_queue = m_open.size();
        break;
    case Tier::Balancers:
        m_queue = m_errands.size();
        break;
    case Tier::Backends:
        m_queue = m_waiting.size() + m_running.size();
        Backend(*this).updateRole(m_asOf);
        break;
    }
}

bool LoadBalancer::isUsable(NodeId backend) const
{
    const auto& upstream = m_backends.at(backend);
    return !upstream.ejected && !upstream.down && !m_configuration.drained.contains(backend);
}

std::uint32_t LoadBalancer::inFlightLimit(const Upstream& upstream, Instant now) const
{
    const auto maximum = parameters().maxInFlight;
    const auto part = static_cast<std::uint32_t>(slowStartRamp(upstream, now) * maximum);
    return std::max(1U, part);
}

bool LoadBalancer::isOnlyBusy(NodeId backend) const
{
    const auto own = m_throughputs.find(backend);
    if (own == m_throughputs.end() || !own->second.hadQueue
        || m_asOf - own->second.at >= parameters().upstreamTimeout) {
        return false;
    }
    double others = 0;
    double served = 0;
    bool areAllBusy = true;
    for (const auto& [other, throughput] : m_throughputs) {
        if (other != backend && isUsable(other) && weightOf(other) > 0) {
            ++others;
            areAllBusy = areAllBusy && throughput.hadQueue;
            served += throughput.servedAt(m_asOf, parameters());
        }
    }
    return areAllBusy || 2 * own->second.servedAt(m_asOf, parameters()) * others >= served;
}

std::size_t LoadBalancer::maxEjected() const
{
    return static_cast<std::size_t>(parameters().mostEjected
                                    * static_cast<double>(m_topology->backends.size()));
}

double LoadBalancer::slowStartRamp(const Upstream& upstream, Instant now) const
{
    if (!upstream.startedSlowlyAt) {
        return 1;
    }
    const auto gone = static_cast<double>((now - *upstream.startedSlowlyAt).count());
    return std::clamp(gone / static_cast<double>(parameters().slowStart.count()), 0.0, 1.0);
}

} // namespace lightcone::protocols::load_balancer
