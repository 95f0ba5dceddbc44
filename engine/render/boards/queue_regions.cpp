#include "engine/analysis/requests/card_texts.h"
#include "engine/render/boards/per_node.h"
#include "engine/render/boards/queue_lane.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <map>

// Draws queues grouped by region, with an area for each region and the latencies between the
// regions below.
namespace lightcone::render {

namespace {

constexpr double minRegionWidth = 96;
constexpr double regionGap = 10;
constexpr double regionHead = 54;
constexpr double distancePitch = 21;

std::string regionText(const BoardContext& context, std::string_view meaning)
{
    const auto* value = ValueFormatter(context.about, nullptr).find(context.path(meaning));
    const auto* text = valueOfKind(value, describe::ShapeKind::Text);
    return text != nullptr ? text->asText() : "";
}

class QueueRegionsPainter
{
public:
    QueueRegionsPainter(BoardContext& context, const QueueBoardData& queues)
        : m_context(context)
        , m_queues(queues)
    {
        const auto names = analysis::requests::namesIn(regionText(context, "regions"));
        for (std::size_t i = 0; i < std::min(queues.lanes.size(), names.size()); ++i) {
            const auto region = indexOf(names[i]);
            m_regionOf[queues.lanes[i].node->id] = region;
            if (region == m_names.size()) {
                m_names.push_back(names[i]);
            }
        }
        std::map<std::string, std::size_t> dealt;
        for (const auto& member : context.about.members) {
            if (!m_names.empty() && !m_regionOf.contains(member.id)) {
                m_regionOf[member.id] = dealt[member.role]++ % m_names.size();
                m_others.push_back(member.id);
            }
        }
    }

    bool draw()
    {
        if (m_names.size() >= 2) {
            const auto lanes = static_cast<double>(m_queues.lanes.size());
            const auto regions = static_cast<double>(m_names.size());
            m_context.centreBody(regionHead + 80 * lanes / regions + distancePitch * regions);
        }
        const auto& body = m_context.body;
        const auto count = static_cast<double>(m_names.size());
        m_width = (body.width + regionGap) / std::max(1.0, count) - regionGap;
        m_bottom = body.y + body.height - distancePitch * (count - 1) - 6;
        if (m_names.size() < 2 || m_width < minRegionWidth || m_bottom < body.y + regionHead + 40) {
            return false;
        }
        for (std::size_t region = 0; region < m_names.size(); ++region) {
            drawArea(region);
        }
        for (const auto& each :
             analysis::requests::distancesIn(regionText(m_context, "distances"))) {
            const auto one = indexOf(each.from);
            const auto other = indexOf(each.to);
            if (one != other && std::max(one, other) < m_names.size()) {
                drawDistance(std::min(one, other), std::max(one, other), each.distance);
            }
        }
        return true;
    }

private:
    [[nodiscard]] std::size_t indexOf(const std::string& name) const
    {
        return static_cast<std::size_t>(std::ranges::find(m_names, name) - m_names.begin());
    }

    [[nodiscard]] double left(std::size_t region) const
    {
        return m_context.body.x + (m_width + regionGap) * static_cast<double>(region);
    }

    [[nodiscard]] bool isIn(NodeId node, std::size_t region) const
    {
        const auto found = m_regionOf.find(node);
        return found != m_regionOf.end() && found->second == region;
    }

    void drawArea(std::size_t region)
    {
        std::vector<const QueueLane*> lanes;
        for (const auto& lane : m_queues.lanes) {
            if (isIn(lane.node->id, region)) {
                lanes.push_back(&lane);
            }
        }
        const bool isDark = std::ranges::all_of(
            lanes, [](const auto* lane) { return lane->node->life == trace::Life::Crashed; });
        const Rect area{left(region), m_context.body.y + 2, m_width,
                        m_bottom - m_context.body.y - 2};
        const auto color = isDark ? ColorRole::Bad : ColorRole::Calm;
        m_context.drawing.add(RectItem{area,
                                       12,
                                       {color, 0.06},
                                       true,
                                       {color, 1.3, isDark ? Dash::Dashed : Dash::Solid},
                                       true});
        const auto inside = area.grown(-8);
        m_context.drawText({{area.centre().x, area.y + 19},
                            m_context.vocabulary.translate(m_names[region]),
                            isDark ? ColorRole::Bad : ColorRole::Text,
                            14,
                            Typeface::UiBold,
                            Align::Centre},
                           inside.width);
        drawOthers(region, {inside.x, area.y + 27, inside.width, 19});
        const double room = area.height - regionHead;
        const auto maximum = static_cast<std::size_t>(std::max(1.0, room / 34));
        const auto shown = lanes.size() > maximum ? maximum - 1 : lanes.size();
        const double pitch = std::min(
            72.0, room / static_cast<double>(std::clamp<std::size_t>(lanes.size(), 1, maximum)));
        double y = area.y + regionHead;
        for (std::size_t i = 0; i < shown; ++i, y += pitch) {
            drawLane(*lanes[i], {inside.x, y, inside.width, pitch - 3});
        }
        if (shown < lanes.size()) {
            m_context.drawText(
                {{inside.x, y + 12},
                 m_context.vocabulary.counted(lanes.size() - shown, "1 more node", "{} more nodes"),
                 ColorRole::Muted,
                 10.5},
                inside.width);
        }
    }

    /// Draws the region's nodes that have no queue, such as senders and load balancers.
    void drawOthers(std::size_t region, const Rect& line)
    {
        constexpr double pitch = 40;
        double x = line.x;
        for (const auto id : m_others) {
            const auto* node = m_context.state.node(id);
            if (node == nullptr || !isIn(id, region) || x + pitch - 4 > line.x + line.width) {
                continue;
            }
            const bool crashed = node->life == trace::Life::Crashed;
            const HitTarget target{HitTarget::Kind::Node, node->lastStep, id};
            const Rect box{x, line.y, pitch - 4, line.height};
            const auto color = crashed        ? ColorRole::Bad
                : m_context.isHighlighted(id) ? ColorRole::Cursor
                                              : ColorRole::Muted;
            m_context.drawing.add(
                RectItem{box, 5, {}, true, {color, 1, crashed ? Dash::Dashed : Dash::Solid}, true},
                target);
            m_context.drawText({{box.centre().x, box.y + 13.5},
                                m_context.about.nameOf(id),
                                crashed ? ColorRole::Bad : ColorRole::Text,
                                11,
                                Typeface::UiBold,
                                Align::Centre,
                                1,
                                crashed},
                               box.width - 2, target);
            x += pitch;
        }
    }

    void drawLane(const QueueLane& lane, const Rect& room)
    {
        const auto& node = *lane.node;
        const HitTarget target{HitTarget::Kind::Node, node.lastStep, node.id};
        const bool isTall = room.height >= 50;
        const double height = isTall ? 22 : 16;
        m_context.drawText({{room.x, room.y + 12},
                            m_context.about.nameOf(node.id),
                            m_context.isHighlighted(node.id) ? ColorRole::Cursor : ColorRole::Text,
                            12.5,
                            Typeface::UiBold},
                           26, target);
        const TextItem health{
            {room.x, room.y + 28 + height}, lane.health, lane.healthColor, 10.5, Typeface::UiBold};
        const auto& staging = m_context.staging;
        const auto share = staging.shows("shares") ? percentText(lane.share.value_or(0)) : "";
        const auto time = staging.shows("times") ? laneLatencyText(lane) : "";
        TextItem figures{{room.x + room.width, room.y + 12},
                         share + (share.empty() || time.empty() ? "" : " · ") + time,
                         ColorRole::Text,
                         10.5,
                         Typeface::Ui,
                         Align::Right};
        if (isTall) {
            m_context.drawText(health, room.width, target);
        } else if (!lane.health.empty()) {
            figures.text = lane.briefHealth;
            figures.color = lane.healthColor;
        }
        m_context.drawText(figures, room.width - 27, target);
        drawQueueTrack(m_context, lane, {room.x, room.y + 16, room.width, height}, false);
    }

    /// Draws a bracket with the latency between two regions. The bracket gets an arrowhead in each
    /// direction in which requests were recently sent.
    void drawDistance(std::size_t west, std::size_t east, Duration distance)
    {
        const auto goes = [&](std::size_t from, std::size_t to) {
            return std::ranges::any_of(m_queues.sends, [&](const auto* send) {
                return isIn(send->node, from) && isIn(send->peer, to);
            });
        };
        const bool eastward = goes(west, east);
        const bool westward = goes(east, west);
        const auto span = static_cast<double>(east - west);
        const double inset = m_width * (0.2 + 0.2 * (span - 1));
        const double from = left(west) + m_width - inset - m_width * 0.2;
        const double to = left(east) + inset + m_width * 0.2;
        const double y = m_bottom + distancePitch * span - 3;
        const auto stroke =
            eastward || westward ? Stroke{ColorRole::Cursor, 2.2} : Stroke{ColorRole::Faint, 1};
        TextItem label{{(from + to) / 2, y + 4},
                       toText(distance),
                       eastward || westward ? ColorRole::Cursor : ColorRole::Muted,
                       11.5,
                       Typeface::UiBold,
                       Align::Centre};
        const double half = m_context.measure.width(label.text, label.face, label.size) / 2 + 5;
        m_context.drawing.add(LineItem{{from, y}, {from, m_bottom + 1}, stroke, westward});
        m_context.drawing.add(LineItem{{to, y}, {to, m_bottom + 1}, stroke, eastward});
        m_context.drawing.add(LineItem{{from, y}, {label.at.x - half, y}, stroke});
        m_context.drawing.add(LineItem{{label.at.x + half, y}, {to, y}, stroke});
        m_context.drawText(std::move(label), to - from);
    }

    BoardContext& m_context;
    const QueueBoardData& m_queues;
    std::vector<std::string> m_names{};
    std::map<NodeId, std::size_t> m_regionOf{};
    std::vector<NodeId> m_others{};
    double m_width = 0;
    double m_bottom = 0;
};

} // namespace

bool drawQueueRegions(BoardContext& context, const QueueBoardData& queues)
{
    return QueueRegionsPainter(context, queues).draw();
}

} // namespace lightcone::render
