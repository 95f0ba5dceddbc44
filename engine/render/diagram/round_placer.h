#pragma once

#include "engine/render/diagram/diagram_layout.h"

#include <limits>
#include <map>

namespace lightcone::render {

/// A distance beyond every diagram, to which lengths can still be added.
constexpr double unboundedX = std::numeric_limits<double>::max() / 4;

/// Assigns the rounds of a diagram to the rows above the lanes, while the steps are placed from
/// left to right. In the window, a label has a fixed width, so that a new caption moves nothing. In
/// a figure, each label gets its full width.
class RoundPlacer
{
public:
    /// `lastSteps` is FigureSpans::lastStepOfRound in a figure, and otherwise empty. Rounds that
    /// began before the first step begin at `leftOfEarlierRounds`.
    RoundPlacer(const MessageDiagram&, const DiagramGeometry&,
                std::span<const std::size_t> lastSteps, double leftOfEarlierRounds,
                const TextMeasure&);

    /// Returns the smallest x for the right edge of a step, at which the labels of earlier rounds
    /// leave room for the next round.
    [[nodiscard]] double minRightOf(std::size_t step) const;

    /// Extends the round's bracket in a figure to the head of one of its arrows.
    void addArrowHead(std::size_t round, double x);

    /// Ends and begins the rounds of a step. Returns the x up to which the new labels reach.
    double addStep(std::size_t step, const Rect& box);

    /// Ends the rounds that are still open at `end`.
    std::vector<PlacedRound> finish(double end);

private:
    [[nodiscard]] bool isOverAt(std::size_t round, std::size_t step) const;
    void begin(std::size_t round, double left);
    void endRoundsAt(std::size_t step, double x);

    const MessageDiagram& m_diagram;
    const DiagramGeometry& m_geometry;
    std::span<const std::size_t> m_lastSteps;
    std::vector<PlacedRound> m_placed;
    std::vector<double> m_arrowHeads; ///< by round: the rightmost head so far
    std::multimap<std::size_t, std::size_t> m_roundsOfSteps;
    std::vector<std::optional<std::size_t>> m_rowRounds; ///< the newest round of each row
};

} // namespace lightcone::render
