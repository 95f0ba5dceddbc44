#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/web/source.h"

#include <cstdint>
#include <vector>

namespace lightcone::web {

constexpr double slideWidth = 1280;
constexpr double slideHeight = 720;

/// A slide for each step of a lesson, or for each episode of another run, with its text beside the
/// pictures. Pictures need the colour of the ground behind them.
Result<std::vector<render::Drawing>> slides(const ExportSource&, const render::TextMeasure&,
                                            const Progress&);

enum class StillLayout : std::uint8_t {
    Stage, ///< the nodes with their board
    Slide, ///< the same above the timeline, in the size of a slide
};

/// A picture without a text, right after the source's last event.
Result<render::Drawing> still(const ExportSource&, StillLayout, const render::TextMeasure&);

} // namespace lightcone::web
