#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/search/experiment/summary_text.h"

namespace lightcone::search::experiment {

enum class ChartKind : std::uint8_t { Curve, Distribution };

/// A chart in normalised coordinates. Both axes run from 0 to 1, starting at the lower left corner.
struct Chart
{
    struct Tick
    {
        double at;
        std::string text;
        std::string below{}; ///< a second label below `text`, such as "yours"
    };
    struct Series
    {
        std::string name;
        render::ColorRole color;
        std::vector<render::Point> line{};
        /// `low` and `high` are the edges of the band; empty without a band.
        std::vector<render::Point> low{};
        std::vector<render::Point> high{};
    };
    struct Dot
    {
        render::Point at;
        render::ColorRole color;
        std::size_t run;
    };

    std::string title{};
    std::string legend{}; ///< explains the dots, lines and bands
    std::vector<Tick> xTicks{};
    std::vector<Tick> yTicks{};
    std::vector<Series> series{};
    /// Sorted by case, then by value. Of many runs, only evenly spaced ranks get a dot.
    std::vector<Dot> dots{};
    std::vector<std::pair<render::Point, std::string>> published{};
};

Chart chartOf(const ExperimentResults&, ChartKind, const TextTranslator&);

/// Returns the plot area within a picture of the given size.
render::Rect plotRectOf(const Chart&, double width, double height, const render::TextMeasure&);

inline render::Point toPlotPixels(const render::Rect& plot, render::Point point)
{
    return {plot.x + point.x * plot.width, plot.y + (1 - point.y) * plot.height};
}

/// Draws everything except the grid, the bands and the lines, which the window draws with Qt
/// Charts.
render::Drawing dotsAndLabels(const Chart&, const render::Rect& plot, const render::TextMeasure&);

/// Draws the whole chart, with the legend and the captions below it.
render::Drawing drawingOf(const Chart&, const std::vector<std::string>& captions,
                          const render::TextMeasure&);

} // namespace lightcone::search::experiment
