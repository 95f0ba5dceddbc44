#include "engine/render/diagram/diagram_layout.h"

#include "engine/render/diagram/arrow_cutter.h"
#include "engine/render/diagram/choice_chips.h"
#include "engine/render/diagram/figure_spans.h"
#include "engine/render/diagram/round_placer.h"
#include "engine/render/diagram/row_breaks.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/timeline_frame.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace lightcone::render {
namespace {

constexpr double boxPadding = 7;
constexpr double boxIconWidth = 16;
constexpr double laneGap = 12; ///< between two steps on a lane; an arrow fits through
constexpr double intervalMargin = 12;
constexpr double minIntervalWidth = 44;
constexpr double rowIndent = 8; ///< before the first step of a figure's row
constexpr double cutArrowRun = 26; ///< from the last step of a row to the end of a cut arrow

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
    /// `spans` is empty unless the diagram is a figure.
    DiagramPlacer(const MessageDiagram& diagram, const DiagramGeometry& geometry,
                  const FigureSpans& spans, const TextMeasure& measure)
        : m_diagram(diagram)
        , m_geometry(geometry)
        , m_lanes(geometry.lanes)
        , m_spans(spans)
        , m_measure(measure)
        , m_router(geometry.lanes)
        , m_cutter(diagram, geometry.lanes)
        , m_rounds(diagram, geometry, spans.lastStepOfRound, leftOfEarlierSteps(), measure)
        , m_laneRight(geometry.lanes.count, -unboundedX)
        , m_laneLeft(geometry.lanes.count, -unboundedX)
    {
        m_layout.arrows.resize(diagram.arrows.size());
        m_layout.intervals.resize(diagram.intervals.size());
        for (std::size_t i = 0; i < diagram.arrows.size(); ++i) {
            const auto& arrow = diagram.arrows[i];
            const auto last = geometry.isFigure() ? spans.lastStepOfArrow[i] : std::nullopt;
            if (last) {
                m_uncutArrows.emplace(arrow.source.value_or(0), i);
            }
            if (arrow.target) {
                m_arrivals.emplace(*arrow.target, i);
            } else if (last) {
                m_shortArrows.emplace(*last, i);
            } else if (isLost(arrow.end) && !geometry.isFigure()) {
                m_losses.emplace(arrow.hitTarget.last, i);
            }
        }
        if (geometry.isFigure()) {
            beginRow(0, 0);
        }
    }

    /// `rowBreaks` are the steps that begin a further row of a figure.
    DiagramLayout place(std::span<const std::size_t> rowBreaks = {})
    {
        for (std::size_t i = 0; i < m_diagram.steps.size(); ++i) {
            catchUpTo(m_diagram.steps[i].event);
            if (std::ranges::binary_search(rowBreaks, i)) {
                breakRowBefore(i);
            }
            placeStep(i);
        }
        catchUpTo(trace::newestEvent);
        m_layout.end = m_maxRight + 18;
        m_layout.extent = std::max(m_layout.end, m_topRowRight + 4);
        m_layout.rounds = m_rounds.finish(m_layout.end);
        // The window reserves a fixed width for a label, so that a new caption rarely moves it.
        const double reserved = m_geometry.isFigure() ? 0 : m_geometry.roundRows.labelWidth();
        for (const auto& round : m_layout.rounds) {
            if (round.row) {
                m_layout.extent =
                    std::max(m_layout.extent, round.left + std::max(round.labelWidth, reserved));
            }
        }
        if (m_geometry.isFigure()) {
            m_layout.rows.back().right = m_layout.extent;
        } else {
            placeChoices();
            placeOpenArrows();
        }
        m_layout.comparisons = m_router.comparisons();
        return std::move(m_layout);
    }

    /// Returns the room that each step has taken, without what a break before it would cut.
    [[nodiscard]] const std::vector<BreakCandidate>& stepExtents() const { return m_extents; }

private:
    /// Returns the x from which an arrow starts if it was sent before the first step. A figure
    /// cannot scroll, so there the arrow enters at the left edge.
    [[nodiscard]] double leftOfEarlierSteps() const
    {
        return m_geometry.isFigure() ? 0 : DiagramLayout::farLeft;
    }

    void beginRow(std::size_t step, double left)
    {
        m_layout.rows.push_back({step, left, left});
        m_minLeft = m_maxRight = left + rowIndent;
    }

    /// Ends a row of a figure, and leads the arrows that are under way into the next row.
    void breakRowBefore(std::size_t step)
    {
        auto& row = m_layout.rows.back();
        if (m_layout.rows.size() > 1) {
            row.cutArrows = m_layout.rows[m_layout.rows.size() - 2].cutArrows;
            std::erase_if(row.cutArrows, [&](const CutArrow& cut) {
                return *m_spans.lastStepOfArrow[cut.arrow] < step;
            });
        }
        row.right = std::max(m_maxRight + 18, m_topRowRight + 4);
        for (const auto& extent : std::span(m_extents).subspan(row.firstStep)) {
            row.right = std::max(row.right, extent.right + 2);
        }
        std::vector<std::size_t> leaving;
        for (; !m_uncutArrows.empty() && m_uncutArrows.begin()->first < step;
             m_uncutArrows.erase(m_uncutArrows.begin())) {
            if (const auto index = m_uncutArrows.begin()->second;
                *m_spans.lastStepOfArrow[index] >= step) {
                leaving.push_back(index);
            }
        }
        const double exit = m_maxRight + cutArrowRun;
        for (const auto& cut : m_cutter.cut(leaving, row.cutArrows)) {
            row.cutArrows.push_back(cut);
            row.right = std::max(row.right, route(cut.arrow, {exit, cut.y}, 0, false) + 4);
        }
        const double nextLeft = row.right + 4 * PlacedRow::letterWidth;
        for (const auto& cut : row.cutArrows) {
            // An arrow that passes many rows is one level line through all of them.
            auto& path = m_layout.arrows[cut.arrow];
            if (path[path.size() - 2].y == cut.y) {
                path.pop_back();
            }
            path.push_back({nextLeft, cut.y});
        }
        beginRow(step, nextLeft);
    }

    /// Places the losses and intervals that precede the event.
    void catchUpTo(EventId event)
    {
        for (; !m_losses.empty() && m_losses.begin()->first < event;
             m_losses.erase(m_losses.begin())) {
            placeShortArrow(m_losses.begin()->second);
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
                placed.left = m_maxRight + intervalMargin;
                m_minLeft = placed.left + intervalMargin / 2;
            }
            if (interval.last >= event) {
                return;
            }
            placed.right = std::max(placed.left + width, m_maxRight + intervalMargin / 2);
            m_maxRight = placed.right;
            m_minLeft = placed.right + intervalMargin / 2;
            m_isInInterval = false;
            if (!m_extents.empty()) {
                m_extents.back().right = std::max(m_extents.back().right, placed.right);
            }
        }
    }

    /// Returns the start of the arrow's part in the current row, with `head` as its end.
    [[nodiscard]] ArrowRouter::Request requestOf(std::size_t index, Point head = {}) const
    {
        const auto& arrow = m_diagram.arrows[index];
        if (const auto& earlierRows = m_layout.arrows[index]; !earlierRows.empty()) {
            const auto nextLane = arrow.fromLane > arrow.toLane ? arrow.toLane + 1
                : arrow.fromLane < arrow.toLane                 ? arrow.toLane - 1
                                                                : arrow.toLane;
            return {earlierRows.back(), nextLane, head, arrow.toLane};
        }
        return {{arrow.source ? m_layout.steps[*arrow.source].right() : leftOfEarlierSteps(),
                 m_lanes.y(arrow.fromLane)},
                arrow.fromLane,
                head,
                arrow.toLane};
    }

    void placeStep(std::size_t index)
    {
        const auto& step = m_diagram.steps[index];
        auto placed = shapeOfStep(step, m_geometry, m_measure);
        const double factor = densityFactorOf(step.density);
        double x = m_layout.steps.empty() ? std::max(m_minLeft, 0.0) : m_minLeft + 6 * factor;
        if (step.lane) {
            x = std::max({x, m_laneRight[*step.lane] + (placed.isDot ? laneGap * factor : laneGap),
                          m_rounds.minRightOf(index) - placed.rect.width});
        } else {
            x = std::max(x, m_topRowRight + laneGap);
        }
        // An arrow leaves at the right edge of its box, and must not seem to leave after a fault.
        if (!m_layout.steps.empty()
            && (!step.lane || step.hitTarget.kind == HitTarget::Kind::Fault)) {
            x = std::max(x, m_maxRight + 6);
        }
        if (const auto arrival = m_arrivals.find(index); arrival != m_arrivals.end()) {
            x = placeArrival(arrival->second, x, step);
        } else if (m_geometry.timeLabelWidth > 0 && step.density != StepDensity::Background
                   && step.at != m_labelledTime) {
            // Without a time of its own, the step would seem to happen at the earlier time.
            x = std::max({x, m_timeLabelRight, step.lane ? m_topRowRight + 6 : x});
            m_labelledTime = step.at;
            m_timeLabelRight = x + m_geometry.timeLabelWidth;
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
        const auto box = placed.rect;
        m_layout.steps.push_back(std::move(placed));
        for (auto [each, end] = m_shortArrows.equal_range(index); each != end; ++each) {
            placeShortArrow(each->second);
        }
        m_extents.push_back({x, std::max(m_maxRight, m_rounds.addStep(index, box))});
    }

    /// Routes the arrow into a step, and returns the step's x. A short arrow stays straight if
    /// moving the step a little achieves that.
    double placeArrival(std::size_t index, double x, const DiagramStep& step)
    {
        const double factor = densityFactorOf(step.density);
        const auto tail = requestOf(index).from;
        const double y = m_lanes.y(m_diagram.arrows[index].toLane);
        const double hop = std::min(28 + 0.1 * std::abs(y - tail.y), 54.0);
        x = std::max(x, tail.x + factor * m_geometry.spacingFactor * hop);
        const bool mayPush = factor > 0.5 && x - tail.x < maxPushingLength;
        return route(index, {x, y}, mayPush ? 42 : 0, step.density != StepDensity::Background);
    }

    /// Returns a path for the arrow. Its head moves right by up to `maxPush` if that makes the
    /// arrow straight. With `mayDetour`, the head moves further to avoid lying on another arrow.
    [[nodiscard]] ArrowPath pathOf(std::size_t index, Point head, double maxPush,
                                   bool mayDetour) const
    {
        constexpr double pushStep = 7;
        auto request = requestOf(index, head);
        for (int i = 0; i * pushStep <= maxPush; ++i) {
            request.to.x = head.x + i * pushStep;
            if (m_router.isStraightFree(request)) {
                return {request.from, request.to};
            }
        }
        // To the right of all steps, every lane can be crossed, so the search can stop there.
        const double limit = m_maxRight + 12 * static_cast<double>(m_lanes.count + 1);
        for (request.to.x = head.x;; request.to.x += 2 * pushStep) {
            auto path = m_router.bentPath(request);
            const bool mayRetry = mayDetour && request.to.x < head.x + maxPushingLength;
            if (path && !(mayRetry && m_router.overlaps(*path))) {
                return std::move(*path);
            }
            if (!path && (request.to.x > limit || m_router.isExhausted())) {
                return {request.from, m_router.isExhausted() ? head : request.to};
            }
        }
    }

    /// Adds the arrow's part in the current row. Returns the x of its head.
    double addPath(std::size_t index, const ArrowPath& path)
    {
        m_router.addPath(path);
        auto& whole = m_layout.arrows[index];
        whole.insert(whole.end(), path.begin() + (whole.empty() ? 0 : 1), path.end());
        for (const auto round : m_diagram.arrows[index].rounds) {
            m_rounds.addArrowHead(round, path.back().x);
        }
        return path.back().x;
    }

    double route(std::size_t index, Point head, double maxPush, bool mayDetour)
    {
        m_router.beginArrow();
        return addPath(index, pathOf(index, head, maxPush, mayDetour));
    }

    /// Places a lost message, or in a figure any message that does not arrive. Its arrow ends
    /// before the receiver's lane.
    void placeShortArrow(std::size_t index)
    {
        const auto& arrow = m_diagram.arrows[index];
        const bool isCut = !m_layout.arrows[index].empty();
        if (!isCut && (!arrow.source || arrow.fromLane == arrow.toLane)) {
            return placeStub(index);
        }
        const auto tail = requestOf(index).from;
        const double target = m_lanes.y(arrow.toLane);
        const double away = arrow.end == ArrowEnd::LostAtReceiver
            ? std::min(m_lanes.boxHeight / 2 + 7, m_lanes.spacing / 2)
            : m_lanes.spacing / 2;
        const double y = isCut ? tail.y : target - std::copysign(away, target - tail.y);
        // Place the cross to the right of the crash or link cut that may have caused the loss.
        const double cause = arrow.end == ArrowEnd::LostAtReceiver ? m_laneLeft[arrow.toLane]
            : arrow.end == ArrowEnd::Lost                          ? m_faultLeft
                                                                   : -unboundedX;
        // In a figure, all such arrows are equally wide, so that those of one step fan out.
        const double run = m_geometry.isFigure() ? 36 : 8 + 0.12 * std::abs(y - tail.y);
        Point head{std::max(tail.x + run, cause + 22), y};
        for (int i = 0; i < 8 && m_router.isOccupied(head); ++i) {
            head.x += 7;
        }
        const double x = route(index, head, 21, true);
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
        const auto tail = requestOf(index).from;
        const double lanes = (m_lanes.y(arrow.toLane) - tail.y) / m_lanes.spacing;
        const double rise = std::min(m_lanes.spacing / 2, m_lanes.boxHeight / 2 + 12);
        const double run = 2 + 12 / std::max(1.0, std::abs(lanes));
        m_layout.arrows[index] = {tail, {tail.x + run, tail.y + std::copysign(rise, lanes)}};
    }

    void placeChoices()
    {
        const double left = m_layout.end + 16;
        m_layout.choices = placeChoiceChips(m_diagram.choices, m_geometry, left, m_measure);
        if (m_geometry.choicesWidth > 0) {
            m_layout.extent = std::max(m_layout.extent, left + m_geometry.choicesWidth);
        }
        for (std::size_t i = 0; i < m_layout.choices.size(); ++i) {
            if (const auto& chip = m_layout.choices[i]) {
                m_router.addStep(m_diagram.choices[i].lane, chip->rect, false);
            }
        }
    }

    /// Places the messages that have no end in the diagram. The emphasised ones choose their paths
    /// first.
    void placeOpenArrows()
    {
        std::map<std::size_t, double> chipLefts;
        for (std::size_t i = 0; i < m_diagram.choices.size(); ++i) {
            const auto& chip = m_layout.choices[i];
            if (const auto arrow = m_diagram.choices[i].arrow; arrow && chip) {
                chipLefts.emplace(*arrow, chip->rect.x);
            }
        }
        for (const bool isEmphasised : {true, false}) {
            for (std::size_t i = 0; i < m_diagram.arrows.size(); ++i) {
                const auto& arrow = m_diagram.arrows[i];
                if (!arrow.target && !isLost(arrow.end)
                    && (arrow.stroke.width > 1.5) == isEmphasised) {
                    const auto chip = chipLefts.find(i);
                    placeOpenArrow(i, chip != chipLefts.end() ? chip->second : m_layout.end + 12,
                                   isEmphasised);
                }
            }
        }
    }

    void placeOpenArrow(std::size_t index, double headX, bool isEmphasised)
    {
        const auto& arrow = m_diagram.arrows[index];
        const double y = m_lanes.y(arrow.toLane);
        if (arrow.end == ArrowEnd::Arrives) { // the message arrives after the last step
            route(index, {m_layout.end - DiagramLayout::farLeft, y}, 0, false);
            return;
        }
        if (arrow.end != ArrowEnd::InFlight || !arrow.isExpanded) {
            return placeStub(index);
        }
        m_router.beginArrow();
        const auto path = pathOf(index, {headX, y}, 0, false);
        // Two arrows on one line would read as one message.
        if (!isEmphasised && m_router.overlaps(path)) {
            return placeStub(index);
        }
        m_layout.extent = std::max(m_layout.extent, addPath(index, path) + 4);
    }

    const MessageDiagram& m_diagram;
    const DiagramGeometry& m_geometry;
    const LaneGeometry& m_lanes;
    const FigureSpans& m_spans;
    const TextMeasure& m_measure;
    ArrowRouter m_router;
    ArrowCutter m_cutter;
    RoundPlacer m_rounds;
    DiagramLayout m_layout;
    std::vector<BreakCandidate> m_extents; ///< by step
    std::map<std::size_t, std::size_t> m_arrivals; ///< the arrow into each step
    std::multimap<EventId, std::size_t> m_losses; ///< the lost arrows that are not placed yet
    std::multimap<std::size_t, std::size_t> m_shortArrows; ///< in a figure, by their last steps
    std::multimap<std::size_t, std::size_t>
        m_uncutArrows; ///< of the current and later rows, by source
    std::vector<double> m_laneRight;
    std::vector<double> m_laneLeft; ///< the left edge of each lane's newest step
    double m_minLeft = 0; ///< the left edge of the newest step
    double m_maxRight = 0;
    double m_topRowRight = -unboundedX;
    double m_faultLeft = -unboundedX; ///< the x of the newest network fault
    std::optional<Instant> m_labelledTime; ///< of the newest step that no message has caused
    double m_timeLabelRight = -unboundedX;
    std::size_t m_nextInterval = 0;
    bool m_isInInterval = false;
};

/// Adds to each step how many arrows and rounds a break before the step would cut.
std::vector<BreakCandidate> withCutCounts(std::vector<BreakCandidate> steps,
                                          const MessageDiagram& diagram, const FigureSpans& spans)
{
    // Each span adds one after its first step, and takes that back after its last step.
    std::vector<std::ptrdiff_t> arrowChanges(steps.size() + 1);
    std::vector<std::ptrdiff_t> roundChanges(steps.size() + 1);
    for (std::size_t i = 0; i < diagram.arrows.size(); ++i) {
        if (const auto last = spans.lastStepOfArrow[i]) {
            ++arrowChanges[diagram.arrows[i].source.value_or(0) + 1];
            --arrowChanges[*last + 1];
        }
    }
    for (std::size_t i = 0; i < diagram.rounds.size(); ++i) {
        // The event that ends a round, such as a crash, belongs into the round's row.
        auto last = spans.lastStepOfRound[i];
        last += last + 1 < steps.size() && diagram.steps[last + 1].event == diagram.rounds[i].end
            ? 1
            : 0;
        ++roundChanges[diagram.rounds[i].step.value_or(0) + 1];
        --roundChanges[last + 1];
    }
    std::ptrdiff_t arrows = 0;
    std::ptrdiff_t rounds = 0;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        arrows += arrowChanges[i];
        rounds += roundChanges[i];
        steps[i].cutArrows = static_cast<std::size_t>(arrows);
        steps[i].cutRounds = static_cast<std::size_t>(rounds);
    }
    return steps;
}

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
    return {.lanes = {lanes, top, spacing, std::min(fontSize + 9.5, std::max(12.0, spacing - 9))},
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
    const auto spans = geometry.isFigure() ? spansOf(diagram) : FigureSpans();
    DiagramPlacer oneRow(diagram, geometry, spans, measure);
    auto layout = oneRow.place();
    if (!geometry.isFigure() || layout.extent <= geometry.rowWidth || diagram.steps.empty()) {
        return layout;
    }
    // A row also needs room for the arrows that enter and leave it.
    const double width = geometry.rowWidth - 2.5 * cutArrowRun;
    const auto breaks =
        chooseRowBreaks(geometry.packsRows ? oneRow.stepExtents()
                                           : withCutCounts(oneRow.stepExtents(), diagram, spans),
                        width, width * geometry.overlongRowFactor);
    auto rows = DiagramPlacer(diagram, geometry, spans, measure).place(breaks);
    rows.comparisons += layout.comparisons;
    return rows;
}

} // namespace lightcone::render
