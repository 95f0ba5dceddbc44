#include "engine/core/check.h"
#include "engine/real/cluster/mirror/abridged.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/real/cluster/state_size.h"
#include "engine/sim/lines.h"
#include "engine/trace/symptom_log.h"
#include "engine/trace/time_of_day.h"

#include <algorithm>
#include <set>
#include <string>
#include <tuple>
#include <utility>

/// This file describes the state of a live cluster for the views.
namespace lightcone::real::cluster::mirror {

using trace::ClusterState;
using trace::Life;
using trace::NodeState;

bool ClusterMirror::isReachable(NodeId id) const
{
    const auto* member = find(id);
    return member != nullptr && !member->whyUnreachable && member->life != Life::Crashed;
}

sim::DiskCondition ClusterMirror::diskConditionOf(NodeId id) const
{
    const auto* member = find(id);
    return member != nullptr ? member->diskCondition : sim::DiskCondition{};
}

NodeState ClusterMirror::conditionOf(NodeId id) const
{
    NodeState state{id};
    const auto* member = find(id);
    if (member == nullptr) {
        state.life = Life::Up; // a client
        return state;
    }
    state.life = member->life;
    const auto& names = m_plan->protocol->card().timers;
    for (const auto& armed : member->timers) {
        const auto kind = armed.id.kind;
        auto name = kind < names.size() ? names[kind] : std::to_string(kind);
        state.timers.push_back(
            {std::move(name), armed.id.about, armed.armed, armed.due, armed.cause});
    }
    state.lastStep = member->lastStep;
    state.unsyncedWrites = member->writing.size();
    // Ignore a small negative offset, because delay on a busy connection makes a clock look behind.
    const bool isOff = member->offset > Duration::zero() || -member->offset >= trace::minClockError;
    state.clockOffset = (isOff ? member->offset : Duration::zero()) + member->clock.offset;
    state.clockRate = member->clock.rate;
    state.disk = sim::toText(member->diskCondition);
    for (const auto& each : m_symptoms) {
        if (each.name == trace::asideSymptom
            && trace::memberNamed(m_plan->about, each.node) == id) {
            state.disk = "unusable";
        }
    }
    return state;
}

std::size_t ClusterMirror::largestState() const
{
    std::size_t largest = 0;
    for (const auto& member : m_members) {
        largest =
            std::max(largest, member.node ? cluster::estimatedBytes(member.node->object()) : 0);
    }
    return largest;
}

ClusterState ClusterMirror::state(Detail detail) const
{
    const bool abridges =
        detail == Detail::AbridgedIfLarge && largestState() > cluster::largeStateBytes;
    ClusterState state;
    state.event = m_last;
    state.now = m_now;
    for (const auto& member : m_members) {
        auto& node = state.nodes.emplace_back(conditionOf(member.id));
        if (member.node && detail != Detail::None) {
            node.state = abridges ? abridged(member.node->object()) : member.node->describe();
        }
    }
    std::set<NodeId> clients;
    for (const auto& [request, operation] : m_operations) {
        if (operation.act || (operation.heard && m_now - *operation.heard < maxClientSilence)) {
            clients.insert(request.client);
        }
    }
    for (const auto client : clients) {
        state.nodes.push_back(conditionOf(client));
    }
    for (const auto& [name, flight] : m_flights) {
        // The arrival time is not known yet. MirroredView::stateOf() looks it up in the trace
        // later.
        state.flights.push_back({flight.send,
                                 name.from,
                                 flight.to,
                                 trace::Channel::Message,
                                 flight.payload,
                                 {},
                                 flight.sent,
                                 flight.sent + std::chrono::milliseconds(1),
                                 false});
    }
    std::ranges::sort(state.flights, {},
                      [](const auto& each) { return std::tie(each.due, each.message); });
    state.links = trace::withLostConnections(m_network.links(), m_plan->about, m_symptoms);
    const auto names = m_plan->about.names();
    for (const auto& active : m_network.rules()) {
        state.rules.push_back(sim::toLine(active.rule, names));
    }
    return state;
}

} // namespace lightcone::real::cluster::mirror
