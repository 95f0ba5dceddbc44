#include "engine/real/cluster/mirror/cluster_mirror.h"

#include "engine/core/check.h"
#include "engine/core/hash.h"
#include "engine/describe/described.h"
#include "engine/real/cluster/mirror/run_clock.h"
#include "engine/trace/late_record.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"
#include "engine/trace/time_of_day.h"

#include <boost/mp11/algorithm.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// This file handles how nodes join the mirror, become unreachable and stop.
namespace lightcone::real::cluster::mirror {

using trace::Event;
using trace::Kind;
using trace::Life;

Result<std::unique_ptr<node::Node>> decodeNode(const node::Protocol& protocol, NodeId self,
                                               const node::SetupPtr& setup, BytesView state)
{
    auto node = protocol.makeNode(self, setup);
    const auto object = node->object();
    if (auto wrong =
            describe::decodeWhole(state, *object.layout, const_cast<void*>(object.address))) {
        return std::move(*wrong);
    }
    return node;
}

ClusterMirror::ClusterMirror(scenario::parser::PlanPtr plan)
    : m_plan(std::move(plan))
    , m_monitor(*m_plan->protocol, m_plan->setup)
    , m_network(m_plan->setup->ids(), m_plan->settings.link(), Dice(m_plan->settings.seed))
{
    for (const auto& member : m_plan->setup->members) {
        Member made;
        made.id = member.id;
        made.disk = sim::CopyOnWrite<node::Disk>(m_plan->protocol->makeDisk());
        m_sights.push_back({member.id, false, nullptr, made.disk.get()});
        m_members.push_back(std::move(made));
    }
}

ClusterMirror::Member* ClusterMirror::find(NodeId id)
{
    const auto found = std::ranges::find(m_members, id, &Member::id);
    return found == m_members.end() ? nullptr : &*found;
}

const ClusterMirror::Member* ClusterMirror::find(NodeId id) const
{
    const auto found = std::ranges::find(m_members, id, &Member::id);
    return found == m_members.end() ? nullptr : &*found;
}

sim::Slot ClusterMirror::slotOf(NodeId id) const
{
    const auto* member = find(id);
    check(member != nullptr, "a member of the cluster");
    return static_cast<sim::Slot>(member - m_members.data());
}

void ClusterMirror::applyInput(const Input& input, trace::EventSink* sink)
{
    const auto* part = std::get_if<PartBegan>(&input.what);
    if (part != nullptr) {
        if (m_last) {
            return; // the mirror has replayed the previous part, so it needs no new start
        }
        m_origin = input.at.time_since_epoch();
    }
    if (input.began && !m_began) {
        m_began = input.began;
        recordNote({}, {}, trace::startTimeNote(trace::TimeOfDay(Duration(*m_began) + m_origin)),
                   sink);
    }
    if (part != nullptr) {
        applyInput(*part, sink);
        return;
    }
    check(input.at >= inputTime(), "inputs in the order of their times");
    recordTimeoutsBefore(input.at - m_origin, sink);
    m_now = input.at - m_origin;
    m_past = input.past;
    m_incompleteNodes = input.untold;
    if (isRemoved(input.node)) {
        return;
    }
    if (const auto hint = NodeHint::fromInput(input)) {
        if (auto* member = find(input.node)) {
            member->offset = input.offset.value_or(member->offset);
            applyInput(*member, *hint, sink);
        }
        return;
    }
    if (const auto* acted = std::get_if<UserActed>(&input.what)) {
        applyInput(*acted, sink);
        return;
    }
    if (const auto* gaveUp = std::get_if<RequestTimedOut>(&input.what)) {
        applyInput(*gaveUp, sink);
        return;
    }
    if (const auto* remark = std::get_if<Remarked>(&input.what)) {
        if (const auto attempt = UnansweredAttempt::fromRemark(*remark)) {
            applyInput(*attempt, sink);
            return;
        }
        if (const auto reported = trace::symptomNoteIn(remark->text)) {
            const auto before = m_symptoms;
            reported->applyTo(m_symptoms);
            if (m_symptoms == before) {
                // The symptom is already known. A new part repeats the symptoms of the previous
                // part.
                return;
            }
        }
        recordNote({}, {}, remark->text, sink);
        return;
    }
    auto* member = find(input.node);
    if (member == nullptr) {
        return; // not a member; the session never subscribes to such a node
    }
    member->offset = input.offset.value_or(member->offset);
    recordClockOffset(*member, sink);
    std::visit(
        [&](const auto& what) {
            using What = std::decay_t<decltype(what)>;
            using OfNoNode = boost::mp11::mp_list<UserActed, RequestTimedOut, Remarked, PartBegan>;
            if constexpr (!boost::mp11::mp_contains<OfNoNode, What>::value) {
                applyInput(*member, what, sink);
            }
        },
        input.what);
}

void ClusterMirror::recordClockOffset(Member& member, trace::EventSink* sink)
{
    const auto offset = member.offset;
    if (std::chrono::abs(offset - member.reportedOffset) < minClockError) {
        return;
    }
    member.reportedOffset = offset;
    const auto size = std::chrono::abs(offset);
    recordNote(member.id, {},
               size < minClockError
                   ? std::string("its clock agrees with the explorer's")
                   : fmt::format("its clock is {} {} the explorer's, and its times are corrected",
                                 toText(size), offset > Duration::zero() ? "ahead of" : "behind"),
               sink);
}

EventId ClusterMirror::recordNote(NodeId node, EventId cause, std::string text,
                                  trace::EventSink* sink)
{
    return record(sink, [&] {
        Event event{cause, m_now, node, {}, Kind::Note};
        event.payload = node::makePayload(node::Text{std::move(text)});
        return event;
    });
}

void ClusterMirror::applyInput(Member& member, const NodeJoined& joined, trace::EventSink* sink)
{
    const bool seenBefore = bool(member.anchor);
    if (isBehind(member) || (seenBefore && !member.known)) {
        restartInvariants();
        if (seenBefore) {
            suspendInvariants(member, "was unreachable for a while", sink);
        }
    }
    if (!seenBefore && (member.isNewProcess || m_latest <= joined.checkpoint.time)) {
        endUnseenFlights(member.id, sink);
    }
    if (member.isNewProcess
        && (!seenBefore || joined.checkpoint.incarnation <= member.incarnation)) {
        member.ahead = {}; // a replaced disk restarts the numbering of incarnations
    }
    if (joined.checkpoint.state.empty()) {
        Bytes known;
        member.disk->encode(known);
        member.reveals = known != joined.checkpoint.disk;
        if (auto done = restore(member, joined.checkpoint); !done) {
            recordGap(member, done.error().message, sink);
        } else if (!seenBefore && (member.isNewProcess || isUsed(*member.disk))) {
            suspendInvariants(member, "has run before, and that part of its run is unknown", sink);
        }
        if (seenBefore) {
            // Until the boot entry is applied, the mirror has the state of the previous incarnation
            // together with a newer disk. So the node counts as not observed.
            member.ahead = std::max(member.ahead, {member.incarnation, member.entry + 1});
        }
        return; // the node has no state yet, and its next entry is the boot
    }
    suspendInvariants(member,
                      seenBefore ? "is reachable again in the middle of its run"
                                 : "was already running, and its run so far is unknown",
                      sink);
    noteBlindSpot(); // a checkpoint omits the replies that are waiting for a sync
    const auto was = member.life;
    member.anchor = record(sink, [&] {
        Event event{member.act, m_now, member.id, {}, Kind::Note};
        event.payload = node::makePayload(
            node::Text{seenBefore ? "is reachable again, in its current state"
                                  : "was already running, and its run so far is unknown"});
        return event;
    });
    if (auto done = restore(member, joined.checkpoint); !done) {
        recordGap(member, done.error().message, sink);
        return;
    }
    const auto is = joined.checkpoint.paused ? Life::Paused : Life::Up;
    const auto tell = [&](Kind kind) {
        record(sink, [&] { return Event{member.anchor, m_now, member.id, {}, kind}; });
    };
    const bool restarted = std::exchange(member.isNewProcess, false) && was == Life::Crashed;
    if (restarted) {
        tell(Kind::Restart); // the boot step cannot be replayed; only the resulting state is known
    }
    const auto before = restarted ? Life::Up : was;
    if (before != is && (before == Life::Up || before == Life::Paused)) {
        tell(is == Life::Paused ? Kind::Pause : Kind::Resume);
    }
    member.life = is;
    markStatesUncertain(joined.checkpoint.time);
    auto& sight = m_sights[slotOf(member.id)];
    sight.up = true;
    member.lastStep = member.anchor;
    for (auto& alarm : member.timers) {
        alarm.cause = member.anchor;
    }
}

Result<void> ClusterMirror::restore(Member& member, const cluster::Checkpoint& checkpoint)
{
    const auto& protocol = *m_plan->protocol;
    const auto wrong = [&](const Error& error) {
        return fail("its checkpoint cannot be read: " + error.message);
    };
    const auto dice = cluster::diceOf(checkpoint.dice);
    if (!dice) {
        return fail("its checkpoint holds no dice");
    }
    auto& sight = m_sights[slotOf(member.id)];
    if (m_lender != nullptr) {
        const auto& lent = m_lender->m_members[slotOf(member.id)];
        member.node = lent.node;
        member.disk = lent.disk;
        sight.node = member.node.get();
        sight.disk = member.disk.get();
    }
    if (m_lender == nullptr && !checkpoint.state.empty()) {
        auto node = decodeNode(protocol, member.id, m_plan->setup, checkpoint.state);
        if (!node) {
            return wrong(node.error());
        }
        member.node = sim::CopyOnWrite<node::Node>(std::move(*node));
        sight.node = member.node.get();
    }
    if (m_lender == nullptr && !checkpoint.disk.empty()) {
        auto disk = protocol.disk(checkpoint.disk);
        if (!disk) {
            return wrong(disk.error());
        }
        member.disk = sim::CopyOnWrite<node::Disk>(std::move(*disk));
        sight.disk = member.disk.get();
    }
    member.writing.clear();
    member.forced = checkpoint.synced;
    member.written = checkpoint.synced;
    member.synced = checkpoint.synced;
    for (const auto& unsynced : checkpoint.unsynced) {
        auto record = protocol.payload(node::PayloadRole::Write, BytesView(unsynced.record));
        if (!record) {
            return wrong(record.error());
        }
        ++member.written;
        member.forced = unsynced.sync == node::Sync::Forced ? member.written : member.forced;
        member.writing.push_back({std::move(*record), member.anchor});
    }
    member.dice = *dice;
    member.outbox.clear();
    member.timers.clear();
    for (const auto& alarm : checkpoint.alarms) {
        armTimer(member, {alarm.kind, alarm.about}, alarm.left, member.anchor);
    }
    member.incarnation = checkpoint.incarnation;
    member.entry = checkpoint.entry;
    member.aheadSynced = 0;
    member.known = true;
    member.stopping = false;
    if (!checkpoint.state.empty() && member.doubted <= checkpoint.time) {
        member.doubted = {};
    }
    return {};
}

void ClusterMirror::applyInput(Member& member, const InputRecorded& happened,
                               trace::EventSink* sink)
{
    const auto& entry = happened.entry;
    if (!member.known) {
        return; // the node's entries cannot be replayed until its next checkpoint
    }
    if (entry.number != member.entry + 1) {
        recordGap(member,
                  fmt::format("expected entry {} of its input log, received {}", member.entry + 1,
                              entry.number),
                  sink);
        return;
    }
    // handleCatchUp() runs before and after the entry. A step with which the node catches up is
    // then checked with restarted invariants, whereas a sync that catches up only allows checking
    // later steps.
    bool wasBehind = isBehind(member);
    member.entry = entry.number;
    m_entryNow = entry.now;
    m_entryDeadline = node::Deadline::after(entry.now, cluster::timeLeftOf(entry.what));
    if (m_past && entry.time < m_latest) {
        // The mirror has already replayed later entries of other nodes, so this node's state is
        // outdated until it reaches their time.
        member.doubted = std::max(member.doubted, m_latest);
    } else if (!m_past || member.doubted <= entry.time) {
        member.doubted = {};
    }
    m_latest = std::max(m_latest, entry.time);
    if (std::exchange(member.reveals, false)) {
        markStatesUncertain(entry.time);
    }
    handleCatchUp(member, wasBehind, sink);
    wasBehind = isBehind(member);
    const auto done = std::visit(
        [&](const auto& what) {
            if constexpr (requires { what.age; }) {
                return applyEntry(member, what.input, sink, what.timeLeft, what.age);
            } else if constexpr (requires { what.timeLeft; }) {
                return applyEntry(member, what.input, sink);
            } else {
                return applyEntry(member, what, sink);
            }
        },
        entry.what);
    if (!done) {
        recordGap(member,
                  fmt::format("entry {} of its input log cannot be repeated: {}", entry.number,
                              done.error().message),
                  sink);
    }
    handleCatchUp(member, wasBehind, sink);
}

bool ClusterMirror::isBehind(const Member& member)
{
    return std::pair(member.incarnation, member.entry) < member.ahead
        || member.synced < member.aheadSynced || member.doubted != cluster::HybridTime{};
}

/// Records that the sender has run beyond the known part of its input log. Call this when a message
/// arrives before the sender's log shows that it was sent.
void ClusterMirror::markAheadOfLog(Member& member, const cluster::MessageName& name)
{
    if (name.incarnation < member.incarnation) {
        return;
    }
    noteBlindSpot();
    member.ahead = std::max(member.ahead, {name.incarnation, name.step});
    const auto held = std::ranges::find(member.outbox, name, &OutgoingMessage::name);
    if (held != member.outbox.end()) {
        member.aheadSynced = std::max(member.aheadSynced, held->barrier);
    }
    if (member.life == Life::Crashed) {
        member.aheadSynced = ~std::uint64_t{0}; // the crashed node's disk has unknown writes
    }
}

/// Marks the states of the nodes with incomplete input logs as uncertain until they report a later
/// time. Call this when a node has data that its known inputs do not explain: any of those nodes
/// may have sent the data, and so may be ahead of its own log.
void ClusterMirror::markStatesUncertain(const cluster::HybridTime& at)
{
    for (const auto id : m_incompleteNodes) {
        auto* member = find(id);
        if (member != nullptr && !(member->life == Life::Crashed && member->stopped)) {
            member->doubted = std::max(member->doubted, at);
        }
    }
}

/// Returns true if the disk's content differs from that of a new disk.
bool ClusterMirror::isUsed(const node::Disk& disk) const
{
    return disk.describe() != m_plan->protocol->makeDisk()->describe();
}

/// Stops checking the invariants that need the whole run, because part of this node's run is
/// unknown.
void ClusterMirror::suspendInvariants(const Member& member, std::string_view why,
                                      trace::EventSink* sink)
{
    const auto& members = m_plan->setup->members;
    const auto found = std::ranges::find(members, member.id, &node::Member::id);
    for (const auto place : m_monitor.suspend(fmt::format("{} {}", found->name, why))) {
        const auto reported = record(sink, [&] {
            Event event{member.lastStep, m_now, {}, {}, Kind::Note};
            event.detail = trace::notCheckedDetail;
            event.tag = static_cast<std::uint16_t>(place);
            event.payload = node::makePayload(node::Text{m_monitor.checkAt(place).verdict.text});
            return event;
        });
        m_monitor.setRecordedEvent(place, reported);
    }
}

std::vector<node::Loss> ClusterMirror::losses() const
{
    auto all = m_lossesBeforeGap;
    for (const auto& invariant : m_monitor.invariants()) {
        if (const auto* witness = dynamic_cast<const node::LossWitness*>(invariant.get())) {
            all.insert(all.end(), witness->losses().begin(), witness->losses().end());
        }
    }
    return all;
}

void ClusterMirror::restartInvariants()
{
    for (const auto& invariant : m_monitor.invariants()) {
        const auto* witness = dynamic_cast<const node::LossWitness*>(invariant.get());
        if (witness != nullptr && node::asGapTolerant(*invariant) == nullptr) {
            std::ranges::copy(witness->losses(), std::back_inserter(m_lossesBeforeGap));
        }
    }
    m_monitor.resumeAfterGap(*m_plan->protocol, m_plan->setup);
}

void ClusterMirror::handleCatchUp(const Member& member, bool wasBehind, trace::EventSink* sink)
{
    if (wasBehind && !isBehind(member)) {
        restartInvariants();
        suspendInvariants(member, "ran for a while without reporting", sink);
    }
}

void ClusterMirror::applyInput(Member& member, const InputsLost& missed, trace::EventSink* sink)
{
    recordGap(member, missed.why, sink);
}

void ClusterMirror::recordGap(Member& member, const std::string& why, trace::EventSink* sink)
{
    noteBlindSpot();
    member.known = false;
    member.ownActs.clear();
    member.outbox.clear();
    member.writing.clear();
    member.timers.clear();
    member.anchor = record(sink, [&] {
        Event event{member.lastStep, m_now, member.id, {}, Kind::Gap};
        event.payload = node::makePayload(node::Text{why});
        return event;
    });
}

void ClusterMirror::applyInput(Member& member, const ProcessEnded& gone, trace::EventSink* sink)
{
    if (member.life == Life::Crashed || member.life == Life::NotStarted) {
        return;
    }
    if (member.whyUnreachable && trace::crashIntervalIn(gone.why)) {
        // The process died while it was unreachable, so nobody knows which messages it received.
        forgetFlights(member.id, m_now, trace::unknownDelivery, sink);
    }
    if (!gone.why.empty() && !member.act) {
        recordNote(member.id, member.lastStep, gone.why, sink);
    }
    crash(member, sink);
}

void ClusterMirror::crash(Member& member, trace::EventSink* sink)
{
    const auto reason =
        member.stopping && !member.act ? trace::CrashReason::Stopped : trace::CrashReason::Hand;
    const auto event = record(sink, [&] {
        Event made{std::exchange(member.act, {}), m_now, member.id, {}, Kind::Crash};
        made.detail = static_cast<std::uint8_t>(reason);
        return made;
    });
    member.life = Life::Crashed;
    member.stopped = reason == trace::CrashReason::Stopped;
    member.outbox.clear();
    member.writing.clear();
    member.timers.clear();
    member.ownActs.clear();
    member.stopping = false;
    member.anchor = event;
    if (reason != trace::CrashReason::Stopped) {
        noteBlindSpot();
        suspendInvariants(member, "was killed, and its last inputs may be missing", sink);
    }
    m_sights[slotOf(member.id)].up = false;
    forgetFlights(member.id, Instant::max(), static_cast<std::uint8_t>(trace::DropReason::Down),
                  sink);
}

/// Ends the messages that were sent to a node before its input log begins. No input shows whether
/// they were delivered.
void ClusterMirror::endUnseenFlights(NodeId to, trace::EventSink* sink)
{
    // Newer messages may still be in flight.
    const auto until = m_now - std::chrono::milliseconds(100);
    if (std::ranges::any_of(m_flights, [&](const auto& each) {
            return each.second.to == to && each.second.sent <= until;
        })) {
        recordNote(to, {}, std::string(trace::lateRecordNote), sink);
        forgetFlights(to, until, trace::unknownDelivery, sink);
    }
}

void ClusterMirror::forgetFlights(NodeId to, Instant sentUntil, std::uint8_t detail,
                                  trace::EventSink* sink)
{
    std::vector<std::pair<EventId, cluster::MessageName>> lost;
    for (const auto& [name, flight] : m_flights) {
        if (flight.to == to && flight.sent <= sentUntil) {
            lost.emplace_back(flight.send, name);
        }
    }
    std::ranges::sort(lost);
    for (const auto& each : lost) {
        const auto& name = each.second;
        auto node = m_flights.extract(name);
        record(sink, [&] {
            Event event{node.mapped().send, m_now, name.from, to, Kind::Drop};
            event.detail = detail;
            event.tag = node.mapped().payload->tag();
            event.payload = node.mapped().payload;
            return event;
        });
    }
}

void ClusterMirror::applyInput(Member& member, const ReachabilityChanged& heard,
                               trace::EventSink* sink)
{
    if (!heard.heard && member.whyUnreachable == heard.why) {
        return; // already known; a new part repeats this input from the previous part
    }
    if (!heard.heard) {
        noteBlindSpot();
    }
    member.whyUnreachable = heard.heard ? std::nullopt : std::optional(heard.why);
    recordNote(member.id, {}, trace::contactNoteText(heard.heard, heard.why), sink);
}

bool ClusterMirror::isFollowing(NodeId id) const
{
    const auto* member = find(id);
    return member != nullptr && member->known;
}

std::uint64_t ClusterMirror::incarnation(NodeId id) const
{
    const auto* member = find(id);
    return member == nullptr ? 0 : member->incarnation;
}

std::uint64_t ClusterMirror::entry(NodeId id) const
{
    const auto* member = find(id);
    return member == nullptr ? 0 : member->entry;
}

Life ClusterMirror::life(NodeId id) const
{
    const auto* member = find(id);
    return member == nullptr ? Life::NotStarted : member->life;
}

bool ClusterMirror::isDeliverable(const cluster::MessageName& name) const
{
    const auto* from = find(name.from);
    if (from == nullptr || !from->known || name.incarnation != from->incarnation) {
        // No more inputs of an earlier boot will arrive, so its messages need not wait. A message
        // of a later boot waits for that boot's inputs.
        return from == nullptr || !from->known || name.incarnation < from->incarnation;
    }
    if (name.step > from->entry) {
        return false;
    }
    return std::ranges::none_of(from->outbox,
                                [&](const OutgoingMessage& each) { return each.name == name; });
}

void ClusterMirror::forceSend(const cluster::MessageName& name, trace::EventSink* sink)
{
    auto* from = find(name.from);
    if (from == nullptr) {
        return;
    }
    const auto found = std::ranges::find(from->outbox, name, &OutgoingMessage::name);
    if (found != from->outbox.end()) {
        const auto outgoing = *found;
        from->outbox.erase(found);
        recordSend(*from, outgoing, sink);
    }
}

const node::Node* ClusterMirror::nodeOf(NodeId id) const
{
    const auto* member = find(id);
    return member != nullptr && member->known ? member->node.get() : nullptr;
}

const node::Disk* ClusterMirror::diskOf(NodeId id) const
{
    const auto* member = find(id);
    return member != nullptr && member->known ? member->disk.get() : nullptr;
}

std::vector<node::PayloadPtr> ClusterMirror::unsyncedWrites(NodeId id) const
{
    std::vector<node::PayloadPtr> records;
    if (const auto* member = find(id)) {
        for (const auto& writing : member->writing) {
            records.push_back(writing.record);
        }
    }
    return records;
}

std::vector<std::pair<node::TimerId, Duration>> ClusterMirror::timersOf(NodeId id) const
{
    std::vector<std::pair<node::TimerId, Duration>> timers;
    if (const auto* member = find(id)) {
        for (const auto& armed : member->timers) {
            timers.emplace_back(armed.id, std::max(armed.due - m_now, Duration::zero()));
        }
    }
    return timers;
}

std::uint64_t ClusterMirror::fingerprint(NodeId id) const
{
    Hasher hasher;
    Bytes bytes;
    if (const auto* node = nodeOf(id)) {
        node->encode(bytes);
    }
    hasher.add(bytes);
    bytes.clear();
    if (const auto* disk = diskOf(id)) {
        disk->encode(bytes);
    }
    hasher.add(bytes);
    return hasher.value();
}

} // namespace lightcone::real::cluster::mirror
