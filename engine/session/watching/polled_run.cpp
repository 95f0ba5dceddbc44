#include "engine/session/watching/polled_run.h"

#include "engine/trace/coverage.h"
#include "engine/trace/event_text.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

namespace {

bool hasSample(const trace::Event& event)
{
    return event.kind == trace::Kind::Timer || event.kind == trace::Kind::Gap;
}

describe::Value polledValue(const trace::RunInfo& about, BytesView state)
{
    return state.empty() ? describe::Value()
                         : describe::decodeValue(about.card.state, state).value();
}

} // namespace

EventId endOfPoll(const trace::Trace& trace, EventId event, EventId last)
{
    while (event < last && trace[EventId(event.value + 1)].cause) {
        ++event.value;
    }
    return event;
}

PolledRun::PolledRun(trace::RunInfo about, trace::TimeOfDay began, Instant origin)
    : m_trace(std::make_shared<trace::Trace>(std::move(about)))
    , m_lanes(m_trace->lanes(), m_trace->about().card.state)
{
    renewStates(began, origin);
    record({}, trace::startTimeNote(began + origin.time_since_epoch()));
}

void PolledRun::renewStates(trace::TimeOfDay began, Instant origin)
{
    auto states = std::make_shared<PolledStates>(m_trace, m_log);
    states->m_began = began;
    states->m_origin = origin;
    m_states = std::move(states);
}

PolledRun PolledRun::partOf(const PolledStates& whole, EventId after, EventId last, EventId noted,
                            const std::string& note)
{
    const auto& trace = *whole.trace();
    const auto& about = trace.about();
    after = endOfPoll(trace, std::max(after, EventId(1)), last);
    const auto watchTime = [&](EventId id) {
        return whole.m_origin + trace[id].at.time_since_epoch();
    };
    PolledRun part(about, whole.m_began, watchTime(after));
    const auto pollAt = [&](const node::Member& member, EventId id) {
        const auto [state, since] = whole.log()->stateAt(id, member.id);
        return PollSample{watchTime(id),
                          member,
                          polledValue(about, state),
                          since && state.empty() ? trace::textOf(trace[since]) : std::string(),
                          {},
                          whole.linksAt(id)};
    };
    for (const auto& member : about.members) {
        part.addPoll(trace::isRemoved(trace, member.id, after)
                         ? PollSample{.at = watchTime(after),
                                      .member = member,
                                      .notes = {std::string(trace::removalNote)}}
                         : pollAt(member, after));
    }
    std::map<std::string, std::string> addresses;
    std::vector<trace::Symptom> symptoms;
    trace::forEach(trace, EventId(1), after, [&](EventId, const trace::Event& event) {
        if (auto silent = trace::silentAddressOf(about, event)) {
            addresses[silent->address] = std::move(silent->why);
        } else if (const auto reported = trace::symptomNoteOf(about, event)) {
            reported->applyTo(symptoms);
        }
    });
    for (const auto& symptom : symptoms) {
        part.addPoll({.at = watchTime(after), .notes = {trace::SymptomNote{symptom}.text()}});
    }
    for (const auto& [address, why] : addresses) {
        if (!why.empty()) {
            part.addPoll(
                {.at = watchTime(after), .notes = {trace::addressNoteText({address, why})}});
        }
    }
    for (auto end = after; end < last;) {
        const EventId first(end.value + 1);
        end = endOfPoll(trace, first, last);
        const auto member = std::ranges::find(about.members, trace[first].node, &node::Member::id);
        auto poll = hasSample(trace[first]) ? pollAt(*member, first) : PollSample{watchTime(first)};
        poll.member = member != about.members.end() ? *member : node::Member{};
        trace::forEach(trace, first, end, [&](EventId, const trace::Event& event) {
            if (event.kind == trace::Kind::Note) {
                poll.notes.push_back(trace::textOf(event));
            }
        });
        part.addPoll(poll);
        if (noted && noted <= end) {
            part.addPoll({.at = poll.at, .notes = {note}});
            noted = {};
        }
    }
    if (noted) {
        part.addPoll({.at = watchTime(last), .notes = {note}});
    }
    return part;
}

Instant PolledRun::timeOf(Instant ofWatch) const
{
    return std::max(Instant(ofWatch - m_states->m_origin), (*trace())[last()].at);
}

void PolledRun::addPoll(const PollSample& poll)
{
    const auto node = poll.member.id;
    trace::Event event{{}, timeOf(poll.at), node};
    if (poll.state.exists() || !poll.whyNoResponse.empty()) {
        event.kind = poll.state.exists() ? trace::Kind::Timer : trace::Kind::Gap;
        storeState(EventId(last().value + 1), poll);
        if (std::exchange(m_hasLinks, !poll.links.empty()) || m_hasLinks) {
            m_log->recordNetwork(EventId(last().value + 1), poll.links, {});
        }
        event.cause = record(event, poll.whyNoResponse);
    }
    event.kind = trace::Kind::Note;
    for (const auto& note : poll.notes) {
        if (node && note == trace::removalNote) {
            const EventId next(last().value + 1);
            m_lanes.recordRemoval(next, node);
            m_log->recordLife(next, node, trace::Life::NotStarted);
        }
        record(event, note);
    }
}

void PolledRun::addMember(const node::Member& member)
{
    const auto& members = m_trace->about().members;
    if (std::ranges::find(members, member.id, &node::Member::id) != members.end()) {
        return;
    }
    auto about = trace()->about();
    about.members.push_back(member);
    m_trace = m_trace->fork(last(), std::move(about));
    m_lanes = trace::LaneRecorder(m_trace->lanes(), m_trace->about().card.state);
    renewStates(m_states->m_began, m_states->m_origin);
}

/// Stores a node's state for an event. Call this before the event is published, so that readers
/// find the state.
void PolledRun::storeState(EventId event, const PollSample& poll)
{
    const auto node = poll.member.id;
    const auto& state = poll.state;
    // Nothing is known about a member that is not polled, so it does not count as down.
    const bool isPolled = !poll.whyNoResponse.ends_with(trace::noAddressReason);
    const auto life = state.exists() ? trace::Life::Up
        : isPolled                   ? trace::Life::Crashed
                                     : trace::Life::NotStarted;
    const auto before = std::exchange(m_lives[node], life);
    Bytes bytes;
    if (state.exists()) {
        describe::encode(state, bytes);
        bytes.shrink_to_fit();
        const auto field = [&](const std::string& name) {
            const auto* found = name.empty() ? nullptr : state.find(name);
            return found != nullptr ? *found : describe::Value();
        };
        if (before == trace::Life::Crashed) {
            m_lanes.recordLifeChange(event, node, trace::Kind::Restart);
        }
        m_lanes.recordStep(event, node, field(m_lanes.roleField()), field(m_lanes.epochField()));
    } else if (isPolled) {
        m_lanes.recordLifeChange(event, node, trace::Kind::Crash);
    } else {
        m_lanes.recordRemoval(event, node);
    }
    if (life != before) {
        m_log->recordLife(event, node, life);
    }
    m_bytes += 2 * sizeof(trace::ChangeLog<Bytes>::Change) + bytes.size();
    m_log->recordState(event, node, std::move(bytes));
}

EventId PolledRun::record(trace::Event event, std::string text)
{
    m_bytes += sizeof(event) + text.size();
    if (!text.empty()) {
        event.payload = node::makePayload(node::Text{std::move(text)});
    }
    const EventId id(last().value + 1);
    m_trace->record(id, std::move(event));
    return id;
}

} // namespace lightcone::session
