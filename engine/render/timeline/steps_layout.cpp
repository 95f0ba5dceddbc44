#include "engine/render/timeline/steps_layout.h"

#include "engine/trace/capabilities.h"
#include "engine/trace/logged.h"

#include <algorithm>
#include <cmath>
#include <iterator>

/// Places events from left to right: each as early as its order, its arrow and its words allow.
namespace lightcone::render {

using trace::Kind;

namespace {

constexpr Duration idleFrom = std::chrono::milliseconds(40);
constexpr Duration idleInFlightFrom = std::chrono::milliseconds(250);
constexpr std::uint64_t maxEventsBetweenKnots = 80;
constexpr double idleWidth = 44;
constexpr double idleMargin = 14;
constexpr double farLeft = -1e9;

/// A lesson with few nodes has few events, so its arrows can be longer.
double axisSpacingFactor(const TimelineFrame& frame, const StepAxisView& view)
{
    if (hasWholeStage(frame.options)) {
        return view.spacingFactor * (frame.options.lanes.size() > 3 ? 1.1 : 1.6);
    }
    const auto members = frame.trace.about().members.size();
    const bool roomy = frame.options.lesson && frame.scale.width >= 700;
    return view.spacingFactor * (!roomy || members > 5 ? 1 : members > 3 ? 1.25 : 1.6);
}

class AxisLayoutBuilder
{
public:
    AxisLayoutBuilder(const TimelineFrame& frame, const StepAxisView& view)
        : m_frame(frame)
        , m_view(view)
        , m_spacingFactor(axisSpacingFactor(frame, view))
        , m_spacing(frame.laneLayout.spacing)
        , m_layout{.size = m_spacing >= 46 ? 12.5
                       : m_spacing >= 35   ? 11.5
                                           : 10.5}
        , m_crowd(frame)
        , m_captions(frame, m_crowd, m_layout.size)
        , m_stamps(frame)
    {
    }

    void layOutEvent(EventId id)
    {
        const auto& event = m_frame.trace[id];
        auto& knots = m_layout.axis.positions;
        const bool arrives = event.kind == Kind::Deliver || event.kind == Kind::Drop;
        const bool idles = !knots.empty() && isIdleUntil(id, event.at, arrives);
        double x = knots.empty() ? 0 : idles ? endOfIdle() : earliest(id, arrives);
        ArrowStyle look{ColorRole::Faint, 1, 0.5};
        auto captions = m_captions.captionsFor(id, look);
        if (m_view.isPending(id)) { // its mark has the label
            captions.clear();
        }
        if (trace::isStep(event) && showsLaneMarks(m_frame, m_crowd, id)) {
            std::ranges::move(laneMarksOf(m_frame, id), std::back_inserter(captions));
        }
        auto stamp = m_stamps.next(id);
        if (const auto taken = m_stampX.find(event.node); stamp.event && taken != m_stampX.end()) {
            x = std::max(x, taken->second + 10);
        }
        for (const auto& caption : captions) {
            x = std::max(x, bestRow(caption, x).from);
        }
        if (stamp.event) {
            write(std::move(stamp), x);
        }
        for (auto& caption : captions) {
            write(std::move(caption), x);
        }
        if (event.kind == Kind::Send || event.kind == Kind::Duplicate) {
            m_layout.arrows.emplace(id, look);
        }
        if (event.kind == Kind::Timer && !m_crowd.contains(id)) {
            m_layout.timers.push_back(id);
        }
        if (event.kind != Kind::Drop) {
            m_laneX[m_frame.laneOf(event.node)] = x + (landmarkStyleOf(event).weight > 1 ? 8 : 0);
        }
        add({id, event.at, x}, idles);
    }

    /// The present is one more knot, which creeps on while nothing happens.
    void end(EventId lastRound)
    {
        const auto last = m_layout.axis.positions.back();
        const EventId beyond(m_frame.lastKnown.value + 1);
        const auto now = std::max(m_view.now, m_frame.trace[m_frame.lastKnown].at);
        const bool waits = lastRound || !m_frame.index.inFlightAt(beyond).empty();
        const bool idles = isIdleUntil(beyond, now, waits);
        const auto passed = static_cast<double>((now - last.at).count());
        add({beyond, now, idles ? endOfIdle() : last.x + 20 * passed / (passed + 5e6)}, idles);
        // Rounds of heartbeats come and go in the same room, so that the picture stands still.
        if (lastRound) {
            m_layout.extent = std::max(m_layout.extent, xOfKnot(lastRound) + 210 * m_spacingFactor);
        }
        m_layout.extent = std::max(m_layout.extent, (idles ? endX() + 8 : last.x + 44));
        if (m_view.pending) {
            m_layout.pendingLeft = std::max(m_layout.extent + 4, endX() + 16);
            m_layout.extent = m_layout.pendingLeft + pendingWidthOf(m_frame.scale);
        }
    }

    AxisLayout take()
    {
        m_layout.extent = std::max(m_layout.extent, endX());
        return std::move(m_layout);
    }

private:
    /// A line of words between two lanes.
    struct CaptionRow
    {
        int number = 0;
        double baseline = 0;
        double indent = 0;
        double from = 0; ///< the least x of an event whose words fit there
    };

    [[nodiscard]] double endX() const { return m_layout.axis.positions.back().x; }
    [[nodiscard]] double endOfIdle() const { return endX() + idleWidth + 2 * idleMargin; }

    [[nodiscard]] double xOfKnot(EventId id) const
    {
        const auto& knots = m_layout.axis.positions;
        const auto knot = std::ranges::lower_bound(knots, id, {}, &StepAxis::EventPosition::event);
        return knot != knots.end() && knot->event == id ? knot->x : farLeft;
    }

    /// Whether an import has corrected the event's time.
    [[nodiscard]] bool isMoved(EventId id) const
    {
        const auto logged = trace::logSourceOf(m_frame.trace[id]);
        return logged && (logged->inferred || logged->moved != Duration{});
    }

    [[nodiscard]] bool isIdleUntil(EventId id, Instant at, bool inFlight) const
    {
        const auto& last = m_layout.axis.positions.back();
        if (!m_frame.staging.shows("timers") && routineBefore(id) == 0) {
            return false; // the lesson is about order, and not about time
        }
        const bool isLog = trace::capabilitiesOf(m_frame.trace.about()).readsLines;
        if (isLog && at - last.at < std::chrono::seconds(1) && id <= m_frame.lastKnown
            && id.value - last.event.value <= maxEventsBetweenKnots
            && (isMoved(id) || isMoved(last.event))) {
            return false; // nothing says that this time has passed
        }
        const bool slow = inFlight || isLog || m_crowd.isUnderLoad(last.event);
        // Heartbeats fold sooner, because they would be squeezed.
        const auto minimum = slow   ? idleInFlightFrom
            : routineBefore(id) > 1 ? idleFrom / 4
                                    : idleFrom;
        return at - last.at >= minimum || id.value - last.event.value > maxEventsBetweenKnots;
    }

    /// How many messages were sent between the last knot and the event; a few are enough to know.
    [[nodiscard]] int routineBefore(EventId id) const
    {
        const auto first = m_layout.axis.positions.back().event.value + 1;
        int count = 0;
        for (auto number = first; number < std::min(id.value, first + maxEventsBetweenKnots);
             ++number) {
            const auto& event = m_frame.trace[EventId(number)];
            count += event.kind == Kind::Send && !m_frame.hides(EventId(number)) ? 1 : 0;
        }
        return count;
    }

    void add(const StepAxis::EventPosition& knot, bool idles)
    {
        auto& axis = m_layout.axis;
        if (idles) {
            const auto& last = axis.positions.back();
            axis.idle.push_back({last, knot, last.x + idleMargin, knot.x - idleMargin,
                                 routineBefore(knot.event) > 0});
        }
        axis.positions.push_back(knot);
    }

    /// The bar of an operation has room for its words, and for a pin beside them.
    [[nodiscard]] double endOfBar(EventId request) const
    {
        const auto words = request ? operationLabel(m_frame, request) : std::string();
        return xOfKnot(request) + m_frame.measure.width(words, Typeface::Data, 10.5) + 22;
    }

    /// The vertical gap between a lane's line and the labels above and below it, in pixels.
    [[nodiscard]] double clearance() const
    {
        return std::min(m_stamps.isEnabled() ? 9.0 : 5.0,
                        m_spacing / 2 - 1.14 * m_layout.size - 0.05);
    }

    /// Whether stamps and words cannot stand above each other.
    [[nodiscard]] bool isTight() const { return m_stamps.isEnabled() && clearance() < 7.5; }

    [[nodiscard]] double earliest(EventId id, bool arrives) const
    {
        const auto& event = m_frame.trace[id];
        const auto& last = m_layout.axis.positions.back();
        const bool crowd = m_crowd.contains(id);
        const double room = crowd ? 0.3 * m_view.spacingFactor : m_spacingFactor;
        double x = last.x;
        if (event.at > last.at) {
            x += room * std::min(3 + 5.0 * routineBefore(id), 48.0);
        }
        if (m_frame.showsHistory()) {
            return std::max(last.x + 22, event.kind == Kind::Reply ? endOfBar(event.cause) : 0);
        }
        // Without its step, a message stands for that step.
        const bool begins = event.kind == Kind::Send && m_frame.options.vocabulary.staging
            && xOfKnot(event.cause) == farLeft && m_frame.trace[last.event].cause != event.cause;
        x += begins ? 16 * room : 0;
        const bool isEffect = event.kind == Kind::Send || event.kind == Kind::Note
            || event.kind == Kind::Reply || event.kind == Kind::Drop;
        const bool isSign = landmarkStyleOf(event).weight > 1;
        const auto lane = m_laneX.find(m_frame.laneOf(event.node));
        if (isSign && !isOfOneNode(event)) {
            x += countSimultaneous(m_frame, id) > 0 ? 16 : 0;
        } else if (!isEffect && lane != m_laneX.end()) {
            x = std::max(x, lane->second + (isSign ? 16 : 9 * room));
        }
        if (arrives) {
            const double way =
                m_frame.yOf(event.node).value_or(0) - m_frame.yOf(event.peer).value_or(0);
            x = std::max(x,
                         xOfKnot(event.cause) + room * std::min(32 + 0.12 * std::abs(way), 56.0));
        }
        return x;
    }

    /// Each lane has a row above and one below it. Close lanes share the row between them.
    [[nodiscard]] CaptionRow rowOf(const EventCaption& caption, bool below) const
    {
        const double size = m_layout.size;
        const bool shared = m_spacing < 30;
        const double y = caption.node ? m_frame.laneYOf(caption.node) : m_frame.laneLayout.y(0, 0);
        const auto lane = static_cast<int>(
            std::lround((y + m_frame.options.scroll - m_frame.laneLayout.top) / m_spacing));
        const double clear = clearance();
        CaptionRow row;
        if (!caption.node) {
            row = {shared ? 0 : -1,
                   shared ? rulerHeight + 0.29 * size : landmarkRowY + 0.29 * size};
        } else if (shared) {
            row = {lane + (below ? 1 : 0), y + (below ? 0.5 : -0.5) * m_spacing + 0.29 * size};
        } else {
            row = {2 * lane + (below ? 1 : 0),
                   below ? y + clear + 0.86 * size : y - clear - 0.28 * size};
        }
        const bool crossed = caption.hitTarget.kind == HitTarget::Kind::Message
            && (below ? caption.down : caption.up);
        row.indent = crossed ? 18 : caption.hitTarget.kind == HitTarget::Kind::Fault ? 12 : 4;
        const auto taken = m_rowX.find(row.number);
        // In the row above the lanes, a sign stands before its words.
        const double reach = caption.node ? row.indent : -2;
        row.from = taken != m_rowX.end() ? taken->second - reach : farLeft;
        return row;
    }

    /// The side that its own arrows leave free, unless the other one has room earlier.
    [[nodiscard]] CaptionRow bestRow(const EventCaption& caption, double x) const
    {
        const auto above = rowOf(caption, false);
        const auto below = rowOf(caption, true);
        // The lengths of idle times stand at the lower edge.
        const bool isLast =
            caption.node && m_frame.laneOf(caption.node) == m_frame.options.lanes.back();
        if (isLast && below.baseline + 18 > m_frame.scale.height) {
            return above;
        }
        const bool wantsBelow = caption.up && !caption.down;
        const auto& requested = wantsBelow ? below : above;
        const auto& other = wantsBelow ? above : below;
        return requested.from <= std::max(x, other.from) + 8 ? requested : other;
    }

    void write(ClockLabel stamp, double x)
    {
        const auto node = m_frame.trace[stamp.event].node;
        m_stampX[node] = x + stamp.width;
        if (isTight()) {
            m_labelsX[node] = x + stamp.width + 4;
        }
        m_layout.extent = std::max(m_layout.extent, x + stamp.width + 4);
        m_layout.stamps.push_back(std::move(stamp));
    }

    void write(EventCaption caption, double x)
    {
        const auto row = bestRow(caption, x);
        auto& previous = m_labelsX.try_emplace(m_frame.laneOf(caption.node), farLeft).first->second;
        caption.at = {std::max(previous, std::max(x, row.from) + row.indent), row.baseline};
        previous = caption.at.x;
        const double right =
            caption.at.x + m_frame.measure.width(caption.text, caption.face, m_layout.size);
        m_rowX[row.number] = right + 18;
        if (isTight()) {
            m_stampX[caption.node] = right;
        }
        m_layout.extent = std::max(m_layout.extent, right + 4);
        m_layout.captions.push_back(std::move(caption));
    }

    const TimelineFrame& m_frame;
    const StepAxisView& m_view;
    double m_spacingFactor;
    double m_spacing;
    AxisLayout m_layout;
    BackgroundTraffic m_crowd;
    CaptionBuilder m_captions;
    ClockLabeller m_stamps;
    std::map<NodeId, double> m_stampX; ///< from where each lane has room for a stamp
    std::map<NodeId, double> m_laneX; ///< of each lane's last event
    std::map<NodeId, double> m_labelsX; ///< where each lane's last words begin
    std::map<int, double> m_rowX; ///< from where each row is free
};

} // namespace

void AxisLayout::move(double by)
{
    for (auto& knot : axis.positions) {
        knot.x += by;
    }
    for (auto& idle : axis.idle) {
        for (auto* x : {&idle.from.x, &idle.to.x, &idle.left, &idle.right}) {
            *x += by;
        }
    }
    for (auto& caption : captions) {
        caption.at.x += by;
    }
    extent += by;
    pendingLeft += by;
}

AxisLayout layOutAxis(const TimelineFrame& frame, const StepAxisView& view,
                      const AxisEvents& chosen)
{
    AxisLayoutBuilder placer(frame, view);
    for (const auto id : chosen.events) {
        placer.layOutEvent(id);
    }
    if (chosen.toEnd) {
        placer.end(chosen.lastRound);
    }
    return placer.take();
}

} // namespace lightcone::render
