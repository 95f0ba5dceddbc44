#include "views/panels/timeline/canvas/event_selector.h"

#include "engine/render/drawing/label.h"
#include "views/common/run/selection.h"
#include "views/panels/timeline/canvas/event_lookup.h"

#include <QScopedValueRollback>

#include <algorithm>

namespace lightcone::panels::timeline {

using render::HitTarget;

EventSelector::EventSelector(common::theme::Cursor& cursor, const common::run::RunView& run,
                             const Viewport& viewport, const ModeSelector& mode,
                             const HitTester& hitTester)
    : m_cursor(cursor)
    , m_run(run)
    , m_viewport(viewport)
    , m_mode(mode)
    , m_hitTester(hitTester)
{
}

void EventSelector::moveCursor(EventId id, NodeSelection nodeSelection)
{
    const QScopedValueRollback<bool> selecting(m_isSelecting, true);
    if (!m_run.hasEvent(id)) {
        m_cursor.setEvent({}, Instant{});
        return;
    }
    const auto& event = (*m_run.trace())[id];
    if (nodeSelection == NodeSelection::FromEvent && event.node) {
        m_cursor.setNode(event.node);
    }
    m_cursor.setEvent(id, event.at);
}

/// Moves the cursor to the last event at or before `x`. Does nothing if `x` is in the gutter.
void EventSelector::moveCursorToX(double x)
{
    if (x >= m_viewport.scale().gutter) {
        moveCursor(lastEventAtX(m_run, m_viewport.scale(), x), NodeSelection::Keep);
    }
}

void EventSelector::select(const HitTarget& target, QPointF at)
{
    selectRequest(target, at.x());
    switch (target.kind) {
    case HitTarget::Kind::Message: {
        const auto step = stepWithReason(target.event, target.last);
        moveCursor(step ? step : m_hitTester.eventAt(at), NodeSelection::FromEvent);
        m_cursor.setMessage(target.event);
        return;
    }
    case HitTarget::Kind::Event:
    case HitTarget::Kind::Annotation:
    case HitTarget::Kind::Fault:
    case HitTarget::Kind::Bundle:
        moveCursor(target.event, NodeSelection::FromEvent);
        return;
    case HitTarget::Kind::Operation:
        moveCursor(eventOfOperation(target.event), NodeSelection::FromEvent);
        return;
    case HitTarget::Kind::Lane:
        if (target.node != render::clientsLane) {
            m_cursor.setNode(target.node);
        }
        moveCursorToX(at.x());
        return;
    default:
        moveCursorToX(at.x());
    }
}

/// Selects the clicked request. The response strip and a bundle of bars represent many requests, so
/// the worst of those requests is selected.
void EventSelector::selectRequest(const HitTarget& target, double x)
{
    constexpr double reach = 4;
    if (m_mode.isLesson() || !m_run.hasEvent(target.event)) {
        return;
    }
    const auto& scale = m_viewport.scale();
    const bool isBundle = target.kind == HitTarget::Kind::Bundle
        && (*m_run.trace())[target.event].kind == trace::Kind::Request;
    if (isBundle || (target.kind == HitTarget::Kind::Operation && m_mode.showsOverview())) {
        // A label can be drawn next to the requests that it counts, so extend the range to them.
        const auto named = m_run.timeOf(target.event);
        const auto near = scale.at(x + 3 * reach) - scale.at(x);
        const bool isBeside = !isBundle && std::chrono::abs(named - scale.at(x)) > near;
        m_run.selection().selectRequest(
            {.from = isBeside ? std::min(named, scale.at(x)) : scale.at(x - reach),
             .to = isBeside ? std::max(named + near, scale.at(x)) : scale.at(x + reach),
             .prefersFailed = true});
    } else if (target.kind == HitTarget::Kind::Operation) {
        m_run.selection().selectRequest({target.event});
    }
}

/// Returns the step that sent this message as a refusal, or the step that ignored the message.
/// Returns no event otherwise.
EventId EventSelector::stepWithReason(EventId send, EventId end) const
{
    const auto& trace = *m_run.trace();
    if (std::max(send, end).value > m_run.eventCount()) {
        return {};
    }
    if (trace[send].kind == trace::Kind::Send
        && render::voiceOf(trace, send) == node::Voice::Refusal) {
        return trace[send].cause;
    }
    const auto reason = end ? trace.reasons().find(end) : std::nullopt;
    return reason && reason->kind == node::Reason::Kind::Ignores ? end : EventId{};
}

/// Returns the event to select for an operation. This is normally the request. If the operation
/// cannot be linearized, it is the more informative reply.
EventId EventSelector::eventOfOperation(EventId request) const
{
    const auto& linearizability = m_run.linearizability();
    const auto* impossible = linearizability && linearizability->linearization
        ? linearizability->linearization->impossibleAt(request)
        : nullptr;
    return impossible != nullptr && impossible->reply ? impossible->reply : request;
}

void EventSelector::scrub(double x)
{
    const auto& scale = m_viewport.scale();
    moveCursor(lastEventAtX(m_run, scale, std::clamp(x, scale.gutter, scale.width)),
               NodeSelection::Keep);
}

void EventSelector::stepEvents(int by, NodeId on)
{
    if (!m_run.isOpen()) {
        return;
    }
    const auto& trace = *m_run.trace();
    const auto size = m_run.eventCount();
    auto number = std::min(m_cursor.event().value, size);
    while (true) {
        if (by > 0 ? number >= size : number <= 1) {
            if (by < 0 && !on) {
                moveCursor({}, NodeSelection::Keep);
            }
            return;
        }
        number = by > 0 ? number + 1 : number - 1;
        if (!on || trace[EventId(number)].node == on) {
            moveCursor(EventId(number), NodeSelection::Keep);
            return;
        }
    }
}

void EventSelector::stepLanes(int by, std::vector<NodeId> lanes)
{
    std::erase(lanes, render::clientsLane);
    if (lanes.empty()) {
        return;
    }
    const auto count = static_cast<int>(lanes.size());
    const auto selected = std::ranges::find(lanes, m_cursor.node());
    const int index = selected == lanes.end() ? (by > 0 ? 0 : count - 1)
                                              : static_cast<int>(selected - lanes.begin()) + by;
    m_cursor.setNode(lanes[static_cast<std::size_t>(std::clamp(index, 0, count - 1))]);
}

void EventSelector::goToStart()
{
    if (m_run.isOpen() && m_run.eventCount() > 0) {
        moveCursor(EventId(1), NodeSelection::Keep);
    }
}

void EventSelector::goToEnd()
{
    if (!m_run.isOpen() || m_run.eventCount() == 0) {
        return;
    }
    moveCursor(EventId(m_run.eventCount()), NodeSelection::Keep);
    m_cursor.setFollowsEnd(true);
}

} // namespace lightcone::panels::timeline
