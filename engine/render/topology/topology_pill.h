#pragma once

#include "engine/render/drawing/label.h"
#include "engine/render/topology/topology_card.h"

/// What messages under way and lost ones have in common.
namespace lightcone::render {

constexpr double pillHeight = 19;

enum class FlightPart : std::uint8_t { Dot, Tail, Glow, Pill, Text, Cross, OtherCross };

/// Adds a part of a message, with a key that follows it from drawing to drawing.
inline void addFlightPart(Drawing& drawing, Shape shape, const HitTarget& target, FlightPart part)
{
    constexpr std::uint64_t spread = 0x9E3779B97F4A7C15;
    const auto number = target.event.value * 16 + static_cast<std::uint64_t>(part) * 2 + 1;
    drawing.items.push_back({std::move(shape), target, false, number * spread});
}

/// The words on a message: all of them only if a text is about it.
inline TextItem pillText(const TextMeasure& measure, const MessageLabel& label, bool whole)
{
    TextItem item{
        {},           whole ? label.text : shortForm(label.text), label.color, 11, Typeface::UiBold,
        Align::Centre};
    return fitText(measure, std::move(item), whole ? 230 : 150);
}

} // namespace lightcone::render
