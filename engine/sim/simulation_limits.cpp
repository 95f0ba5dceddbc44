#include "engine/sim/simulation_acts.h"
#include "engine/trace/shed_requests.h"

#include <algorithm>

/// The part of Simulation that models CPUs, and marks queueing delays in the trace.
namespace lightcone::sim {

using Decision = node::AdmissionControl::Decision;
using trace::Life;
using trace::Resource;

void Simulation::addProcessors()
{
    m_processors.resize(m_machines.size(), Processor{.stepTime = settings().cpuTime});
    startReports();
}

faults::network::CpuCondition Simulation::cpuOf(NodeId member) const
{
    return m_processors.empty() ? faults::network::CpuCondition{}
                                : m_processors[slotOf(member)].condition;
}

Simulation::ActionValidator::Reason Simulation::ActionValidator::operator()(const SetCpu& act) const
{
    if (auto reason = checkMember(act.node)) {
        return reason;
    }
    const auto& [factor, time] = act.condition;
    if (!(factor >= 1 && factor <= 1e6) || time < Duration::zero()
        || time > std::chrono::hours(24)) {
        return "expected a factor from 1 to 1000000, or a step time from 0 to 24 hours";
    }
    if (factor != 1 && time == Duration::zero()
        && simulation.settings().cpuTime == Duration::zero()) {
        return "steps take no time in this cluster: expected a duration such as slow=5ms, or the "
               "setting cpuTime";
    }
    return std::nullopt;
}

void Simulation::ActionHandler::operator()(const SetCpu& set) const
{
    simulation.addProcessors();
    const auto& [factor, time] = set.condition;
    const auto slot = simulation.slotOf(set.node);
    auto& cpu = simulation.m_processors[slot];
    cpu.condition = set.condition;
    cpu.stepTime = time > Duration::zero()
        ? time
        : faults::network::queueTime(static_cast<double>(simulation.settings().cpuTime.count())
                                     * factor);
    simulation.planCpu(slot);
    recordCondition(trace::Kind::Cpu, set.node, set.condition);
}

/// Returns true if this entry of the event queue must wait in its owner's CPU queue.
bool Simulation::needsCpu(Slot owner, const QueueEntry& due) const
{
    if (!isMember(owner) || m_machines[owner].life != Life::Up
        || (m_processors[owner].stepTime == Duration::zero()
            && m_processors[owner].queue.empty())) {
        return false;
    }
    if (due.kind != EntryKind::Message) {
        return due.kind == EntryKind::Timer;
    }
    const auto& packet = m_packets[due.index];
    return !packet.lost && !m_network.isCut(idOf(packet.from), idOf(owner));
}

/// Returns true if an entry of a CPU queue is still valid. While the entry waits, its timer can be
/// set again, or a user can remove its message.
bool Simulation::isStillDue(const QueueEntry& due) const
{
    return due.order
        == (due.kind == EntryKind::Timer ? m_timers[due.index].alarm.order
                                         : m_packets[due.index].order);
}

/// Returns how long new work would wait in the member's longest queue, and that queue's resource.
std::pair<Duration, Resource> Simulation::queueDelayAt(Slot member, Instant now) const
{
    if (m_processors.empty()) {
        return {};
    }
    const auto& cpu = m_processors[member];
    const auto waiting = std::max<std::ptrdiff_t>(std::ssize(cpu.queue) - 1, 0);
    const auto cpuDelay = faults::network::queueTime(static_cast<double>(cpu.stepTime.count())
                                                     * static_cast<double>(waiting));
    const auto uplink = m_busyLinks.find({member, member});
    return uplink != m_busyLinks.end() && uplink->second.until() - now > cpuDelay
        ? std::pair(uplink->second.until() - now, Resource::Uplink)
        : std::pair(cpuDelay, Resource::Cpu);
}

node::AdmissionControl::Arrival Simulation::arrivalOf(const Packet& packet, Instant now) const
{
    return {.request = packet.channel == trace::Channel::Request ? packet.payload.get() : nullptr,
            .id = packet.requestAtNodes(),
            .timeLeft = packet.timeLeft,
            .timeLimit = settings().clientPatience,
            .timeout = settings().clientTimeout,
            .queueDelay = queueDelayAt(packet.to, now).first};
}

/// Decides whether to admit or shed a message. Only new work for a client can be shed, and only if
/// it reaches a running member.
Decision Simulation::admissionOf(const QueueEntry& message) const
{
    const auto& packet = m_packets[message.index];
    const bool isNewWork =
        packet.channel == trace::Channel::Request || packet.timeLeft > Duration::zero();
    if (!isNewWork || !isMember(packet.to) || packet.lost || m_machines[packet.to].life != Life::Up
        || !settings().hasAdmissionControl || m_network.isCut(idOf(packet.from), idOf(packet.to))) {
        return Decision::Admit;
    }
    const auto now = std::max(message.at, m_instant);
    return m_machines[packet.to].admission.decide(now, arrivalOf(packet, now));
}

/// Drops the message if it is shed or the CPU queue is full, and returns true in that case. A
/// message that needs the CPU is still in the event queue only if enqueue() has refused it.
bool Simulation::dropOverflow(const QueueEntry& message, trace::EventSink* sink)
{
    const auto& packet = m_packets[message.index];
    const auto decision = admissionOf(message);
    if (decision == Decision::Admit) {
        if (m_processors.empty() || !needsCpu(packet.to, message)) {
            return false;
        }
        drop(message.index, static_cast<trace::DropReason>(trace::droppedByOverflow), sink);
        return true;
    }
    m_machines[packet.to].admission.record(m_instant, arrivalOf(packet, m_instant), decision);
    const auto resource = decision == Decision::ShedForQueue
        ? queueDelayAt(packet.to, m_instant).second
        : Resource::None;
    drop(message.index, static_cast<trace::DropReason>(trace::droppedByAdmission), sink);
    if (auto* marks = sink != nullptr ? sink->markerOf(m_last) : nullptr) {
        trace::markShed(*marks, resource, m_instant);
    }
    return true;
}

/// Moves the top entry of the event queue to the owner's CPU queue. Returns false if the entry is
/// shed or the CPU queue is full. The size limit does not apply to timers, or to messages that the
/// member sends to itself.
bool Simulation::enqueue(Slot owner)
{
    const auto due = m_eventQueue.top();
    auto& queue = m_processors[owner].queue;
    if (due.kind == EntryKind::Timer) {
        m_timers[due.index].alarm.entryOrder = 0;
    } else if ((queue.size() > settings().cpuQueue && m_packets[due.index].from != owner)
               || admissionOf(due) != Decision::Admit) {
        return false;
    }
    m_eventQueue.pop();
    // Insert in sorted order, because a message that RecoveryPort::deferDelivery() has put back
    // must keep its position.
    const auto turnOf = [](const QueueEntry& each) { return std::pair(each.at, each.order); };
    queue.insert(std::ranges::upper_bound(queue, turnOf(due), {}, turnOf), due);
    if (queue.front().order == due.order) {
        planCpu(owner);
    }
    return true;
}

/// Moves entries that have not arrived yet from the CPU queues back to the event queue. An arrival
/// records no event, so settle() enqueues all arrivals up to the next event in advance. An action
/// can precede those arrivals, and change their outcome.
void Simulation::returnFutureArrivals()
{
    for (Slot owner = 0; owner < m_processors.size(); ++owner) {
        auto& queue = m_processors[owner].queue;
        for (; !queue.empty() && queue.back().at > m_instant; queue.pop_back()) {
            if (const auto& due = queue.back(); due.kind == EntryKind::Message) {
                m_eventQueue.push(due);
            } else if (isStillDue(due)) {
                m_eventQueue.setAlarm(m_timers[due.index].alarm, due);
            }
        }
        if (queue.empty()) {
            planCpu(owner);
        }
    }
}

void Simulation::planCpu(Slot owner)
{
    auto& cpu = m_processors[owner];
    while (!cpu.queue.empty() && !isStillDue(cpu.queue.front())) {
        cpu.queue.pop_front();
    }
    if (cpu.queue.empty() || m_machines[owner].life != Life::Up) {
        cpu.order = 0;
        cpu.busy.setBusyInterval(m_instant, m_instant, m_instant);
        return;
    }
    const auto start = std::max(cpu.freeSince, cpu.queue.front().at);
    cpu.order = nextOrder();
    cpu.busy.setBusyInterval(m_instant, start, start + cpu.stepTime);
    m_eventQueue.push({start + cpu.stepTime, cpu.order, owner, EntryKind::Cpu});
}

/// Replans the member's CPU after a crash, a pause or a resume. Work that was in progress starts
/// again from its beginning.
void Simulation::restartCpu(Slot owner, trace::EventSink* sink)
{
    if (m_processors.empty()) {
        return;
    }
    auto& cpu = m_processors[owner];
    if (m_machines[owner].life == Life::Crashed) {
        for (const auto& due : std::exchange(cpu.queue, {})) {
            if (due.kind == EntryKind::Message && isStillDue(due)) {
                drop(due.index, trace::DropReason::Down, sink);
            }
        }
    }
    cpu.freeSince = m_instant;
    planCpu(owner);
}

bool Simulation::validateCpuEntry()
{
    const auto top = m_eventQueue.top();
    const auto& cpu = m_processors[top.index];
    if (cpu.order == top.order && isStillDue(cpu.queue.front())) {
        return true;
    }
    m_eventQueue.pop();
    if (cpu.order == top.order) {
        planCpu(top.index);
    }
    return false;
}

/// Executes the step at the front of the CPU queue. A step happens at the end of its CPU time, so
/// its messages cannot leave earlier.
void Simulation::finishCpu(Slot owner, trace::EventSink* sink)
{
    auto& cpu = m_processors[owner];
    // The queue can be empty, because the guard against restored disks may just have stopped the
    // member.
    if (!cpu.queue.empty() && isStillDue(cpu.queue.front())) {
        const auto due = cpu.queue.front();
        cpu.queue.pop_front();
        m_cpuWait = trace::QueueWait{Resource::Cpu, due.at, std::max(cpu.freeSince, due.at)};
        if (due.kind == EntryKind::Message) {
            deliver(due.index, sink);
        } else {
            fireTimer(due.index, sink);
        }
        m_cpuWait.reset();
    }
    cpu.freeSince = m_instant;
    planCpu(owner);
}

/// Marks the message's queueing delays at its Send or Deliver event. See trace::queueWaitsOf().
void Simulation::markWaits(const Packet& packet, EventId event, trace::EventSink& sink) const
{
    const auto mark = [&](const trace::QueueWait& wait) {
        if (auto* marks = sink.markerOf(event)) {
            trace::markQueueWait(*marks, wait);
        }
    };
    if (packet.bottleneck != Resource::None && packet.firstByte > packet.sent) {
        mark({packet.bottleneck, packet.sent, packet.firstByte});
    }
    if (event == packet.id && packet.to < m_processors.size() && packet.heldBy == 0
        && m_processors[packet.to].stepTime > Duration::zero()) {
        mark({Resource::Cpu, packet.due, Instant::max()});
    }
}

void Simulation::startReports()
{
    m_nextReport =
        std::min(m_nextReport, trace::startOfPeriod(m_instant) + trace::utilisationPeriod);
}

/// Marks the utilisation of the periods that have ended. A period without events is merged with the
/// preceding period.
void Simulation::reportUtilisation(trace::EventSink* sink)
{
    const auto from = m_nextReport - trace::utilisationPeriod;
    const auto end = trace::startOfPeriod(m_instant);
    m_nextReport = end + trace::utilisationPeriod;
    auto* marks = sink != nullptr ? sink->markerOf(m_last) : nullptr;
    const auto report = [&](BusyTime& busy, Resource resource, NodeId node, NodeId peer) {
        const auto percent =
            static_cast<std::uint32_t>(busy.takeBusyTime(end) / ((end - from) / 100));
        if (marks != nullptr && percent > 0) {
            trace::markUtilisation(*marks, {resource, node, peer, from, percent});
        }
    };
    for (Slot owner = 0; owner < m_processors.size(); ++owner) {
        report(m_processors[owner].busy, Resource::Cpu, idOf(owner), {});
    }
    for (auto& [link, busy] : m_busyLinks) {
        const bool isUplink = link.first == link.second;
        report(busy, isUplink ? Resource::Uplink : Resource::Link, idOf(link.first),
               isUplink ? NodeId{} : idOf(link.second));
    }
    std::erase_if(m_busyLinks, [&](const auto& each) { return each.second.until() <= end; });
}

} // namespace lightcone::sim
