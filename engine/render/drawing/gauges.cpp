#include "engine/render/drawing/gauges.h"

#include "engine/render/drawing/fitting.h"

#include <algorithm>
#include <cmath>

namespace lightcone::render {

namespace {

constexpr double maxTallyDots = 40; ///< a larger tally is drawn as a bar instead of dots
constexpr std::size_t gaugesInBandRow = 4;
constexpr double bandScale = 1.7;
constexpr double bandMargin = 8;

/// Returns true for a short text with an equals sign, such as "x=1". It gets the data typeface.
bool resemblesData(const std::string& text)
{
    return text.contains('=') && std::ranges::count(text, ' ') <= 2;
}

void drawValueBox(Drawing& drawing, const Gauge& gauge, const Rect& row, const HitTarget& target,
                  const TextMeasure& measure)
{
    const Rect box{row.x, row.y, row.width, row.height - 6};
    drawing.add(RectItem{box, 5, {gauge.color, 0.16}, true, {gauge.color, 1.1}, true}, target);
    auto text = fitText(measure,
                        {{},
                         gauge.text,
                         gauge.color == ColorRole::Calm ? ColorRole::Text : gauge.color,
                         12.5,
                         resemblesData(gauge.text) ? Typeface::Data : Typeface::UiBold,
                         Align::Centre},
                        box.width - 8, 8);
    text.at = {box.centre().x, box.centre().y + 0.35 * text.size};
    drawing.add(std::move(text), target);
}

void drawTallyDots(Drawing& drawing, const Gauge& gauge, const Rect& track, const HitTarget& target)
{
    const double pitch = std::min(14.0, track.width / gauge.maxValue);
    const double radius = std::min(track.height / 2, 0.4 * pitch);
    for (int dot = 0; dot < static_cast<int>(gauge.maxValue); ++dot) {
        const Fill fill = dot < gauge.value ? Fill{gauge.color} : Fill{ColorRole::Faint, 0.3};
        drawing.add(
            EllipseItem{{track.x + radius + pitch * dot, track.centre().y}, radius, radius, fill},
            target);
    }
    if (gauge.threshold && *gauge.threshold > 0 && *gauge.threshold < gauge.maxValue) {
        const double x = track.x + radius + pitch * (*gauge.threshold - 0.5);
        drawing.add(
            LineItem{{x, track.y - 1}, {x, track.y + track.height + 1}, {ColorRole::Muted, 1}},
            target);
    }
}

void drawGaugeBar(Drawing& drawing, const Gauge& gauge, const Rect& track, const HitTarget& target)
{
    const auto widthOf = [&](double value) {
        return gauge.maxValue > 0 ? track.width * std::clamp(value / gauge.maxValue, 0.0, 1.0) : 0;
    };
    drawing.add(RectItem{track,
                         3,
                         {gauge.color == ColorRole::Bad ? ColorRole::Bad : ColorRole::Faint, 0.22}},
                target);
    if (const double width = widthOf(gauge.value); width > 0) {
        drawing.add(RectItem{{track.x, track.y, width, track.height},
                             std::min(3.0, width / 2),
                             {gauge.color}},
                    target);
    }
    if (gauge.threshold) {
        const double x = track.x + widthOf(*gauge.threshold);
        drawing.add(
            LineItem{{x, track.y - 1}, {x, track.y + track.height + 1}, {ColorRole::Text, 1}},
            target);
    }
}

std::size_t bandRows(const Staging& staging)
{
    return staging.gaugesBelow == 0 ? 0 : staging.gaugesBelow <= gaugesInBandRow ? 1 : 2;
}

} // namespace

void drawGauge(Drawing& drawing, const Gauge& gauge, const Rect& row, const HitTarget& target,
               const TextMeasure& measure)
{
    if (gauge.kind == GaugeKind::Value || surroundsCards(gauge.kind)) {
        return drawValueBox(drawing, gauge, row, target, measure);
    }
    const auto color = gauge.color == ColorRole::Calm ? ColorRole::Text : gauge.color;
    drawing.add(fitText(measure, {{row.x, row.y + 9.5}, gauge.text, color, 11, Typeface::UiBold},
                        row.width, 8),
                target);
    const Rect track{row.x, row.y + 14, row.width, 9};
    if (gauge.kind == GaugeKind::Tally && gauge.maxValue >= 1 && gauge.maxValue <= maxTallyDots) {
        drawTallyDots(drawing, gauge, track, target);
    } else {
        drawGaugeBar(drawing, gauge, track, target);
    }
}

double gaugeBandHeight(const Staging& staging)
{
    const auto rows = static_cast<double>(bandRows(staging));
    return rows > 0 ? std::round(rows * gaugeRowHeight * bandScale + bandMargin) : 0;
}

Drawing drawGaugeBand(std::span<const Gauge> gauges, const Staging& staging, double width,
                      const TextMeasure& measure)
{
    constexpr double gap = 12;
    std::vector<const Gauge*> shown;
    for (const auto& gauge : gauges) {
        if (!gauge.node || !staging.nodesPicture) {
            shown.push_back(&gauge);
        }
    }
    Drawing band{width, gaugeBandHeight(staging), {}};
    if (shown.empty() || bandRows(staging) == 0) {
        return band;
    }
    const auto columns = (shown.size() + bandRows(staging) - 1) / bandRows(staging);
    const auto count = static_cast<double>(columns);
    double widest = 150;
    for (const auto* gauge : shown) {
        widest = std::max(widest, measure.width(gauge->text, Typeface::UiBold, 12.5) + 40);
    }
    // Round the width up to a multiple of 50, so that the boxes do not move when their numbers
    // change.
    const double requested = std::ceil(widest / 50) * 50 + gap;
    const double room = std::max(1.0, width - 2 * bandMargin);
    const double scale = std::clamp(room / (count * requested), 1.2, bandScale);
    const double pitch = std::min(requested, room / scale / count);
    const double left = (width / scale - pitch * count + gap) / 2;
    for (std::size_t i = 0; i < shown.size(); ++i) {
        const auto row = i / columns;
        drawGauge(band, *shown[i],
                  {left + pitch * static_cast<double>(i % columns),
                   gaugeRowHeight * static_cast<double>(row), std::max(1.0, pitch - gap),
                   gaugeRowHeight},
                  {}, measure);
    }
    band.enlarge(scale, {0, bandMargin});
    return band;
}

} // namespace lightcone::render
