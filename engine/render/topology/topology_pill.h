#pragma once

#include "engine/render/drawing/label.h"
#include "engine/render/topology/topology_card.h"

/// Drawing code that messages in flight, lost messages and timers share.
namespace lightcone::render {

constexpr double pillHeight = 19;
constexpr double numberedDotRadius = 8.5;

enum class FlightPart : std::uint8_t {
    Dot,
    Tail,
    Glow,
    Pill,
    Text,
    Cross,
    OtherCross,
    Head,
    Digit
};

/// Adds a part of a message, with a key that identifies the part across drawings.
inline void addFlightPart(Drawing& drawing, Shape shape, const HitTarget& target, FlightPart part)
{
    constexpr std::uint64_t spread = 0x9E3779B97F4A7C15;
    const auto number = target.event.value * 32 + static_cast<std::uint64_t>(part) * 2 + 1;
    drawing.items.push_back({std::move(shape), target, false, number * spread});
}

/// Returns a message's dot, which is hollow for a reply.
inline EllipseItem messageDot(Point centre, double radius, ColorRole color, bool isHollow,
                              double opacity = 1)
{
    const double inner = isHollow ? radius - 0.9 : radius;
    return {centre,  inner,
            inner,   isHollow ? Fill{ColorRole::Panel} : Fill{color, opacity},
            true,    {color, 1.8, Dash::Solid, opacity},
            isHollow};
}

/// Returns the dot and the digit of a choice's number.
inline std::pair<EllipseItem, TextItem> numberedDot(Point centre, std::size_t number,
                                                    ColorRole color, bool isHollow)
{
    return {messageDot(centre, numberedDotRadius, color, isHollow),
            {{centre.x, centre.y + 3.9},
             std::to_string(number),
             isHollow ? color : ColorRole::Panel,
             11,
             Typeface::UiBold,
             Align::Centre}};
}

/// Returns the name of a kind of message in the legend.
inline std::string kindNameOf(const node::Payload& payload, trace::Channel channel,
                              const Vocabulary& vocabulary)
{
    return channel == trace::Channel::Message
        ? std::string(payload.name())
        : vocabulary.translate(channel == trace::Channel::Request ? "client request"
                                                                  : "client response");
}

/// Returns true if the message answers a request. A message that a step sends to several nodes, or
/// that begins a round, is no reply, even if it goes back to the sender of that step's message.
bool isReplyMessage(const trace::Trace&, EventId send);

/// Returns the label on a message. `whole` selects the full text instead of the short form, for a
/// message that a lesson's text is about.
inline TextItem pillText(const TextMeasure& measure, const MessageLabel& label, bool whole)
{
    TextItem item{
        {},           whole ? label.text : shortForm(label.text), label.color, 11, Typeface::UiBold,
        Align::Centre};
    return fitText(measure, std::move(item), whole ? 230 : 190);
}

} // namespace lightcone::render
