// The overview's lanes have a band for each notable role, and for each interval in which a node was
// down.
#include "engine/render/drawing/absence.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/utilisation.h"
#include "engine/render/timeline/overview_frame.h"
#include "engine/render/timeline/overview_marks.h"
#include "engine/render/timeline/overview_meters.h"
#include "engine/trace/silence.h"

#include <algorithm>
#include <cmath>
#include <span>

namespace lightcone::render {

using trace::Life;

namespace {

constexpr double readablePitch = 19; ///< below this pitch, equal lanes are merged
constexpr double minOverviewPitch = 15;
constexpr double widestOverviewPitch = 56;

/// A lane for one member, or for several members whose lanes would look the same.
struct OverviewLane
{
    std::vector<NodeId> nodes{};
    int rank = 0; ///< if space is short, the lanes with the highest ranks are kept
    bool isRest = false; ///< true for the lane that collects all nodes that did not fit
};

/// Returns true for the node's configured role, such as "balancer", which needs no band.
bool isFixedRole(const trace::RunInfo& about, NodeId node, std::uint16_t role)
{
    const auto member = std::ranges::find(about.members, node, &node::Member::id);
    return member != about.members.end() && !member->role.empty()
        && member->role == roleEnumerator(about, role);
}

std::vector<SpanBar> roleBars(const OverviewFrame& frame, NodeId node)
{
    const auto& spans = frame.index.rolesOf(node);
    // A node with a meter gets no role bands. Its roles change with each request, and the run's
    // episodes report the important ones.
    if (frame.index.meters().trackOf(node) != nullptr) {
        return {};
    }
    auto bars = frame.barsOf(spans);
    std::erase_if(bars, [&](const SpanBar& bar) {
        return bar.count == 1 && isFixedRole(frame.about, node, spans[bar.first].role);
    });
    // If roles change often, for example with each request, merge the short bars so that only long
    // states stand out.
    constexpr std::size_t few = 16;
    constexpr double narrow = 24;
    if (bars.size() <= few) {
        return bars;
    }
    std::vector<SpanBar> joined;
    for (auto bar : bars) {
        bar.isShort = bar.isShort || (bar.to - bar.from < narrow && !spans[bar.first].isOpen());
        if (bar.isShort && !joined.empty() && joined.back().isShort
            && bar.from < joined.back().to + narrow / 2) {
            joined.back().to = bar.to;
            joined.back().count += bar.count;
        } else {
            joined.push_back(bar);
        }
    }
    return joined;
}

/// The meter values of the visible lanes. Meters with the same MeterCard share one scale.
struct MeterReadings
{
    /// From this level on, a queue counts as unusually long.
    static constexpr int high = 8;

    std::vector<TimeColumn> columns{};
    std::map<NodeId, std::vector<int>> values{};
    std::map<const node::MeterCard*, int> full{};
};

/// Reads the meters of all lanes. A lane with several nodes shows their maximum.
MeterReadings readMeters(const OverviewFrame& frame, const std::vector<OverviewLane>& lanes)
{
    MeterReadings readings{frame.columns()};
    const auto read = [&](const OverviewIndex& index, NodeId node, std::vector<int>& values) {
        const auto* track = index.meters().trackOf(node);
        values.resize(readings.columns.size());
        if (track == nullptr || values.empty()) {
            return 1;
        }
        for (std::size_t i = 0; i < values.size(); ++i) {
            values[i] = std::max(
                values[i], track->valueBetween(readings.columns[i].from, readings.columns[i].to));
        }
        auto sorted = values;
        std::ranges::sort(sorted);
        // Scale rates to the 95th percentile, so that one burst does not flatten the other bars.
        return track->isRate() ? std::max(1, sorted[sorted.size() * 19 / 20])
                               : std::max(MeterReadings::high, sorted.back());
    };
    for (const auto& lane : lanes) {
        const auto* track =
            lane.isRest ? nullptr : frame.index.meters().trackOf(lane.nodes.front());
        if (track == nullptr) {
            continue;
        }
        for (const auto node : lane.nodes) {
            auto& full = readings.full[&track->card()];
            full = std::max(full, read(frame.index, node, readings.values[lane.nodes.front()]));
            if (std::vector<int> unused; frame.options.peer != nullptr) {
                full = std::max(full, read(*frame.options.peer, node, unused));
            }
        }
    }
    return readings;
}

class LaneChooser
{
public:
    explicit LaneChooser(const OverviewFrame& frame)
        : m_frame(frame)
        , m_partitions(frame.barsOf(frame.index.cutStates()))
    {
    }

    std::vector<OverviewLane> choose(double room)
    {
        const auto members = m_frame.index.members();
        const auto count = static_cast<double>(members.size());
        const double minPitch = m_frame.options.fillsHeight ? minFilledSpacing : minOverviewPitch;
        const bool folds = count * minPitch > room || (count > 7 && count * readablePitch > room);
        std::vector<OverviewLane> lanes;
        std::map<std::vector<double>, std::size_t> places;
        for (const auto node : members) {
            const auto rank = folds ? rankOf(node) : 0;
            const auto place = folds && rank < Leads
                ? places.try_emplace(signatureOf(node), lanes.size()).first->second
                : lanes.size();
            if (place == lanes.size()) {
                lanes.push_back({{}, rank});
            }
            lanes[place].nodes.push_back(node);
        }
        return within(std::move(lanes), static_cast<std::size_t>(std::max(2.0, room / minPitch)));
    }

private:
    enum Rank : std::uint8_t { Plain, Busy, Failed, Led, Leads, Selected };

    [[nodiscard]] int rankOf(NodeId node) const
    {
        const auto& index = m_frame.index;
        int rank = node == m_frame.options.selected ? Selected : Plain;
        for (const auto& bar : roleBars(m_frame, node)) {
            const auto& span = index.rolesOf(node)[bar.first + bar.count - 1];
            const bool isStrong = span.tone == describe::Tone::Strong;
            rank = std::max<int>(rank, !isStrong ? Busy : span.isOpen() ? Leads : Led);
        }
        for (const auto* spans : index.impairmentsOf(node)) {
            rank = std::max<int>(rank, m_frame.barsOf(*spans).empty() ? Plain : Failed);
        }
        return std::max<int>(rank, hasNotableMeter(node) ? Failed : Plain);
    }

    /// Returns true if the node was busy, or has a meter and a fault or state episode in view.
    [[nodiscard]] bool hasNotableMeter(NodeId node) const
    {
        if (!m_frame.barsOf(m_frame.index.meters().busyOf(node).spans).empty()) {
            return true;
        }
        const auto isSeen = [&](const LabelledSpan& each) {
            return each.node == node && each.span.to >= m_frame.scale.first
                && each.span.from <= m_frame.scale.last();
        };
        return m_frame.index.meters().trackOf(node) != nullptr
            && (std::ranges::any_of(m_frame.options.faults, isSeen)
                || std::ranges::any_of(m_frame.options.states, isSeen));
    }

    /// Returns a key that is equal for members whose lanes look the same, ignoring short states.
    [[nodiscard]] std::vector<double> signatureOf(NodeId node) const
    {
        const auto& index = m_frame.index;
        const auto member = std::ranges::find(m_frame.about.members, node, &node::Member::id);
        std::vector look{static_cast<double>(member->tier),
                         hasNotableMeter(node) ? node.value : 0.0};
        for (const auto& bar : m_partitions) {
            look.push_back(static_cast<double>(index.cutsOf(bar.first).sideOf(node)));
        }
        for (const auto* spans : index.impairmentsOf(node)) {
            for (const auto& bar : m_frame.barsOf(*spans)) {
                const auto kind = index.trace()[index.effectOf((*spans)[bar.first].event)].kind;
                look.insert(look.end(),
                            {static_cast<double>(kind), std::round(bar.from), std::round(bar.to)});
            }
        }
        for (const auto& bar : roleBars(m_frame, node)) {
            const auto& span = index.rolesOf(node)[bar.first];
            if (!bar.isShort) {
                // Round the positions, because the nodes' timers fire at slightly different times.
                look.insert(look.end(),
                            {-1.0 - span.role, static_cast<double>(span.lastEpoch),
                             std::round(bar.from / 8), std::round(bar.to / 8)});
            }
        }
        return look;
    }

    /// Limits the lanes to `maximum` by merging the lowest-ranked lanes into one final lane.
    static std::vector<OverviewLane> within(std::vector<OverviewLane> lanes, std::size_t maximum)
    {
        if (lanes.size() <= maximum) {
            return lanes;
        }
        std::vector<OverviewLane*> ranked;
        ranked.reserve(lanes.size());
        for (auto& lane : lanes) {
            ranked.push_back(&lane);
        }
        std::ranges::stable_sort(ranked, std::ranges::greater{}, &OverviewLane::rank);
        OverviewLane rest{.isRest = true};
        for (auto i = maximum - 1; i < ranked.size(); ++i) {
            std::ranges::copy(std::exchange(ranked[i]->nodes, {}), std::back_inserter(rest.nodes));
        }
        std::ranges::sort(rest.nodes);
        std::erase_if(lanes, [](const OverviewLane& lane) { return lane.nodes.empty(); });
        lanes.push_back(std::move(rest));
        return lanes;
    }

    const OverviewFrame& m_frame;
    std::vector<SpanBar> m_partitions;
};

/// Returns a band's label, such as "leader, term 3" or "primary, epoch 1–4".
std::string bandLabel(const OverviewFrame& frame, NodeId node, const TimeSpan& span)
{
    const auto epoch = span.firstEpoch > 0 ? span.firstEpoch : span.lastEpoch;
    auto text =
        roleLabel(frame.about, {span.event, node, trace::Life::Up, span.tone, span.role, epoch},
                  frame.vocabulary);
    const auto name = shortForm(text);
    if (span.lastEpoch != epoch && name != text) {
        text += "–" + std::to_string(span.lastEpoch);
    }
    // If the label only repeats the node's configured role, use the state's own name instead.
    const auto member = std::ranges::find(frame.about.members, node, &node::Member::id);
    if (name == frame.vocabulary.displayName(member->role)) {
        text.replace(0, name.size(),
                     frame.vocabulary.displayName(roleEnumerator(frame.about, span.role)));
    }
    return text;
}

class OverviewLanePainter
{
public:
    OverviewLanePainter(OverviewFrame& frame, const OverviewLane& lane, double y, double pitch)
        : m_frame(frame)
        , m_lane(lane)
        , m_node(lane.nodes.front())
        , m_y(y)
        , m_height(std::min(20.0, std::floor(pitch - 3)))
        , m_meterHeight(std::min(34.0, std::floor(pitch - 3)))
        , m_meter(lane.isRest ? nullptr : frame.index.meters().trackOf(m_node))
    {
    }

    void draw(const MeterReadings& readings)
    {
        drawName();
        if (m_lane.isRest) {
            const auto text =
                m_frame.vocabulary.counted(m_lane.nodes.size(), "1 more node", "{} more nodes");
            m_frame.tryDrawLabel({m_frame.scale.gutter + 6, m_y + 4}, text, ColorRole::Muted, {});
            return;
        }
        if (m_meter != nullptr) {
            drawMeter(readings);
        }
        for (const auto& bar : roleBars(m_frame, m_node)) {
            if (!bar.isShort || m_lane.nodes.size() == 1) {
                drawRole(bar);
            }
        }
        drawAbsences(Life::Paused, {ColorRole::Muted, 1.2, Dash::Dotted});
        drawAbsences(Life::Crashed, {ColorRole::Bad, 1.1, Dash::Dashed});
        for (const auto& state : m_frame.options.states) {
            if (state.node == m_node && m_lane.nodes.size() == 1
                && state.span.event <= m_frame.index.size()) {
                drawState(state);
            }
        }
        for (const auto& [rect, texts, color, subject] : m_unlabelled) {
            pointAt(rect, texts, color, subject);
        }
        drawBusy();
        if (m_meter != nullptr) {
            namePeak(readings);
        } else {
            drawLine();
        }
    }

private:
    void drawName()
    {
        constexpr std::size_t maxNamed = 40;
        auto name = m_frame.about.nameOf(m_node);
        if (m_lane.nodes.size() > 1) {
            name += " "
                + fillPlaceholders(m_frame.vocabulary.more,
                                   {withThousandsSeparators(m_lane.nodes.size() - 1)});
        }
        std::string names;
        for (std::size_t i = 0; i < std::min(m_lane.nodes.size(), maxNamed); ++i) {
            names += (i > 0 ? ", " : "") + m_frame.index.trace().about().nameOf(m_lane.nodes[i]);
        }
        const auto subject =
            m_frame.hitTargetOf(HitTarget::Kind::Lane, {}, m_node, std::move(names));
        m_frame.drawing.add(RectItem{{0, m_y - m_height / 2, m_frame.scale.gutter - 4, m_height},
                                     3,
                                     {ColorRole::Selected},
                                     m_node == m_frame.options.selected},
                            subject);
        m_frame.drawRowTitle(m_y, name,
                             m_lane.nodes.size() > 1 ? ColorRole::Muted : ColorRole::Text,
                             Typeface::UiBold, subject);
        if (m_meter == nullptr || m_lane.nodes.size() > 1) {
            return;
        }
        const double x = 4 + m_frame.measure.width(name, Typeface::UiBold, 12);
        const TextItem words{{x, m_y + 4.3},
                             meterLabel(m_meter->card(), m_frame.index.meters().keyCountOf(m_node),
                                        m_frame.vocabulary),
                             ColorRole::Muted,
                             OverviewFrame::fontSize};
        if (!words.text.empty()
            && x + textBounds(m_frame.measure, words).width < m_frame.scale.gutter) {
            m_frame.drawing.add(words, subject);
        }
    }

    void drawMeter(const MeterReadings& readings)
    {
        const double base = m_y + m_height / 2;
        const double start = m_frame.x(Instant{});
        m_frame.drawing.add(
            RectItem{{start, base, m_frame.x(m_frame.end) - start, 1}, 0, {ColorRole::Faint, 0.3}});
        const auto& values = readings.values.at(m_node);
        const double full = readings.full.at(&m_meter->card());
        for (std::size_t i = 0; i < values.size(); ++i) {
            const auto& column = readings.columns[i];
            const bool isHigh = !m_meter->isRate() && values[i] >= MeterReadings::high;
            const double height =
                std::max(2.0, std::round(m_meterHeight * std::min(values[i] / full, 1.0)));
            if (values[i] > 0) {
                m_frame.drawing.add(
                    RectItem{{column.left, base - height, column.right - column.left, height},
                             0,
                             {isHigh ? ColorRole::Cursor : ColorRole::Calm, 0.42}});
            }
        }
    }

    /// Draws the busy intervals as thin bars under the lane, so that the role bands stay visible.
    void drawBusy()
    {
        const auto& busy = m_frame.index.meters().busyOf(m_node);
        for (const auto& bar : m_frame.barsOf(busy.spans)) {
            const auto peaks = std::span(busy.peaks).subspan(bar.first, bar.count);
            const auto& peak = *std::ranges::max_element(peaks, {}, &trace::Utilisation::percent);
            const auto text =
                fillPlaceholders(m_frame.vocabulary.translate("peak: {}"),
                                 {utilisationText(m_frame.about, peak, m_frame.vocabulary)});
            const auto subject =
                m_frame.hitTargetOf(HitTarget::Kind::Event, busy.spans[bar.first].event, m_node,
                                    text + "\n" + m_frame.timeRangeText(busy.spans, bar));
            const auto rect = rectOf(bar);
            m_frame.drawing.add(RectItem{{rect.x, rect.y + rect.height - 1, rect.width, 4},
                                         0,
                                         {ColorRole::Cursor, 0.8}},
                                subject);
            if (!labelAtEnd(rect, text, subject)) {
                labelAtEnd(rect, std::to_string(peak.percent) + " %", subject);
            }
        }
    }

    /// Labels the meter's peak, as close to the peak as other labels allow.
    void namePeak(const MeterReadings& readings)
    {
        const auto& values = readings.values.at(m_node);
        const auto peak = std::ranges::max_element(values);
        if (m_meter->isRate() || peak == values.end() || *peak < MeterReadings::high) {
            return;
        }
        const auto text =
            fillPlaceholders(m_frame.vocabulary.translate("up to {}"), {std::to_string(*peak)});
        const auto top = static_cast<std::size_t>(peak - values.begin());
        const auto subject = m_frame.hitTargetOf(
            HitTarget::Kind::Event, m_frame.eventAt(readings.columns[top].to), m_node, text);
        const double width = m_frame.measure.width(text, Typeface::UiBold, OverviewFrame::fontSize);
        const auto names = [&](double x) {
            const Rect place{x, m_y - m_height / 2, width + 12, m_height};
            return isUnlabelled(place) && labelInside(place, {text}, ColorRole::Cursor, subject);
        };
        const double x = readings.columns[top].left - width / 2;
        for (int away = 0; away < m_frame.scale.plotWidth(); away += 8) {
            if (names(x + away) || names(x - away)) {
                return;
            }
        }
    }

    [[nodiscard]] bool isUnlabelled(const Rect& place) const
    {
        return place.x >= m_frame.scale.gutter && place.x + place.width <= m_frame.scale.width
            && std::ranges::none_of(m_frame.drawing.items, [&](const DrawingItem& item) {
                   const auto* text = std::get_if<TextItem>(&item.shape);
                   return text != nullptr && std::abs(text->at.y - m_y) < m_height
                       && textBounds(m_frame.measure, *text).overlaps(place);
               });
    }

    /// Draws a label next to a band. An arrow shows that the label refers to the band.
    void pointAt(const Rect& band, const std::vector<std::string>& texts, ColorRole color,
                 const HitTarget& target)
    {
        for (const auto& text : texts) {
            const double width =
                m_frame.measure.width(text, Typeface::UiBold, OverviewFrame::fontSize);
            for (const double side : {1.0, -1.0}) {
                const double edge = side > 0 ? band.x + band.width : band.x;
                const double x = side > 0 ? edge + 16 : edge - 16 - width;
                if (m_frame.tryDrawLabel({x, m_y + 4}, text, color, target)) {
                    addPlate();
                    m_frame.drawing.add(
                        LineItem{{edge + 14 * side, m_y}, {edge + side, m_y}, {color, 1.2}, true});
                    return cover({std::min(edge, x - 3), band.y, width + 19, band.height});
                }
            }
        }
    }

    /// Draws the part of a state's band that no other band covers.
    void drawState(const LabelledSpan& state)
    {
        const TimeSpans spans{state.span};
        for (auto bar : m_frame.barsOf(spans)) {
            const auto whole = rectOf(bar);
            std::ranges::sort(m_covered, {}, &Rect::x);
            for (const auto& taken : m_covered) {
                if (taken.x <= bar.from) {
                    bar.from = std::max(bar.from, taken.x + taken.width);
                } else {
                    bar.to = std::min(bar.to, taken.x);
                }
            }
            if (bar.to < bar.from + 1) {
                continue;
            }
            const auto rect = rectOf(bar);
            const auto subject =
                m_frame.hitTargetOf(HitTarget::Kind::Event, state.span.event, m_node,
                                    state.text + "\n" + m_frame.timeRangeText(spans, bar));
            m_frame.drawing.add(rect.width > 12 ? RectItem{rect, 4, {ColorRole::Cursor, 0.18}}
                                                : RectItem{rect, 0, {ColorRole::Cursor, 0.5}},
                                subject);
            cover(rect);
            const std::vector texts{state.text, shortForm(state.text)};
            if (!labelInside(rect, texts, ColorRole::Cursor, subject)
                && !labelAtEnd(whole, state.text, subject)) {
                m_unlabelled.emplace_back(rect, texts, ColorRole::Cursor, subject);
            }
        }
    }

    /// Draws a label at the right end of the interval, over any band there. Next to the interval,
    /// the label would seem to describe a different time.
    bool labelAtEnd(const Rect& whole, const std::string& text, const HitTarget& target)
    {
        const double width =
            m_frame.measure.width(text, Typeface::UiBold, OverviewFrame::fontSize) + 12;
        const Rect end{whole.x + whole.width - width, whole.y, width, whole.height};
        const bool fits = width <= whole.width && isUnlabelled(end)
            && m_frame.labelInside(end, {text}, ColorRole::Cursor, target);
        if (fits) {
            auto& items = m_frame.drawing.items;
            items.insert(std::prev(items.end()),
                         DrawingItem{RectItem{end, 4, {ColorRole::Cursor, 0.18}}, target});
            addPlate();
            cover(end);
        }
        return fits;
    }

    bool labelInside(const Rect& rect, const std::vector<std::string>& texts, ColorRole color,
                     const HitTarget& target)
    {
        const bool fits = m_frame.labelInside(rect, texts, color, target);
        if (fits) {
            addPlate();
        }
        return fits;
    }

    /// Puts a background behind the last drawn label if the lane has meter bars.
    void addPlate()
    {
        if (auto& items = m_frame.drawing.items; m_meter != nullptr) {
            const auto box = textBounds(m_frame.measure, std::get<TextItem>(items.back().shape));
            items.insert(std::prev(items.end()),
                         DrawingItem{RectItem{box.grown(2), 3, {ColorRole::Panel, 0.8}}});
        }
    }

    [[nodiscard]] Rect rectOf(const SpanBar& bar) const
    {
        const double width = bar.to - bar.from;
        return {bar.from, m_y - m_height / 2, width > 6 ? width - 1 : width, m_height};
    }

    void cover(const Rect& rect)
    {
        m_frame.labels.reserve(rect);
        m_covered.push_back(rect);
    }

    void drawRole(const SpanBar& bar)
    {
        const auto& spans = m_frame.index.rolesOf(m_node);
        const auto& span = spans[bar.first];
        const auto text = bar.count > 1
            ? fillPlaceholders(m_frame.vocabulary.translate("{} brief states"),
                               {withThousandsSeparators(bar.count)})
            : bandLabel(m_frame, m_node, span);
        const auto subject = m_frame.hitTargetOf(HitTarget::Kind::Event, span.event, m_node,
                                                 text + "\n" + m_frame.timeRangeText(spans, bar));
        const bool leads = bar.count == 1 && span.tone == describe::Tone::Strong;
        // Only a leader's band has the colour of its epoch.
        const auto color = bar.count > 1 || span.tone == describe::Tone::Busy ? ColorRole::Muted
            : leads && span.firstEpoch > 0 ? termColor(span.firstEpoch)
                                           : colorOf(span.tone);
        auto rect = rectOf(bar);
        if (bar.isShort && !(leads && span.isOpen())
            && rect.width < m_frame.scale.plotWidth() / 2) {
            m_frame.drawing.add(
                RectItem{{rect.x, m_y - 3, rect.width, 6}, 0, {ColorRole::Muted, 0.25}}, subject);
            return;
        }
        m_frame.drawing.add(
            RectItem{rect, rect.width > 12 ? 4.0 : 0.0, {color, leads ? 0.22 : 0.14}}, subject);
        cover(rect);
        const std::vector texts{text, shortForm(text)};
        const bool matters = span.isOpen() && (leads || span.tone == describe::Tone::Bad);
        if (!m_frame.labelInside(rect, texts, color, subject) && matters) {
            m_unlabelled.emplace_back(rect, texts, color, subject);
        }
    }

    void drawAbsences(Life absence, const Stroke& ofFault)
    {
        const auto& spans = m_frame.index.absencesOf(m_node, absence);
        for (const auto& bar : m_frame.barsOf(spans)) {
            const auto& begin = m_frame.index.trace()[spans[bar.first].event];
            auto stroke = ofFault;
            stroke.color = trace::contactOf(m_frame.about, begin) ? ColorRole::Muted : stroke.color;
            const auto word = absence == Life::Crashed
                ? downNodeLabels(m_frame.about, begin, m_frame.vocabulary).state
                : m_frame.vocabulary.isPaused;
            const auto text = bar.count > 1 ? word + " "
                    + fillPlaceholders(m_frame.vocabulary.times,
                                       {withThousandsSeparators(bar.count)})
                                            : word;
            const auto subject =
                m_frame.hitTargetOf(HitTarget::Kind::Fault, spans[bar.first].event, m_node,
                                    text + "\n" + m_frame.timeRangeText(spans, bar));
            const auto rect = rectOf(bar);
            // The node was up between these merged outages, so leave room for its role bands.
            if (bar.count > 1 && rect.width > 12) {
                m_frame.drawing.add(RectItem{{rect.x, rect.y + rect.height - 3, rect.width, 3},
                                             0,
                                             {stroke.color, 0.5}},
                                    subject);
                continue;
            }
            m_frame.drawing.add(rect.width > 12
                                    ? RectItem{rect, 4, {stroke.color, 0.06}, true, stroke, true}
                                    : RectItem{rect, 0, {stroke.color, 0.45}},
                                subject);
            cover(rect);
            labelInside(rect, {text}, stroke.color, subject);
        }
    }

    /// Draws the lane's line only between the bands, because the bands are translucent.
    void drawLine()
    {
        const double end = m_frame.x(m_frame.end);
        const double width = m_lane.nodes.size() > 1 ? 4 : 1.5;
        m_covered.push_back({end, 0, 0, 0});
        std::ranges::sort(m_covered, {}, &Rect::x);
        double x = m_frame.x(Instant{});
        for (const auto& rect : m_covered) {
            if (const double to = std::min(rect.x, end); to > x + 2) {
                m_frame.drawing.add(RectItem{
                    {x, std::round(m_y - width / 2), to - x, width}, 0, {ColorRole::Faint, 0.4}});
            }
            x = std::max(x, rect.x + rect.width);
        }
    }

    OverviewFrame& m_frame;
    const OverviewLane& m_lane;
    NodeId m_node;
    double m_y;
    double m_height;
    double m_meterHeight;
    const MeterTrack* m_meter;
    std::vector<Rect> m_covered{};
    std::vector<std::tuple<Rect, std::vector<std::string>, ColorRole, HitTarget>> m_unlabelled{};
};

/// Tints the lanes of all sides but the largest, and draws a wall between lanes of different sides.
void drawSides(OverviewFrame& frame, const std::vector<OverviewLane>& lanes, double top,
               double pitch)
{
    for (const auto& bar : frame.barsOf(frame.index.cutStates())) {
        const auto& cuts = frame.index.cutsOf(bar.first);
        if (cuts.sides.empty() || bar.count > 1) {
            continue;
        }
        const auto largest = static_cast<std::size_t>(
            std::ranges::max_element(cuts.sides, {}, &std::vector<NodeId>::size)
            - cuts.sides.begin());
        for (std::size_t i = 0; i < lanes.size() && !lanes[i].isRest; ++i) {
            const auto side = cuts.sideOf(lanes[i].nodes.front());
            const Rect rect{bar.from, top + pitch * static_cast<double>(i), bar.to - bar.from,
                            pitch};
            if (side != largest && side < cuts.sides.size()) {
                frame.drawing.add(RectItem{rect, 0, {ColorRole::Cursor, 0.09}});
            }
            if (i > 0 && side != cuts.sideOf(lanes[i - 1].nodes.front())) {
                frame.drawing.add(
                    RectItem{{rect.x, rect.y - 1, rect.width, 1.5}, 0, {ColorRole::Bad, 0.8}});
            }
        }
    }
}

} // namespace

void drawOverviewLanes(OverviewFrame& frame, double top, double bottom)
{
    const auto lanes = LaneChooser(frame).choose(bottom - top);
    const auto count = static_cast<double>(std::max<std::size_t>(lanes.size(), 1));
    const double share = std::max(std::floor((bottom - top) / count), minOverviewPitch);
    const double pitch = frame.options.fillsHeight ? share : std::min(share, widestOverviewPitch);
    drawSides(frame, lanes, top, pitch);
    const auto readings = readMeters(frame, lanes);
    for (std::size_t i = 0; i < lanes.size(); ++i) {
        OverviewLanePainter(frame, lanes[i],
                            std::round(top + pitch * (static_cast<double>(i) + 0.5)), pitch)
            .draw(readings);
    }
    for (std::size_t i = 0; i < lanes.size() && !lanes[i].isRest; ++i) {
        drawDecisionMarks(frame, lanes[i].nodes,
                          std::round(top + pitch * (static_cast<double>(i) + 0.5)), pitch);
    }
}

} // namespace lightcone::render
