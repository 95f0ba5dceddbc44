#include "engine/core/check.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/scenario/parser/binding.h"
#include "engine/sim/lines.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <utility>

/// This file records the actions of users on the live cluster: requests, faults and their
/// consequences.
namespace lightcone::real::cluster::mirror {

using trace::Event;
using trace::Kind;

namespace {

/// Every node that an action affects reports the same line. Reports from different nodes within
/// this time count as one action.
constexpr Duration sameAct = std::chrono::seconds(10);

} // namespace

/// Records the immediate consequences of an action on the network, clocks or disks.
struct ClusterMirror::ActConsequences
{
    ClusterMirror& world;
    EventId act;
    trace::EventSink* sink;

    template <class T>
    void recordEvent(Kind kind, const T& payload, NodeId node, NodeId peer,
                     std::uint8_t detail) const
    {
        world.record(sink, [&] {
            Event event{act, world.m_now, node, peer, kind};
            event.detail = detail;
            event.payload = node::makePayload(payload);
            return event;
        });
    }

    template <std::convertible_to<faults::network::NetworkFault> Fault>
    void operator()(const Fault& fault) const
    {
        for (const auto& change : world.m_network.apply(fault)) {
            world.record(sink, [&] { return change.event(act, world.m_now); });
        }
    }

    void operator()(const sim::SetClock& set) const
    {
        if (auto* member = world.find(set.node)) {
            member->clock.offset = set.offset.value_or(member->clock.offset);
            member->clock.rate = set.rate.value_or(member->clock.rate);
            recordEvent(Kind::Clock, member->clock, set.node, {}, 0);
        }
    }

    void operator()(const sim::SetDisk& set) const
    {
        if (auto* member = world.find(set.node)) {
            member->diskCondition = set.condition;
            recordEvent(Kind::Disk, set.condition, set.node, {}, 0);
        }
    }

    /// Other actions, such as a pause, are recorded when the node's input log shows their effect.
    template <class Other>
    void operator()(const Other&) const
    {
    }
};

EventId ClusterMirror::recordAct(const std::string& line, bool isOwn, trace::EventSink* sink)
{
    return record(sink, [&] {
        Event event{{}, m_now, {}, {}, Kind::Act};
        event.detail = isOwn ? 0 : trace::actOfOperator;
        event.payload = node::makePayload(node::Text{line});
        return event;
    });
}

EventId ClusterMirror::findOrRecordAct(const std::string& line, NodeId reporter,
                                       trace::EventSink* sink)
{
    bool isOwn = !reporter;
    if (auto* member = find(reporter)) {
        auto& sent = member->ownActs;
        if (const auto found = std::ranges::find(sent, line); found != sent.end()) {
            // The node reports actions in order, so it must have rejected the earlier ones.
            sent.erase(sent.begin(), found + 1);
            isOwn = true;
        }
    }
    std::erase_if(m_acts, [&](const RecentAct& each) { return m_now - each.at > sameAct; });
    const auto known = std::ranges::find_if(m_acts, [&](const RecentAct& each) {
        return each.line == line && !std::ranges::contains(each.reporters, reporter);
    });
    if (known != m_acts.end()) {
        known->reporters.push_back(reporter);
        return known->act;
    }
    const auto act = recordAct(line, isOwn, sink);
    m_acts.push_back({line, act, m_now, {reporter}});
    recordActConsequences(line, act, sink);
    return act;
}

void ClusterMirror::recordActConsequences(const std::string& line, EventId act,
                                          trace::EventSink* sink)
{
    const auto planned = readAct(*m_plan, line);
    if (!planned) {
        // This build cannot parse the line of another build, so only the action itself is recorded.
        return;
    }
    const auto& statement = std::get<scenario::parser::Act>(planned->line.statement);
    const auto action = actionOf(statement, scenario::parser::BindingContext{m_plan.get()});
    if (action) {
        const auto before = m_last;
        std::visit(ActConsequences{*this, act, sink}, *action);
        if (m_last != before) {
            m_faults.push_back(line);
        }
    }
}

void ClusterMirror::applyInput(const UserActed& acted, trace::EventSink* sink)
{
    if (acted.request && acted.node) {
        if (const auto open = m_operations.find(acted.request); open != m_operations.end()) {
            open->second.knownAs = acted.node;
            m_firstIds[acted.node] = acted.request.client;
        }
        return;
    }
    if (acted.request) {
        const auto act = recordAct(acted.line, true, sink);
        m_operations[acted.request].act = act;
        return;
    }
    const auto act = findOrRecordAct(acted.line, {}, sink);
    if (auto* member = find(acted.node)) {
        member->act = act;
    }
}

} // namespace lightcone::real::cluster::mirror
