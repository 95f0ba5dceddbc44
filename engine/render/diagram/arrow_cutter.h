#pragma once

#include "engine/render/diagram/diagram_layout.h"

namespace lightcone::render {

/// Chooses where arrows leave the rows of a figure, and the letters that mark them. An arrow leaves
/// in the channel before its receiver's lane, so that it does not seem to arrive anywhere.
class ArrowCutter
{
public:
    ArrowCutter(const MessageDiagram& diagram, const LaneGeometry& lanes)
        : m_diagram(diagram)
        , m_lanes(lanes)
    {
    }

    /// Cuts the arrows, which are in the order of their steps. `passing` are the arrows that cross
    /// the whole row, and keep their heights.
    std::vector<CutArrow> cut(std::span<const std::size_t> arrows,
                              std::span<const CutArrow> passing);

private:
    const MessageDiagram& m_diagram;
    const LaneGeometry& m_lanes;
    std::size_t m_letterCount = 0;
};

} // namespace lightcone::render
