#pragma once

#include "engine/render/boards/board.h"

namespace lightcone::render {

/// The stage has the nodes and their board: side by side, or above each other where it is narrow.
struct StageLayout
{
    Rect nodes; ///< begins at the stage's upper left corner
    Rect board; ///< empty if the run has no board, or if there is no room for one
    Rect gauges{}; ///< of a lesson, below both
};

/// The places depend on the run and the size alone, so they stay while it plays. A lesson's
/// staging may leave `nodes` or `board` empty.
StageLayout layOutStage(const trace::RunInfo&, double width, double height,
                        const Staging* staging = nullptr);

/// The same for a window, which has a place of its own for the gauges.
StageLayout layOutPictures(const trace::RunInfo&, double width, double height, const Staging*);

/// The nodes, their main board and a lesson's gauges in one drawing.
Drawing drawStage(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                  const TopologyOptions&, const TextMeasure&);

} // namespace lightcone::render
