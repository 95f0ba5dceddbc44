#pragma once

#include "engine/render/timeline/timeline.h"

#include <optional>
#include <vector>

namespace lightcone::panels::timeline {

/// The visible part of the diagram: the time range with its folds, and the vertical scroll position
/// of the lanes. A share is a horizontal position in the plot, from 0 at the gutter to 1 at the
/// right edge. A resolution is in nanoseconds per pixel.
class Viewport
{
public:
    static constexpr double defaultResolution = 100'000;
    static constexpr double rulerHeight = 34;

    [[nodiscard]] const render::TimeScale& scale() const { return m_scale; }
    [[nodiscard]] double xAt(double share) const;
    [[nodiscard]] double shareAt(double x) const;
    [[nodiscard]] bool isInPlot(double x) const;

    void setScale(render::TimeScale scale);
    void resetResolution() { m_scale.nanosecondsPerPixel = defaultResolution; }

    /// Sets the scale, but keeps a part of the run in view. The run ends at `now`.
    void setScaleWithinRun(render::TimeScale scale, Instant now);

    /// Shows the beginning of the run at the given resolution.
    void rewind(double resolution);

    /// Scrolls until the instant is at the share, but at most a small margin before the beginning.
    void scrollTo(Instant instant, double share);

    /// Zooms in to `maxResolution` if the scale is coarser, and puts the instant at the share.
    void zoomInOn(Instant instant, double share, double maxResolution);

    /// If `keepVisible` was in view and the plot becomes too narrow for it, scrolls to it.
    void resize(double width, double height, std::optional<Instant> keepVisible);

    /// Returns whether the gutter's width has changed.
    bool setGutter(double gutter);

    /// Whether the whole run stays in view while it grows. That ends when the user moves the view.
    [[nodiscard]] bool keepsWholeRun() const { return m_keepsWholeRun; }
    void setKeepsWholeRun(bool keeps) { m_keepsWholeRun = keeps; }

    /// Returns a scale with the given folds that shows the same time, so that the unfolded time
    /// gets more room. The run ends at `now`.
    [[nodiscard]] render::TimeScale scaleWithFolds(std::vector<render::FoldedInterval> folds,
                                                   Instant now) const;
    void clearFolds() { m_scale.folds.clear(); }

    /// Takes the step axis from the scale of a rendered picture, which may have none.
    void adoptStepAxis(const render::TimeScale& rendered);
    void clearStepAxis() { m_scale.steps.reset(); }

    /// Replaces a step axis by a time axis that shows the same interval.
    void convertToTimeAxis();

    /// Whether a step axis shows both the beginning and the end of the run.
    [[nodiscard]] bool showsAllSteps() const;

    /// How far the lanes are scrolled up, in pixels.
    [[nodiscard]] double laneScroll() const { return m_laneScroll; }
    void setLaneScroll(double pixels) { m_laneScroll = pixels; }
    void scrollLanesBy(double pixels, double maxScroll);
    void limitLaneScroll(double maxScroll);

    /// Centres the lane in a widget of the given height, unless the lane is in view or not listed.
    void revealLane(NodeId lane, const std::vector<NodeId>& lanes, const render::LaneLayout& layout,
                    double height);

private:
    render::TimeScale m_scale{.nanosecondsPerPixel = defaultResolution};
    bool m_keepsWholeRun = false;
    double m_laneScroll = 0;
};

} // namespace lightcone::panels::timeline
