#include "engine/sim/world_acts.h"

#include "engine/core/check.h"
#include "engine/sim/client_port.h"
#include "engine/sim/recovery_port.h"

#include <algorithm>
#include <string>
#include <vector>

/// Applies actions to a world.
namespace lightcone::sim {

using trace::Direction;
using trace::Event;
using trace::Kind;

Result<void> World::apply(const Action& action, std::string_view text, trace::Sink* sink)
{
    m_step.reset(); // even if the action is refused, because no node has made a new step
    if (const auto reason = whyNot(action)) {
        return fail(*reason);
    }
    EventId act;
    if (!std::holds_alternative<Annotation>(action)) {
        act = record(sink, [&] {
            Event event{{}, m_instant, {}, {}, Kind::Act};
            event.payload = node::makePayload(node::Text{std::string(text)});
            return event;
        });
        returnFutureArrivals();
    }
    if (act && m_recovery.isActive()) {
        m_recovery.beforeStepOrAct(MemberView(*this));
    }
    std::visit(ActionHandler{*this, act, sink}, action);
    if (act && m_recovery.isActive()) {
        m_recovery.afterAct({*this, sink});
    }
    settle();
    return {};
}

template <class T>
void World::ActionHandler::tell(Kind kind, const T& payload, NodeId node, NodeId peer,
                                std::uint8_t detail) const
{
    world.record(sink, [&] {
        Event event{act, world.m_instant, node, peer, kind};
        event.detail = detail;
        event.payload = node::makePayload(payload);
        return event;
    });
}

void World::ActionHandler::operator()(const Request& request) const
{
    world.m_clients.submit({world, sink}, world.slotOf(request.client), request.body, request.to,
                           act);
}

void World::ActionHandler::operator()(const Load& load) const
{
    world.m_loads.start({world, sink}, world.m_clients, load, act);
}

void World::ActionHandler::operator()(const StopLoad&) const
{
    world.m_loads.stopAll({world, sink}, world.m_clients);
}

void World::ActionHandler::operator()(const Crash& crash) const
{
    const auto place = world.slotOf(crash.node);
    if (world.m_recovery.waitsToBoot(place)) {
        world.m_recovery.cancelBoot({world, sink}, place, act);
    } else {
        world.crash(place, trace::CrashReason::Hand, act, sink);
    }
}

void World::ActionHandler::operator()(const Restart& restart) const
{
    if (world.isRejoining(restart.node)) {
        world.m_recovery.startRejoin({world, sink}, world.slotOf(restart.node), act);
    } else {
        world.boot(world.slotOf(restart.node), act, sink);
    }
}

void World::ActionHandler::operator()(const StartNode& start) const
{
    world.boot(world.slotOf(start.node), act, sink);
}

void World::ActionHandler::operator()(const Pause& pause) const
{
    world.pause(world.slotOf(pause.node), act, sink);
}

void World::ActionHandler::operator()(const Resume& resume) const
{
    world.resume(world.slotOf(resume.node), act, sink);
}

void World::ActionHandler::operator()(const faults::network::NetworkFault& fault) const
{
    for (const auto& change : world.m_network.apply(fault)) {
        world.record(sink, [&] { return change.event(act, world.m_instant); });
        if (change.releases != 0) {
            world.release(change.releases);
        }
    }
    world.requeue();
}

void World::ActionHandler::operator()(const Close& close) const
{
    const auto from = world.slotOf(close.from);
    for (Slot to = 0; to < world.slotCount(); ++to) {
        const bool isMeant = close.to ? to == world.slotOf(close.to) : to != from;
        if (isMeant) {
            world.close(from, to, act, sink);
            if (close.direction == Direction::Both) {
                world.close(to, from, act, sink);
            }
        }
    }
}

void World::ActionHandler::operator()(const SetClock& set) const
{
    world.setClock(set, act, sink);
}

void World::ActionHandler::operator()(const SetDisk& set) const
{
    world.m_machines[world.slotOf(set.node)].storage.setCondition(set.condition);
    tell(Kind::Disk, set.condition, set.node, {}, 0);
}

void World::ActionHandler::operator()(const SetCpu& set) const
{
    world.setCpu(set);
    tell(Kind::Cpu, set.condition, set.node, {}, 0);
}

void World::ActionHandler::operator()(const ReplaceDisk& replace) const
{
    if (world.diskOf(replace.node).kind != DiskKind::Healthy) {
        (*this)(SetDisk{replace.node, {}});
    }
    world.m_recovery.replaceDisk({world, sink}, world.slotOf(replace.node), act);
}

void World::ActionHandler::operator()(const SaveDisk& save) const
{
    world.m_recovery.saveDisk({world, sink}, world.slotOf(save.node), act);
}

void World::ActionHandler::operator()(const RestoreDisk& restore) const
{
    const bool ran = world.m_recovery.restoreDisk({world, sink}, world.slotOf(restore.node), act);
    if (ran && !world.whyNot(Restart{restore.node})) {
        (*this)(Restart{restore.node});
    }
}

void World::ActionHandler::come(When when, Instant due) const
{
    if (when == When::Due) {
        world.waitUntil(due);
    }
}

void World::ActionHandler::operator()(const DeliverMessage& deliver) const
{
    const auto slot = *world.findPacket(deliver.message);
    auto& packet = world.m_packets[slot];
    if (packet.heldBy == 0) {
        come(deliver.when, packet.due);
    }
    // An action by hand overrides chance and rules, but does not cross a cut link.
    packet.lost.reset();
    world.deliver(slot, sink);
}

void World::ActionHandler::operator()(const DropMessage& drop) const
{
    world.drop(*world.findPacket(drop.message), trace::DropReason::Hand, sink);
}

void World::ActionHandler::operator()(const DuplicateMessage& duplicate) const
{
    const auto packet = world.m_packets[*world.findPacket(duplicate.message)];
    world.duplicate(packet, sink);
}

void World::ActionHandler::operator()(const DelayMessage& delay) const
{
    const auto slot = *world.findPacket(delay.message);
    auto& packet = world.m_packets[slot];
    if (packet.heldBy != 0) {
        packet.due += delay.by;
    } else {
        world.schedule(slot, std::max(packet.due, world.m_instant) + delay.by);
    }
}

void World::ActionHandler::operator()(const FireTimer& fire) const
{
    const auto slot = *world.findTimer(fire.node, fire.timer);
    come(fire.when, world.m_timers[slot].alarm.due);
    world.fireTimer(slot, sink);
}

void World::ActionHandler::operator()(const FinishSync& finish) const
{
    const auto place = world.slotOf(finish.node);
    come(finish.when, world.m_machines[place].storage.syncDue());
    world.finishSync(place, sink);
}

void World::ActionHandler::operator()(const WakeClient& wake) const
{
    const auto client = world.slotOf(wake.client);
    come(wake.when, world.m_clients.at(client).alarm.due);
    world.m_clients.wake({world, sink}, client);
}

void World::ActionHandler::operator()(const Arrive& arrive) const
{
    const auto loop = *world.m_loads.findOpenLoop(world.slotOf(arrive.client));
    come(arrive.when, world.m_loads.nextArrival(loop).due);
    world.m_loads.arrive({world, sink}, world.m_clients, loop);
}

void World::ActionHandler::operator()(const Annotation& remark) const
{
    world.record(sink, [&] {
        Event event{remark.cause, world.m_instant, remark.node, {}, remark.kind};
        event.detail = remark.detail;
        event.tag = remark.tag;
        event.payload = node::makePayload(node::Text{remark.text});
        return event;
    });
}

} // namespace lightcone::sim
