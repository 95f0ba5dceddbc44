#pragma once

#include "engine/core/ids.h"
#include "engine/render/drawing/drawing.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::render {

enum class GaugeKind : std::uint8_t {
    Value, ///< a text in a box: "x = 1"
    Tally, ///< a row of dots, of which `value` are filled
    Bar, ///< a bar that is filled to `value` of `maxValue`
    Mark, ///< a ring around a node or a key, with a tag
    Group, ///< one area around all nodes that have a gauge of the same line, with a tag
};

/// Returns true if a gauge of this kind surrounds cards, and so needs no row inside a card.
constexpr bool surroundsCards(GaugeKind kind)
{
    return kind == GaugeKind::Mark || kind == GaugeKind::Group;
}

/// An indicator that a lesson's `draw` line shows, with its value at one instant.
struct Gauge
{
    GaugeKind kind = GaugeKind::Value;
    std::string text{}; ///< translated, with the values filled in
    NodeId node{}; ///< none: the gauge is drawn below the pictures
    std::string key{}; ///< for a Mark: the marked key or value; empty: the node is marked
    double value = 0;
    double maxValue = 0;
    std::optional<double> threshold{}; ///< for example, a majority
    ColorRole color = ColorRole::Calm;
    std::size_t line = 0; ///< the scenario's line; together with `node`, identifies the gauge
    friend bool operator==(const Gauge&, const Gauge&) = default;
};

} // namespace lightcone::render
