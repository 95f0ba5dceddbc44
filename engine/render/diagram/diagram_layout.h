#pragma once

#include "engine/render/diagram/arrow_router.h"
#include "engine/render/diagram/diagram.h"
#include "engine/render/diagram/round_rows.h"

#include <algorithm>

namespace lightcone::render {

/// The sizes of a diagram. From the top, it has a row for times and for faults of the network, the
/// rows of the rounds, the lanes, and a row for durations.
struct DiagramGeometry
{
    LaneGeometry lanes{};
    RoundRows roundRows{};
    double height = 0;
    double fontSize = 12;
    double spacingFactor = 1; ///< multiplies the length of the arrows
    double maxTextWidth = 300;
    /// If positive, the diagram is a *figure*: it is complete, and wraps into rows of about this
    /// width at most.
    double rowWidth = 0;
    double overlongRowFactor = 1; ///< how much wider a row may be if that keeps an arrow whole
    /// If positive, a timer, request or fault leaves this room for the time of the one before it.
    double timeLabelWidth = 0;
    bool packsRows = false; ///< true if a figure takes as few rows as it can, whatever they cut
    double choicesWidth = 0; ///< the room for MessageDiagram::choices
    double top = 0; ///< the y of the top row, in a row of a figure that needs fewer rows of rounds

    static constexpr double topRowHeight = 20;
    static constexpr double footerHeight = 14;
    static constexpr double foldCountHeight = 10; ///< above the first lane's boxes

    /// Returns the y at which the area of the lanes begins.
    [[nodiscard]] double headerHeight() const { return top + topRowHeight + roundRows.height(); }
    [[nodiscard]] bool isFigure() const { return rowWidth > 0; }
    [[nodiscard]] double roundTitleSize() const
    {
        return std::min(fontSize, isFigure() ? 13. : 12.);
    }
    [[nodiscard]] double roundResultSize() const { return roundTitleSize() - 0.5; }
    [[nodiscard]] double maxRoundLabelWidth() const
    {
        return isFigure() ? rowWidth / 2 : 2 * roundRows.labelWidth();
    }
};

/// The height that a diagram needs besides its lanes and its rows of rounds.
constexpr double laneMargins = DiagramGeometry::topRowHeight + DiagramGeometry::foldCountHeight
    + DiagramGeometry::footerHeight;

/// Returns the rows of rounds that leave enough of the height for the lanes.
RoundRows roundRowsWithin(std::size_t lanes, double height);

/// Returns the geometry for lanes with that spacing, of which the first is at `top`.
DiagramGeometry diagramGeometryFor(std::size_t lanes, double top, double spacing, double height,
                                   RoundRows);

struct PlacedText
{
    TextItem item{}; ///< relative to the left end of its step, on the lane
    HitTarget hitTarget{};
};

struct PlacedStep
{
    Rect rect{};
    std::vector<PlacedText> texts{};
    bool isDot = false;

    [[nodiscard]] double right() const { return rect.x + rect.width; }
};

struct PlacedRound
{
    std::optional<std::size_t> row{}; ///< 0 is next to the lanes; nullopt if the round is folded
    double left = 0;
    double right = 0;
    double labelLimit = 0; ///< where the next round of the row begins
    double labelWidth = 0;
    bool isCutOff = false; ///< true if a later round has taken over the row
};

struct PlacedInterval
{
    double left = 0;
    double right = 0;
};

/// An arrow that leaves a row of a figure, and enters the next row at the same height.
struct CutArrow
{
    std::size_t arrow = 0;
    double y = 0;
    char letter = 0; ///< marks both ends; 0 if too many arrows are cut here to mark them
};

/// The part of a figure's layout that forms one row.
struct PlacedRow
{
    std::size_t firstStep = 0;
    double left = 0;
    double right = 0;
    std::vector<CutArrow> cutArrows{};

    /// The room for the letters of cut arrows, on both sides of the row.
    static constexpr double letterWidth = 16;
};

/// The positions of a diagram's parts, in lists parallel to those of the MessageDiagram. The first
/// step is near x = 0.
struct DiagramLayout
{
    std::vector<PlacedStep> steps{};
    std::vector<ArrowPath> arrows{};
    std::vector<PlacedRound> rounds{};
    std::vector<PlacedInterval> intervals{};
    std::vector<std::optional<PlacedStep>> choices{}; ///< nullopt if the lane has no room left
    std::vector<PlacedRow> rows{}; ///< only in a figure, which has at least one
    std::uint64_t comparisons = 0; ///< the work of routing; see ArrowRouter::comparisons()
    double end = 0; ///< to the right of all steps and intervals
    double extent = 0; ///< to the right of everything, the choices included

    /// The x from which the arrows of earlier messages come.
    static constexpr double farLeft = -600;
};

/// Places the steps from left to right, each as early as its order, its arrow and its lane allow.
/// Except in a figure, the position of a step depends only on what precedes it. The rows of a
/// figure break where the fewest arrows cross.
DiagramLayout layOutDiagram(const MessageDiagram&, const DiagramGeometry&, const TextMeasure&);

/// Returns how many rows of rounds the layout has used.
std::size_t usedRoundRows(const DiagramLayout&);

/// Returns the box or dot of a step whose left edge is at the origin.
PlacedStep shapeOfStep(const DiagramStep&, const DiagramGeometry&, const TextMeasure&);

} // namespace lightcone::render
