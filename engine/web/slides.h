#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/web/source.h"

#include <cstdint>
#include <vector>

namespace lightcone::web {

constexpr double slideWidth = 1280;
constexpr double slideHeight = 720;

/// Returns a slide for each step of a lesson, or for each episode of another run, with the text
/// beside the pictures. Paint the slides on the background colour.
Result<std::vector<render::Drawing>> slides(const ExportSource&, const render::TextMeasure&,
                                            const Progress&);

enum class StillLayout : std::uint8_t {
    Stage, ///< the nodes with their board
    Slide, ///< nodes and board above the timeline, in the size of a slide
};

/// Returns a picture without a text, of the moment right after the source's last event.
Result<render::Drawing> still(const ExportSource&, StillLayout, const render::TextMeasure&);

} // namespace lightcone::web
