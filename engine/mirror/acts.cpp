#include "engine/core/check.h"
#include "engine/faults/links.h"
#include "engine/mirror/world.h"
#include "engine/scenario/binding.h"
#include "engine/sim/lines.h"

#include <algorithm>
#include <utility>

/// What people do to the live cluster: requests, faults and their consequences.
namespace lightcone::mirror {

using trace::Direction;
using trace::Event;
using trace::Kind;

namespace {

/// Every affected node reports the same line. Reports within this time belong to one act.
constexpr Duration sameAct = std::chrono::seconds(10);

} // namespace

/// The immediate consequences of an act on the network, clocks or disks.
struct World::ActConsequences
{
    World& world;
    EventId act;
    trace::Sink* sink;

    template <class T>
    void tell(Kind kind, const T& payload, NodeId node, NodeId peer, std::uint8_t detail) const
    {
        world.record(sink, [&] {
            Event event{act, world.m_now, node, peer, kind};
            event.detail = detail;
            event.payload = node::makePayload(payload);
            return event;
        });
    }

    [[nodiscard]] bool isMember(NodeId id) const { return world.find(id) != nullptr; }

    /// Records one event for each link that changes.
    template <class LinkFault>
    void changeLinks(const LinkFault& fault) const
    {
        std::vector<NodeId> members;
        for (const auto& member : world.m_members) {
            members.push_back(member.id);
        }
        for (const auto& link : faults::linksOf(fault, {members})) {
            if (!isMember(link.from) || !isMember(link.to) || link.from == link.to) {
                continue; // another build wrote the line
            }
            const auto changed = world.m_network.setCut(
                world.placeOf(link.from), world.placeOf(link.to), link.cut, link.direction);
            if (!changed) {
                continue;
            }
            world.record(sink, [&] {
                Event event{act, world.m_now, world.m_members[changed->from].id,
                            world.m_members[changed->to].id, link.cut ? Kind::Cut : Kind::Heal};
                event.detail = static_cast<std::uint8_t>(changed->direction);
                return event;
            });
        }
    }

    void operator()(const sim::Cut& cut) const { changeLinks(cut); }
    void operator()(const sim::Heal& heal) const { changeLinks(heal); }
    void operator()(const sim::Partition& partition) const { changeLinks(partition); }
    void operator()(const sim::Isolate& isolate) const { changeLinks(isolate); }
    void operator()(const sim::Rejoin& rejoin) const { changeLinks(rejoin); }
    void operator()(const sim::HealAll& heal) const { changeLinks(heal); }

    void operator()(const sim::ChangeNetwork& change) const
    {
        world.m_network.changeAll(change.change);
        tell(Kind::Link, world.m_network.networkModel(), {}, {}, 0);
    }

    void tellLink(NodeId from, NodeId to, Direction direction) const
    {
        tell(Kind::Link, world.m_network.model(world.placeOf(from), world.placeOf(to)), from, to,
             static_cast<std::uint8_t>(direction));
    }

    void operator()(const sim::ChangeLink& change) const
    {
        if (!isMember(change.from) || !isMember(change.to)) {
            return;
        }
        const auto from = world.placeOf(change.from);
        const auto to = world.placeOf(change.to);
        world.m_network.change(from, to, change.change);
        if (change.direction == Direction::Both) {
            world.m_network.change(to, from, change.change);
        }
        tellLink(change.from, change.to, change.direction);
    }

    void operator()(const sim::ResetLink& reset) const
    {
        if (!isMember(reset.from) || !isMember(reset.to)) {
            return;
        }
        const auto from = world.placeOf(reset.from);
        const auto to = world.placeOf(reset.to);
        world.m_network.reset(from, to);
        if (reset.direction == Direction::Both) {
            world.m_network.reset(to, from);
        }
        tellLink(reset.from, reset.to, reset.direction);
    }

    void operator()(const sim::ResetNetwork&) const
    {
        world.m_network.resetAll();
        tell(Kind::Link, world.m_network.networkModel(), {}, {}, 0);
    }

    void operator()(const sim::AddRule& add) const
    {
        world.m_network.addRule(add.rule, add.name);
        tell(Kind::Rule, add.rule, {}, {}, 1);
    }

    void removeRule(std::size_t index) const
    {
        const auto removed = world.m_network.removeRule(index);
        tell(Kind::Rule, removed.rule, {}, {}, 0);
    }

    void operator()(const sim::RemoveRule& remove) const
    {
        if (const auto index = world.m_network.findRule(remove.rule)) {
            removeRule(*index);
        }
    }

    void operator()(const sim::ClearRules&) const
    {
        while (!world.m_network.rules().empty()) {
            removeRule(0);
        }
    }

    void operator()(const sim::SetClock& set) const
    {
        if (auto* member = world.find(set.node)) {
            member->clock.offset = set.offset.value_or(member->clock.offset);
            member->clock.rate = set.rate.value_or(member->clock.rate);
            tell(Kind::Clock, member->clock, set.node, {}, 0);
        }
    }

    void operator()(const sim::SetDisk& set) const
    {
        if (auto* member = world.find(set.node)) {
            member->diskCondition = set.condition;
            tell(Kind::Disk, set.condition, set.node, {}, 0);
        }
    }

    /// Other acts are recorded when they happen.
    template <class Other>
    void operator()(const Other&) const
    {
    }
};

EventId World::actOf(const std::string& line, trace::Sink* sink)
{
    std::erase_if(m_acts, [&](const Recent& each) { return m_now - each.at > sameAct; });
    const auto known = std::ranges::find(m_acts, line, &Recent::line);
    if (known != m_acts.end()) {
        return known->act;
    }
    const auto act = record(sink, [&] {
        Event event{{}, m_now, {}, {}, Kind::Act};
        event.payload = node::makePayload(node::Text{line});
        return event;
    });
    m_acts.push_back({line, act, m_now});
    consequences(line, act, sink);
    return act;
}

void World::consequences(const std::string& line, EventId act, trace::Sink* sink)
{
    const auto planned = readAct(*m_plan, line);
    if (!planned) {
        return; // written by another build: only the act itself can be recorded
    }
    const auto& doing = std::get<scenario::Act>(planned->line.doing);
    const auto action = actionOf(doing, scenario::BindingContext{m_plan.get()});
    if (action) {
        const auto before = m_last;
        std::visit(ActConsequences{*this, act, sink}, *action);
        if (m_last != before) {
            m_faults.push_back(line);
        }
    }
}

void World::take(const UserActed& acted, trace::Sink* sink)
{
    if (acted.request) {
        const auto act = record(sink, [&] {
            Event event{{}, m_now, {}, {}, Kind::Act};
            event.payload = node::makePayload(node::Text{acted.line});
            return event;
        });
        m_operations[acted.request].act = act;
        return;
    }
    const auto act = actOf(acted.line, sink);
    if (auto* member = find(acted.node)) {
        member->act = act;
    }
}

void World::take(const RequestTimedOut& gaveUp, trace::Sink* sink)
{
    const auto operation = m_operations.find(gaveUp.request);
    if (operation == m_operations.end()) {
        return;
    }
    const auto begun = operation->second.request;
    if (begun) {
        record(sink, [&] {
            Event event{begun, m_now, gaveUp.request.client, {}, Kind::Reply};
            event.detail = static_cast<std::uint8_t>(node::Answer::Unknown);
            event.request = gaveUp.request;
            return event;
        });
    } else {
        note({}, operation->second.act, "no node could be asked", sink);
    }
    m_operations.erase(operation);
    auto& newest = m_finished[gaveUp.request.client];
    newest = std::max(newest, gaveUp.request.sequence);
}

} // namespace lightcone::mirror
