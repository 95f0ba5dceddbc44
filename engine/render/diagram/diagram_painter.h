#pragma once

#include "engine/render/diagram/diagram_layout.h"

namespace lightcone::render {

/// The part of a layout that a picture shows.
struct DiagramViewport
{
    double offset = 0; ///< added to each x of the layout
    double left = 0; ///< nothing is painted outside of [left, right], in the picture's pixels
    double right = 0;
};

/// Paints a laid out diagram. The caller paints the lanes, between the two layers.
class DiagramPainter
{
public:
    DiagramPainter(const MessageDiagram&, const DiagramLayout&, const DiagramGeometry&,
                   DiagramViewport, const TextMeasure&);

    /// Paints what lies behind the lanes: the intervals.
    void paintBackground(Drawing&) const;

    /// Paints the arrows, the steps, the choices, and the rows above the lanes.
    void paintForeground(Drawing&) const;

private:
    [[nodiscard]] bool isInside(double left, double right) const;
    [[nodiscard]] bool showsLane(std::size_t lane) const;
    void paintArrows(Drawing&) const;
    void paintArrow(Drawing&, const DiagramArrow&, const ArrowPath&) const;
    void paintNetworkFault(Drawing&, const DiagramStep&, const PlacedStep&) const;
    void paintChoices(Drawing&) const;
    void paintRound(Drawing&, const DiagramRound&, const PlacedRound&) const;
    void paintRoundLabel(Drawing&, const DiagramRound&, const PlacedRound&, double y) const;
    void paintCutArrowLetters(Drawing&) const;
    void paintFoldedRounds(Drawing&) const;
    void paintFoldedMessages(Drawing&) const;

    const MessageDiagram& m_diagram;
    const DiagramLayout& m_layout;
    const DiagramGeometry& m_geometry;
    DiagramViewport m_view;
    const TextMeasure& m_measure;
};

/// Paints a step on a lane, with its rectangle moved by `offset`. A box that does not lie within
/// [left, right] is cut off, and keeps only its first text. If that text does not fit, the box
/// shrinks to a dot.
void paintStep(Drawing&, const DiagramStep&, const PlacedStep&, DiagramViewport,
               const TextMeasure&);

} // namespace lightcone::render
