#include "engine/render/stage.h"

#include "engine/render/drawing/gauges.h"

#include <algorithm>
#include <cmath>

namespace lightcone::render {

StageLayout layOutPictures(const trace::RunInfo& about, double width, double height,
                           const Staging* staging, double nodesShare)
{
    constexpr double margin = 8;
    const Rect all{0, 0, width, height};
    if (staging != nullptr && !staging->nodesPicture) {
        return {{}, staging->boardPicture ? all.grown(-margin) : Rect{}};
    }
    const bool beside = width >= 600 && width >= 1.25 * height && height >= 150;
    if (boardsOf(about).empty() || (!beside && (height < 400 || width < 280))
        || (staging != nullptr && !staging->boardPicture)) {
        return {all, {}};
    }
    // Without the timeline, a lesson's board is under the nodes, where it has the whole width.
    const bool isHigh = staging != nullptr && !staging->timelinePicture && height >= 560;
    if (beside && !isHigh) {
        const double nodes = std::round(width * nodesShare);
        return {{0, 0, nodes, height},
                {nodes, margin, width - nodes - margin, height - 2 * margin}};
    }
    const double nodes = std::round(height * 0.5);
    return {{0, 0, width, nodes}, {margin, nodes, width - 2 * margin, height - nodes - margin}};
}

double nodesShareForActing(double width)
{
    constexpr double roomyWidth = 664;
    return std::clamp(roomyWidth / std::max(1.0, width), 0.6, 0.64);
}

StageLayout layOutStage(const trace::RunInfo& about, double width, double height,
                        const Staging* staging)
{
    const double band = staging != nullptr ? std::min(gaugeBandHeight(*staging), height) : 0;
    auto places = layOutPictures(about, width, height - band, staging);
    if (band > 0) {
        places.gauges = {0, height - band, width, band};
    }
    return places;
}

Drawing drawStage(const trace::RunInfo& about, const trace::ClusterState& state,
                  const trace::Trace* trace, const TopologyOptions& options,
                  const TextMeasure& measure)
{
    const auto places =
        layOutStage(about, options.width, options.height, options.vocabulary.staging.get());
    auto part = options;
    part.width = places.nodes.width;
    part.height = places.nodes.height;
    auto drawing = stagingOf(options.vocabulary).nodesPicture
        ? drawTopology(about, state, trace, part, measure)
        : Drawing{};
    part.width = places.board.width;
    part.height = places.board.height;
    drawing.addDrawing(drawBoard(about, state, trace, part, measure).drawing,
                       {places.board.x, places.board.y});
    drawing.addDrawing(
        drawGaugeBand(options.gauges, stagingOf(options.vocabulary), options.width, measure),
        {places.gauges.x, places.gauges.y});
    drawing.width = options.width;
    drawing.height = options.height;
    return drawing;
}

} // namespace lightcone::render
