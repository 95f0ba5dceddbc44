#include "views/panels/timeline/canvas/viewport.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace lightcone::panels::timeline {

double Viewport::xAt(double share) const
{
    return m_scale.gutter + share * m_scale.plotWidth();
}

double Viewport::shareAt(double x) const
{
    return (x - m_scale.gutter) / m_scale.plotWidth();
}

bool Viewport::isInPlot(double x) const
{
    return x >= m_scale.gutter && x <= m_scale.width;
}

void Viewport::setScale(render::TimeScale scale)
{
    m_scale = std::move(scale);
}

void Viewport::setScaleWithinRun(render::TimeScale scale, Instant now)
{
    const auto end = std::max(now, Instant(Duration(1)));
    const auto margin = Duration(std::llround(scale.plotWidth() * scale.nanosecondsPerPixel * 0.9));
    const auto minFirst = Instant{} - margin;
    scale.first = std::clamp(scale.first, minFirst, std::max(minFirst, end - margin / 10));
    m_scale = std::move(scale);
}

void Viewport::rewind(double resolution)
{
    m_scale.nanosecondsPerPixel = resolution;
    m_scale.first = {};
}

void Viewport::scrollTo(Instant instant, double share)
{
    m_scale = m_scale.panned(m_scale.x(instant) - m_scale.gutter - m_scale.plotWidth() * share);
    const auto beginning = Instant(Duration(std::llround(-8 * m_scale.nanosecondsPerPixel)));
    m_scale.first = std::max(m_scale.first, beginning);
}

void Viewport::zoomInOn(Instant instant, double share, double maxResolution)
{
    m_scale.nanosecondsPerPixel = std::min(m_scale.nanosecondsPerPixel, maxResolution);
    m_scale.first = instant;
    m_scale = m_scale.panned(-share * m_scale.plotWidth());
}

void Viewport::resize(double width, double height, std::optional<Instant> keepVisible)
{
    const double x = keepVisible ? m_scale.x(*keepVisible) : 0;
    const bool wasVisible = keepVisible && isInPlot(x);
    const bool narrower = width < m_scale.width;
    m_scale.width = width;
    m_scale.height = height;
    if (narrower && wasVisible && x > width - 12) {
        scrollTo(*keepVisible, 0.85);
    }
}

bool Viewport::setGutter(double gutter)
{
    return std::exchange(m_scale.gutter, gutter) != gutter;
}

render::TimeScale Viewport::scaleWithFolds(std::vector<render::FoldedInterval> folds,
                                           Instant now) const
{
    const auto first = std::max(m_scale.first, Instant{});
    const auto last = std::min(m_scale.last(), now);
    auto scale = m_scale;
    scale.folds = std::move(folds);
    const bool hidesAll = std::ranges::any_of(scale.folds, [&](const render::FoldedInterval& fold) {
        return fold.from <= first && last <= fold.to;
    });
    return hidesAll || last <= first ? scale.panned(-scale.plotWidth() / 2)
                                     : scale.fitted(first, last);
}

void Viewport::adoptStepAxis(const render::TimeScale& rendered)
{
    m_scale.steps = rendered.steps;
    if (rendered.steps) {
        m_scale.first = rendered.first;
    }
}

void Viewport::convertToTimeAxis()
{
    if (!m_scale.steps) {
        return;
    }
    const auto first = m_scale.first;
    const auto last = std::max(m_scale.last(), first + std::chrono::milliseconds(1));
    m_scale.steps.reset();
    m_scale = m_scale.fitted(first, last);
}

bool Viewport::showsAllSteps() const
{
    return m_scale.steps && m_scale.steps->showsBegin && m_scale.steps->showsEnd;
}

void Viewport::scrollLanesBy(double pixels, double maxScroll)
{
    m_laneScroll = std::clamp(m_laneScroll + pixels, 0.0, maxScroll);
}

void Viewport::limitLaneScroll(double maxScroll)
{
    m_laneScroll = std::min(m_laneScroll, maxScroll);
}

void Viewport::revealLane(NodeId lane, const std::vector<NodeId>& lanes,
                          const render::LaneLayout& layout, double height)
{
    const auto index = static_cast<std::size_t>(std::ranges::find(lanes, lane) - lanes.begin());
    const auto y = layout.y(index, m_laneScroll);
    if (index < lanes.size()
        && (y < rulerHeight + layout.roundRows.height() || y > height - layout.spacing / 2)) {
        m_laneScroll = std::clamp(m_laneScroll + y - height / 2, 0.0, layout.maxScroll);
    }
}

} // namespace lightcone::panels::timeline
