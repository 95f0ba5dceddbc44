// Lays out and paints the rows of an exported message diagram.

#include "engine/render/diagram/diagram_painter.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/axis_labels.h"
#include "engine/render/timeline/figure_content.h"

#include <algorithm>
#include <cmath>

namespace lightcone::render {
namespace {

using describe::Tone;
using trace::LaneChange;
using trace::Life;

constexpr double figureFontSize = 13.5;
constexpr double figureRoleSize = 11;
constexpr double figureRowGap = 20;

DiagramGeometry geometryOfFigure(const FigureContent& content, double rowWidth)
{
    const auto& options = content.options;
    const auto lanes = options.lanes.size();
    const double spacing = lanes <= 4 ? 66 : lanes <= 8 ? 56 : 44;
    const auto rows = options.roundRows.value_or(RoundRows{});
    const double top = DiagramGeometry::topRowHeight + rows.height() + 32;
    const double bottom = top + spacing * static_cast<double>(lanes - 1) + 24;
    return {.lanes = {lanes, top, spacing, figureFontSize + 10.5},
            .roundRows = rows,
            .height = bottom + DiagramGeometry::footerHeight,
            .fontSize = figureFontSize,
            .maxTextWidth = std::min(340.0, 0.7 * rowWidth),
            .rowWidth = rowWidth,
            .overlongRowFactor = 1.1,
            .timeLabelWidth = content.showsTimes ? 66. : 0.};
}

/// Returns the y of the highest text or icon.
double topOfContent(const Drawing& drawing, double limit)
{
    for (const auto& item : drawing.items) {
        if (const auto* text = std::get_if<TextItem>(&item.shape)) {
            limit = std::min(limit, text->at.y - text->size - 4);
        } else if (const auto* icon = std::get_if<IconItem>(&item.shape)) {
            limit = std::min(limit, icon->centre.y - icon->size);
        }
    }
    return std::max(limit, 0.0);
}

class FigureRowPainter
{
public:
    FigureRowPainter(const TimelineIndex& index, const FigureContent& content,
                     const StepFigure& figure, const TextMeasure& measure)
        : m_index(index)
        , m_content(content)
        , m_steps(content.diagram.steps)
        , m_measure(measure)
        , m_last(std::min(figure.last, EventId(index.size())))
        , m_about(withDisplayNames(index.trace().about(), content.options.vocabulary)
                      .value_or(index.about()))
        , m_gutter(gutterWidth())
        , m_geometry(geometryOfFigure(content, figure.width - m_gutter - PlacedRow::letterWidth))
        , m_layout(layOutDiagram(content.diagram, m_geometry, measure))
    {
    }

    /// Returns the bands of the rows that have been painted.
    [[nodiscard]] const RoleBands& bands() const { return m_bands; }
    [[nodiscard]] std::size_t rowCount() const { return m_layout.rows.size(); }

    [[nodiscard]] Drawing paint(std::size_t number)
    {
        const auto& row = m_layout.rows[number];
        const DiagramViewport view{m_gutter - row.left, m_gutter, m_gutter + row.right - row.left};
        const auto geometry = geometryOfRow(number);
        const TimeScale scale{.width = view.right,
                              .height = geometry.height,
                              .gutter = m_gutter,
                              .steps = std::make_shared<StepAxis>(axisOfRow(number, view.offset))};
        TimelineFrame frame(m_index, scale, m_content.options, m_measure, m_last);
        frame.laneLayout = {geometry.lanes.spacing, geometry.lanes.top, 0, geometry.roundRows};
        for (std::size_t i = 0; i < m_geometry.lanes.count; ++i) {
            frame.laneY[frame.options.lanes[i]] = geometry.lanes.y(i);
        }
        const DiagramPainter painter(m_content.diagram, m_layout, geometry, view, m_measure);
        painter.paintBackground(frame.drawing);
        drawLightCone(frame);
        reserveItems(frame, 0);
        for (const auto& box : scale.steps->boxes) {
            frame.labels.reserve(box.rect.grown(2));
        }
        // The labels on the lanes avoid the arrows, but are painted before them.
        Drawing lanes = std::exchange(frame.drawing, {});
        painter.paintForeground(frame.drawing);
        reserveItems(frame, 0);
        auto foreground = std::exchange(frame.drawing, std::move(lanes));
        paintLanes(frame, number, geometry.lanes.count);
        frame.drawing.addDrawing(std::move(foreground), {});
        drawAnnotations(frame);
        drawPerspective(frame);
        if (m_content.showsTimes) {
            drawTimesOfSteps(frame, geometry.top, 8);
        }
        const double top = topOfContent(frame.drawing, geometry.headerHeight());
        Drawing cropped{view.right + (row.cutArrows.empty() ? 0 : PlacedRow::letterWidth),
                        geometry.height - top,
                        {}};
        cropped.addDrawing(std::move(frame.drawing), {0, -top});
        return cropped;
    }

private:
    [[nodiscard]] std::string nameOfLane(NodeId lane) const
    {
        const auto& options = m_content.options;
        if (lane == clientsLane) {
            return options.vocabulary.translate("clients");
        }
        const auto* group = options.groupOf(lane);
        return m_about.nameOf(lane)
            + (group != nullptr ? " +" + withThousandsSeparators(group->size() - 1) : "");
    }

    [[nodiscard]] std::span<const LaneChange> changesOf(NodeId lane) const
    {
        const auto found = m_index.lanes().find(lane);
        return found != m_index.lanes().end() && m_content.options.groupOf(lane) == nullptr
            ? found->second
            : std::span<const LaneChange>();
    }

    /// Returns the lane's changes from the one that holds before the event on. A node that starts
    /// with the run begins with its initial role, also if the event precedes that start.
    [[nodiscard]] std::span<const LaneChange> changesFrom(NodeId lane, EventId event) const
    {
        const auto changes = changesOf(lane);
        const auto next = std::ranges::lower_bound(changes, event, {}, &LaneChange::event);
        auto current = next == changes.begin() ? next : std::prev(next);
        // A start records that the node is up, and then its role.
        while (changes.end() - current > 1 && current[1].event == current->event) {
            ++current;
        }
        return {current, changes.end()};
    }

    [[nodiscard]] std::string nameOfState(LaneChange state) const
    {
        const auto& vocabulary = m_content.options.vocabulary;
        state.epoch = 0;
        return state.life == Life::Crashed ? vocabulary.isCrashed
            : state.life == Life::Paused   ? vocabulary.isPaused
            : state.life == Life::Up       ? roleLabel(m_about, state, vocabulary)
                                           : std::string();
    }

    [[nodiscard]] EventId eventOfStep(std::size_t step) const
    {
        return step < m_steps.size() ? m_steps[step].event : EventId(m_last.value + 1);
    }

    [[nodiscard]] std::size_t endOfRow(std::size_t number) const
    {
        return number + 1 < rowCount() ? m_layout.rows[number + 1].firstStep : m_steps.size();
    }

    /// Returns the width for the lanes' names, for their roles, and for the letters of cut arrows.
    [[nodiscard]] double gutterWidth() const
    {
        double widest = 0;
        for (const auto lane : m_content.options.lanes) {
            widest = std::max(widest,
                              m_measure.width(nameOfLane(lane), Typeface::UiBold, figureFontSize));
            std::set<std::pair<Life, std::uint16_t>> seen;
            for (const auto& state : changesFrom(lane, eventOfStep(0))) {
                if (state.event > m_last) {
                    break;
                }
                if (seen.emplace(state.life, state.role).second) {
                    widest = std::max(
                        widest, m_measure.width(nameOfState(state), Typeface::Ui, figureRoleSize));
                }
            }
        }
        return std::ceil(std::min(widest, 170.0)) + PlacedRow::letterWidth + 2;
    }

    /// Returns the number of lanes without the last clients that are idle in this row.
    [[nodiscard]] std::size_t laneCountOf(std::size_t number) const
    {
        const auto& row = m_layout.rows[number];
        const auto& lanes = m_content.options.lanes;
        auto count = lanes.size();
        while (m_hasClientArrows && count > 1
               && (isClient(lanes[count - 1]) || lanes[count - 1] == clientsLane)) {
            --count;
        }
        for (auto i = row.firstStep; i < endOfRow(number); ++i) {
            count = std::max(count, m_steps[i].lane.value_or(0) + 1);
        }
        for (std::size_t i = 0; i < m_layout.arrows.size(); ++i) {
            const auto& path = m_layout.arrows[i];
            const auto& arrow = m_content.diagram.arrows[i];
            if (!path.empty() && path.front().x <= row.right && path.back().x >= row.left) {
                count = std::max(
                    {count, arrow.toLane + 1, path.front().x >= row.left ? arrow.fromLane + 1 : 0});
            }
        }
        return count;
    }

    /// Returns the geometry with only the lanes and the rows of rounds that this row needs.
    [[nodiscard]] DiagramGeometry geometryOfRow(std::size_t number) const
    {
        const auto& row = m_layout.rows[number];
        auto geometry = m_geometry;
        geometry.lanes.count = laneCountOf(number);
        geometry.height -=
            m_geometry.lanes.y(m_geometry.lanes.count) - geometry.lanes.y(geometry.lanes.count);
        geometry.roundRows.count = 0;
        for (const auto& round : m_layout.rounds) {
            if (round.row && round.left <= row.right && round.right >= row.left) {
                geometry.roundRows.count = std::max(geometry.roundRows.count, *round.row + 1);
            }
        }
        geometry.top = m_geometry.roundRows.height() - geometry.roundRows.height();
        return geometry;
    }

    /// Returns the positions of the row's steps, and those of its two neighbours far outside.
    [[nodiscard]] StepAxis axisOfRow(std::size_t number, double offset) const
    {
        constexpr double outside = 1e5;
        const auto& row = m_layout.rows[number];
        const auto end = endOfRow(number);
        StepAxis axis;
        if (row.firstStep > 0) {
            const auto& before = m_steps[row.firstStep - 1];
            axis.positions.push_back({before.event, before.at, -outside});
        }
        for (auto i = row.firstStep; i < end; ++i) {
            auto rect = m_layout.steps[i].rect;
            rect.x += offset;
            axis.positions.push_back({m_steps[i].event, m_steps[i].at, rect.x});
            if (m_steps[i].lane && !m_steps[i].isInvisible) {
                axis.boxes.push_back({m_steps[i].event, rect});
            }
        }
        axis.positions.push_back(
            end < m_steps.size()
                ? StepAxis::EventPosition{m_steps[end].event, m_steps[end].at, outside}
                : StepAxis::EventPosition{eventOfStep(end), m_index.trace()[m_last].at,
                                          row.right + offset});
        const auto& intervals = m_content.diagram.intervals;
        for (auto i = static_cast<std::size_t>(
                 std::ranges::lower_bound(intervals, axis.positions.front().event, {},
                                          &DiagramInterval::after)
                 - intervals.begin());
             i < intervals.size() && intervals[i].after < axis.positions.back().event; ++i) {
            const auto next = std::ranges::upper_bound(axis.positions, intervals[i].after, {},
                                                       &StepAxis::EventPosition::event);
            axis.idle.push_back({*std::prev(next), *next, m_layout.intervals[i].left + offset,
                                 m_layout.intervals[i].right + offset});
        }
        return axis;
    }

    /// Returns true if the members have different ordinary roles, such as router and storage node.
    [[nodiscard]] bool hasKindsOfMembers() const
    {
        std::set<std::string> names;
        for (const auto lane : m_content.options.lanes) {
            const auto changes = changesFrom(lane, eventOfStep(0));
            if (!changes.empty() && !isClient(lane) && changes.front().life == Life::Up
                && !isNotableRole(changes.front())) {
                names.insert(nameOfState(changes.front()));
            }
        }
        return names.size() > 1;
    }

    /// Returns the text below a lane's name: the node's state when the row begins, where the name
    /// and the other lanes do not imply it. A name without a number, such as "monitor", is a role.
    [[nodiscard]] std::string stateOfLane(NodeId lane, std::size_t number) const
    {
        const auto changes = changesFrom(lane, eventOfStep(m_layout.rows[number].firstStep));
        if (changes.empty() || isClient(lane)
            || isAlarmingInitialRole(m_index.trace(), changes.front())) {
            return {};
        }
        const auto& state = changes.front();
        const bool isNumbered = nameOfLane(lane).find_first_of("0123456789") != std::string::npos;
        const bool isShown = state.life != Life::Up || state.tone == Tone::Bad
            || (isNumbered && (m_hasKindsOfMembers || isNotableRole(state)));
        return isShown ? nameOfState(state) : std::string();
    }

    /// Returns the epoch that tells a leader from its rival when the row begins, such as "term 1".
    /// Returns an empty text unless several nodes lead.
    [[nodiscard]] std::string epochOfRival(NodeId lane, std::size_t number) const
    {
        const auto first = eventOfStep(m_layout.rows[number].firstStep);
        const auto changes = changesFrom(lane, first);
        const auto leads = [](std::span<const LaneChange> some) {
            return !some.empty() && some.front().life == Life::Up
                && some.front().tone == Tone::Strong;
        };
        if (!leads(changes)) {
            return {};
        }
        const auto& state = changes.front();
        bool hasRival = false;
        for (const auto other : m_content.options.lanes) {
            const auto theirs = changesFrom(other, first);
            const auto end = eventOfStep(endOfRow(number));
            for (std::size_t i = 0; other != lane && i < theirs.size() && theirs[i].event < end;
                 ++i) {
                // A restart first records the old role again, and then the new one.
                const bool isReplaced =
                    i + 1 < theirs.size() && theirs[i + 1].event == theirs[i].event;
                hasRival = hasRival
                    || (!isReplaced && leads(theirs.subspan(i)) && theirs[i].role == state.role
                        && theirs[i].epoch != state.epoch);
            }
        }
        const auto label = roleLabel(m_about, state, m_content.options.vocabulary);
        const auto name = nameOfState(state);
        for (const std::string comma : {", ", "，"}) {
            if (hasRival && label.starts_with(name + comma)) {
                return label.substr(name.size() + comma.size());
            }
        }
        return {};
    }

    void paintLanes(TimelineFrame& frame, std::size_t number, std::size_t count)
    {
        const double room = m_gutter - PlacedRow::letterWidth;
        for (const auto lane : std::span(frame.options.lanes).first(count)) {
            const double y = frame.laneY.at(lane);
            const HitTarget target{HitTarget::Kind::Lane, {}, lane};
            const bool isOfClients = isClient(lane) || lane == clientsLane;
            const auto name = nameOfLane(lane);
            const auto role = stateOfLane(lane, number);
            frame.drawing.add(
                LineItem{{m_gutter, y},
                         {frame.scale.width, y},
                         {ColorRole::Faint, 1.2, isOfClients ? Dash::Dotted : Dash::Solid,
                          isOfClients ? 0.6 : 0.35}},
                target);
            frame.drawing.add(fitText(m_measure,
                                      {{0, y + 0.36 * figureFontSize},
                                       name,
                                       ColorRole::Text,
                                       figureFontSize,
                                       isOfClients ? Typeface::Ui : Typeface::UiBold},
                                      room),
                              target);
            if (!role.empty()) {
                frame.drawing.add(
                    fitText(m_measure, {{0, y + 18}, role, ColorRole::Muted, figureRoleSize}, room),
                    target);
            }
            if (auto epoch = role.empty() ? "" : epochOfRival(lane, number); !epoch.empty()
                && m_geometry.lanes.spacing > 50
                && m_measure.width(epoch, Typeface::Ui, figureRoleSize) <= room) {
                frame.drawing.add(
                    TextItem{{0, y + 31}, std::move(epoch), ColorRole::Muted, figureRoleSize},
                    target);
            }
            paintStates(frame, lane, number);
        }
        // Without the clients' messages, only the bars show which operations overlap.
        if (!m_hasClientArrows) {
            drawOperations(frame);
        }
    }

    /// Returns true if the box of the step that begins a state names that state.
    [[nodiscard]] bool isNamedByBox(const LaneChange& state) const
    {
        const auto steps = std::ranges::equal_range(m_steps, state.event, {}, &DiagramStep::event);
        const auto name = nameOfState(state);
        return !steps.empty() && std::ranges::any_of(steps.back().texts, [&](const StepText& text) {
            return text.text.contains(name);
        });
    }

    /// Paints a band wherever the node is down or in an alarming state. A leading role gets a band
    /// if the figure shows how the role begins or ends.
    void paintStates(TimelineFrame& frame, NodeId lane, std::size_t number)
    {
        const auto first = eventOfStep(m_layout.rows[number].firstStep);
        const auto end = eventOfStep(endOfRow(number));
        const auto changes = changesFrom(lane, first);
        const auto isSameRole = [](const LaneChange& one, const LaneChange& other) {
            return one.life == other.life && one.role == other.role;
        };
        for (auto state = changes.begin(); state != changes.end() && state->event < end;) {
            const auto next = std::find_if_not(state, changes.end(), [&](const LaneChange& each) {
                return each.event <= m_last && isSameRole(each, *state);
            });
            const bool beginsInRow = state->event >= first;
            const bool endsInRow = next != changes.end() && next->event < end;
            const double left =
                beginsInRow ? std::max(frame.edgeOf(state->event, true), m_gutter) : m_gutter;
            const double right =
                std::min(endsInRow ? frame.xOf(next->event) : frame.scale.width, frame.scale.width);
            const bool endsInFigure = next != changes.end() && next->event <= m_last;
            const bool isNamed = isNamedByBox(*state);
            const bool isInitial = state->event < eventOfStep(0)
                || frame.trace[state->event].kind == trace::Kind::Start;
            const bool leads =
                state->tone == Tone::Strong && (isNamed || (isInitial && endsInFigure));
            const bool isAlarming =
                state->tone == Tone::Bad && !isAlarmingInitialRole(frame.trace, *state);
            if (left < right && (state->life != Life::Up || isAlarming || leads)) {
                paintState(frame, *state, {left, frame.laneY.at(lane), right - left, 0},
                           beginsInRow && !isNamed && !isInitial);
            }
            state = next;
        }
    }

    void paintState(TimelineFrame& frame, const LaneChange& state, Rect band, bool needsLabel)
    {
        const auto& vocabulary = frame.options.vocabulary;
        const HitTarget target{HitTarget::Kind::Lane, state.event, state.node};
        const double y = band.y;
        if (state.life == Life::Crashed || state.life == Life::Paused) {
            const auto color = state.life == Life::Crashed ? ColorRole::Bad : ColorRole::Muted;
            band = {band.x, y - 7, band.width, 14};
            frame.drawing.add(RectItem{band, 4, {ColorRole::Background}});
            frame.drawing.add(
                RectItem{band, 4, {color, 0.06}, true, {color, 1, Dash::Dashed, 0.7}, true},
                target);
        } else if (state.life == Life::Up && showsRole(m_about, state, vocabulary)) {
            const auto color = state.tone == Tone::Bad ? ColorRole::Cursor : ColorRole::Strong;
            frame.drawing.add(RectItem{{band.x, y - 3, band.width, 6}, 3, {color, roleBandOpacity}},
                              target);
            if (auto name = nameOfState(state); !name.empty()) {
                m_bands.emplace(std::move(name), color);
            }
            if (needsLabel) {
                tryLabelLane(frame, {{band.x, y}, nameOfState(state), color, 12, Typeface::UiBold},
                             band.x + band.width, target);
            }
        }
    }

    const TimelineIndex& m_index;
    const FigureContent& m_content;
    const std::vector<DiagramStep>& m_steps;
    const TextMeasure& m_measure;
    EventId m_last;
    trace::RunInfo m_about; ///< with the names that the figure shows
    bool m_hasClientArrows =
        std::ranges::any_of(m_content.diagram.arrows, [](const DiagramArrow& arrow) {
            return isClient(arrow.hitTarget.node) || isClient(arrow.hitTarget.peer);
        });
    bool m_hasKindsOfMembers = hasKindsOfMembers();
    double m_gutter;
    DiagramGeometry m_geometry;
    DiagramLayout m_layout;
    RoleBands m_bands;
};

} // namespace

std::optional<Drawing> drawStepFigure(const TimelineIndex& index, const StepFigure& figure,
                                      const TimelineOptions& options, const TextMeasure& measure)
{
    const auto content = figureContentOf(index, figure, options, measure);
    if (!content || content->options.lanes.empty()) {
        return std::nullopt;
    }
    FigureRowPainter rows(index, *content, figure, measure);
    if (rows.rowCount() > figure.maxRows) {
        return std::nullopt;
    }
    Drawing whole{0, 0, {}};
    const auto append = [&](Drawing part, double gap) {
        const double top = whole.items.empty() ? 0 : whole.height + gap;
        whole.width = std::max(whole.width, part.width);
        whole.height = top + part.height;
        whole.addDrawing(std::move(part), {0, top});
    };
    for (std::size_t i = 0; i < rows.rowCount(); ++i) {
        append(rows.paint(i), figureRowGap);
    }
    append(drawFigureKey(*content, rows.bands(), std::max(whole.width, figure.width / 2), measure),
           6);
    return whole;
}

} // namespace lightcone::render
