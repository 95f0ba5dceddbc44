#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/search/experiment/summary_text.h"

namespace lightcone::search::experiment {

enum class ChartKind : std::uint8_t { Curve, Distribution };

/// A chart without pixels. Both axes go from 0 to 1, from the lower left corner.
struct Chart
{
    struct Tick
    {
        double at;
        std::string text;
        std::string below{}; ///< "yours"
    };
    struct Series
    {
        std::string name;
        render::ColorRole color;
        std::vector<render::Point> line{};
        std::vector<render::Point> low{}; ///< the edges of its band, if it has one
        std::vector<render::Point> high{};
    };
    struct Dot
    {
        render::Point at;
        render::ColorRole color;
        std::size_t run;
    };

    std::string title{};
    std::string legend{}; ///< what dots, lines and bands mean
    std::vector<Tick> xTicks{};
    std::vector<Tick> yTicks{};
    std::vector<Series> series{};
    std::vector<Dot> dots{}; ///< by case, then by figure; of many runs evenly spaced ranks
    std::vector<std::pair<render::Point, std::string>> published{};
};

Chart chartOf(const ExperimentResults&, ChartKind, const TextTranslator&);

/// Where the plot stands in a picture of that size.
render::Rect plotRectOf(const Chart&, double width, double height, const render::TextMeasure&);

inline render::Point toPlotPixels(const render::Rect& plot, render::Point point)
{
    return {plot.x + point.x * plot.width, plot.y + (1 - point.y) * plot.height};
}

/// All but the grid, the bands and the lines, which the window leaves to Qt Charts.
render::Drawing dotsAndLabels(const Chart&, const render::Rect& plot, const render::TextMeasure&);

/// The whole chart, with the key and further lines of text below it.
render::Drawing drawingOf(const Chart&, const std::vector<std::string>& captions,
                          const render::TextMeasure&);

} // namespace lightcone::search::experiment
