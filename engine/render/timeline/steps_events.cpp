#include "engine/render/timeline/steps_parts.h"

#include <algorithm>
#include <set>

/// Chooses the events that are drawn on the "Steps" axis.
namespace lightcone::render {

using trace::Kind;

namespace {

/// Returns true if the lesson shows the event, or shows a role that begins at the event. The first
/// event always qualifies, so that the axis is never empty.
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

/// Iterates over the events that are notable, match the filter, are highlighted, or were unfolded.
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

/// Returns the timer step after `after` that sent the last round of heartbeats, or no event.
EventId lastHeartbeatsAfter(const TimelineFrame& frame, EventId after)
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

/// Adds the step of each event, the messages of each step, and both ends of each message. As a
/// result, an exchange of heartbeats is drawn either completely or not at all.
void completeExchanges(const TimelineFrame& frame, AxisEvents& chosen, EventId first)
{
    auto& events = chosen.events;
    const auto last = chosen.toEnd ? frame.lastKnown : std::ranges::max(events);
    std::set<EventId> known(events.begin(), events.end());
    const auto add = [&](EventId id) {
        if (id && id >= first && id <= last && !isNarration(frame.trace[id])
            && known.insert(id).second) {
            events.push_back(id);
        }
    };
    for (std::size_t i = 0; i < events.size(); ++i) { // NOLINT(modernize-loop-convert): it grows
        const auto id = events[i];
        const auto& event = frame.trace[id];
        if ((isOfMessage(event.kind) || event.kind == Kind::Note) && event.cause
            && getsAxisSpace(frame, event.cause)) {
            add(event.cause);
        }
        if (!beginsMessage(event) && !trace::isStep(event) && event.kind != Kind::Request) {
            continue;
        }
        // Do not follow guessed causes, because any number of later messages can be attributed to
        // one event.
        const bool hasOwnMessages =
            beginsMessage(event) || trace::capabilitiesOf(frame.trace.about()).seesCauses;
        for (const auto effect :
             hasOwnMessages ? frame.index.index().effectsOf(id) : std::vector<EventId>()) {
            if (effect <= last && isOfMessage(frame.trace[effect].kind) && !frame.hides(effect)) {
                add(effect);
            }
        }
    }
    events.assign(known.begin(), known.end());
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
    for (; id && (events.size() < before || id == anchor); id = walk.before(id)) {
        events.push_back(id);
    }
    chosen.fromBegin = !id;
    std::ranges::reverse(events);
    for (id = walk.after(anchor); id && after > 0; id = walk.after(id), --after) {
        events.push_back(id);
    }
    chosen.toEnd = !id;
    if (chosen.toEnd && !view.pending && view.showsLastHeartbeats) {
        chosen.lastHeartbeats = lastHeartbeatsAfter(
            frame, frame.index.notableBefore(EventId(frame.lastKnown.value + 1)));
    }
    if (chosen.lastHeartbeats) {
        events.push_back(chosen.lastHeartbeats);
    }
    if (events.empty()) {
        events.push_back(anchor);
    }
    completeExchanges(frame, chosen, before == 0 ? anchor : std::ranges::min(events));
    return chosen;
}

} // namespace lightcone::render
