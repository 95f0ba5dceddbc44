#pragma once

#include "engine/render/timeline/steps.h"

namespace lightcone::render {

/// A timeline as a view shows it, to be copied as a figure.
struct ScreenFigure
{
    trace::TracePtr trace{};
    EventId last{};
    TimeScale scale{};
    StepAxisView view{};
    TimelineOptions options{};
    MessageTypes hidden{};
};

/// Draws the view again, without the lanes of the clients if `showsClients` is false. The options
/// say whether notes are shown.
Drawing redrawScreenFigure(ScreenFigure, bool showsClients, const TextMeasure&);

/// Returns the drawing below a title and a line of small print.
Drawing withTitle(Drawing, const std::string& title, const std::string& subtitle,
                  const TextMeasure&);

} // namespace lightcone::render
