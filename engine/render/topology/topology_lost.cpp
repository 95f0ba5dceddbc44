#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_pill.h"
#include "engine/trace/late_record.h"

#include <algorithm>
#include <array>
#include <set>

namespace lightcone::render {

namespace {

/// Draws one lost message after the other.
class LostMessagePainter
{
public:
    explicit LostMessagePainter(LinkCanvas& wiring)
        : m_canvas(wiring)
    {
    }

    void fall(EventId id, const trace::Event& drop)
    {
        const auto wire = m_canvas.pathBetween(drop.node, drop.peer);
        if (!wire) {
            return;
        }
        const auto& options = m_canvas.context.options;
        // At real-time speed, the crosses of one link would merge into a smear.
        const bool isRealTime = options.trafficSpan > Duration{};
        const auto link =
            pairOf(m_canvas.representativeOf(drop.node), m_canvas.representativeOf(drop.peer));
        if (isRealTime && !m_fallen.insert(link).second) {
            return;
        }
        const auto now = options.momentOfMessages(m_canvas.context.state).now;
        const auto age = static_cast<double>((now - drop.at).count())
            / static_cast<double>(options.lostMessageLifetime.count());
        const double share = std::clamp(age, 0.0, 1.0);
        const HitTarget target{HitTarget::Kind::Message, drop.cause, drop.node, drop.peer, 0, id};
        const double opacity = 1 - share;
        const double fallen = depth * share * share;
        const bool atDoor = static_cast<trace::DropReason>(drop.detail) == trace::DropReason::Down;
        const auto text = labelOf(*m_canvas.trace, id, options.vocabulary);
        const bool routine = text.voice == node::Voice::Routine;
        // Overlapping labels are unreadable, so only the newest lost message on a link gets a
        // label. The label's whole falling path must also be free.
        if (options.labelsMessages && !routine && !text.text.empty()
            && m_canvas.layout.size != CardSize::Small
            && m_fallen.insert({drop.node, drop.peer}).second) {
            const auto words = pillText(m_canvas.context.measure, text, false);
            const double width = textBounds(m_canvas.context.measure, words).width + 30;
            for (const double place : atDoor ? std::array{0.86, 0.76, 0.66, 0.56, 0.46}
                                             : std::array{0.5, 0.4, 0.6, 0.3, 0.7}) {
                const auto at = wire->at(place);
                const Rect way{at.x - width / 2, at.y - pillHeight / 2, width, pillHeight + depth};
                if (m_canvas.tryReserve(way)) {
                    label({way.x, way.y + fallen, width, pillHeight}, words, opacity, target);
                    return;
                }
            }
        }
        const auto at = wire->at(atDoor ? 0.94 : 0.5);
        if (isRealTime && !m_canvas.isFree(Rect{at.x, at.y + fallen}.grown(4.5))) {
            return;
        }
        cross({at.x, at.y + fallen}, routine ? 3 : 4.5, routine ? opacity / 2 : opacity, target);
    }

private:
    static constexpr double depth = 22; ///< how far a message falls

    void label(const Rect& rect, TextItem words, double opacity, const HitTarget& target)
    {
        addFlightPart(m_canvas.drawing,
                      RectItem{rect,
                               pillHeight / 2,
                               {ColorRole::Panel, opacity},
                               true,
                               {ColorRole::Bad, 1.3, Dash::Dashed, opacity},
                               true},
                      target, FlightPart::Pill);
        words.at = {rect.centre().x + 7, rect.centre().y + 0.35 * words.size};
        words.color = ColorRole::Bad;
        words.opacity = opacity;
        addFlightPart(m_canvas.drawing, std::move(words), target, FlightPart::Text);
        cross({rect.x + 12, rect.centre().y}, 3.5, opacity, target);
    }

    void cross(Point at, double reach, double opacity, const HitTarget& target)
    {
        for (const double turn : {1.0, -1.0}) {
            addFlightPart(m_canvas.drawing,
                          LineItem{{at.x - reach, at.y - reach * turn},
                                   {at.x + reach, at.y + reach * turn},
                                   {ColorRole::Bad, 1.7, Dash::Solid, opacity}},
                          target, turn > 0 ? FlightPart::Cross : FlightPart::OtherCross);
        }
    }

    LinkCanvas& m_canvas;
    std::set<std::pair<NodeId, NodeId>> m_fallen{}; ///< links on which a lost message was drawn
};

} // namespace

void drawLostMessages(LinkCanvas& wiring)
{
    const auto& options = wiring.context.options;
    if (wiring.trace == nullptr || options.lostMessageLifetime <= Duration{}) {
        return;
    }
    LostMessagePainter losses(wiring);
    const auto moment = options.momentOfMessages(wiring.context.state);
    auto id = std::min(moment.event.value, wiring.trace->size());
    int deaths = 0;
    for (int looked = 0; id > 0 && looked < 4000 && deaths < 64; --id, ++looked) {
        const auto& event = (*wiring.trace)[EventId(id)];
        if (event.at + options.lostMessageLifetime < moment.now) {
            break;
        }
        if (trace::isLostMessage(event)
            && stagingOf(options.vocabulary).showsMessage(*wiring.trace, EventId(id))) {
            losses.fall(EventId(id), event);
            ++deaths;
        }
    }
}

} // namespace lightcone::render
