#include "engine/render/timeline/steps_layout.h"
#include "engine/trace/node_conditions.h"

#include <algorithm>

/// Chooses the events that get room on the axis "Steps".
namespace lightcone::render {

using trace::Kind;

namespace {

/// Whether a lesson shows the event, or a role that begins with it. The first event always has
/// room, so that no axis is empty.
bool getsAxisSpace(const TimelineFrame& frame, EventId id)
{
    if (frame.shows(id) || id == EventId(1)) {
        return true;
    }
    const auto& changes = frame.trace.lanes();
    const auto after = changes.firstIndexAfter(id);
    return after > 0 && changes[after - 1].event == id && frame.yOf(frame.trace[id].node)
        && showsRole(frame.about(), changes[after - 1], frame.options.vocabulary);
}

/// Walks over the events that are notable, match the filter, are lit, or were unfolded.
class NotableEventWalker
{
public:
    NotableEventWalker(const TimelineFrame& frame, const StepAxisView& view)
        : m_frame(frame)
        , m_view(view)
    {
        for (const auto id : frame.options.highlight.messages) {
            m_highlighted.push_back(static_cast<std::uint32_t>(id.value));
        }
        for (const auto& [one, other] : frame.options.highlight.links) {
            const auto id = frame.newestShownBetween(one, other);
            m_highlighted.push_back(static_cast<std::uint32_t>(id.value));
        }
        std::ranges::sort(m_highlighted);
    }

    [[nodiscard]] EventId before(EventId id) const
    {
        do {
            id = anyBefore(id);
        } while (id && !getsAxisSpace(m_frame, id));
        return id;
    }

    [[nodiscard]] EventId after(EventId id) const
    {
        do {
            id = anyAfter(id);
        } while (id && !getsAxisSpace(m_frame, id));
        return id;
    }

private:
    [[nodiscard]] EventId anyBefore(EventId id) const
    {
        const EventId previous(id.value - 1);
        auto found = m_frame.index.notableBefore(id);
        for (const auto* list : {&m_highlighted, m_frame.options.matches}) {
            const auto count =
                list != nullptr ? TimelineIndex::indexRangeOf(*list, {}, previous).second : 0;
            found = count > 0 ? std::max(found, EventId((*list)[count - 1])) : found;
        }
        for (const auto& [first, last] : m_view.unfolded) {
            found = first < id ? std::max(found, std::min(last, previous)) : found;
        }
        return found;
    }

    [[nodiscard]] EventId anyAfter(EventId id) const
    {
        const EventId next(id.value + 1);
        auto found = trace::newestEvent;
        for (const auto* list : {&m_highlighted, m_frame.options.matches}) {
            if (list != nullptr) {
                const auto [low, high] =
                    TimelineIndex::indexRangeOf(*list, next, m_frame.lastKnown);
                found = low < high ? std::min(found, EventId((*list)[low])) : found;
            }
        }
        for (const auto& [first, last] : m_view.unfolded) {
            found = last > id ? std::min(found, std::max(first, next)) : found;
        }
        const auto notable = m_frame.index.notableAfter(id, std::min(found, m_frame.lastKnown));
        return notable ? notable : found <= m_frame.lastKnown ? found : EventId{};
    }

    const TimelineFrame& m_frame;
    const StepAxisView& m_view;
    std::vector<std::uint32_t> m_highlighted;
};

bool isOfMessage(Kind kind)
{
    return kind == Kind::Send || kind == Kind::Duplicate || kind == Kind::Deliver
        || kind == Kind::Drop;
}

/// The step with which the last round of heartbeats after an event begins; none if there is none.
EventId lastRoundAfter(const TimelineFrame& frame, EventId after)
{
    constexpr std::uint64_t longest = 400; // events
    const auto minimum =
        std::max(after.value, frame.lastKnown.value - std::min(frame.lastKnown.value, longest));
    for (auto number = frame.lastKnown.value; number > minimum; --number) {
        const auto& event = frame.trace[EventId(number)];
        if (event.kind == Kind::Send && event.cause > after && !frame.hides(EventId(number))
            && frame.trace[event.cause].kind == Kind::Timer) {
            return event.cause;
        }
    }
    return {};
}

/// Adds the steps that caused the events, and the other ends of their messages.
void addCausesAndEnds(const TimelineFrame& frame, AxisEvents& chosen)
{
    auto& events = chosen.events;
    const auto first = events.front();
    const auto last = chosen.toEnd ? frame.lastKnown : events.back();
    for (std::size_t i = 0, count = events.size(); i < count; ++i) {
        auto id = events[i];
        const auto kind = frame.trace[id].kind;
        if (const auto end = kind == Kind::Send ? frame.endOf(id) : EventId{}; end && end <= last) {
            events.push_back(end);
        }
        // At most from a message over its step to the message that began the step.
        for (int hop = 0; hop < 2 && (isOfMessage(frame.trace[id].kind) || kind == Kind::Note);
             ++hop) {
            const bool isTimer = frame.trace[id].kind == Kind::Timer;
            id = frame.trace[id].cause;
            if (isTimer || id < first || isNarration(frame.trace[id])
                || !getsAxisSpace(frame, id)) {
                break;
            }
            events.push_back(id);
        }
    }
    std::ranges::sort(events);
    events.erase(std::unique(events.begin(), events.end()), events.end());
}

} // namespace

AxisEvents chooseAxisEvents(const TimelineFrame& frame, const StepAxisView& view,
                            std::size_t before, std::size_t after)
{
    const NotableEventWalker walk(frame, view);
    const auto anchor = view.anchor ? std::min(view.anchor, frame.lastKnown) : frame.lastKnown;
    AxisEvents chosen;
    auto& events = chosen.events;
    auto id = walk.before(EventId(anchor.value + 1));
    for (; id && events.size() < before; id = walk.before(id)) {
        events.push_back(id);
    }
    chosen.fromBegin = !id;
    std::ranges::reverse(events);
    for (id = walk.after(anchor); id && after > 0; id = walk.after(id), --after) {
        events.push_back(id);
    }
    chosen.toEnd = !id;
    chosen.lastRound = chosen.toEnd && !view.pending
        ? lastRoundAfter(frame, frame.index.notableBefore(EventId(frame.lastKnown.value + 1)))
        : EventId{};
    for (id = chosen.lastRound; id && id <= frame.lastKnown; id = EventId(id.value + 1)) {
        if (frame.trace[id].kind == Kind::Send && !frame.hides(id)) {
            events.push_back(id);
        }
    }
    addLogChanges(frame, chosen);
    addCausesAndEnds(frame, chosen);
    return chosen;
}

bool isOfOneNode(const trace::Event& event)
{
    return event.node && (trace::isNodeFaultOrRepair(event.kind) || event.kind == Kind::Gap);
}

std::size_t countSimultaneous(const TimelineFrame& frame, EventId id)
{
    constexpr std::size_t maximum = 10'000;
    const auto& event = frame.trace[id];
    if (isOfOneNode(event) || event.kind == Kind::Violation) {
        return 1;
    }
    const auto& landmarks = frame.index.landmarks();
    const auto isAlike = [&](std::size_t place) {
        const auto& other = frame.trace[EventId(landmarks[place])];
        return other.kind == event.kind && other.at == event.at;
    };
    const auto [low, high] = TimelineIndex::indexRangeOf(landmarks, id, frame.lastKnown);
    auto before = low;
    while (before > 0 && frame.trace[EventId(landmarks[before - 1])].kind == Kind::Act) {
        --before;
    }
    if (before > 0 && isAlike(before - 1)) {
        return 0;
    }
    std::size_t count = 0;
    for (auto place = low; place < std::min(high, low + maximum); ++place) {
        if (isAlike(place)) {
            ++count;
        } else if (frame.trace[EventId(landmarks[place])].kind != Kind::Act) {
            break;
        }
    }
    return count;
}

} // namespace lightcone::render
