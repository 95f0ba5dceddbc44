#pragma once

#include "engine/render/boards/board.h"

namespace lightcone::render {

/// The layout of the stage, which holds the nodes and their board. They are side by side, or above
/// each other if the stage is narrow.
struct StageLayout
{
    Rect nodes; ///< begins at the stage's upper left corner
    Rect board; ///< empty if the run has no board, or if the board does not fit
    Rect gauges{}; ///< a lesson's gauges, below the nodes and the board
};

/// Lays out the stage. The result depends only on the run and the size, so nothing moves while the
/// run plays. A lesson's staging may leave `nodes` or `board` empty.
StageLayout layOutStage(const trace::RunInfo&, double width, double height,
                        const Staging* staging = nullptr);

/// Like layOutStage(), but without the gauges, which the window places itself.
/// `nodesShare` is the nodes' share of the width if the board is beside them.
StageLayout layOutPictures(const trace::RunInfo&, double width, double height, const Staging*,
                           double nodesShare = 0.49);

/// Returns the nodes' share of the width for a user who acts on the cluster.
double nodesShareForActing(double width);

/// Draws the nodes, their main board and a lesson's gauges into one drawing.
Drawing drawStage(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                  const TopologyOptions&, const TextMeasure&);

} // namespace lightcone::render
