#pragma once

#include "engine/render/drawing/label.h"
#include "engine/render/topology/topology_card.h"

/// Drawing code that messages in flight and lost messages share.
namespace lightcone::render {

constexpr double pillHeight = 19;

enum class FlightPart : std::uint8_t { Dot, Tail, Glow, Pill, Text, Cross, OtherCross, Head };

/// Adds a part of a message, with a key that identifies the part across drawings.
inline void addFlightPart(Drawing& drawing, Shape shape, const HitTarget& target, FlightPart part)
{
    constexpr std::uint64_t spread = 0x9E3779B97F4A7C15;
    const auto number = target.event.value * 16 + static_cast<std::uint64_t>(part) * 2 + 1;
    drawing.items.push_back({std::move(shape), target, false, number * spread});
}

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
