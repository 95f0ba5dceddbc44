#include "engine/render/diagram/diagram_layout.h"

#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/timeline_frame.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>

namespace lightcone::render {
namespace {

constexpr double boxPadding = 7;
constexpr double boxIconWidth = 16;
constexpr double laneGap = 12; ///< between two steps on a lane; an arrow fits through
constexpr double intervalMargin = 12;
constexpr double minIntervalWidth = 44;
constexpr double unbounded = std::numeric_limits<double>::max() / 4;

/// An arrow longer than this never pushes its target step to the right. A step's position then does
/// not depend on events far outside the picture.
constexpr double maxPushingLength = 280;

double densityFactorOf(StepDensity density)
{
    return density == StepDensity::Full ? 1 : density == StepDensity::Routine ? 0.6 : 0.3;
}

std::string fittedText(const StepText& text, double size, double width, const TextMeasure& measure)
{
    switch (text.kind) {
    case StepText::Kind::Label:
        return labelWithinWidth(measure, {text.text}, text.messageType, size, width);
    case StepText::Kind::Quote:
        return elideText(measure, text.text, Typeface::Ui, size, width);
    case StepText::Kind::Stamp:
        break;
    }
    return text.text;
}

class DiagramPlacer
{
public:
    DiagramPlacer(const MessageDiagram& diagram, const DiagramGeometry& geometry,
                  const TextMeasure& measure)
        : m_diagram(diagram)
        , m_geometry(geometry)
        , m_lanes(geometry.lanes)
        , m_measure(measure)
        , m_router(geometry.lanes)
        , m_laneRight(geometry.lanes.count, -unbounded)
        , m_laneLeft(geometry.lanes.count, -unbounded)
        , m_rowRounds(geometry.roundRows.count)
    {
        m_layout.arrows.resize(diagram.arrows.size());
        m_layout.rounds.resize(diagram.rounds.size());
        m_layout.intervals.resize(diagram.intervals.size());
        for (std::size_t i = 0; i < diagram.arrows.size(); ++i) {
            const auto& arrow = diagram.arrows[i];
            if (arrow.target) {
                m_arrivals.emplace(*arrow.target, i);
            } else if (arrow.end == ArrowEnd::Lost || arrow.end == ArrowEnd::LostAtReceiver) {
                m_losses.emplace(arrow.hitTarget.last, i);
            }
        }
        for (std::size_t i = 0; i < diagram.rounds.size(); ++i) {
            if (const auto step = diagram.rounds[i].step) {
                m_roundsOfSteps.emplace(*step, i);
            } else {
                placeRound(i, leftOfEarlierSteps());
            }
        }
    }

    DiagramLayout place()
    {
        for (std::size_t i = 0; i < m_diagram.steps.size(); ++i) {
            catchUpTo(m_diagram.steps[i].event);
            placeStep(i);
        }
        catchUpTo(trace::newestEvent);
        m_layout.end = m_maxRight + 18;
        m_layout.extent = m_layout.end;
        placeChoices();
        placeOpenArrows();
        endRounds();
        return std::move(m_layout);
    }

private:
    /// Returns the x from which an arrow starts if it was sent before the first step. An exported
    /// figure cannot scroll, so there the arrow enters at the left edge.
    [[nodiscard]] double leftOfEarlierSteps() const
    {
        return m_geometry.rowWidth > 0 ? 0 : DiagramLayout::farLeft;
    }

    /// Places the losses and intervals that precede the event.
    void catchUpTo(EventId event)
    {
        for (; !m_losses.empty() && m_losses.begin()->first < event;
             m_losses.erase(m_losses.begin())) {
            placeLoss(m_losses.begin()->second);
        }
        for (; m_nextInterval < m_diagram.intervals.size(); ++m_nextInterval) {
            const auto& interval = m_diagram.intervals[m_nextInterval];
            auto& placed = m_layout.intervals[m_nextInterval];
            if (interval.after >= event) {
                return;
            }
            if (!interval.isShaded) {
                placed = {m_minLeft, m_minLeft};
                continue;
            }
            const double width = std::max(
                minIntervalWidth, m_measure.width(interval.duration, Typeface::Ui, 10.5) + 6);
            if (!std::exchange(m_isInInterval, true)) {
                placed.left = withinRow(m_maxRight + intervalMargin, width);
                m_minLeft = placed.left + intervalMargin / 2;
            }
            if (interval.last >= event) {
                return;
            }
            placed.right = std::max(placed.left + width, m_maxRight + intervalMargin / 2);
            m_maxRight = placed.right;
            m_minLeft = placed.right + intervalMargin / 2;
            m_isInInterval = false;
        }
    }

    /// Returns `x` if an item of this width fits into the current row of a wrapped figure.
    /// Otherwise returns the start of the next row.
    [[nodiscard]] double withinRow(double x, double width) const
    {
        const double row = m_geometry.rowWidth;
        if (row <= 0) {
            return x;
        }
        constexpr double margin = 26; // for the arrow that enters a row, or leaves it
        const double start = std::floor(std::max(x, 0.0) / row) * row;
        const bool fits = x + width + margin <= start + row || x <= start + margin;
        return fits ? std::max(x, start > 0 ? start + margin : 0) : start + row + margin;
    }

    [[nodiscard]] Point tailOf(const DiagramArrow& arrow) const
    {
        return {arrow.source ? m_layout.steps[*arrow.source].right() : leftOfEarlierSteps(),
                m_lanes.y(arrow.fromLane)};
    }

    void placeStep(std::size_t index)
    {
        const auto& step = m_diagram.steps[index];
        auto placed = shapeOfStep(step, m_geometry, m_measure);
        const double factor = densityFactorOf(step.density);
        double x = m_layout.steps.empty() ? std::max(m_minLeft, 0.0) : m_minLeft + 6 * factor;
        if (step.lane) {
            x = std::max(x, m_laneRight[*step.lane] + (placed.isDot ? laneGap * factor : laneGap));
            x = afterRounds(index, x, placed.rect.width);
        } else {
            x = std::max({x, m_maxRight + 6, m_topRowRight + laneGap});
        }
        const auto [firstRound, endOfRounds] = m_roundsOfSteps.equal_range(index);
        const double width =
            placed.rect.width + (firstRound != endOfRounds ? m_geometry.roundRows.labelWidth() : 0);
        if (const auto arrival = m_arrivals.find(index); arrival != m_arrivals.end()) {
            x = placeArrival(arrival->second, x, width, factor);
        } else {
            x = withinRow(x, width);
        }
        placed.rect.x = x;
        placed.rect.y += step.lane ? m_lanes.y(*step.lane) : DiagramGeometry::topRowHeight / 2;
        m_minLeft = x;
        if (step.lane) {
            m_laneLeft[*step.lane] = x;
            m_laneRight[*step.lane] = placed.right();
            m_maxRight = std::max(m_maxRight, placed.right());
            if (!step.isInvisible && !(placed.isDot && step.density == StepDensity::Background)) {
                m_router.addStep(*step.lane, placed.rect, placed.isDot);
            }
        } else { // The fault's line runs down from its icon.
            m_faultLeft = x;
            m_topRowRight = placed.right();
            m_minLeft = m_maxRight = x + boxPadding + boxIconWidth;
        }
        for (const auto& round : m_rowRounds) {
            if (round && m_diagram.rounds[*round].end && m_diagram.rounds[*round].end <= step.event
                && m_layout.rounds[*round].right == unbounded) {
                m_layout.rounds[*round].right = x;
            }
        }
        for (auto each = firstRound; each != endOfRounds; ++each) {
            placeRound(each->second, placed.right());
        }
        m_layout.steps.push_back(std::move(placed));
    }

    /// Returns the x of a step that may end a round. The step moves right until the round's label
    /// fits into the round's bracket, so that the next round can use the same row.
    [[nodiscard]] double afterRounds(std::size_t step, double x, double width) const
    {
        constexpr double minRoundWidth = RoundRows{.hasTwoLines = true}.labelWidth() + 8;
        for (const auto& index : m_rowRounds) {
            if (index && m_diagram.rounds[*index].isMarked
                && m_diagram.rounds[*index].end == m_diagram.steps[step].event) {
                x = std::max(x, m_layout.rounds[*index].left + minRoundWidth - width);
            }
        }
        return x;
    }

    /// Routes the arrow into a step, and returns the step's x. A short arrow stays straight if
    /// moving the step a little achieves that.
    double placeArrival(std::size_t index, double x, double width, double factor)
    {
        const auto& arrow = m_diagram.arrows[index];
        const auto tail = tailOf(arrow);
        const double y = m_lanes.y(arrow.toLane);
        const double hop = std::min(28 + 0.1 * std::abs(y - tail.y), 54.0);
        x = withinRow(std::max(x, tail.x + factor * m_geometry.spacingFactor * hop), width);
        const bool mayPush = factor > 0.5 && x - tail.x < maxPushingLength;
        return route(index, {x, y}, mayPush ? 42 : 0, width);
    }

    /// Routes an arrow, and moves its head to the right of `head` if necessary. Returns the head's
    /// x.
    double route(std::size_t index, Point head, double maxPush, double width)
    {
        constexpr double pushStep = 7;
        const auto& arrow = m_diagram.arrows[index];
        ArrowRouter::Request request{tailOf(arrow), arrow.fromLane, head, arrow.toLane};
        std::optional<ArrowPath> path;
        for (int i = 0; !path && i * pushStep <= maxPush; ++i) {
            request.to.x = withinRow(head.x + i * pushStep, width);
            if (m_router.isStraightFree(request)) {
                path = {request.from, request.to};
            }
        }
        // An arrow can avoid overlapping other arrows only if its head is allowed to move right.
        const bool mayMove = arrow.target
            ? m_diagram.steps[*arrow.target].density != StepDensity::Background
            : maxPush > 0;
        const double maxDetour = mayMove ? maxPushingLength : 0;
        // To the right of all steps, every lane can be crossed, so the search can stop there.
        const double limit = m_maxRight + 12 * static_cast<double>(m_lanes.count + 1);
        for (request.to.x = head.x; !path;
             request.to.x = withinRow(request.to.x + 2 * pushStep, width)) {
            path = m_router.bentPath(request);
            if (path && request.to.x < head.x + maxDetour && m_router.overlaps(*path)) {
                path.reset();
                continue;
            }
            if (!path && request.to.x > limit) {
                path = {request.from, request.to};
            }
        }
        m_router.addPath(*path);
        m_layout.arrows[index] = std::move(*path);
        return m_layout.arrows[index].back().x;
    }

    /// Places a lost message. Its arrow is short, and ends with a cross before the receiver's lane.
    void placeLoss(std::size_t index)
    {
        const auto& arrow = m_diagram.arrows[index];
        if (!arrow.source || arrow.fromLane == arrow.toLane) {
            return placeStub(index);
        }
        const auto tail = tailOf(arrow);
        const double target = m_lanes.y(arrow.toLane);
        const double away = arrow.end == ArrowEnd::LostAtReceiver
            ? std::min(m_lanes.boxHeight / 2 + 7, m_lanes.spacing / 2)
            : m_lanes.spacing / 2;
        const double y = target - std::copysign(away, target - tail.y);
        // Place the cross to the right of the crash or link cut that may have caused the loss.
        const double cause =
            arrow.end == ArrowEnd::LostAtReceiver ? m_laneLeft[arrow.toLane] : m_faultLeft;
        Point cross{std::max(tail.x + 8 + 0.12 * std::abs(y - tail.y), cause + 22), y};
        for (int i = 0; i < 8 && m_router.isOccupied(cross); ++i) {
            cross.x += 7;
        }
        const double x = route(index, cross, 21, 0);
        m_router.addCross({x, y});
        const auto [low, high] = std::minmax(arrow.fromLane, arrow.toLane);
        for (auto lane = low + 1; lane < high; ++lane) {
            m_laneRight[lane] = std::max(m_laneRight[lane], x - laneGap / 2);
        }
        m_laneRight[arrow.fromLane] = std::max(m_laneRight[arrow.fromLane], x - laneGap / 2);
        m_maxRight = std::max(m_maxRight, x);
    }

    /// Places a short arrow that only points towards its receiver, and ends between two lanes. The
    /// arrow is steeper if the receiver is further away.
    void placeStub(std::size_t index)
    {
        const auto& arrow = m_diagram.arrows[index];
        if (!arrow.source) {
            return;
        }
        const auto tail = tailOf(arrow);
        const double lanes = (m_lanes.y(arrow.toLane) - tail.y) / m_lanes.spacing;
        const double rise = std::min(m_lanes.spacing / 2, m_lanes.boxHeight / 2 + 12);
        const double run = 2 + 12 / std::max(1.0, std::abs(lanes));
        m_layout.arrows[index] = {tail, {tail.x + run, tail.y + std::copysign(rise, lanes)}};
    }

    void placeRound(std::size_t index, double left)
    {
        auto& placed = m_layout.rounds[index];
        placed = {std::nullopt, left, unbounded, unbounded};
        const double labelWidth = m_geometry.roundRows.labelWidth();
        // Prefer a row whose last round has ended. Otherwise take the row with the oldest round.
        std::optional<std::size_t> best;
        double bestLeft = unbounded;
        for (std::size_t row = 0; row < m_rowRounds.size(); ++row) {
            const auto* before = m_rowRounds[row] ? &m_layout.rounds[*m_rowRounds[row]] : nullptr;
            if (before != nullptr && before->left + labelWidth > left) {
                continue;
            }
            const bool isOver = before == nullptr || before->right <= left
                || !m_diagram.rounds[*m_rowRounds[row]].isMarked;
            const double rank = isOver ? -unbounded : before->left;
            if (rank < bestLeft) {
                best = row;
                bestLeft = rank;
            }
        }
        if (!best) {
            return;
        }
        if (const auto before = std::exchange(m_rowRounds[*best], index)) {
            auto& earlier = m_layout.rounds[*before];
            earlier.labelLimit = left;
            earlier.isCutOff = earlier.right > left;
            earlier.right = std::min(earlier.right, left - (earlier.isCutOff ? 10 : 0));
        }
        placed.row = best;
    }

    void endRounds()
    {
        for (std::size_t i = 0; i < m_layout.rounds.size(); ++i) {
            auto& round = m_layout.rounds[i];
            round.right = std::max(round.left + 8, std::min(round.right, m_layout.end));
            if (round.row) {
                m_layout.extent =
                    std::max(m_layout.extent, round.left + m_geometry.roundRows.labelWidth());
            }
        }
        m_layout.extent = std::max(m_layout.extent, m_topRowRight + 4);
    }

    [[nodiscard]] PlacedStep shapeOfChoice(const DiagramChoice& choice,
                                           const std::string& label) const
    {
        const double size = m_geometry.fontSize - 1;
        const double height = m_lanes.boxHeight;
        PlacedStep chip{{0, m_lanes.y(choice.lane) - height / 2, height, height}};
        if (!choice.icon) {
            const auto text =
                elideText(m_measure, label, Typeface::UiBold, size, m_geometry.choicesWidth - 70);
            chip.rect.width = m_measure.width(text, Typeface::UiBold, size) + 2 * (boxPadding + 1);
            chip.texts.push_back(
                {{{boxPadding + 1, 0.36 * size}, text, choice.color, size, Typeface::UiBold},
                 choice.hitTarget});
        }
        return chip;
    }

    /// Places the choices for manual stepping on each lane, from left to right. If they do not fit,
    /// they get their short labels, and the last choices are left out.
    void placeChoices()
    {
        constexpr double countWidth = 28;
        const auto& choices = m_diagram.choices;
        m_layout.choices.resize(choices.size());
        const double left = m_layout.end + 16;
        const double right = left + m_geometry.choicesWidth;
        m_layout.extent = m_geometry.choicesWidth > 0 ? right : m_layout.extent;
        std::vector<double> needed(m_lanes.count);
        for (const auto& choice : choices) {
            needed[choice.lane] += shapeOfChoice(choice, choice.label).rect.width + laneGap;
        }
        std::vector<double> next(m_lanes.count, left);
        for (std::size_t i = 0; i < choices.size(); ++i) {
            const auto& choice = choices[i];
            const bool isTight = needed[choice.lane] > m_geometry.choicesWidth;
            auto chip = shapeOfChoice(choice, choice.label);
            if (isTight || (!chip.texts.empty() && chip.texts.front().item.text != choice.label)) {
                chip = shapeOfChoice(choice, choice.shortLabel);
            }
            chip.rect.x = next[choice.lane];
            if (chip.right() <= right - (isTight ? countWidth : 0)) {
                next[choice.lane] = chip.right() + laneGap;
                m_router.addStep(choice.lane, chip.rect, false);
                m_layout.choices[i] = std::move(chip);
            }
        }
    }

    /// Places the messages that have no end in the diagram.
    void placeOpenArrows()
    {
        std::map<std::size_t, double> chipLefts;
        for (std::size_t i = 0; i < m_diagram.choices.size(); ++i) {
            const auto& chip = m_layout.choices[i];
            if (const auto arrow = m_diagram.choices[i].arrow; arrow && chip) {
                chipLefts.emplace(*arrow, chip->rect.x);
            }
        }
        for (std::size_t i = 0; i < m_diagram.arrows.size(); ++i) {
            const auto& arrow = m_diagram.arrows[i];
            if (arrow.target || arrow.end == ArrowEnd::Lost
                || arrow.end == ArrowEnd::LostAtReceiver) {
                continue;
            }
            const double y = m_lanes.y(arrow.toLane);
            const double head = m_layout.end + 12;
            if (const auto chip = chipLefts.find(i); chip != chipLefts.end() && arrow.isExpanded) {
                route(i, {chip->second, y}, 0, 0);
            } else if (arrow.end == ArrowEnd::Arrives) { // the message arrives after the last step
                route(i, {m_layout.end - DiagramLayout::farLeft, y}, 0, 0);
            } else if (arrow.end == ArrowEnd::InFlight && withinRow(head, 0) == head
                       && (arrow.isExpanded || (!arrow.source && m_geometry.rowWidth > 0))) {
                const double x = route(i, {head, y}, 0, 0);
                m_layout.extent = std::max(m_layout.extent, x + 4);
            } else {
                placeStub(i);
            }
        }
    }

    const MessageDiagram& m_diagram;
    const DiagramGeometry& m_geometry;
    const LaneGeometry& m_lanes;
    const TextMeasure& m_measure;
    ArrowRouter m_router;
    DiagramLayout m_layout;
    std::map<std::size_t, std::size_t> m_arrivals; ///< the arrow into each step
    std::multimap<EventId, std::size_t> m_losses; ///< the lost arrows that are not placed yet
    std::multimap<std::size_t, std::size_t> m_roundsOfSteps;
    std::vector<double> m_laneRight;
    std::vector<double> m_laneLeft; ///< the left edge of each lane's newest step
    std::vector<std::optional<std::size_t>> m_rowRounds; ///< the newest round of each row
    double m_minLeft = 0; ///< the left edge of the newest step
    double m_maxRight = 0;
    double m_topRowRight = -unbounded;
    double m_faultLeft = -unbounded; ///< the x of the newest network fault
    std::size_t m_nextInterval = 0;
    bool m_isInInterval = false;
};

} // namespace

RoundRows roundRowsWithin(std::size_t lanes, double height)
{
    const auto spacingWith = [&](RoundRows rows) {
        return (height - laneMargins - rows.height())
            / static_cast<double>(std::max<std::size_t>(lanes, 1));
    };
    const RoundRows tall{RoundRows::maxCount, true};
    const RoundRows flat{RoundRows::maxCount, false};
    const RoundRows single{1, false};
    return spacingWith(tall) >= 36  ? tall
        : spacingWith(flat) >= 24   ? flat
        : spacingWith(single) >= 24 ? single
                                    : RoundRows{};
}

std::size_t usedRoundRows(const DiagramLayout& layout)
{
    std::size_t count = 0;
    for (const auto& round : layout.rounds) {
        count = std::max(count, round.row ? *round.row + 1 : 0);
    }
    return count;
}

DiagramGeometry diagramGeometryFor(std::size_t lanes, double top, double spacing, double height,
                                   RoundRows roundRows)
{
    const double fontSize = spacing >= 44 ? 12.5 : spacing >= 33 ? 11.5 : 10.5;
    return {.lanes = {lanes, top, spacing, std::min(fontSize + 9.5, std::max(12.0, spacing - 11))},
            .roundRows = roundRows,
            .height = height,
            .fontSize = fontSize};
}

PlacedStep shapeOfStep(const DiagramStep& step, const DiagramGeometry& geometry,
                       const TextMeasure& measure)
{
    PlacedStep placed;
    double x = boxPadding + (step.icon || step.isTimer ? boxIconWidth : 0);
    for (const auto& text : step.texts) {
        const bool isStamp = text.kind == StepText::Kind::Stamp;
        const double size = isStamp ? std::min(geometry.fontSize, 11.5) : geometry.fontSize;
        const auto face = isStamp ? Typeface::Data : step.lane ? Typeface::Ui : Typeface::UiBold;
        auto fitted = fittedText(text, size, geometry.maxTextWidth, measure);
        if (fitted.empty()) {
            continue;
        }
        const double width = measure.width(fitted, face, size);
        const auto color = !step.lane                         ? step.color
            : text.isStruck || step.color == ColorRole::Faint ? ColorRole::Muted
                                                              : ColorRole::Text;
        placed.texts.push_back({{{x, 0.36 * size},
                                 std::move(fitted),
                                 color,
                                 size,
                                 face,
                                 Align::Left,
                                 1,
                                 text.isStruck},
                                text.hitTarget});
        x += width + boxPadding + 2;
    }
    placed.isDot = placed.texts.empty() && !step.icon;
    const double dot = step.density == StepDensity::Background ? 3 : step.isTimer ? 8 : 6;
    const double height = placed.isDot ? dot : step.lane ? geometry.lanes.boxHeight : 16;
    placed.rect = {0, -height / 2,
                   placed.isDot               ? dot
                       : placed.texts.empty() ? x + 3
                                              : x - 2,
                   height};
    return placed;
}

DiagramLayout layOutDiagram(const MessageDiagram& diagram, const DiagramGeometry& geometry,
                            const TextMeasure& measure)
{
    return DiagramPlacer(diagram, geometry, measure).place();
}

} // namespace lightcone::render
