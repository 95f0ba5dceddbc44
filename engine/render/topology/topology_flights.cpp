#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_labels.h"
#include "engine/render/topology/topology_load.h"
#include "engine/render/topology/topology_pill.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/late_record.h"
#include "engine/trace/logged.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <list>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace lightcone::render {

namespace {

constexpr std::size_t maxNamed = 16; ///< with more messages than this, they are drawn as dots
constexpr std::size_t maxNamedOnLink = 4; ///< the same for one link
constexpr double farthest = 60; ///< the max distance from a label to its message
constexpr double dotStep = 4; ///< dots closer than this are merged
/// With more messages in flight than this, all messages of one type get the same colour.
constexpr std::size_t maxRead = 200;
constexpr std::size_t maxEnded = 6;

/// Returns whether the message was delivered or dropped, or nullopt if no event up to `last` says
/// so.
std::optional<trace::Kind> endOfMessage(const trace::Trace& trace, EventId send, std::uint64_t last)
{
    constexpr std::uint64_t maxLater = 20'000;
    for (auto id = send.value + 1; id <= std::min(last, send.value + maxLater); ++id) {
        const auto& event = trace[EventId(id)];
        if (event.cause == send
            && (event.kind == trace::Kind::Deliver || trace::isLostMessage(event))) {
            return event.kind;
        }
    }
    return std::nullopt;
}

/// Returns the progress of a message in flight, from 0 to 1. A held message stays at 0.5.
double shareOf(const trace::InFlightMessage& flight, Instant now)
{
    const auto whole = static_cast<double>((flight.due - flight.sent).count());
    const auto gone = static_cast<double>((now - flight.sent).count());
    return flight.held ? 0.5 : whole > 0 ? std::clamp(gone / whole, 0.0, 1.0) : 1.0;
}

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
            const double radius = m_messages <= maxNamedOnLink ? usual * 1.4 : usual;
            addFlightPart(wiring.drawing, EllipseItem{at, radius, radius, {status.color}}, target,
                          FlightPart::Dot);
        }
    }

private:
    static constexpr std::size_t rows = 3;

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

/// Draws all messages in flight.
class InFlightPainter
{
public:
    explicit InFlightPainter(LinkCanvas& wiring)
        : m_canvas(wiring)
        , m_options(wiring.context.options)
        , m_highlights(wiring.context.highlights)
        , m_capabilities(trace::capabilitiesOf(wiring.context.about))
        , m_moment(m_options.momentOfMessages(wiring.context.state))
        , m_requestStatuses(wiring.context.about, wiring.trace, m_moment.event, m_moment.now)
    {
    }

    void draw()
    {
        const auto first = m_canvas.drawing.items.size();
        auto sights = messagesOutsideStreams();
        addEnded(sights);
        for (const auto& [ends, stream] : m_streams) {
            stream.draw(m_canvas, ends.first, ends.second);
        }
        if (m_highlights.isActive()) {
            dimFrom(m_canvas.drawing, first);
        }
        name(sights);
        // All tails are drawn before all heads, so that no tail crosses a label.
        for (const auto& sight : sights) {
            drawTail(sight);
        }
        // Likewise, all dots are drawn before all labels.
        const auto places = labelRectsFor(sights);
        std::vector<std::pair<const VisibleMessage*, Rect>> labels;
        for (std::size_t i = 0; i < sights.size(); ++i) {
            const auto& sight = sights[i];
            if (const auto room =
                    i < places.size() ? freeRectFor(sight, places[i]) : std::nullopt) {
                labels.emplace_back(&sight, *room);
            } else {
                drawDot(sight);
            }
        }
        for (const auto& [sight, room] : labels) {
            drawLabel(*sight, room);
        }
    }

private:
    /// A message in flight, with its path, position and appearance.
    struct VisibleMessage
    {
        const trace::InFlightMessage* flight;
        LinkPath wire;
        MessageLabel label;
        double share = 0; ///< the fraction of the path that it has travelled
        Point at{};
        TextItem textItem{}; ///< empty for a dot
        double width = 10;
        bool hasEnded = false;

        [[nodiscard]] bool isRoutine() const { return label.voice == node::Voice::Routine; }
    };

    /// Returns the share of its link that a message has travelled. On a cut link, the message stays
    /// near its sender, because it will not pass the cut.
    [[nodiscard]] double positionOf(const trace::InFlightMessage& flight) const
    {
        constexpr double shareBeforeCut = 0.25;
        const bool isCut =
            std::ranges::any_of(m_canvas.context.state.links, [&](const trace::LinkState& link) {
                return link.cut && link.from == flight.from && link.to == flight.to;
            });
        return shareOf(flight, m_moment.now) * (isCut ? shareBeforeCut : 1);
    }

    /// Returns true if nothing says that the message is still in flight. A log can lack an arrival,
    /// and a real node that has gone down does not report what it received last.
    [[nodiscard]] bool hasUnknownOutcome(const trace::InFlightMessage& flight) const
    {
        if (!m_capabilities.seesLastDeliveries) {
            const auto* receiver = m_canvas.context.state.node(flight.to);
            return receiver != nullptr && receiver->life == trace::Life::Crashed;
        }
        return flight.due == Instant::max() && m_capabilities.readsLines;
    }

    /// Puts the messages of busy links into streams, and returns the others.
    std::vector<VisibleMessage> messagesOutsideStreams()
    {
        const auto& flights = m_canvas.context.state.flights;
        std::map<NodePair, std::size_t> onLink;
        for (const auto& flight : flights) {
            ++onLink[linkOf(flight)];
        }
        const bool load = m_requestStatuses.isUnderLoad();
        std::vector<VisibleMessage> sights;
        for (const auto& flight : flights) {
            if (hasUnknownOutcome(flight) && flight.message != m_canvas.context.state.event) {
                continue;
            }
            const bool busy = !flight.held && !isEmphasised(flight)
                && (onLink[linkOf(flight)] > maxNamedOnLink
                    || (load && m_requestStatuses.statusOf(flight).has_value()));
            if (busy) {
                stream(flight);
            } else if (auto wire = m_canvas.pathBetween(flight.from, flight.to)) {
                sights.push_back({&flight, std::move(*wire), labelFor(flight), positionOf(flight)});
            }
        }
        return sights;
    }

    /// Adds the highlighted messages that are no longer in flight, because a lesson's text refers
    /// to them. A delivered message stays next to its receiver, and a lost message stays halfway.
    void addEnded(std::vector<VisibleMessage>& sights)
    {
        const auto* trace = m_canvas.trace;
        const auto& state = m_canvas.context.state;
        const auto last = trace != nullptr ? std::min(state.event.value, trace->size()) : 0;
        for (const auto id : m_options.highlight.messages) {
            if (!id || id.value > last || (*trace)[id].kind != trace::Kind::Send
                || m_ended.size() >= maxEnded
                || !stagingOf(m_options.vocabulary).showsMessage(*trace, id)
                || std::ranges::contains(state.flights, id, &trace::InFlightMessage::message)) {
                continue;
            }
            const auto& sent = (*trace)[id];
            const auto end = endOfMessage(*trace, id, last);
            auto wire = m_canvas.pathBetween(sent.node, sent.peer);
            if (!end || !wire) {
                continue;
            }
            const bool lost = *end == trace::Kind::Drop;
            auto& flight = m_ended.emplace_back(trace::InFlightMessage{id, sent.node, sent.peer});
            flight.held = lost; // draw it like a held message: dashed, and without a tail
            auto label = labelOf(*trace, id, m_options.vocabulary);
            sights.push_back({&flight, std::move(*wire),
                              lost ? MessageLabel{"× " + label.text, ColorRole::Bad} : label,
                              lost ? 0.5 : 1.0});
            sights.back().hasEnded = true;
        }
    }

    /// Returns the links that hold back heartbeats. Heartbeats pile up there, so only one per link
    /// gets a label. If there are many such links, returns none, because their labels would hide
    /// the other messages.
    static std::set<NodePair> stalledLinks(const std::vector<VisibleMessage>& sights)
    {
        constexpr std::size_t maxStalled = 3;
        std::set<NodePair> links;
        for (const auto& sight : sights) {
            if (sight.isRoutine() && sight.flight->held) {
                links.insert({sight.flight->from, sight.flight->to});
            }
        }
        return links.size() <= maxStalled ? links : std::set<NodePair>();
    }

    /// Chooses the messages that get labels. Then sorts the messages: emphasised ones first, other
    /// labelled ones next, and dots last.
    void name(std::vector<VisibleMessage>& sights) const
    {
        const auto telling = std::ranges::count(sights, false, &VisibleMessage::isRoutine);
        const bool few = static_cast<std::size_t>(telling) <= maxNamed
            && m_canvas.context.state.flights.size() <= maxRead
            && m_canvas.layout.size != CardSize::Small;
        const auto& measure = m_canvas.context.measure;
        std::set<std::string> text;
        auto stalled = stalledLinks(sights);
        for (auto& sight : sights) {
            const bool emphasised = isEmphasised(*sight.flight);
            const bool tells = !sight.isRoutine()
                || (sight.flight->held
                    && stalled.erase({sight.flight->from, sight.flight->to}) > 0);
            if (emphasised || (few && tells)) {
                // Of several messages with the same label, only the first shows the full text.
                const bool whole = emphasised && text.insert(sight.label.text).second;
                sight.textItem = pillText(measure, sight.label, whole);
                sight.width = textBounds(measure, sight.textItem).width + 16;
            }
            // Shorten the path, so that the message starts and ends beside the cards, not on top of
            // them.
            const auto ahead = sight.wire.direction();
            const double height = sight.textItem.text.empty() ? sight.width : pillHeight;
            const double inset = std::min(sight.width / std::max(0.01, std::abs(ahead.x)),
                                          height / std::max(0.01, std::abs(ahead.y)));
            const double lost = std::min(1.0, inset / sight.wire.length());
            sight.share = lost / 2 + sight.share * (1 - lost);
            sight.at = sight.wire.at(sight.share);
        }
        std::ranges::stable_sort(sights, {}, [this](const VisibleMessage& sight) {
            return sight.textItem.text.empty() ? 2 : isEmphasised(*sight.flight) ? 0 : 1;
        });
    }

    [[nodiscard]] NodePair linkOf(const trace::InFlightMessage& flight) const
    {
        return pairOf(m_canvas.representativeOf(flight.from), m_canvas.representativeOf(flight.to));
    }

    [[nodiscard]] bool isHovered(const trace::InFlightMessage& flight) const
    {
        return m_options.hovered.kind == HitTarget::Kind::Flight
            && m_options.hovered.event == flight.message;
    }

    [[nodiscard]] bool isEmphasised(const trace::InFlightMessage& flight) const
    {
        return isHovered(flight) || m_highlights.hasMessage(flight.message);
    }

    [[nodiscard]] MessageLabel read(const trace::InFlightMessage& flight) const
    {
        const auto* trace = m_canvas.trace;
        if (!flight.payload) {
            return {"?", ColorRole::Muted};
        }
        const bool recorded = trace != nullptr && flight.message
            && flight.message.value <= trace->size()
            && ((*trace)[flight.message].kind == trace::Kind::Send
                || (*trace)[flight.message].kind == trace::Kind::Duplicate);
        return recorded ? labelOf(*trace, flight.message, m_options.vocabulary)
                        : labelOf(m_canvas.context.about, *flight.payload, flight.channel,
                                  m_options.vocabulary);
    }

    MessageLabel labelFor(const trace::InFlightMessage& flight)
    {
        if (m_canvas.context.state.flights.size() <= maxRead || !flight.payload
            || isEmphasised(flight)) {
            return read(flight);
        }
        const auto [known, isNew] =
            m_colors.try_emplace({flight.payload->shape().get(), flight.payload->tag()});
        if (isNew) {
            // One refusal must not make all messages of its type red.
            const auto label = read(flight);
            known->second = label.voice == node::Voice::Plain ? label.color : ColorRole::Muted;
        }
        return {{}, known->second};
    }

    void stream(const trace::InFlightMessage& flight)
    {
        const std::pair ends(m_canvas.representativeOf(flight.from),
                             m_canvas.representativeOf(flight.to));
        auto known = m_streams.find(ends);
        if (known == m_streams.end()) {
            auto wire = m_canvas.pathBetween(ends.first, ends.second);
            if (!wire) {
                return;
            }
            known = m_streams.emplace(ends, MessageStream(std::move(*wire))).first;
        }
        const auto status = m_requestStatuses.statusOf(flight);
        known->second.add(
            flight, positionOf(flight),
            status ? *status : RequestStatus{RequestStatus::Kind::Waits, labelFor(flight).color});
    }

    [[nodiscard]] static HitTarget hitTargetOf(const VisibleMessage& sight)
    {
        const auto& flight = *sight.flight;
        return {sight.hasEnded ? HitTarget::Kind::Message : HitTarget::Kind::Flight, flight.message,
                flight.from, flight.to};
    }

    void add(const VisibleMessage& sight, Shape shape, FlightPart part)
    {
        addFlightPart(m_canvas.drawing, std::move(shape), hitTargetOf(sight), part);
    }

    void drawTail(const VisibleMessage& sight)
    {
        if ((sight.hasEnded && sight.flight->held)
            || (sight.isRoutine() && sight.textItem.text.empty())) {
            return;
        }
        const double behind = (sight.width / 2 + 26) / sight.wire.length();
        const bool quiet = m_highlights.isActive() && !isEmphasised(*sight.flight);
        // The arrowhead stands just outside the label or the dot, but never on the receiver's card.
        const auto ahead = sight.wire.direction();
        const double height = sight.textItem.text.empty() ? sight.width : pillHeight;
        const double across = std::min(sight.width / std::max(0.01, std::abs(ahead.x)),
                                       height / std::max(0.01, std::abs(ahead.y)));
        const double reach = std::min(10 + across / 2, (1 - sight.share) * sight.wire.length());
        add(sight,
            LineItem{sight.at,
                     {sight.at.x + ahead.x * reach, sight.at.y + ahead.y * reach},
                     {sight.label.color, 1.6, Dash::Solid, quiet ? 0.3 : 1.0},
                     true},
            FlightPart::Head);
        if (sight.flight->held) {
            return;
        }
        add(sight,
            LineItem{sight.wire.at(sight.share - behind),
                     sight.at,
                     {sight.label.color, 3, Dash::Solid, quiet ? 0.3 : 0.55}},
            FlightPart::Tail);
    }

    /// Returns the label rectangles of the labelled messages, which precede the dots in `sights`.
    [[nodiscard]] std::vector<Rect> labelRectsFor(const std::vector<VisibleMessage>& sights) const
    {
        std::vector<MovingLabel> labels;
        for (const auto& sight : sights) {
            if (!sight.textItem.text.empty()) {
                labels.push_back({sight.at, sight.wire.points.back(), sight.width, pillHeight});
            }
        }
        return resolveLabelOverlaps(labels, m_canvas.occupied, m_options.width, m_options.height);
    }

    /// Reserves a free rectangle for a label, preferably `place`. Returns nullopt if there is no
    /// space.
    std::optional<Rect> freeRectFor(const VisibleMessage& sight, const Rect& place)
    {
        const double away =
            std::hypot(place.centre().x - sight.at.x, place.centre().y - sight.at.y);
        if (away < farthest && m_canvas.tryReserve(place)) {
            return place;
        }
        return m_canvas.reserveNear(sight.at, sight.width, pillHeight,
                                    isEmphasised(*sight.flight) ? 3 * farthest : farthest);
    }

    void drawDot(const VisibleMessage& sight)
    {
        const bool held = sight.flight->held;
        const auto color = sight.label.color;
        const double radius = sight.isRoutine() ? 3 : 5;
        const bool faint =
            sight.isRoutine() || (m_highlights.isActive() && !isEmphasised(*sight.flight));
        add(sight,
            EllipseItem{sight.at,
                        radius,
                        radius,
                        {held ? ColorRole::Panel : color, faint ? 0.55 : 1.0},
                        true,
                        {color, 1.6},
                        held},
            FlightPart::Dot);
    }

    void drawLabel(const VisibleMessage& sight, const Rect& rect)
    {
        const auto& flight = *sight.flight;
        const bool emphasised = isEmphasised(flight);
        const auto color = sight.label.color;
        const double radius = pillHeight / 2;
        if (emphasised) {
            const Stroke glow{ColorRole::Cursor, m_highlights.hasMessage(flight.message) ? 3 : 1.6,
                              Dash::Solid, 0.6};
            add(sight, RectItem{rect.grown(1.5), radius + 1.5, {}, false, glow, true},
                FlightPart::Glow);
        }
        // While other elements are highlighted, a message is only an outline.
        const bool outlined = flight.held || (m_highlights.isActive() && !emphasised);
        add(sight,
            RectItem{rect,
                     radius,
                     {outlined ? ColorRole::Panel : color},
                     true,
                     {color, 1.2, flight.held ? Dash::Dashed : Dash::Solid},
                     outlined},
            FlightPart::Pill);
        auto words = sight.textItem;
        words.at = {rect.centre().x, rect.centre().y + 0.35 * words.size};
        words.color = outlined ? color : ColorRole::Panel;
        add(sight, std::move(words), FlightPart::Text);
    }

    LinkCanvas& m_canvas;
    const TopologyOptions& m_options;
    const HighlightSet& m_highlights;
    trace::Capabilities m_capabilities;
    ReplayMoment m_moment;
    RequestStatusFinder m_requestStatuses;
    std::list<trace::InFlightMessage> m_ended{};
    std::map<std::pair<const describe::Shape*, std::uint16_t>, ColorRole> m_colors{};
    std::map<std::pair<NodeId, NodeId>, MessageStream> m_streams{};
};

} // namespace

void drawMessagesInFlight(LinkCanvas& wiring)
{
    InFlightPainter(wiring).draw();
}

} // namespace lightcone::render
