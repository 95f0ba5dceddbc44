#include "engine/render/timeline/screen_figure.h"

#include "engine/render/drawing/fitting.h"

namespace lightcone::render {

Drawing redrawScreenFigure(ScreenFigure figure, bool showsClients, const TextMeasure& measure)
{
    TimelineIndex index(figure.trace, std::move(figure.hidden));
    index.grow(figure.last);
    auto& options = figure.options;
    if (!showsClients) {
        std::erase_if(options.lanes,
                      [](NodeId lane) { return isClient(lane) || lane == clientsLane; });
    }
    if (options.lightCone) {
        const auto cone = CausalCone::of(index, options.selected);
        options.cone = options.pastOnly ? cone.past() : cone;
        options.lightCone = static_cast<bool>(cone.apex());
    }
    return options.steps
        ? drawStepTimeline(index, figure.scale, figure.view, options, measure).drawing
        : drawTimeline(index, figure.scale, options, measure);
}

Drawing withTitle(Drawing drawing, const std::string& title, const std::string& subtitle,
                  const TextMeasure& measure)
{
    constexpr double margin = 14;
    constexpr double titleHeight = 56;
    Drawing figure{drawing.width + 2 * margin, drawing.height + titleHeight + margin, {}};
    figure.add(fitText(measure, {{margin + 4, 28}, title, ColorRole::Text, 18, Typeface::UiBold},
                       drawing.width));
    figure.add(fitText(measure, {{margin + 4, 46}, subtitle, ColorRole::Muted, 12}, drawing.width));
    figure.addDrawing(std::move(drawing), {margin, titleHeight});
    return figure;
}

} // namespace lightcone::render
