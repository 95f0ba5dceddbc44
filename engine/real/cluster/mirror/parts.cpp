#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/trace/coverage.h"
#include "engine/trace/symptom_log.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster::mirror {

using trace::Event;
using trace::Kind;
using trace::Life;

ClusterMirror ClusterMirror::withoutPast() const
{
    auto world = *this;
    const auto passed = m_now.time_since_epoch();
    world.m_last = {};
    world.m_now = {};
    world.m_copied.clear();
    world.m_acts.clear();
    world.m_lossesBeforeGap.clear();
    // The first inputs of the new part restore these members, and record their events again.
    world.m_began.reset();
    world.m_faults.clear();
    world.m_symptoms.clear();
    world.m_operations.clear();
    world.m_timeouts.clear();
    world.m_firstIds.clear();
    world.m_network = ClusterMirror(m_plan).m_network;
    for (auto& member : world.m_members) {
        member.anchor = member.lastStep = member.act = {};
        member.reportedOffset = {};
        member.whyUnreachable.reset();
        member.ownActs.clear();
        for (auto& alarm : member.timers) {
            alarm = {alarm.id, {}, alarm.armed - passed, alarm.due - passed};
        }
    }
    return world;
}

Input ClusterMirror::partStartInput() const
{
    PartBegan part;
    part.faults = m_faults;
    for (const auto& [id, operation] : m_operations) {
        if (operation.body) {
            const auto client = operation.knownAs ? operation.knownAs : id.client;
            part.requests.push_back({{client, id.sequence}, operation.at, {}});
            operation.body->encode(part.requests.back().body);
        }
    }
    return {.at = inputTime(), .what = std::move(part), .began = m_began};
}

Input ClusterMirror::partStartWithStates() const
{
    auto input = partStartInput();
    for (const auto& member : m_members) {
        std::get<PartBegan>(input.what)
            .members.push_back({member.id, member.life,
                                member.known ? std::optional(checkpointOf(member)) : std::nullopt,
                                member.offset, member.ahead.first, member.ahead.second,
                                member.aheadSynced, member.doubted});
    }
    return input;
}

std::optional<Input> ClusterMirror::withoutStates(const Input& input) const
{
    const auto* joined = std::get_if<NodeJoined>(&input.what);
    const auto* part = std::get_if<PartBegan>(&input.what);
    if (part == nullptr
        && (joined == nullptr || joined->checkpoint.state.empty() || !isFollowing(input.node))) {
        return std::nullopt;
    }
    const auto lighten = [](cluster::Checkpoint& checkpoint) {
        Bytes(checkpoint.state.empty() ? "" : "-").swap(checkpoint.state);
        Bytes().swap(checkpoint.disk);
    };
    if (part == nullptr) {
        auto light = input;
        lighten(std::get<NodeJoined>(light.what).checkpoint);
        return light;
    }
    PartBegan light{part->faults, part->requests};
    // Copy one member at a time, so that only one large checkpoint is duplicated at once.
    for (const auto& member : part->members) {
        if (auto& checkpoint = light.members.emplace_back(member).checkpoint) {
            lighten(*checkpoint);
        }
    }
    return Input{.at = input.at, .what = std::move(light), .began = input.began};
}

void ClusterMirror::applyInput(const Input& input, trace::EventSink* sink,
                               const ClusterMirror* lender)
{
    m_lender = lender;
    applyInput(input, sink);
    m_lender = nullptr;
}

std::vector<Input> ClusterMirror::carriedOverInputs() const
{
    std::vector<Input> inputs;
    for (const auto& member : m_members) {
        if (member.isRemoved) {
            inputs.push_back({.node = member.id,
                              .at = inputTime(),
                              .what = NodeHint{NodeHint::Kind::Removed}.toRemark()});
        }
        if (member.whyUnreachable && member.life != Life::Crashed) {
            auto& input = inputs.emplace_back();
            input.node = member.id;
            input.at = inputTime();
            input.what = ReachabilityChanged{false, *member.whyUnreachable};
        }
    }
    for (const auto& symptom : m_symptoms) {
        inputs.push_back({.at = inputTime(), .what = Remarked{trace::SymptomNote{symptom}.text()}});
    }
    const auto present = std::ranges::find(m_members, false, &Member::isRemoved);
    if (!m_timeouts.empty() && present != m_members.end()) {
        inputs.push_back({.node = present->id,
                          .at = inputTime(),
                          .what = NodeHint{NodeHint::Kind::Timeouts, timeoutsText()}.toRemark()});
    }
    return inputs;
}

cluster::Checkpoint ClusterMirror::checkpointOf(const Member& member) const
{
    cluster::Checkpoint checkpoint;
    checkpoint.incarnation = member.incarnation;
    checkpoint.entry = member.entry;
    if (member.node) {
        member.node->encode(checkpoint.state);
    }
    member.disk->encode(checkpoint.disk);
    checkpoint.dice = cluster::stateOf(member.dice);
    for (const auto& [timer, left] : timersOf(member.id)) {
        checkpoint.alarms.push_back({timer.kind, timer.about, left});
    }
    checkpoint.synced = member.synced;
    for (auto number = member.synced; const auto& writing : member.writing) {
        auto& write = checkpoint.unsynced.emplace_back();
        write.sync = ++number == member.forced ? node::Sync::Forced : node::Sync::Lazy;
        writing.record->encode(write.record);
    }
    return checkpoint;
}

void ClusterMirror::applyInput(const PartBegan& part, trace::EventSink* sink)
{
    const auto first =
        recordNote({}, {},
                   fmt::format("this is a later part of a run: its first {} are not included",
                               toText(m_origin)),
                   sink);
    repeatVerdicts(first, sink);
    for (const auto& image : part.members) {
        restore(image, sink);
    }
    for (auto& member : m_members) {
        recordInitialState(member, sink);
    }
    for (const auto& line : part.faults) {
        recordActConsequences(line, recordNote({}, first, "before this part: " + line, sink), sink);
    }
    for (auto& each : m_flights) {
        auto& flight = each.second;
        flight.sent = m_now;
        flight.send = record(sink, [&] {
            Event event{find(each.first.from)->anchor, m_now, each.first.from, flight.to,
                        Kind::Send};
            event.tag = flight.payload->tag();
            event.payload = flight.payload;
            return event;
        });
    }
    for (const auto& request : part.requests) {
        const auto body =
            m_plan->protocol->payload(node::PayloadRole::Request, BytesView(request.body));
        if (!body || !isClient(request.id.client) || find(request.at) == nullptr) {
            continue;
        }
        const auto begun = record(sink, [&] {
            Event event{{}, m_now, request.id.client, request.at, Kind::Request};
            event.tag = (*body)->tag();
            event.request = request.id;
            event.payload = *body;
            return event;
        });
        m_operations[request.id] = {begun, {}, request.at, *body};
    }
}

/// Repeats the previous part's verdicts, so that a violated or unchecked invariant keeps its
/// status.
void ClusterMirror::repeatVerdicts(EventId cause, trace::EventSink* sink)
{
    for (std::size_t place = 0; place < m_monitor.invariants().size(); ++place) {
        auto verdict = m_monitor.checkAt(place).verdict;
        if (verdict.status() == analysis::checkers::VerdictStatus::Holds || verdict.isVacuous()) {
            continue;
        }
        verdict.text.insert(0, verdict.isViolated() ? "before this part: " : "");
        verdict.event = cause;
        const auto reported = record(sink, [&] {
            auto event =
                analysis::checkers::verdictEvent(verdict, static_cast<std::uint16_t>(place));
            event.at = m_now;
            return event;
        });
        m_monitor.setRecordedEvent(place, reported);
    }
}

void ClusterMirror::restore(const MemberImage& image, trace::EventSink* sink)
{
    auto* member = find(image.node);
    if (member == nullptr) {
        return;
    }
    suspendInvariants(*member, "ran before this part of the run", sink);
    if (image.checkpoint) {
        if (const auto done = restore(*member, *image.checkpoint); !done) {
            recordGap(*member, done.error().message, sink);
        }
    }
    member->life = image.life;
    member->offset = image.offset;
    member->ahead = {image.aheadIncarnation, image.aheadEntry};
    member->aheadSynced = image.aheadSynced;
    member->doubted = image.doubted;
    m_sights[slotOf(image.node)].up =
        member->node && (image.life == Life::Up || image.life == Life::Paused);
}

/// Records a note that represents the node's run before this part. The note becomes the cause of
/// the node's pending timers, writes and messages.
void ClusterMirror::recordInitialState(Member& member, trace::EventSink* sink)
{
    if (member.isRemoved) {
        member.anchor = recordNote(member.id, {}, std::string(trace::removalNote), sink);
    }
    if (member.life == Life::NotStarted) {
        return;
    }
    recordClockOffset(member, sink);
    const auto anchor = recordNote(member.id, {}, "ran before this part of the run", sink);
    member.anchor = member.lastStep = anchor;
    for (auto& alarm : member.timers) {
        alarm.cause = anchor;
    }
    for (auto& writing : member.writing) {
        writing.event = anchor;
    }
    for (auto& outgoing : member.outbox) {
        outgoing.cause = anchor;
    }
    if (member.life != Life::Up) {
        const auto kind = member.life == Life::Paused ? Kind::Pause : Kind::Crash;
        record(sink, [&] { return Event{anchor, m_now, member.id, {}, kind}; });
    }
}

} // namespace lightcone::real::cluster::mirror
