#include "engine/render/diagram/round_labels.h"
#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_labels.h"
#include "engine/render/topology/topology_load.h"
#include "engine/render/topology/topology_pill.h"
#include "engine/render/topology/topology_stream.h"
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
#include <tuple>
#include <vector>

namespace lightcone::render {

namespace {

constexpr std::size_t maxLabels = 16; ///< with more labels than this, none would be readable
constexpr double farthest = 60; ///< the max distance from a label to its message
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

    MessageKinds draw()
    {
        const auto first = m_canvas.drawing.items.size();
        auto messages = messagesOutsideStreams();
        addEnded(messages);
        for (const auto& [ends, stream] : m_streams) {
            stream.draw(m_canvas, ends.first, ends.second);
        }
        if (m_highlights.isActive()) {
            dimFrom(m_canvas.drawing, first);
        }
        for (auto& message : messages) {
            placeDot(message);
        }
        // Tails, dots and labels are three layers, so that no tail crosses a number or a label.
        for (const auto& message : messages) {
            drawDirection(message);
        }
        for (const auto& message : messages) {
            drawDot(message);
        }
        drawLabels(messages);
        return std::move(m_kinds);
    }

private:
    /// A message in flight, with its path, position and appearance.
    struct VisibleMessage
    {
        const trace::InFlightMessage* flight;
        LinkPath wire;
        MessageStyle style;
        double share = 0; ///< the fraction of the path that it has travelled
        Point at{};
        std::size_t number = 0; ///< of its choice; 0 if the dot has no number
        bool hasEnded = false;

        [[nodiscard]] bool isRoutine() const { return style.label.voice == node::Voice::Routine; }
        [[nodiscard]] double radius() const
        {
            return number > 0 ? numberedDotRadius : isRoutine() ? 4.5 : 6;
        }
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

    /// Returns true if the link's traffic stands for the message, which arrives within a few
    /// frames.
    [[nodiscard]] bool isTooFast(const trace::InFlightMessage& flight) const
    {
        return m_options.trafficSpan > Duration{} && !flight.held && !isEmphasised(flight)
            && (flight.due == Instant::max() ? m_moment.now : flight.due) - flight.sent
            < m_options.trafficSpan / 4;
    }

    /// Returns true if the message is one of many requests or responses outside any round. Its
    /// colour then says how long its request has waited.
    bool isPartOfLoad(const trace::InFlightMessage& flight)
    {
        return !(isRecorded(flight) && roundColorOf(*m_canvas.trace, flight.message))
            && m_requestStatuses.statusOf(flight).has_value();
    }

    /// Puts the messages of busy links into streams, and returns the others.
    std::vector<VisibleMessage> messagesOutsideStreams()
    {
        const auto& flights = m_canvas.context.state.flights;
        std::map<NodePair, std::size_t> onLink;
        for (const auto& flight : flights) {
            ++onLink[linkOf(flight)];
        }
        const bool load = !flights.empty() && m_requestStatuses.isUnderLoad();
        std::vector<VisibleMessage> messages;
        for (const auto& flight : flights) {
            if ((hasUnknownOutcome(flight) && flight.message != m_canvas.context.state.event)
                || isTooFast(flight)) {
                continue;
            }
            const auto number = numberOf(flight);
            const bool busy = !flight.held && !isEmphasised(flight) && number == 0
                && (onLink[linkOf(flight)] > maxSingleOnLink || (load && isPartOfLoad(flight)));
            if (busy) {
                stream(flight);
            } else if (auto wire = m_canvas.pathBetween(flight.from, flight.to)) {
                const auto& style = styleOf(flight);
                m_kinds.try_emplace(style.kind, MessageKind{style.label.color, style.isReply});
                messages.push_back(
                    {&flight, std::move(*wire), style, positionOf(flight), {}, number});
            }
        }
        // The order of arrival changes when a message is delayed, and would let labels jump.
        std::ranges::sort(messages, {}, [](const auto& each) { return each.flight->message; });
        return messages;
    }

    [[nodiscard]] std::size_t numberOf(const trace::InFlightMessage& flight) const
    {
        const auto choice =
            std::ranges::find(m_options.choices, flight.message, &ChoiceMark::message);
        return flight.message && choice != m_options.choices.end() ? choice->number : 0;
    }

    /// Adds the highlighted messages that are no longer in flight, because a lesson's text refers
    /// to them. A delivered message stays next to its receiver, and a lost message stays halfway.
    void addEnded(std::vector<VisibleMessage>& messages)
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
            flight.held = lost; // draw it like a held message: without a tail
            auto label = labelOf(*trace, id, m_options.vocabulary);
            messages.push_back({&flight,
                                std::move(*wire),
                                {lost ? MessageLabel{"× " + label.text, ColorRole::Bad} : label,
                                 {},
                                 isReplyMessage(*trace, id)},
                                lost ? 0.5 : 1.0});
            messages.back().hasEnded = true;
        }
    }

    /// Returns a point that is `aside` to the right of the message's link.
    [[nodiscard]] static Point pointOf(const VisibleMessage& message, double share, double aside)
    {
        const auto ahead = message.wire.direction();
        const auto point = message.wire.at(share);
        return {point.x - ahead.y * aside, point.y + ahead.x * aside};
    }

    /// Returns the first share, from `share` towards the link's middle, at which the dot covers no
    /// tag or badge. A message often rests at an end of its link.
    [[nodiscard]] double firstFreeShare(const VisibleMessage& message, double share) const
    {
        constexpr int steps = 16;
        for (int step = 0; step < steps; ++step) {
            const double tried = share + (0.5 - share) * 0.7 * step / steps;
            const auto at = message.wire.at(tried);
            if (m_canvas.isFree(Rect{at.x, at.y}.grown(message.radius() - 2))) {
                return tried;
            }
        }
        return share;
    }

    /// Places the dot between the ends of its link, with room for its arrowhead. A dot with a
    /// number moves along the link to a free place, and loses its number if there is none.
    void placeDot(VisibleMessage& message)
    {
        const double length = message.wire.length();
        const double start = firstFreeShare(message, std::min(0.4, message.radius() / length));
        const double end =
            firstFreeShare(message, 1 - std::min(0.5, (message.radius() + headLength) / length));
        const double ideal = start + message.share * (end - start);
        for (int step = 0; message.number > 0 && step < 60; ++step) {
            const int along = step % 20;
            const double aside = std::array{0.0, 18.0, -18.0}[static_cast<std::size_t>(step / 20)];
            const double distance = 9.0 * (along % 2 == 0 ? along / 2 : -(along + 1) / 2);
            message.share = std::clamp(ideal + distance / length, start, end);
            message.at = pointOf(message, message.share, aside);
            // The place includes the arrowhead, without which the direction would be lost.
            const auto tip = message.wire.direction();
            const Rect place{message.at.x - numberedDotRadius + std::min(0.0, tip.x * headLength),
                             message.at.y - numberedDotRadius + std::min(0.0, tip.y * headLength),
                             2 * numberedDotRadius + std::abs(tip.x) * headLength,
                             2 * numberedDotRadius + std::abs(tip.y) * headLength};
            if (m_canvas.tryReserve(place)) {
                return;
            }
        }
        message.number = 0;
        message.share = ideal;
        message.at = message.wire.at(ideal);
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

    [[nodiscard]] bool isRecorded(const trace::InFlightMessage& flight) const
    {
        const auto* trace = m_canvas.trace;
        return trace != nullptr && flight.message && flight.message.value <= trace->size()
            && ((*trace)[flight.message].kind == trace::Kind::Send
                || (*trace)[flight.message].kind == trace::Kind::Duplicate);
    }

    [[nodiscard]] MessageStyle readStyle(const trace::InFlightMessage& flight) const
    {
        const auto& words = m_options.vocabulary;
        if (!flight.payload) {
            return {{"?", ColorRole::Muted}, "?"};
        }
        MessageStyle style{.kind = kindNameOf(*flight.payload, flight.channel, words),
                           .isReply = flight.channel == trace::Channel::Reply};
        if (isRecorded(flight)) {
            const auto& trace = *m_canvas.trace;
            style.label = labelOf(trace, flight.message, words);
            style.label.color = messageColorOf(trace[flight.message], style.label);
            style.isReply = isReplyMessage(trace, flight.message);
        } else {
            style.label = labelOf(m_canvas.context.about, *flight.payload, flight.channel, words);
        }
        if (style.label.voice == node::Voice::Routine) {
            style.kind = words.translate(style.isReply ? "heartbeat reply" : "heartbeat");
        } else if (style.label.voice == node::Voice::Refusal) {
            style.kind = words.translate("refused");
        }
        return style;
    }

    const MessageStyle& styleOf(const trace::InFlightMessage& flight)
    {
        if (m_canvas.context.state.flights.size() <= maxRead || !flight.payload
            || isEmphasised(flight)) {
            const auto [known, isNew] = m_canvas.messageStyles.try_emplace(flight.message);
            return isNew ? known->second = readStyle(flight) : known->second;
        }
        const auto [known, isNew] =
            m_stylesByType.try_emplace({flight.payload->shape().get(), flight.payload->tag()});
        if (isNew) {
            // One refusal must not make all messages of its type red.
            const auto style = readStyle(flight);
            const bool isPlain = style.label.voice == node::Voice::Plain;
            known->second = {{{}, isPlain ? style.label.color : ColorRole::Muted},
                             kindNameOf(*flight.payload, flight.channel, m_options.vocabulary),
                             style.isReply};
        }
        return known->second;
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
        const auto& style = styleOf(flight);
        const auto status = isPartOfLoad(flight)
            ? *m_requestStatuses.statusOf(flight)
            : RequestStatus{RequestStatus::Kind::Waits, style.label.color};
        known->second.add(flight, positionOf(flight), status);
        const bool isRefused = status.kind == RequestStatus::Kind::Refused;
        m_kinds.try_emplace(isRefused ? m_options.vocabulary.translate("refused") : style.kind,
                            MessageKind{status.color});
    }

    void add(const VisibleMessage& message, Shape shape, FlightPart part)
    {
        const auto& flight = *message.flight;
        addFlightPart(m_canvas.drawing, std::move(shape),
                      {message.hasEnded ? HitTarget::Kind::Message : HitTarget::Kind::Flight,
                       flight.message, flight.from, flight.to},
                      part);
    }

    [[nodiscard]] double opacityOf(const VisibleMessage& message) const
    {
        return m_highlights.isActive() && !isEmphasised(*message.flight) ? 0.55 : 1;
    }

    /// Draws the tail behind a dot. A picture that often stands still also gets an arrowhead.
    void drawDirection(const VisibleMessage& message)
    {
        constexpr double tailLength = 16;
        const auto& flight = *message.flight;
        if (message.hasEnded && flight.held) {
            return;
        }
        const auto color = message.style.label.color;
        const double opacity = opacityOf(message);
        const double length = message.wire.length();
        const auto onLink = message.wire.at(message.share);
        const auto pointAt = [&](double distance) {
            const auto point = message.wire.at(message.share + distance / length);
            return Point{point.x + message.at.x - onLink.x, point.y + message.at.y - onLink.y};
        };
        if (isHovered(flight) && !m_options.choices.empty()) {
            // The selected choice marks its whole link. The link's own target stays below.
            m_canvas.drawing.add(PathItem{message.wire.points, {color, 2.2}});
        }
        if (!flight.held && message.number == 0) {
            add(message,
                LineItem{pointAt(-message.radius() - tailLength),
                         message.at,
                         {color, message.isRoutine() ? 3.0 : 4.0, Dash::Solid, 0.35 * opacity}},
                FlightPart::Tail);
        }
        if (flight.held || message.number > 0
            || (m_options.labelsMessages && !message.isRoutine())) {
            add(message,
                LineItem{message.at,
                         pointAt(message.radius() + headLength),
                         {color, 1.6, Dash::Solid, opacity},
                         true},
                FlightPart::Head);
        }
    }

    void drawDot(const VisibleMessage& message)
    {
        const auto& flight = *message.flight;
        const auto color = message.style.label.color;
        if (isEmphasised(flight)) {
            const double radius = message.radius() + 4;
            const auto glow = m_highlights.hasMessage(flight.message) ? ColorRole::Cursor : color;
            add(message, EllipseItem{message.at, radius, radius, {glow, 0.3}}, FlightPart::Glow);
        }
        if (message.number > 0) {
            const auto [disc, digit] =
                numberedDot(message.at, message.number,
                            message.isRoutine() ? ColorRole::Muted : color, message.style.isReply);
            add(message, disc, FlightPart::Dot);
            add(message, digit, FlightPart::Digit);
            return;
        }
        auto dot = messageDot(message.at, message.radius(), color,
                              message.style.isReply || flight.held, opacityOf(message));
        dot.stroke.dash = flight.held ? Dash::Dotted : Dash::Solid;
        add(message, dot, FlightPart::Dot);
    }

    /// The messages that share a label: those of one broadcast.
    struct LabelGroup
    {
        const VisibleMessage* carrier; ///< the message beside which the label stands
        bool isHighlighted = false;
        bool isWhole = false; ///< true if the label has the full text
        bool isSelected = false; ///< true if the user points at the carrier
    };

    /// Returns the groups that get a label, the most important ones first. In manual stepping, the
    /// selected choice carries the label of its broadcast.
    [[nodiscard]] std::vector<LabelGroup>
    labelGroupsOf(const std::vector<VisibleMessage>& messages) const
    {
        constexpr std::size_t maxStalled = 3;
        // Heartbeats pile up on a link that holds them back. Many labels for them would hide the
        // other messages.
        std::set<NodePair> stalled;
        for (const auto& message : messages) {
            if (message.isRoutine() && message.flight->held) {
                stalled.insert({message.flight->from, message.flight->to});
            }
        }
        const bool labelsAll = m_options.labelsMessages && m_canvas.layout.size != CardSize::Small;
        // The message that arrives last carries the label, which thus never changes its link. Among
        // equals, the outermost link has the most room.
        const auto rankOf = [this](const LabelGroup& group) {
            const auto middle = group.carrier->wire.at(0.5);
            return std::tuple(
                group.isSelected, group.isHighlighted, group.carrier->flight->due,
                std::hypot(middle.x - m_options.width / 2, middle.y - m_options.height / 2));
        };
        std::map<std::pair<NodeId, std::string>, LabelGroup> broadcasts;
        for (const auto& message : messages) {
            const auto& flight = *message.flight;
            const bool isHighlighted = m_highlights.hasMessage(flight.message);
            const bool isSelected = isHovered(flight) && !m_options.choices.empty();
            const bool tells =
                !message.isRoutine() || (flight.held && stalled.size() <= maxStalled);
            if (message.style.label.text.empty() || !(isHighlighted || (labelsAll && tells))) {
                continue;
            }
            const LabelGroup own{&message, isHighlighted, isHighlighted, isSelected};
            auto& group =
                broadcasts.try_emplace({flight.from, message.style.label.text}, own).first->second;
            if (rankOf(own) > rankOf(group)) {
                group = own;
            }
        }
        std::vector<LabelGroup> groups;
        for (const auto& [key, group] : broadcasts) {
            if (group.isSelected || group.isHighlighted || broadcasts.size() <= maxLabels) {
                groups.push_back(group);
            }
        }
        std::ranges::stable_partition(groups, &LabelGroup::isHighlighted);
        std::ranges::stable_partition(groups, &LabelGroup::isSelected);
        return groups;
    }

    void drawLabels(const std::vector<VisibleMessage>& messages)
    {
        const auto groups = labelGroupsOf(messages);
        const auto hovered = std::ranges::find_if(
            messages, [this](const VisibleMessage& each) { return isHovered(*each.flight); });
        if (groups.empty() && hovered == messages.end()) {
            return;
        }
        for (const auto& message : messages) {
            if (!m_options.choices.empty() && message.number == 0) {
                m_canvas.occupied.push_back(
                    Rect{message.at.x, message.at.y}.grown(message.radius()));
            }
        }
        const auto drawn = drawLabelsOf(groups);
        if (hovered == messages.end() || hovered->style.label.text.empty()) {
            return;
        }
        const auto isItsBroadcast = [&](const VisibleMessage* carrier) {
            return carrier->flight->from == hovered->flight->from
                && carrier->style.label.text == hovered->style.label.text;
        };
        if (std::ranges::none_of(drawn, isItsBroadcast)) {
            drawLabelsOf({{&*hovered, false, m_options.choices.empty(), true}});
        }
    }

    /// Draws the labels for which there is room, and returns their messages.
    std::vector<const VisibleMessage*> drawLabelsOf(const std::vector<LabelGroup>& groups)
    {
        const auto& measure = m_canvas.context.measure;
        std::vector<TextItem> texts;
        std::vector<MovingLabel> labels;
        for (const auto& group : groups) {
            texts.push_back(pillText(measure, group.carrier->style.label, group.isWhole));
            labels.push_back(labelBesideLink(
                m_canvas, group.carrier->wire, group.carrier->share, group.carrier->radius() + 3,
                textBounds(measure, texts.back()).width + 14, pillHeight));
        }
        const auto places =
            resolveLabelOverlaps(labels, m_canvas.occupied, m_options.width, m_options.height);
        std::vector<const VisibleMessage*> drawn;
        for (std::size_t i = 0; i < groups.size(); ++i) {
            const auto& ideal = labels[i];
            const auto centre = places[i].centre();
            const bool isNear =
                std::hypot(centre.x - ideal.centre.x, centre.y - ideal.centre.y) < farthest;
            // Among the many dots of manual stepping, a label must stand right beside its own.
            const auto dot = groups[i].carrier->at;
            if (!m_options.choices.empty() && !groups[i].isHighlighted && !groups[i].isSelected
                && !(places[i].grown(2 * numberedDotRadius).contains(dot)
                     && m_canvas.isFree(places[i]))) {
                continue;
            }
            const auto place = isNear && m_canvas.tryReserve(places[i])
                ? places[i]
                : m_canvas.reserveNear(dot, ideal.width, ideal.height,
                                       groups[i].isHighlighted ? 3 * farthest : farthest);
            if (place) {
                drawLabel(groups[i], *place, std::move(texts[i]));
                drawn.push_back(groups[i].carrier);
            }
        }
        return drawn;
    }

    /// Draws a label. Only the label that the user or the lesson points at is filled.
    void drawLabel(const LabelGroup& group, const Rect& rect, TextItem text)
    {
        const auto& message = *group.carrier;
        const auto color = message.isRoutine() ? ColorRole::Muted : message.style.label.color;
        const bool isFilled = (group.isWhole || group.isSelected) && !message.flight->held;
        add(message,
            RectItem{rect,
                     pillHeight / 2,
                     {isFilled ? color : ColorRole::Panel},
                     true,
                     {color, 1, message.flight->held ? Dash::Dashed : Dash::Solid, 0.7},
                     !isFilled},
            FlightPart::Pill);
        text.at = {rect.centre().x, rect.centre().y + 0.35 * text.size};
        text.color = isFilled ? ColorRole::Panel : color;
        add(message, std::move(text), FlightPart::Text);
    }

    static constexpr double headLength = 9;

    LinkCanvas& m_canvas;
    const TopologyOptions& m_options;
    const HighlightSet& m_highlights;
    trace::Capabilities m_capabilities;
    ReplayMoment m_moment;
    RequestStatusFinder m_requestStatuses;
    std::list<trace::InFlightMessage> m_ended{};
    std::map<std::pair<const describe::Shape*, std::uint16_t>, MessageStyle> m_stylesByType{};
    MessageKinds m_kinds{};
    std::map<std::pair<NodeId, NodeId>, MessageStream> m_streams{};
};

} // namespace

MessageKinds drawMessagesInFlight(LinkCanvas& wiring)
{
    return InFlightPainter(wiring).draw();
}

} // namespace lightcone::render
