#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/search/experiment/wording.h"

namespace lightcone::experiment {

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
        picture::Ink ink;
        std::vector<picture::Point> line{};
        std::vector<picture::Point> low{}; ///< the edges of its band, if it has one
        std::vector<picture::Point> high{};
    };
    struct Dot
    {
        picture::Point at;
        picture::Ink ink;
        std::size_t run;
    };

    std::string title{};
    std::string key{}; ///< what dots, lines and bands mean
    std::vector<Tick> across{};
    std::vector<Tick> up{};
    std::vector<Series> series{};
    std::vector<Dot> dots{}; ///< by case, then by figure; of many runs evenly spaced ranks
    std::vector<std::pair<picture::Point, std::string>> published{};
};

Chart chartOf(const Study&, ChartKind, const Language&);

/// Where the plot stands in a picture of that size.
picture::Rect plotOf(const Chart&, double width, double height, const picture::TextMeasure&);

inline picture::Point placeIn(const picture::Rect& plot, picture::Point point)
{
    return {plot.x + point.x * plot.width, plot.y + (1 - point.y) * plot.height};
}

/// All but the grid, the bands and the lines, which the window leaves to Qt Charts.
picture::Drawing dotsAndLabels(const Chart&, const picture::Rect& plot,
                               const picture::TextMeasure&);

/// The whole chart, with the key and further lines of text below it.
picture::Drawing drawingOf(const Chart&, const std::vector<std::string>& captions,
                           const picture::TextMeasure&);

} // namespace lightcone::experiment
