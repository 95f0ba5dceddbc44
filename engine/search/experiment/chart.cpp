#include "engine/search/experiment/chart.h"

#include "engine/core/ascii.h"
#include "engine/render/drawing/fitting.h"

#include <cmath>

namespace lightcone::search::experiment {
namespace {

using render::Align;
using render::ColorRole;
using render::Point;
using render::Typeface;

constexpr double labelSize = 11.5;
constexpr double labelRow = 18;

/// Returns the colour of a series. Red is not used, because it is reserved for violated invariants.
ColorRole seriesColor(std::size_t place)
{
    constexpr std::array colors{ColorRole::Calm,   ColorRole::Cursor, ColorRole::Good,
                                ColorRole::Owner3, ColorRole::Owner4, ColorRole::Muted,
                                ColorRole::Owner5, ColorRole::Text};
    return colors.at(place % colors.size());
}

double shareOf(std::size_t part, std::size_t whole)
{
    return static_cast<double>(part) / static_cast<double>(whole);
}

/// The axis for the metric's values. It is logarithmic if the values span more than a factor of
/// 100, and it may end in "never".
class MetricAxis
{
public:
    explicit MetricAxis(const ExperimentResults& results)
        : m_unit(results.experiment.measure.unit)
    {
        Interval all{never, 0};
        const auto cover = [&](double figure) {
            m_finiteShare = figure == never ? 0.9 : m_finiteShare;
            all = {std::min(all.low, figure), std::max(all.high, figure == never ? 0 : figure)};
        };
        for (const auto& sample : results.samples) {
            if (sample.isMeasured()) {
                cover(sample.value);
            }
        }
        for (const auto& each : results.experiment.cases) {
            if (each.published) {
                cover(*each.published);
            }
        }
        m_isLogarithmic = all.low > 0 && all.high > 100 * all.low;
        if (m_isLogarithmic) {
            m_first = std::floor(std::log10(all.low));
            m_steps = static_cast<int>(std::ceil(std::log10(all.high)) - m_first);
            return;
        }
        const auto top = all.high > 0                 ? all.high
            : m_unit == analysis::metrics::Unit::Time ? 1e9
                                                      : 1;
        const auto power = std::pow(10, std::floor(std::log10(top / 6)));
        m_step = power * (top <= 12 * power ? 2 : top <= 30 * power ? 5 : 10);
        m_steps = static_cast<int>(std::ceil(top / m_step));
    }

    [[nodiscard]] double at(double figure) const
    {
        return figure == never ? 1
                               : m_finiteShare / m_steps
                * (m_isLogarithmic ? std::log10(figure) - m_first : figure / m_step);
    }

    [[nodiscard]] std::vector<Chart::Tick> ticks(const TextTranslator& say) const
    {
        std::vector<Chart::Tick> all;
        for (int i = 0; i <= m_steps + (m_finiteShare < 1 ? 1 : 0); ++i) {
            const auto figure = i > m_steps ? never
                : m_isLogarithmic           ? std::pow(10, m_first + i)
                                            : i * m_step;
            all.push_back({at(figure), metricText(figure, m_unit, say)});
        }
        return all;
    }

private:
    analysis::metrics::Unit m_unit;
    bool m_isLogarithmic = false;
    double m_finiteShare = 1; ///< the fraction of the axis that shows finite values
    double m_first = 0; ///< the lowest exponent
    double m_step = 1;
    int m_steps = 1;
};

/// Returns the ranks of the runs that get a dot: the first and last run, evenly spaced runs between
/// them, the worst run, and up to 20 further runs that failed a check.
std::vector<std::size_t> drawnRanks(const ExperimentResults& results, const CaseOutcome& own)
{
    constexpr std::size_t maxDots = 3000;
    const auto count = own.ranked.size();
    const auto stride = 1 + count * results.outcome.cases.size() / maxDots;
    std::vector<std::size_t> ranks;
    for (std::size_t rank = 0, broken = 0; rank < count; ++rank) {
        const auto run = own.ranked[rank];
        if (rank % stride == 0 || rank + 1 == count || run == results.outcome.worst
            || (results.samples[run].hasFailedCheck() && ++broken <= 20)) {
            ranks.push_back(rank);
        }
    }
    return ranks;
}

void addValueTicks(Chart& chart, const ExperimentResults& results, std::size_t columns,
                   const TextTranslator& say)
{
    const auto& experiment = results.experiment;
    for (std::size_t i = 0; i < columns && !experiment.variables.empty(); ++i) {
        const auto& value = experiment.cases[i].values.front();
        const bool runs =
            std::ranges::any_of(casesWith(experiment, {value}), [&](std::size_t place) {
                return experiment.cases[place].plan != nullptr;
            });
        chart.xTicks.push_back({shareOf(2 * i + 1, 2 * columns), valueText(value.value, say),
                                !runs ? say("cannot run")
                                    : value.value == experiment.variables.front().baselineValue
                                    ? say("yours")
                                    : ""});
    }
}

void addCurves(Chart& chart, const ExperimentResults& results, const MetricAxis& axis,
               const TextTranslator& say)
{
    const auto& experiment = results.experiment;
    const auto& varied = experiment.design.variations;
    const auto columns = varied.empty() ? 1 : varied.front().values.size();
    const auto curves = experiment.cases.size() / columns;
    // Connect the points only if the varied values are numbers. A line between two names would mean
    // nothing.
    const bool isScale = columns > 1
        && std::ranges::all_of(varied.front().values,
                               [](const auto& value) { return ascii::isDigit(value.front()); });
    const auto slot = 0.5 / static_cast<double>(std::max<std::size_t>(columns, 3) * curves);
    addValueTicks(chart, results, columns, say);
    for (std::size_t i = 0; i < experiment.cases.size(); ++i) {
        const auto& own = results.outcome.cases[i];
        const auto curve = i / columns;
        if (i % columns == 0 || !isScale || own.ranked.empty()) {
            chart.series.push_back({varied.size() > 1 && i % columns == 0
                                        ? settingText(experiment, 1, varied[1].values[curve], say)
                                        : "",
                                    seriesColor(curve)});
        }
        const auto x = shareOf(2 * (i % columns) + 1, 2 * columns)
            + slot * (static_cast<double>(curve) - shareOf(curves - 1, 2));
        if (const auto& figure = experiment.cases[i].published) {
            chart.published.emplace_back(
                Point{x, axis.at(*figure)},
                say("published: {a}", {metricText(*figure, experiment.measure.unit, say)}));
        }
        if (own.ranked.empty()) {
            continue;
        }
        auto& series = chart.series.back();
        const auto band =
            experiment.takesMean() ? own.interval.value_or(Interval{own.mean, own.mean}) : own.band;
        for (const auto side : {-1, 1}) {
            const auto edge = x + side * slot * (isScale ? 0.005 : 0.45);
            series.line.push_back({edge, axis.at(own.centre)});
            series.low.push_back({edge, std::max(axis.at(band.low), 0.0)});
            series.high.push_back({edge, std::min(axis.at(band.high), 1.0)});
        }
        for (const auto rank : drawnRanks(results, own)) {
            const auto run = own.ranked[rank];
            const auto aside = shareOf(run / experiment.cases.size() * 61 % 101, 100) - 0.5;
            chart.dots.push_back(
                {{x + aside * slot * 0.6, axis.at(results.samples[run].value)}, series.color, run});
        }
    }
}

void addDistributions(Chart& chart, const ExperimentResults& results, const MetricAxis& axis,
                      const TextTranslator& say)
{
    for (const auto share : {0.0, 0.25, 0.5, 0.75, 1.0}) {
        chart.yTicks.push_back({share, metricText(share, analysis::metrics::Unit::Share, say)});
    }
    for (std::size_t i = 0; i < results.outcome.cases.size(); ++i) {
        const auto& own = results.outcome.cases[i];
        Chart::Series series{caseText(results.experiment, results.experiment.cases[i], say),
                             seriesColor(i)};
        for (const auto rank : drawnRanks(results, own)) {
            const Point at{axis.at(results.samples[own.ranked[rank]].value),
                           shareOf(rank + 1, own.ranked.size())};
            series.line.push_back({at.x, series.line.empty() ? 0 : series.line.back().y});
            series.line.push_back(at);
            chart.dots.push_back({at, series.color, own.ranked[rank]});
        }
        chart.series.push_back(std::move(series));
    }
}

/// Lays out the title and the names of the series in rows, starting at the top.
std::vector<render::TextItem> legendOf(const Chart& chart, double width,
                                       const render::TextMeasure& measure)
{
    constexpr double left = 12;
    std::vector<render::TextItem> items;
    Point next{left, labelRow};
    const auto add = [&](const std::string& whole, ColorRole color) {
        const auto text =
            render::elideText(measure, whole, Typeface::UiBold, labelSize, width - left);
        const auto needed = measure.width(text, Typeface::UiBold, labelSize);
        next = next.x + needed > width ? Point{left, next.y + labelRow} : next;
        items.push_back({next, text, color, labelSize, Typeface::UiBold});
        next.x += needed + labelRow;
    };
    add(chart.title, ColorRole::Text);
    for (const auto& series : chart.series) {
        if (!series.name.empty()) {
            add("● " + series.name, series.color);
        }
    }
    return items;
}

} // namespace

Chart chartOf(const ExperimentResults& results, ChartKind kind, const TextTranslator& say)
{
    const MetricAxis axis(results);
    const auto& experiment = results.experiment;
    Chart chart{measureText(experiment, say)};
    if (kind == ChartKind::Curve) {
        if (const auto* act = comparedLine(experiment.design)) {
            chart.title = say("{a}, with and without “{b}”",
                              {chart.title, scenario::parser::toText(act->line.statement)});
        } else if (!experiment.variables.empty()) {
            const auto& card = experiment.variables.front().card;
            chart.title =
                say("{a}, by {b}", {chart.title, say(card.words.empty() ? card.name : card.words)});
        }
        chart.legend = experiment.takesMean()
            ? say("dot: one run · line: the mean · band: its 95 % interval")
            : say("dot: one run · line: the median · band: 9 of 10 runs");
        chart.yTicks = axis.ticks(say);
        addCurves(chart, results, axis, say);
    } else {
        chart.legend = say("dot: one run · line: the share of runs at or below that value");
        chart.xTicks = axis.ticks(say);
        addDistributions(chart, results, axis, say);
    }
    for (auto& dot : chart.dots) {
        dot.color = results.samples[dot.run].hasFailedCheck() ? ColorRole::Bad : dot.color;
    }
    return chart;
}

render::Rect plotRectOf(const Chart& chart, double width, double height,
                        const render::TextMeasure& measure)
{
    constexpr double left = 72;
    const auto right = std::max(width - 28, left + 1);
    const auto top = legendOf(chart, right, measure).back().at.y + labelRow;
    return {left, top, right - left, std::max(height - top - 2.4 * labelRow, 1.0)};
}

render::Drawing dotsAndLabels(const Chart& chart, const render::Rect& plot,
                              const render::TextMeasure& measure)
{
    render::Drawing drawing;
    for (const auto& item : legendOf(chart, plot.x + plot.width, measure)) {
        drawing.add(item);
    }
    for (const auto& tick : chart.yTicks) {
        drawing.add(render::TextItem{{plot.x - 10, toPlotPixels(plot, {0, tick.at}).y + 4},
                                     tick.text,
                                     ColorRole::Muted,
                                     labelSize,
                                     Typeface::Ui,
                                     Align::Right});
    }
    const auto stride = 1 + chart.xTicks.size() / 17;
    for (std::size_t i = 0; i < chart.xTicks.size(); i += stride) {
        const auto& tick = chart.xTicks[i];
        const auto at = toPlotPixels(plot, {tick.at, 0});
        const auto text = render::elideText(measure, tick.text, Typeface::Ui, labelSize,
                                            plot.width * shareOf(stride, chart.xTicks.size()) - 4);
        drawing.add(render::TextItem{{at.x, at.y + labelRow + 2},
                                     text,
                                     ColorRole::Muted,
                                     labelSize,
                                     Typeface::Ui,
                                     Align::Centre});
        drawing.add(render::TextItem{{at.x, at.y + 2 * labelRow},
                                     tick.below,
                                     ColorRole::Text,
                                     labelSize,
                                     Typeface::UiBold,
                                     Align::Centre});
    }
    for (const auto& dot : chart.dots) {
        const bool isBroken = dot.color == ColorRole::Bad;
        const auto radius = isBroken ? 3.0 : 2.0;
        drawing.add(render::EllipseItem{
            toPlotPixels(plot, dot.at), radius, radius, {dot.color, isBroken ? 1 : 0.4}});
    }
    for (const auto& [point, text] : chart.published) {
        const auto at = toPlotPixels(plot, point);
        drawing.add(render::LineItem{
            {at.x - 48, at.y}, {at.x + 48, at.y}, {ColorRole::Text, 1.5, render::Dash::Dashed}});
        drawing.add(render::TextItem{{at.x + 52, at.y + 12}, text, ColorRole::Text, labelSize});
    }
    return drawing;
}

render::Drawing drawingOf(const Chart& chart, const std::vector<std::string>& captions,
                          const render::TextMeasure& measure)
{
    render::Drawing drawing{920, 500, {}};
    const auto plot = plotRectOf(chart, drawing.width, drawing.height, measure);
    const auto placed = [&](std::vector<Point> points) {
        for (auto& point : points) {
            point = toPlotPixels(plot, point);
        }
        return points;
    };
    for (const auto& tick : chart.yTicks) {
        drawing.add(
            render::LineItem{toPlotPixels(plot, {0, tick.at}), toPlotPixels(plot, {1, tick.at})});
    }
    for (const auto& series : chart.series) {
        auto band = series.low;
        band.insert(band.end(), series.high.rbegin(), series.high.rend());
        if (!band.empty()) {
            drawing.add(render::PathItem{
                placed(band), {series.color, 0}, true, {series.color, 0.12}, true});
        }
        if (!series.line.empty()) {
            drawing.add(render::PathItem{placed(series.line), {series.color, 2}});
        }
    }
    drawing.addDrawing(dotsAndLabels(chart, plot, measure), {});
    for (std::size_t i = 0; i <= captions.size(); ++i) {
        for (const auto& line : render::wrapText(measure, i == 0 ? chart.legend : captions[i - 1],
                                                 Typeface::Ui, labelSize, drawing.width - 24)) {
            drawing.height += labelRow;
            drawing.add(
                render::TextItem{{12, drawing.height - 8}, line, ColorRole::Muted, labelSize});
        }
    }
    return drawing;
}

} // namespace lightcone::search::experiment
