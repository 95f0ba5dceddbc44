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
    Bar, ///< filled to `value` of `whole`
    Mark, ///< a ring around a node or a key, with a tag
};

/// What a lesson's `draw` line shows at one instant.
struct Gauge
{
    GaugeKind kind = GaugeKind::Value;
    std::string text{}; ///< translated, with its values
    NodeId node{}; ///< none: it stands below the pictures
    std::string key{}; ///< for a Mark: the key or value that it marks; empty: the node
    double value = 0;
    double maxValue = 0;
    std::optional<double> threshold{}; ///< a threshold, such as a majority
    ColorRole color = ColorRole::Calm;
    std::size_t line = 0; ///< of the scenario; with the node it identifies the gauge
    friend bool operator==(const Gauge&, const Gauge&) = default;
};

} // namespace lightcone::render
