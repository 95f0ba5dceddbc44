#include "engine/render/diagram/round_placer.h"

#include <algorithm>
#include <utility>

namespace lightcone::render {
namespace {

/// The distance between two labels in a row of a figure.
constexpr double roundLabelGap = 16;

double labelWidthOf(const DiagramRound& round, const DiagramGeometry& geometry,
                    const TextMeasure& measure)
{
    const double title = measure.width(round.title, Typeface::UiBold, geometry.roundTitleSize());
    const double result = measure.width(round.result, Typeface::Ui, geometry.roundResultSize());
    const double width =
        geometry.roundRows.hasTwoLines ? std::max(title, result) : title + 8 + result;
    return std::min(width + 1, geometry.maxRoundLabelWidth());
}

} // namespace

RoundPlacer::RoundPlacer(const MessageDiagram& diagram, const DiagramGeometry& geometry,
                         std::span<const std::size_t> lastSteps, double leftOfEarlierRounds,
                         const TextMeasure& measure)
    : m_diagram(diagram)
    , m_geometry(geometry)
    , m_lastSteps(lastSteps)
    , m_placed(diagram.rounds.size())
    , m_arrowHeads(diagram.rounds.size(), -unboundedX)
    , m_rowRounds(geometry.roundRows.count)
{
    for (std::size_t i = 0; i < diagram.rounds.size(); ++i) {
        m_placed[i].labelWidth = labelWidthOf(diagram.rounds[i], geometry, measure);
        if (const auto step = diagram.rounds[i].step) {
            m_roundsOfSteps.emplace(*step, i);
        } else {
            begin(i, leftOfEarlierRounds);
        }
    }
}

bool RoundPlacer::isOverAt(std::size_t round, std::size_t step) const
{
    const auto end = m_diagram.rounds[round].end;
    return m_geometry.isFigure() ? m_lastSteps[round] <= step
                                 : end && end <= m_diagram.steps[step].event;
}

double RoundPlacer::minRightOf(std::size_t step) const
{
    double right = -unboundedX;
    if (!m_geometry.isFigure()) {
        // The step that ends a round moves right until the round's label fits into its bracket.
        constexpr double minRoundWidth = RoundRows{.hasTwoLines = true}.labelWidth() + 8;
        for (const auto& index : m_rowRounds) {
            if (index && m_diagram.rounds[*index].isMarked
                && m_diagram.rounds[*index].end == m_diagram.steps[step].event) {
                right = std::max(right, m_placed[*index].left + minRoundWidth);
            }
        }
        return right;
    }
    // The step's rounds follow the labels in the lowest free rows, or else in the oldest row.
    auto wanted = m_roundsOfSteps.count(step);
    double firstLabelEnd = unboundedX;
    for (const auto& index : m_rowRounds) {
        const double labelEnd = index
            ? m_placed[*index].left + m_placed[*index].labelWidth + roundLabelGap + 0.5
            : right;
        if (wanted > 0 && (!index || isOverAt(*index, step))) {
            right = std::max(right, labelEnd);
            --wanted;
        } else {
            firstLabelEnd = std::min(firstLabelEnd, labelEnd);
        }
    }
    return wanted > 0 && firstLabelEnd < unboundedX ? std::max(right, firstLabelEnd) : right;
}

void RoundPlacer::addArrowHead(std::size_t round, double x)
{
    m_arrowHeads[round] = std::max(m_arrowHeads[round], x);
}

double RoundPlacer::addStep(std::size_t step, const Rect& box)
{
    endRoundsAt(step, box.x);
    const double left = box.x + box.width;
    double reach = left;
    for (auto [each, end] = m_roundsOfSteps.equal_range(step); each != end; ++each) {
        begin(each->second, left);
        if (m_placed[each->second].row) {
            reach = std::max(reach, left + m_placed[each->second].labelWidth);
        }
    }
    if (m_geometry.isFigure()) { // A round whose messages are all lost ends with its first step.
        endRoundsAt(step, left);
    }
    return reach;
}

void RoundPlacer::endRoundsAt(std::size_t step, double x)
{
    for (const auto& round : m_rowRounds) {
        if (round && m_placed[*round].right == unboundedX && isOverAt(*round, step)) {
            m_placed[*round].right = m_geometry.isFigure() ? std::max(x, m_arrowHeads[*round]) : x;
        }
    }
}

void RoundPlacer::begin(std::size_t round, double left)
{
    auto& placed = m_placed[round];
    placed.left = left;
    placed.right = placed.labelLimit = unboundedX;
    // Prefer a row whose last round has ended. Otherwise take the row with the oldest round.
    std::optional<std::size_t> best;
    double bestLeft = unboundedX;
    for (std::size_t row = 0; row < m_rowRounds.size(); ++row) {
        const auto* before = m_rowRounds[row] ? &m_placed[*m_rowRounds[row]] : nullptr;
        if (before != nullptr
            && before->left
                    + (m_geometry.isFigure() ? before->labelWidth + roundLabelGap
                                             : m_geometry.roundRows.labelWidth())
                > left) {
            continue;
        }
        const bool isOver = before == nullptr || before->right <= left
            || (!m_geometry.isFigure() && !m_diagram.rounds[*m_rowRounds[row]].isMarked);
        const double rank = isOver ? -unboundedX : before->left;
        if (rank < bestLeft) {
            best = row;
            bestLeft = rank;
        }
    }
    if (!best) {
        return;
    }
    if (const auto before = std::exchange(m_rowRounds[*best], round)) {
        auto& earlier = m_placed[*before];
        earlier.labelLimit = left;
        earlier.isCutOff = earlier.right > left;
        earlier.right = std::min(earlier.right, left - (earlier.isCutOff ? 10 : 0));
    }
    placed.row = best;
}

std::vector<PlacedRound> RoundPlacer::finish(double end)
{
    for (auto& round : m_placed) {
        round.right = std::max(round.left + 8, std::min(round.right, end));
    }
    return std::move(m_placed);
}

} // namespace lightcone::render
