#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/trace/coverage.h"
#include "engine/trace/measured.h"
#include "engine/trace/silence.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// This file replays the entries of the nodes' input logs and the effects of their steps.
namespace lightcone::real::cluster::mirror {

using trace::Channel;
using trace::Event;
using trace::Kind;
using trace::Life;

namespace {

/// A message counts as lost if it is this old when a later message on the same connection arrives.
constexpr Duration longestOvertaking = std::chrono::seconds(10);

/// The max number of messages that are remembered as delivered before their send is known. That
/// happens only while the sender is unreachable.
constexpr std::size_t maxEarlyMessages = 65536;

} // namespace

template <class Handler>
void ClusterMirror::makeStep(Member& member, EventId event, bool boots, trace::EventSink* sink,
                             Handler handler)
{
    auto& node = member.node.detach();
    m_sights[slotOf(member.id)].node = &node;
    m_effects.clear();
    m_timer.reset();
    auto* marks = sink != nullptr ? sink->markerOf(event) : nullptr;
    handler(node, node::Moment{m_entryNow, member.dice, node::Notes::Read, marks, m_entryDeadline});
    member.lastStep = event;
    performEffects(member, event, sink);
    checkInvariants(member, event, boots, sink);
}

Result<void> ClusterMirror::applyEntry(Member& member, const cluster::Booted& booted,
                                       trace::EventSink* sink)
{
    auto disk = booted.disk.empty()
        ? Result<std::unique_ptr<node::Disk>>(m_plan->protocol->makeDisk())
        : m_plan->protocol->disk(booted.disk);
    if (!disk) {
        return disk.error();
    }
    if (member.life == Life::Up || member.life == Life::Paused) {
        crash(member, sink); // a boot of a running node implies a crash that nobody reported
    }
    const bool returns = std::exchange(member.isNewProcess, false) && member.life == Life::Crashed;
    const auto kind = booted.again || returns ? Kind::Restart : Kind::Start;
    const auto event = record(
        sink, [&] { return Event{std::exchange(member.act, {}), m_now, member.id, {}, kind}; });
    member.anchor = event;
    member.life = Life::Up;
    member.disk = sim::CopyOnWrite<node::Disk>(std::move(*disk));
    member.node =
        sim::CopyOnWrite<node::Node>(m_plan->protocol->makeNode(member.id, m_plan->setup));
    auto& sight = m_sights[slotOf(member.id)];
    sight.disk = member.disk.get();
    sight.up = true;
    makeStep(member, event, true, sink, [&](node::Node& node, const node::Moment& moment) {
        node.onStart(moment, *member.disk, m_effects);
    });
    return {};
}

/// Returns the message's Send event, and records that event first if it does not exist yet.
EventId ClusterMirror::findOrRecordSend(NodeId from, const cluster::MessageName& name, NodeId to,
                                        const node::PayloadPtr& payload, trace::EventSink* sink)
{
    const bool copies = std::ranges::any_of(m_network.rules(), [](const auto& each) {
        return each.rule.action == sim::RuleAction::Duplicate;
    });
    if (auto flight = m_flights.extract(name)) {
        if (copies && m_copied.size() < maxEarlyMessages) {
            m_copied.emplace(name, flight.mapped().send);
        }
        return flight.mapped().send;
    }
    if (const auto copy = m_copied.extract(name)) {
        return record(sink, [&] {
            Event event{copy.mapped(), m_now, from, to, Kind::Duplicate};
            event.detail = static_cast<std::uint8_t>(Channel::Message);
            event.tag = payload->tag();
            event.payload = payload;
            return event;
        });
    }
    auto* sender = find(from);
    if (sender != nullptr) {
        markAheadOfLog(*sender, name);
    }
    if (sender != nullptr && sender->known
        && std::pair(name.incarnation, name.step) > std::pair(sender->incarnation, sender->entry)
        && m_early.size() < maxEarlyMessages) {
        m_early.insert(name);
    }
    return record(sink, [&] {
        Event event{sender == nullptr ? EventId{} : sender->anchor, m_now, from, to, Kind::Send};
        event.detail = static_cast<std::uint8_t>(Channel::Message);
        event.tag = payload->tag();
        event.payload = payload;
        return event;
    });
}

Result<void> ClusterMirror::applyEntry(Member& member, const cluster::MessageDelivered& delivered,
                                       trace::EventSink* sink)
{
    if (!member.node) {
        return fail("a message arrived before the boot");
    }
    const auto& name = delivered.message;
    if (find(name.from) == nullptr) {
        return fail("a message came from an unknown member");
    }
    if (auto* sender = find(name.from); !isDeliverable(name)) {
        markAheadOfLog(*sender, name);
        forceSend(name, sink);
    }
    const auto flight = m_flights.find(name);
    node::PayloadPtr payload;
    if (flight != m_flights.end() && flight->second.to == member.id) {
        payload = flight->second.payload;
    } else {
        auto read =
            m_plan->protocol->payload(node::PayloadRole::Message, BytesView(delivered.body));
        if (!read) {
            return read.error();
        }
        payload = std::move(*read);
    }
    const auto send = findOrRecordSend(name.from, name, member.id, payload, sink);
    const auto event = record(sink, [&] {
        Event made{send, m_now, member.id, name.from, Kind::Deliver};
        made.detail = static_cast<std::uint8_t>(Channel::Message);
        made.tag = payload->tag();
        made.payload = payload;
        return made;
    });
    makeStep(member, event, false, sink, [&](node::Node& node, const node::Moment& moment) {
        node.onMessage(moment, name.from, *payload, m_effects);
    });
    // A connection delivers in order, so old messages that this message has overtaken are lost.
    const cluster::MessageName first{name.from, 0, 0, 0};
    for (auto each = m_flights.lower_bound(first); each != m_flights.end() && each->first < name;) {
        if (each->second.to != member.id || m_now - each->second.sent < longestOvertaking) {
            ++each;
            continue;
        }
        record(sink, [&] {
            Event made{each->second.send, m_now, name.from, member.id, Kind::Drop};
            made.detail = static_cast<std::uint8_t>(trace::DropReason::Loss);
            made.tag = each->second.payload->tag();
            made.payload = each->second.payload;
            return made;
        });
        each = m_flights.erase(each);
    }
    return {};
}

Result<void> ClusterMirror::applyEntry(Member& member, const cluster::TimerFired& fired,
                                       trace::EventSink* sink)
{
    const auto kinds = m_plan->protocol->card().timers.size();
    if (!member.node || fired.kind >= kinds) {
        return fail(member.node
                        ? fmt::format("timer {} ran out, but there are only {}", fired.kind, kinds)
                        : std::string("a timer ran out before it booted"));
    }
    const node::TimerId id{fired.kind, fired.about};
    const auto found = std::ranges::find(member.timers, id, &TimerState::id);
    auto cause = member.anchor;
    if (found != member.timers.end()) {
        cause = found->cause;
        member.timers.erase(found);
    }
    const auto event = record(sink, [&] {
        Event made{cause, m_now, member.id, {}, Kind::Timer};
        made.tag = id.kind;
        return made;
    });
    makeStep(member, event, false, sink, [&](node::Node& node, const node::Moment& moment) {
        m_timer = id;
        node.onTimer(moment, id, m_effects);
    });
    return {};
}

Result<void> ClusterMirror::applyEntry(Member& member, const cluster::RequestReceived& asked,
                                       trace::EventSink* sink, Duration timeLeft, Duration age)
{
    const auto body = bodyOf(member, asked);
    if (!body) {
        return body.error();
    }
    if (!isConsistentCut()) {
        suspendInvariants(member, "received a request while some nodes were unreachable", sink);
    }
    const auto request = displayedRequestId(asked.request);
    const auto send = findOrRecordRequest(member.id, request, *body, timeLeft, age, sink);
    const auto event = recordArrival(send, member.id, request, *body, sink);
    makeStep(member, event, false, sink, [&](node::Node& node, const node::Moment& moment) {
        node.onRequest(moment, asked.request, **body, m_effects);
    });
    return {};
}

Result<void> ClusterMirror::applyEntry(Member& member, const cluster::WritesSynced& synced,
                                       trace::EventSink* sink)
{
    if (synced.writes > member.written) {
        return fail(fmt::format("write {} is reported as durable, but only {} were written",
                                synced.writes, member.written));
    }
    EventId cause = member.anchor;
    for (; member.synced < synced.writes; ++member.synced) {
        const auto& writing = member.writing.front();
        member.disk.detach().apply(*writing.record);
        cause = writing.event;
        member.writing.pop_front();
    }
    m_sights[slotOf(member.id)].disk = member.disk.get();
    record(sink, [&] { return Event{cause, m_now, member.id, {}, Kind::Sync}; });
    flushOutbox(member, sink);
    return {};
}

void ClusterMirror::flushOutbox(Member& member, trace::EventSink* sink)
{
    while (!member.outbox.empty() && member.outbox.front().barrier <= member.synced) {
        const auto outgoing = std::move(member.outbox.front());
        member.outbox.pop_front();
        recordSend(member, outgoing, sink);
    }
}

Result<void> ClusterMirror::applyEntry(Member&, const cluster::MessageDropped& dropped,
                                       trace::EventSink* sink)
{
    forceSend(dropped.message, sink);
    auto flight = m_flights.extract(dropped.message);
    if (!flight) {
        return {}; // the message was sent before this run began
    }
    record(sink, [&] {
        Event event{flight.mapped().send, m_now, dropped.message.from, flight.mapped().to,
                    Kind::Drop};
        event.detail = static_cast<std::uint8_t>(dropped.reason);
        event.tag = flight.mapped().payload->tag();
        event.payload = flight.mapped().payload;
        return event;
    });
    return {};
}

Result<void> ClusterMirror::applyEntry(Member& member, const cluster::ContactChanged& contact,
                                       trace::EventSink* sink)
{
    const auto& about = m_plan->about;
    auto text = fmt::format("{} {}", contact.up ? "is connected to" : "lost its connection to",
                            about.nameOf(contact.peer));
    if (!contact.why.empty()) {
        text += ": " + contact.why;
    }
    recordNote(member.id, {}, std::move(text), sink);
    return {};
}

Result<void> ClusterMirror::applyEntry(Member& member, const cluster::FaultInjected& disturbed,
                                       trace::EventSink* sink)
{
    // Remember the action only if it causes a later crash, pause or resume. A cut or a message rule
    // must not become the cause of a later crash.
    const auto act = findOrRecordAct(disturbed.line, member.id, sink);
    Event line{.kind = Kind::Act, .payload = node::makePayload(node::Text{disturbed.line})};
    const auto verb = faults::actions::actOf(m_plan->about, line).verb;
    if (verb == faults::actions::Verb::Crash || verb == faults::actions::Verb::Pause
        || verb == faults::actions::Verb::Resume) {
        member.act = act;
    }
    return {};
}

Result<void> ClusterMirror::applyEntry(Member& member, const cluster::LifeChanged& turned,
                                       trace::EventSink* sink)
{
    if (turned.pulse == cluster::LifeChange::Stopping) {
        member.stopping = true;
        if (trace::isRemovalReason(turned.why)) {
            remove(member, sink);
            return {};
        }
        recordNote(member.id, std::exchange(member.act, {}),
                   turned.why.empty() ? "is about to stop"
                                      : std::string(trace::stoppingPrefix) + turned.why,
                   sink);
        return {};
    }
    const bool paused = turned.pulse != cluster::LifeChange::Resumed;
    const bool stoodStill = turned.pulse == cluster::LifeChange::StoodStill;
    const auto act = stoodStill ? EventId{} : std::exchange(member.act, {});
    record(sink, [&] {
        Event event{act, m_now, member.id, {}, paused ? Kind::Pause : Kind::Resume};
        event.detail = stoodStill ? trace::measuredPause : 0;
        return event;
    });
    member.life = paused ? Life::Paused : Life::Up;
    return {};
}

void ClusterMirror::performEffects(Member& member, EventId step, trace::EventSink* sink)
{
    // The durability rule: a message waits for all forced writes up to and including this step's.
    // That includes writes which follow the message in the list of effects.
    auto written = member.written;
    for (const auto& effect : m_effects) {
        if (const auto* write = std::get_if<node::Write>(&effect)) {
            ++written;
            member.forced = write->sync == node::Sync::Forced ? written : member.forced;
        }
    }
    std::uint32_t sends = 0;
    for (const auto& effect : m_effects) {
        if (const auto* send = std::get_if<node::Send>(&effect)) {
            const cluster::MessageName name{member.id, member.incarnation, member.entry, sends++};
            sendWhenDurable(member, {member.forced, name, send->to, send->message, {}, {}, step},
                            send->leaves, sink);
        } else if (const auto* set = std::get_if<node::Arm>(&effect)) {
            armTimer(member, set->timer, set->after, step);
        } else if (const auto* unset = std::get_if<node::Disarm>(&effect)) {
            std::erase_if(member.timers,
                          [&](const TimerState& each) { return each.id == unset->timer; });
        } else if (const auto* write = std::get_if<node::Write>(&effect)) {
            const auto event = record(sink, [&] {
                Event made{step, m_now, member.id, {}, Kind::Write};
                made.detail = static_cast<std::uint8_t>(write->sync);
                made.tag = write->record->tag();
                made.payload = write->record;
                return made;
            });
            ++member.written;
            member.writing.push_back({write->record, event});
        } else if (const auto* reply = std::get_if<node::Reply>(&effect)) {
            OutgoingMessage outgoing{
                member.forced,  {},  reply->request.client, reply->body, reply->answer,
                reply->request, step};
            sendWhenDurable(member, std::move(outgoing), reply->leaves, sink);
        } else if (const auto* note = std::get_if<node::Note>(&effect)) {
            this->recordNote(member.id, step, note->text, sink);
        } else if (const auto* reason = std::get_if<node::Reason>(&effect);
                   reason != nullptr && sink != nullptr) {
            sink->recordReason(step, *reason);
        }
    }
}

void ClusterMirror::sendWhenDurable(Member& member, OutgoingMessage outgoing, node::Leaves leaves,
                                    trace::EventSink* sink)
{
    const bool isFree = member.outbox.empty() && outgoing.barrier <= member.synced;
    if (isFree || leaves == node::Leaves::AtOnce) {
        recordSend(member, outgoing, sink);
    } else {
        member.outbox.push_back(std::move(outgoing));
    }
}

void ClusterMirror::recordSend(Member& member, const OutgoingMessage& outgoing,
                               trace::EventSink* sink)
{
    const bool replies = !outgoing.name.from;
    if (!replies && m_early.erase(outgoing.name) != 0) {
        return; // the Send event was already recorded when the message arrived
    }
    const auto channel = replies ? Channel::Reply : Channel::Message;
    const auto request = displayedRequestId(outgoing.request);
    const auto to = replies ? request.client : outgoing.to;
    const auto make = [&](EventId cause, NodeId node, NodeId peer, Kind kind) {
        return record(sink, [&] {
            Event event{cause, m_now, node, peer, kind};
            event.detail = static_cast<std::uint8_t>(channel);
            event.tag = outgoing.payload->tag();
            event.request = request;
            event.payload = outgoing.payload;
            return event;
        });
    };
    const auto send = make(outgoing.cause, member.id, to, Kind::Send);
    if (replies) {
        make(send, to, member.id, Kind::Deliver);
        finishOperation(outgoing, member.id, sink);
    } else {
        m_flights[outgoing.name] = {send, outgoing.to, outgoing.payload, m_now};
    }
}

void ClusterMirror::armTimer(Member& member, node::TimerId id, Duration after, EventId cause)
{
    auto found = std::ranges::lower_bound(member.timers, id, {}, &TimerState::id);
    if (found == member.timers.end() || found->id != id) {
        found = member.timers.insert(found, {id, {}, {}, {}});
    }
    const auto own = static_cast<double>(std::max(after, Duration::zero()).count());
    const auto rate = member.clock.rate;
    const auto real = rate > 0 && rate != 1 ? own / rate : own;
    constexpr double maximum = 1e18;
    found->cause = cause;
    found->armed = m_now;
    found->due = m_now + Duration(static_cast<std::int64_t>(std::min(real, maximum)));
}

void ClusterMirror::checkInvariants(Member& member, EventId event, bool boots,
                                    trace::EventSink* sink)
{
    const node::Observation observation{event,      inputTime(), member.id, boots,
                                        &m_effects, m_sights,    {},        m_timer};
    for (const auto place : observe(observation)) {
        const auto violation = record(sink, [&] {
            Event made{event, m_now, member.id, {}, Kind::Violation};
            made.tag = static_cast<std::uint16_t>(place);
            made.payload = node::makePayload(node::Text{m_monitor.checkAt(place).verdict.text});
            return made;
        });
        m_monitor.setRecordedEvent(place, violation);
    }
}

} // namespace lightcone::real::cluster::mirror
