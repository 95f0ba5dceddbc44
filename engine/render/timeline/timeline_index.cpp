#include "engine/render/timeline/timeline_index.h"

#include "engine/faults/actions/verbs.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/names.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/event_text.h"
#include "engine/trace/logged.h"
#include "engine/trace/node_conditions.h"
#include "engine/trace/queues.h"
#include "engine/trace/silence.h"

#include <algorithm>
#include <iterator>

namespace lightcone::render {

namespace {

constexpr std::uint64_t blockSize = 512;
constexpr std::size_t maxMessageTypes = 300;

using trace::Kind;

bool begins(Kind kind)
{
    return kind == Kind::Send || kind == Kind::Duplicate || kind == Kind::Request;
}

bool isLandmark(Kind kind)
{
    switch (kind) {
    case Kind::Act:
    case Kind::Say:
    case Kind::Ask:
    case Kind::Expect:
    case Kind::Violation:
    case Kind::Gap:
        return true;
    default:
        return trace::isFaultOrRepair(kind);
    }
}

} // namespace

bool isNarration(const trace::Event& event)
{
    return event.kind == Kind::Act || event.kind == Kind::Say || event.kind == Kind::Ask
        || event.kind == Kind::Expect;
}

TimelineIndex::TimelineIndex(trace::TracePtr trace, MessageTypes hidden)
    : m_index(std::move(trace))
    , m_shortened(withShortNames(m_index.trace()->about()))
    , m_hidden(std::move(hidden))
{
}

void TimelineIndex::grow(EventId last)
{
    m_index.readEvents(last);
    const auto end = m_index.size();
    m_model.readEvents(EventId(end));
    m_blockEnd.resize(end / blockSize + 1);
    for (auto number = m_size + 1; number <= end; ++number) {
        const auto& event = trace()[EventId(number)];
        if ((number - 1) % notableBlockSize == 0) {
            m_instants.push_back(event.at);
        }
        indexEvent(EventId(number), event);
    }
    m_size = end;
    indexLaneChanges(EventId(end));
}

bool TimelineIndex::isSentByUser(const trace::Event& request)
{
    // A request that had to wait for a free client has a note between itself and its action.
    const auto& events = trace();
    const bool hasWaited = request.cause && events[request.cause].kind == Kind::Note;
    const auto act = hasWaited ? events[request.cause].cause : request.cause;
    if (!act || act == m_loadAct || events[act].kind != Kind::Act) {
        return false;
    }
    const auto line = trace::textOf(events[act]);
    const auto* card = faults::actions::findVerb(faults::actions::splitVerb(line).word);
    m_loadAct = card != nullptr && card->verb == faults::actions::Verb::Load ? act : m_loadAct;
    return act != m_loadAct;
}

void TimelineIndex::indexEvent(EventId id, const trace::Event& event)
{
    const auto number = static_cast<std::uint32_t>(id.value);
    switch (event.kind) {
    case Kind::Send:
    case Kind::Duplicate:
        if (event.payload && m_types.size() < maxMessageTypes
            && !m_types.contains(event.payload->name())) {
            m_types.emplace(event.payload->name());
        }
        if (!hides(event)) {
            m_routes[{event.node, event.peer}].push_back(number);
        }
        m_open.push_back(number);
        break;
    case Kind::Request:
        if (isClient(event.node)) {
            m_requestsByClient[event.node].push_back(number);
            m_requests.push_back(number);
            (isSentByUser(event) ? m_usersRequests : m_loadRequests).push_back(number);
            m_ends.push_back(0);
            m_open.push_back(number);
        }
        break;
    case Kind::Deliver:
    case Kind::Drop:
        recordEnd(event.cause, id);
        break;
    case Kind::Reply:
        if (const auto next = m_model.ended().subspan(m_endCount);
            !next.empty() && next.front().end == id) {
            const auto begin = next.front().begin;
            m_ends[indexRangeOf(m_requests, begin, begin).first] = ++m_endCount;
            recordEnd(begin, id);
        }
        break;
    case Kind::Note:
        m_notes.push_back(number);
        if (const auto lane = trace::laneAtContact(trace(), id)) {
            indexLaneChanges(id);
            m_lanes[lane->node].push_back(*lane);
        }
        break;
    default:
        if (isLandmark(event.kind)) {
            m_landmarks.push_back(number);
        }
        break;
    }
}

void TimelineIndex::recordEnd(EventId begun, EventId by)
{
    const auto number = static_cast<std::uint32_t>(begun.value);
    // Messages that began last usually end first, so search from the end.
    for (auto open = m_open.rbegin(); open != m_open.rend() && *open >= number; ++open) {
        if (*open == number) {
            m_open.erase(std::next(open).base());
            auto& last = m_blockEnd[begun.value / blockSize];
            last = std::max(last, static_cast<std::uint32_t>(by.value));
            return;
        }
    }
}

void TimelineIndex::indexLaneChanges(EventId last)
{
    const auto& track = trace().lanes();
    const auto published = track.size();
    if (published > 0) {
        if (m_lanesFromEvents) {
            m_lanes.clear();
            m_lanesFromEvents = false;
        }
        for (; m_laneChanges < published && track[m_laneChanges].event <= last; ++m_laneChanges) {
            m_lanes[track[m_laneChanges].node].push_back(track[m_laneChanges]);
        }
        return;
    }
    // Without recorded states, the lanes at least show which nodes are up.
    m_lanesFromEvents = true;
    m_lanes.clear();
    const auto put = [&](std::uint64_t number, trace::Life life) {
        const EventId id(number);
        const auto node = trace()[id].node;
        m_lanes[node].push_back({id, node, life});
    };
    for (const auto node : m_index.nodes()) {
        if (node && !isClient(node) && m_index.countOf(node) > 0) {
            put(m_index.eventOf(node, 0).value, trace::Life::Up);
        }
    }
    for (const auto number : m_landmarks) {
        switch (trace()[EventId(number)].kind) {
        case Kind::Crash:
            put(number, trace::Life::Crashed);
            break;
        case Kind::Restart:
        case Kind::Resume:
            put(number, trace::Life::Up);
            break;
        case Kind::Pause:
            put(number, trace::Life::Paused);
            break;
        default:
            break;
        }
    }
}

EventId TimelineIndex::firstAtOrAfter(Instant instant) const
{
    // Search the block first, then within it, because the whole trace does not fit into the
    // processor's cache.
    const auto interval = std::ranges::lower_bound(m_instants, instant) - m_instants.begin();
    std::uint64_t low =
        interval > 0 ? static_cast<std::uint64_t>(interval - 1) * notableBlockSize + 1 : 1;
    auto high = std::min(static_cast<std::uint64_t>(interval) * notableBlockSize + 1, m_size + 1);
    while (low < high) {
        const auto middle = low + (high - low) / 2;
        if (trace()[EventId(middle)].at < instant) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return EventId(low);
}

namespace {

/// Returns true if a timer resends a message whose previous copy was lost because the receiver was
/// down or cut off.
bool repeatsInVain(const TimelineIndex& index, EventId id)
{
    const auto& trace = index.trace();
    const auto& event = trace[id];
    const auto route = index.routes().find({event.node, event.peer});
    if (!event.cause || trace[event.cause].kind != Kind::Timer || route == index.routes().end()) {
        return false;
    }
    const auto place = TimelineIndex::indexRangeOf(route->second, id, id).first;
    const auto before = place > 0 ? EventId(route->second[place - 1]) : EventId{};
    const auto end = before ? index.index().endOf(before) : EventId{};
    if (!end || end > id || trace[end].kind != Kind::Drop || trace[before].tag != event.tag) {
        return false;
    }
    const auto why = static_cast<trace::DropReason>(trace[end].detail);
    return (why == trace::DropReason::Down || why == trace::DropReason::Cut)
        && labelOf(trace, before, {}).text == labelOf(trace, id, {}).text;
}

/// Returns true if the step wins a round. Such a step is notable even in a round of heartbeats.
bool decidesRound(const trace::Trace& trace, EventId step)
{
    const auto& marks = trace.marks();
    for (auto i = trace::firstMarkOfEvent(marks, step);
         i < marks.size() && marks[i].step == step.value; ++i) {
        if (marks[i].kind == node::MarkKind::WinsRound) {
            return true;
        }
    }
    return false;
}

/// Returns true if a send, delivery or loss is notable. Futile retries are not notable, but the
/// delivery of the retry that finally arrives is.
bool isNotableMessage(const TimelineIndex& index, EventId id)
{
    const auto& trace = index.trace();
    const auto& event = trace[id];
    const bool ends = event.kind == Kind::Deliver || event.kind == Kind::Drop;
    const auto sent = ends && event.cause ? event.cause : id;
    return !index.hides(trace[sent]) && voiceOf(trace, id) != node::Voice::Routine
        && (event.kind == Kind::Deliver || !repeatsInVain(index, sent));
}

} // namespace

const std::vector<std::uint32_t>& TimelineIndex::notablesOf(std::uint64_t interval) const
{
    m_notables.resize(m_instants.size());
    auto& [checked, found] = m_notables[interval];
    const auto begin = interval * notableBlockSize + 1;
    const auto& changes = trace().lanes();
    for (; checked < notableBlockSize && begin + checked <= m_size; ++checked) {
        const EventId id(begin + checked);
        const auto& event = trace()[id];
        bool notable = event.kind == Kind::Start || event.kind == Kind::Request
            || event.kind == Kind::Reply || event.kind == Kind::Note
            || (isLandmark(event.kind) && !isNarration(event))
            || (event.kind == Kind::Timer && trace::capabilitiesOf(trace().about()).readsLines);
        if (event.kind == Kind::Send || event.kind == Kind::Duplicate || event.kind == Kind::Deliver
            || event.kind == Kind::Drop) {
            notable = isNotableMessage(*this, id);
        }
        // A heartbeat or timer that the user chose in manual stepping is never folded.
        notable = notable
            || ((event.kind == Kind::Deliver || event.kind == Kind::Timer) && id.value > 1
                && trace()[EventId(id.value - 1)].kind == Kind::Act && !hides(event));
        if (!notable && trace::isStep(event)) {
            const auto after = changes.firstIndexAfter(id);
            notable = (after > 0 && changes[after - 1].event == id) || trace().reasons().find(id)
                || decidesRound(trace(), id);
        }
        if (notable || id == EventId(1)) {
            found.push_back(static_cast<std::uint32_t>(id.value));
        }
    }
    return found;
}

EventId TimelineIndex::notableBefore(EventId id) const
{
    const auto last = std::min(id ? id.value - 1 : 0, m_size);
    for (auto interval = (last + notableBlockSize - 1) / notableBlockSize; interval > 0;
         --interval) {
        const auto& found = notablesOf(interval - 1);
        if (const auto count = indexRangeOf(found, {}, EventId(last)).second; count > 0) {
            return EventId(found[count - 1]);
        }
    }
    return {};
}

EventId TimelineIndex::notableAfter(EventId id, EventId last) const
{
    last = std::min(last, EventId(m_size));
    for (auto interval = id.value / notableBlockSize; interval * notableBlockSize < last.value;
         ++interval) {
        const auto& found = notablesOf(interval);
        if (const auto [low, high] = indexRangeOf(found, EventId(id.value + 1), last); low < high) {
            return EventId(found[low]);
        }
    }
    return {};
}

std::vector<EventId> TimelineIndex::inFlightAt(EventId first) const
{
    std::vector<EventId> found;
    for (std::size_t block = 0; block * blockSize < first.value && block < m_blockEnd.size();
         ++block) {
        if (m_blockEnd[block] < first.value) {
            continue;
        }
        const auto end = std::min((block + 1) * blockSize, first.value);
        for (auto number = std::max<std::uint64_t>(1, block * blockSize); number < end; ++number) {
            const EventId id(number);
            const auto kind = trace()[id].kind;
            if (!begins(kind)) {
                continue;
            }
            const auto ended = kind == Kind::Request ? replyOf(id) : m_index.endOf(id);
            if (ended >= first) {
                found.push_back(id);
            }
        }
    }
    for (const auto number : m_open) {
        if (number < first.value) {
            found.emplace_back(number);
        }
    }
    std::ranges::sort(found);
    return found;
}

const analysis::requests::Request* TimelineIndex::requestAt(EventId id) const
{
    const auto [low, high] = indexRangeOf(m_requests, id, id);
    return low < high && m_ends[low] != 0 ? &m_model.ended()[m_ends[low] - 1] : nullptr;
}

EventId TimelineIndex::replyOf(EventId request) const
{
    const auto* found = requestAt(request);
    return found != nullptr ? found->end : EventId{};
}

std::pair<std::size_t, std::size_t>
TimelineIndex::indexRangeOf(const std::vector<std::uint32_t>& sorted, EventId first, EventId last)
{
    const auto low = std::lower_bound(sorted.begin(), sorted.end(), first.value);
    const auto high = std::upper_bound(low, sorted.end(), last.value);
    return {static_cast<std::size_t>(low - sorted.begin()),
            static_cast<std::size_t>(high - sorted.begin())};
}

} // namespace lightcone::render
