#pragma once

#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_load.h"
#include "engine/render/topology/topology_pill.h"

#include <algorithm>
#include <vector>

namespace lightcone::render {

constexpr std::size_t maxSingleOnLink = 4; ///< more messages on one link form a stream

/// Draws many messages from one node to another as dots along the link. Dots at the same position
/// are merged, so thousands of messages cost no more than a few hundred.
class MessageStream
{
public:
    explicit MessageStream(LinkPath wire)
        : m_wire(std::move(wire))
        , m_length(m_wire.length())
        , m_dots(rows * (static_cast<std::size_t>(m_length / dotStep) + 1))
    {
    }

    void add(const trace::InFlightMessage& flight, double share, const RequestStatus& status)
    {
        const auto row = static_cast<std::size_t>(flight.message.value) % rows;
        const auto place = static_cast<std::size_t>(share * m_length / dotStep) * rows + row;
        auto& dot = m_dots[std::min(place, m_dots.size() - 1)];
        ++m_messages;
        // A merged dot shows the request with the worst status.
        if (!dot.message || weight(status) > weight(dot.status)) {
            dot = {flight.message, share, status};
        }
    }

    void draw(LinkCanvas& wiring, NodeId from, NodeId to) const
    {
        // Each direction keeps to its right side of the link, so requests and responses do not mix.
        const Point side{-m_wire.direction().y, m_wire.direction().x};
        for (std::size_t i = 0; i < m_dots.size(); ++i) {
            const auto& [message, share, status] = m_dots[i];
            if (!message) {
                continue;
            }
            const double away = 3.5 + 4 * static_cast<double>(i % rows);
            auto at = m_wire.at(share);
            at = {at.x + side.x * away, at.y + side.y * away};
            const HitTarget target{HitTarget::Kind::Flight, message, from, to};
            if (status.kind == RequestStatus::Kind::Refused) {
                addFlightPart(wiring.drawing,
                              IconItem{IconKind::MessageLost, at, 9, ColorRole::Bad}, target,
                              FlightPart::Dot);
                continue;
            }
            const double usual = status.color == ColorRole::Bad ? 4.5
                : status.color == ColorRole::Cursor             ? 3.8
                                                                : 3.2;
            const double radius = m_messages <= maxSingleOnLink ? usual * 1.4 : usual;
            if (m_messages <= maxTailed) {
                const auto ahead = m_wire.direction();
                addFlightPart(wiring.drawing,
                              LineItem{{at.x - ahead.x * 12, at.y - ahead.y * 12},
                                       at,
                                       {status.color, 3, Dash::Solid, 0.35}},
                              target, FlightPart::Tail);
            }
            addFlightPart(wiring.drawing, EllipseItem{at, radius, radius, {status.color}}, target,
                          FlightPart::Dot);
        }
    }

private:
    static constexpr double dotStep = 4; ///< dots closer than this are merged
    static constexpr std::size_t rows = 3;
    static constexpr std::size_t maxTailed = 16; ///< more tails would merge into one line

    struct Dot
    {
        EventId message{};
        double share = 0;
        RequestStatus status{};
    };

    static int weight(const RequestStatus& status)
    {
        return status.kind == RequestStatus::Kind::Refused ? 3
            : status.color == ColorRole::Bad               ? 2
            : status.color == ColorRole::Cursor            ? 1
                                                           : 0;
    }

    LinkPath m_wire;
    double m_length;
    std::vector<Dot> m_dots;
    std::size_t m_messages = 0;
};

} // namespace lightcone::render
