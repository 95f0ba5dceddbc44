#include "engine/render/boards/queue_lane.h"
#include "engine/render/drawing/label.h"
#include "engine/render/topology/topology_load.h"

#include <algorithm>

// The "flow" view of the queues board. Requests pass through a chooser (a load balancer) into the
// servers' queues.
namespace lightcone::render {

namespace {

// Under load, a message is in flight too briefly to be seen. The optional part "stream" therefore
// draws requests in slow motion. To the right of the choosers, each dot is still exactly one open
// request.
constexpr Duration streamSpan = std::chrono::milliseconds(60);
constexpr Duration streamGlide = std::chrono::milliseconds(10);
constexpr double streamFlightShare = 0.15;

constexpr double flowDot = 5.5;
constexpr std::size_t maxDotsAtWork = 4;

Point alongLine(Point from, Point to, double share)
{
    share = std::clamp(share, 0.0, 1.0);
    return {from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share};
}

double shareOfSpan(Duration part, Duration whole)
{
    return static_cast<double>(part.count())
        / static_cast<double>(std::max(whole, Duration(1)).count());
}

class QueueFlowPainter
{
public:
    QueueFlowPainter(BoardContext& context, const QueueBoardData& queues,
                     const std::vector<QueueLane>& lanes, const Rect& room, double pitch)
        : m_context(context)
        , m_queues(queues)
        , m_lanes(lanes)
        , m_area(room)
        , m_pitch(pitch)
        , m_streams(context.staging.shows("stream"))
        , m_mouth(room.x + room.width * 0.44)
    {
        const auto maximum = static_cast<std::size_t>(std::max(1.0, room.height / 48));
        if (!context.path("choosers").empty()) {
            m_choosers = context.selectNodesToFit(context.visibleNodes(context.members("choosers")),
                                                  maximum, maximum);
        }
    }

    void draw()
    {
        for (const auto* chooser : m_choosers) {
            drawWires(chooser->id);
        }
        if (m_context.options.replay && m_context.trace != nullptr) {
            drawReplay(*m_context.options.replay);
        } else {
            drawFlights(m_context.state.flights, m_queues, m_context.options.now);
            if (m_streams) {
                drawStream(m_queues, m_context.options.now);
            }
        }
        for (const auto& lane : m_lanes) {
            drawLane(lane);
        }
        for (const auto* chooser : m_choosers) {
            drawCard(*chooser, *chooserBox(chooser->id), ColorRole::Strong,
                     m_context.roleText(*chooser));
        }
        m_context.showsAges = true;
    }

private:
    [[nodiscard]] std::optional<Rect> chooserBox(NodeId id) const
    {
        const auto found = std::ranges::find(m_choosers, id, &trace::NodeState::id);
        if (found == m_choosers.end()) {
            return std::nullopt;
        }
        const double pitch = m_area.height / static_cast<double>(m_choosers.size());
        const double middle =
            m_area.y + pitch * (static_cast<double>(found - m_choosers.begin()) + 0.5);
        return Rect{m_area.x + m_area.width * 0.2, middle - 22, m_area.width * 0.15, 44};
    }

    /// Returns the point where requests enter the node's queue, or nullopt if the node has no lane.
    [[nodiscard]] std::optional<Point> mouthOf(NodeId id) const
    {
        const auto found = std::ranges::find_if(
            m_lanes, [id](const QueueLane& lane) { return lane.node->id == id; });
        if (found == m_lanes.end()) {
            return std::nullopt;
        }
        return Point{m_mouth,
                     m_area.y + m_pitch * (static_cast<double>(found - m_lanes.begin()) + 0.5)};
    }

    static Point exitOf(const Rect& box) { return {box.x + box.width, box.centre().y}; }

    /// Returns the point at the fraction `share` of the line that leads into a chooser.
    [[nodiscard]] Point before(const Rect& box, double share) const
    {
        return alongLine({m_area.x, box.centre().y}, {box.x, box.centre().y}, share);
    }

    void dot(Point centre, ColorRole color, const HitTarget& target = {})
    {
        m_context.drawing.add(EllipseItem{centre, flowDot, flowDot, {color}}, target);
    }

    /// Draws the lines into a chooser and from it to each queue. The line to the most recently
    /// chosen queue is emphasised.
    void drawWires(NodeId chooser)
    {
        const auto box = *chooserBox(chooser);
        const auto newest = std::ranges::find(m_queues.sends, chooser, &trace::Event::node);
        m_context.drawing.add(LineItem{before(box, 0), before(box, 1), {ColorRole::Line, 1.5}});
        for (const auto& lane : m_lanes) {
            const bool isNewest =
                newest != m_queues.sends.end() && (*newest)->peer == lane.node->id;
            m_context.drawing.add(LineItem{exitOf(box),
                                           *mouthOf(lane.node->id),
                                           {isNewest ? ColorRole::Strong : ColorRole::Line, 1.5}});
        }
    }

    /// Draws the requests in flight between a chooser and a queue. If the stream is off, also draws
    /// the requests on their way to a chooser, and the responses.
    void drawFlights(const std::vector<trace::InFlightMessage>& flights,
                     const QueueBoardData& moving, Instant now)
    {
        for (const auto& flight : flights) {
            const bool asks = std::ranges::contains(moving.sendIds, flight.message);
            const bool answers = !asks && !m_streams && m_context.trace != nullptr
                && flight.message.value <= m_context.trace->size()
                && voiceOf(*m_context.trace, flight.message) == node::Voice::Consent;
            const auto outer = asks ? flight.from : flight.to;
            const auto inner = asks ? flight.to : flight.from;
            const double flown =
                flight.held ? 0.5 : shareOfSpan(now - flight.sent, flight.due - flight.sent);
            const double share = asks ? flown : 1 - flown;
            const auto color = asks ? ColorRole::Calm : ColorRole::Good;
            if (!asks && !answers) {
                continue;
            }
            if (const auto box = chooserBox(outer); box && mouthOf(inner)) {
                dot(alongLine(exitOf(*box), *mouthOf(inner),
                              share * (m_streams ? streamFlightShare : 1)),
                    color);
            } else if (const auto target = chooserBox(inner); target && !m_streams) {
                dot(before(*target, share), color);
            }
        }
    }

    /// Draws the newest requests on their way to the choosers, spaced by the times they were sent.
    void drawStream(const QueueBoardData& moving, Instant now)
    {
        for (std::size_t i = 0; i < moving.sends.size(); ++i) {
            const auto& send = *moving.sends[i];
            const double share = shareOfSpan(now - send.at, streamSpan);
            if (const auto box = chooserBox(send.peer); box && share < 1) {
                dot(before(*box, share), ColorRole::Calm,
                    m_context.hitTargetOf({send.node, {}, moving.sendIds[i]}));
            }
        }
    }

    /// Draws the requests of an earlier moment travelling to their lanes. The lanes keep showing
    /// the state at the cursor.
    void drawReplay(const ReplayMoment& replay)
    {
        QueueBoardData moving;
        readLastSends(m_context, replay.event, moving);
        if (!m_streams) {
            return drawFlights(flightsAt(replay, m_context.state, *m_context.trace), moving,
                               replay.now);
        }
        drawStream(moving, replay.now);
        for (const auto* send : moving.sends) {
            const double share = shareOfSpan(replay.now - send->at, streamGlide);
            if (const auto box = chooserBox(send->node); box && mouthOf(send->peer) && share < 1) {
                dot(alongLine(exitOf(*box), *mouthOf(send->peer), share), ColorRole::Calm);
            }
        }
    }

    /// Removes the requests that have just arrived from the end of the lane, so that they can be
    /// drawn gliding in. Returns the positions of their dots.
    std::vector<Point> takeGliding(QueueLane& lane, double goal) const
    {
        std::vector<Point> dots;
        const auto mouth = *mouthOf(lane.node->id);
        while (m_streams && !lane.arrivals.empty()) {
            const auto arrived = lane.arrivals.back() - lane.node->clockOffset;
            const auto send = std::ranges::find_if(m_queues.sends, [&](const trace::Event* each) {
                return each->peer == lane.node->id && each->at <= arrived;
            });
            const auto box =
                send != m_queues.sends.end() ? chooserBox((*send)->node) : std::nullopt;
            const double share = shareOfSpan(m_context.options.now - arrived, streamGlide);
            if (!box || share >= 1) {
                break;
            }
            // If no request is waiting, the dot spends half of the time on the line from the
            // chooser, and the other half on the queue's track.
            const auto start = alongLine(exitOf(*box), mouth, streamFlightShare);
            const bool isFree = lane.arrivals.size() <= lane.inService + 1;
            dots.push_back(share < 0.5 || !isFree
                               ? alongLine(start, mouth, isFree ? 2 * share : share)
                               : alongLine(mouth, {goal, mouth.y}, 2 * share - 1));
            lane.arrivals.pop_back();
            lane.length = lane.arrivals.size();
        }
        return m_context.options.replay ? std::vector<Point>() : dots;
    }

    void drawLane(QueueLane lane)
    {
        const auto& node = *lane.node;
        const double middle = mouthOf(node.id)->y;
        const double width = std::min(112.0, m_area.width * 0.22);
        const double height = std::min(50.0, m_pitch - 5);
        const Rect card{m_area.x + m_area.width - width, middle - height / 2, width, height};
        const Rect track{m_mouth, middle - 11, card.x - 6 - m_mouth, 22};
        const auto gliding = takeGliding(lane, card.x - 20);
        const auto atWork =
            std::min({lane.inService, lane.length.value_or(0), std::uint64_t{maxDotsAtWork}});
        const bool isFine = lane.health.empty();
        drawCard(node, card, isFine ? ColorRole::Faint : lane.healthColor,
                 {{}, lane.health, lane.healthColor, 10.5, Typeface::UiBold}, lane.briefHealth);
        const auto timeout = requestTimeoutOf(m_context.about);
        for (std::uint64_t i = 0; i < atWork; ++i) {
            const auto color = lane.arrivals.empty()
                ? ColorRole::Faint
                : waitColor(m_context.options.now + node.clockOffset - lane.arrivals.front(),
                            timeout);
            dot({card.x + card.width - 13 - (2 * flowDot + 2) * static_cast<double>(i), middle - 8},
                color);
            lane.length = *lane.length - 1;
            if (!lane.arrivals.empty()) {
                lane.arrivals.erase(lane.arrivals.begin());
            }
        }
        lane.inService -= atWork;
        drawQueueTrack(m_context, lane, track, false);
        for (const auto centre : gliding) {
            dot(centre, ColorRole::Calm);
        }
    }

    /// Draws a card with the node's name and a remark. `brief` replaces the remark if that is too
    /// wide.
    void drawCard(const trace::NodeState& node, const Rect& box, ColorRole border, TextItem remark,
                  const std::string& brief = {})
    {
        const bool crashed = node.life == trace::Life::Crashed;
        const HitTarget target{HitTarget::Kind::Node, node.lastStep, node.id};
        m_context.drawing.add(
            RectItem{box,
                     8,
                     {ColorRole::Panel},
                     true,
                     {crashed ? ColorRole::Bad : border, 1.5, crashed ? Dash::Dashed : Dash::Solid},
                     true},
            target);
        m_context.drawText({{box.x + 8, box.centre().y - 3},
                            m_context.about.nameOf(node.id),
                            m_context.isHighlighted(node.id) ? ColorRole::Cursor : ColorRole::Text,
                            13,
                            Typeface::UiBold},
                           box.width - 14, target);
        if (!brief.empty()
            && m_context.measure.width(remark.text, remark.face, 9.5) > box.width - 12) {
            remark.text = brief;
        }
        remark.at = {box.x + 8, box.centre().y + 12};
        m_context.drawText(std::move(remark), box.width - 12, target);
    }

    BoardContext& m_context;
    const QueueBoardData& m_queues;
    const std::vector<QueueLane>& m_lanes;
    Rect m_area;
    double m_pitch;
    bool m_streams;
    double m_mouth; ///< the left end of the tracks
    std::vector<const trace::NodeState*> m_choosers{};
};

} // namespace

void drawQueueFlow(BoardContext& context, const QueueBoardData& queues,
                   const std::vector<QueueLane>& lanes, const Rect& room, double pitch)
{
    QueueFlowPainter(context, queues, lanes, room, pitch).draw();
}

} // namespace lightcone::render
