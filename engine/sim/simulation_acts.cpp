#include "engine/sim/simulation_acts.h"

#include "engine/core/check.h"
#include "engine/sim/client_port.h"
#include "engine/sim/recovery_port.h"

#include <algorithm>
#include <string>
#include <vector>

/// The part of Simulation that applies actions.
namespace lightcone::sim {

using trace::Direction;
using trace::Event;
using trace::Kind;

Result<void> Simulation::apply(const Action& action, std::string_view text, trace::EventSink* sink)
{
    // Reset the last step even if the action is refused, because no node has made a new step.
    m_step.reset();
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
    if (!std::holds_alternative<EndFault>(action)) {
        m_activeFaults.record(action, act, m_instant);
    }
    if (act && m_recovery.isActive()) {
        m_recovery.afterAct({*this, sink});
    }
    skipStaleEntries();
    return {};
}

void Simulation::ActionHandler::operator()(const EndFault& end) const
{
    const bool isPlain = !simulation.m_activeFaults.overlaps(end);
    auto parts = simulation.m_activeFaults.apply(end, act, simulation.m_instant);
    if (isPlain) {
        std::visit(*this, parts.front());
        return;
    }
    // Skip restarts and resumes that are impossible. A fault of a region may have missed a member,
    // such as a spare.
    std::erase_if(parts, [this](const Action& part) {
        return (std::holds_alternative<Restart>(part) || std::holds_alternative<Resume>(part))
            && simulation.whyNot(part);
    });
    applyParts(parts);
}

void Simulation::ActionHandler::operator()(const Request& request) const
{
    simulation.m_clients.submit({simulation, sink}, simulation.slotOf(request.client), request.body,
                                request.to, act);
}

void Simulation::ActionHandler::operator()(const Load& load) const
{
    simulation.m_loads.start({simulation, sink}, simulation.m_clients, load, act);
}

void Simulation::ActionHandler::operator()(const StopLoad&) const
{
    simulation.m_loads.stopAll({simulation, sink}, simulation.m_clients);
}

void Simulation::ActionHandler::operator()(const Crash& crash) const
{
    const auto place = simulation.slotOf(crash.node);
    if (simulation.m_recovery.waitsToBoot(place)) {
        simulation.m_recovery.cancelBoot({simulation, sink}, place, act);
    } else {
        simulation.crash(place, trace::CrashReason::Hand, act, sink);
    }
}

void Simulation::ActionHandler::operator()(const Restart& restart) const
{
    if (simulation.isRejoining(restart.node)) {
        simulation.m_recovery.startRejoin({simulation, sink}, simulation.slotOf(restart.node), act);
    } else {
        simulation.boot(simulation.slotOf(restart.node), act, sink);
    }
}

void Simulation::ActionHandler::operator()(const StartNode& start) const
{
    simulation.boot(simulation.slotOf(start.node), act, sink);
}

void Simulation::ActionHandler::operator()(const Pause& pause) const
{
    simulation.pause(simulation.slotOf(pause.node), act, sink);
}

void Simulation::ActionHandler::operator()(const Resume& resume) const
{
    simulation.resume(simulation.slotOf(resume.node), act, sink);
}

void Simulation::ActionHandler::operator()(const faults::network::NetworkFault& fault) const
{
    for (const auto& change : simulation.m_network.apply(fault)) {
        simulation.record(sink, [&] { return change.event(act, simulation.m_instant); });
        if (change.releases != 0) {
            simulation.releaseHeldPackets(change.releases);
        }
    }
    simulation.requeue();
}

void Simulation::ActionHandler::operator()(const CloseConnection& close) const
{
    const auto from = simulation.slotOf(close.from);
    for (Slot to = 0; to < simulation.slotCount(); ++to) {
        const bool isMeant = close.to ? to == simulation.slotOf(close.to) : to != from;
        if (isMeant) {
            simulation.closeConnection(from, to, act, sink);
            if (close.direction == Direction::Both) {
                simulation.closeConnection(to, from, act, sink);
            }
        }
    }
}

void Simulation::ActionHandler::operator()(const SetClock& set) const
{
    simulation.setClock(set, act, sink);
}

void Simulation::ActionHandler::operator()(const SetDisk& set) const
{
    simulation.m_machines[simulation.slotOf(set.node)].storage.setCondition(set.condition);
    recordCondition(Kind::Disk, set.node, set.condition);
}

void Simulation::ActionHandler::operator()(const ReplaceDisk& replace) const
{
    if (simulation.diskOf(replace.node).kind != DiskKind::Healthy) {
        (*this)(SetDisk{replace.node, {}});
    }
    simulation.m_recovery.replaceDisk({simulation, sink}, simulation.slotOf(replace.node), act);
}

void Simulation::ActionHandler::operator()(const SaveDisk& save) const
{
    simulation.m_recovery.saveDisk({simulation, sink}, simulation.slotOf(save.node), act);
}

void Simulation::ActionHandler::operator()(const RestoreDisk& restore) const
{
    const bool ran =
        simulation.m_recovery.restoreDisk({simulation, sink}, simulation.slotOf(restore.node), act);
    if (ran && !simulation.whyNot(Restart{restore.node})) {
        (*this)(Restart{restore.node});
    }
}

void Simulation::ActionHandler::advanceIfDue(EventTiming when, Instant due) const
{
    if (when == EventTiming::Due) {
        simulation.waitUntil(due);
    }
}

void Simulation::ActionHandler::operator()(const DeliverMessage& deliver) const
{
    const auto slot = *simulation.findPacket(deliver.message);
    auto& packet = simulation.m_packets[slot];
    if (packet.heldBy == 0) {
        advanceIfDue(deliver.when, packet.due);
    }
    // A manual delivery overrides random loss and rules, but cannot cross a cut link.
    packet.lost.reset();
    simulation.deliver(slot, sink);
}

void Simulation::ActionHandler::operator()(const DropMessage& drop) const
{
    simulation.drop(*simulation.findPacket(drop.message), trace::DropReason::Hand, sink);
}

void Simulation::ActionHandler::operator()(const DuplicateMessage& duplicate) const
{
    const auto packet = simulation.m_packets[*simulation.findPacket(duplicate.message)];
    simulation.duplicate(packet, sink);
}

void Simulation::ActionHandler::operator()(const DelayMessage& delay) const
{
    const auto slot = *simulation.findPacket(delay.message);
    auto& packet = simulation.m_packets[slot];
    if (packet.heldBy != 0) {
        packet.due += delay.by;
    } else {
        simulation.schedule(slot, std::max(packet.due, simulation.m_instant) + delay.by);
    }
}

void Simulation::ActionHandler::operator()(const HoldMessage& hold) const
{
    auto& packet = simulation.m_packets[*simulation.findPacket(hold.message)];
    packet.heldBy = Packet::heldManually;
    packet.order = 0; // makes the packet's entry in the event queue stale
}

void Simulation::ActionHandler::operator()(const FireTimer& fire) const
{
    const auto slot = *simulation.findTimer(fire.node, fire.timer);
    advanceIfDue(fire.when, simulation.m_timers[slot].alarm.due);
    simulation.fireTimer(slot, sink);
}

void Simulation::ActionHandler::operator()(const FinishSync& finish) const
{
    const auto place = simulation.slotOf(finish.node);
    advanceIfDue(finish.when, simulation.m_machines[place].storage.syncDue());
    simulation.finishSync(place, sink);
}

void Simulation::ActionHandler::operator()(const WakeClient& wake) const
{
    const auto client = simulation.slotOf(wake.client);
    advanceIfDue(wake.when, simulation.m_clients.at(client).alarm.due);
    simulation.m_clients.wake({simulation, sink}, client);
}

void Simulation::ActionHandler::operator()(const StartArrival& arrive) const
{
    const auto loop = *simulation.m_loads.findOpenLoop(simulation.slotOf(arrive.client));
    advanceIfDue(arrive.when, simulation.m_loads.nextArrival(loop).due);
    simulation.m_loads.startNextArrival({simulation, sink}, simulation.m_clients, loop);
}

void Simulation::ActionHandler::operator()(const Annotation& remark) const
{
    simulation.record(sink, [&] {
        Event event{remark.cause, simulation.m_instant, remark.node, {}, remark.kind};
        event.detail = remark.detail;
        event.tag = remark.tag;
        event.payload = node::makePayload(node::Text{remark.text});
        return event;
    });
}

} // namespace lightcone::sim
