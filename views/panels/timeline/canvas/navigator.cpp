#include "views/panels/timeline/canvas/navigator.h"

#include "engine/trace/capabilities.h"
#include "views/common/run/time_axis.h"
#include "views/panels/timeline/canvas/event_lookup.h"

#include <QWidget>

#include <algorithm>
#include <utility>

namespace lightcone::panels::timeline {

Navigator::Navigator(const QWidget& widget, const common::theme::Cursor& cursor,
                     const common::run::RunView& run, Viewport& viewport,
                     StepViewport& stepViewport, ModeSelector& mode)
    : m_widget(widget)
    , m_cursor(cursor)
    , m_run(run)
    , m_viewport(viewport)
    , m_stepViewport(stepViewport)
    , m_mode(mode)
{
}

/// Finishes a navigation command by moving to `target`. The step axis ignores `target`, because its
/// anchor event determines the visible range.
void Navigator::moveTo(render::TimeScale target)
{
    m_viewport.setKeepsWholeRun(false);
    if (m_mode.showsSteps()) {
        emit pictureNeededNow();
    } else {
        m_viewport.setScaleWithinRun(std::move(target), m_run.now());
        emit pictureNeeded();
        emit scaleMoved();
    }
    emit viewChanged();
}

/// Finishes a navigation command by showing the interval on the current axis.
void Navigator::moveToInterval(Instant first, Instant last)
{
    if (m_mode.showsSteps()) {
        m_stepViewport.anchorAt(firstEventAtOrAfter(m_run, first), 0.05);
        refresh();
    } else {
        moveTo(scale().fitted(first, last));
    }
}

void Navigator::refresh()
{
    moveTo(scale());
}

double Navigator::cursorX() const
{
    return scale().x(m_cursor.event(), m_cursor.instant());
}

void Navigator::zoom(double x, double factor)
{
    x = std::max(x, scale().gutter);
    if (m_mode.showsSteps()) {
        zoomSteps(x, factor);
    } else if (m_mode.showsOverview()) {
        zoomOverview(x, factor);
    } else {
        zoomTime(x, factor);
    }
}

/// Zooms the step axis. Zooming in lengthens the arrows. Zooming out beyond their normal length
/// switches to the time axis, or to the overview if the whole run is already in view.
void Navigator::zoomSteps(double x, double factor)
{
    if (factor > 1 && !m_stepViewport.isZoomedIn()) {
        if (!m_viewport.showsAllSteps()) {
            m_mode.setSteps(false);
            moveTo(scale().zoomed(x, factor));
        } else if (m_mode.zoomsOutToOverview()) {
            showOverview();
        }
        return;
    }
    m_stepViewport.zoom(x, factor);
    refresh();
}

/// Zooms the time axis. Zooming in far enough switches to the step axis, and zooming out far enough
/// switches to the overview.
void Navigator::zoomTime(double x, double factor)
{
    if (factor > 1 && m_mode.zoomsOutToOverview()
        && scale().nanosecondsPerPixel >= wholeRunScale().nanosecondsPerPixel) {
        showOverview();
        return;
    }
    const auto zoomed = scale().zoomed(x, factor);
    m_mode.setOverview(factor > 1 && m_mode.needsOverview(zoomed.first, zoomed.last()));
    if (factor < 1 && m_mode.suitsSteps(zoomed.first, zoomed.last())) {
        m_stepViewport.anchorAt(lastEventAtX(m_run, scale(), x), m_viewport.shareAt(x));
        m_mode.setSteps(true);
    }
    moveTo(zoomed);
}

/// Zooms the overview. Zooming in far enough switches to the message diagram. Zooming out stops
/// when the whole run is visible.
void Navigator::zoomOverview(double x, double factor)
{
    const auto zoomed = scale().zoomed(x, factor);
    if (factor > 1 && zoomed.nanosecondsPerPixel >= wholeRunScale().nanosecondsPerPixel) {
        showOverview();
        return;
    }
    // In an idle cluster, a long range has few events, but their arrows would be vertical lines. So
    // the overview also stays at a coarse resolution.
    m_mode.setOverview(factor > 1 || zoomed.nanosecondsPerPixel > 5e6
                       || countEvents(m_run, zoomed.first, zoomed.last())
                           > ModeSelector::maxEventsWithArrows / 2);
    moveTo(zoomed);
}

void Navigator::pan(double pixels)
{
    if (m_mode.showsSteps()) {
        m_stepViewport.pan(pixels);
        refresh();
    } else {
        moveTo(scale().panned(pixels));
    }
}

void Navigator::fit()
{
    if (m_mode.showsOverview() || m_mode.needsOverview(Instant{}, m_run.now())) {
        showOverview();
    } else if (!m_viewport.showsAllSteps()) {
        m_mode.setSteps(false);
        moveTo(wholeRunScale());
    }
}

void Navigator::centreOn(Instant instant)
{
    if (m_mode.showsSteps()) {
        const auto event =
            instant == m_cursor.instant() ? m_cursor.event() : lastEventAtOrBefore(m_run, instant);
        m_stepViewport.showLaterEvents();
        m_stepViewport.anchorAt(event, 0.5);
        refresh();
    } else {
        moveTo(scale().panned(scale().x(instant) - scale().gutter - scale().plotWidth() / 2));
    }
}

void Navigator::resetView()
{
    m_hasFirstView = false;
    m_viewport.resetResolution();
    if (!m_mode.showsSteps()) {
        m_viewport.scrollTo(m_cursor.instant(), 0.85);
    }
    emit pictureNeeded();
    emit viewChanged();
}

void Navigator::showInterval(Instant first, Instant last)
{
    m_mode.setSteps(m_mode.suitsSteps(first, last));
    m_mode.setOverview(m_mode.needsOverview(first, last));
    moveToInterval(first, std::max(last, first + Duration(1)));
}

void Navigator::showOnTimeAxis(Instant first, Instant last)
{
    m_mode.setSteps(false);
    m_mode.setOverview(false);
    moveTo(scale().fitted(first, last));
}

void Navigator::showRange(Instant from, Instant to)
{
    updateSize();
    m_hasFirstView = true;
    m_viewport.clearFolds();
    // Only the step axis keeps arrows and labels from overlapping. A range that is too long for it
    // is shown in the overview.
    if (m_mode.isLesson() || from >= to || m_mode.suitsSteps(from, to)
        || (!m_mode.showsOverview() && m_mode.hasFewEvents(from, to)) || !m_mode.hasOverview()) {
        showInterval(from, to);
        return;
    }
    m_mode.setOverview(true);
    moveTo(scale().fitted(from, to));
}

void Navigator::showOverview()
{
    m_mode.setOverview(true);
    m_hasFirstView = true;
    m_viewport.setKeepsWholeRun(true);
    emit pictureNeeded();
    emit viewChanged();
}

void Navigator::showMessages()
{
    if (!m_mode.showsOverview()) {
        return;
    }
    m_mode.setOverview(false);
    const bool seesCursor = m_viewport.keepsWholeRun() || m_viewport.isInPlot(cursorX());
    const auto at = seesCursor ? m_cursor.instant() : scale().at(m_viewport.xAt(0.5));
    const double share = seesCursor && m_cursor.event().value >= m_run.eventCount() ? 0.85 : 0.5;
    m_viewport.zoomInOn(at, share, messageResolution());
    if (m_mode.prefersSteps() && !m_run.showsRealNodes()) {
        chooseSteps(true);
    } else {
        refresh();
    }
}

void Navigator::showMessages(Instant from, Instant to)
{
    if (!m_run.isOpen()) {
        return;
    }
    updateSize();
    m_hasFirstView = true;
    constexpr auto maxEvents = ModeSelector::maxReadableEvents;
    if (countEvents(m_run, from, to) > maxEvents) {
        to = m_run.timeOf(EventId(lastEventAtOrBefore(m_run, from).value + maxEvents));
    }
    m_mode.setOverview(false);
    m_viewport.clearFolds();
    m_mode.setSteps(m_mode.suitsSteps(from, to));
    moveToInterval(from, std::max(to, from + std::chrono::milliseconds(1)));
}

void Navigator::showStepsAround(EventId event)
{
    updateSize();
    m_hasFirstView = true;
    m_mode.setSteps(true);
    m_stepViewport.anchorAt(event, 0.2);
    refresh();
}

void Navigator::chooseSteps(bool steps)
{
    m_mode.setPrefersSteps(steps);
    if (!steps) {
        showMessages();
    }
    if (steps && !m_mode.showsSteps() && m_run.isOpen()) {
        const double share = m_viewport.shareAt(cursorX());
        if (share < 0 || share > 1) {
            m_stepViewport.anchorAt(lastEventAtX(m_run, scale(), m_viewport.xAt(0.5)), 0.5);
        } else if (m_cursor.event().value < m_run.eventCount() && !m_mode.isLesson()) {
            m_stepViewport.anchorAt(m_cursor.event(), share);
        } else {
            m_stepViewport.followEnd();
        }
    }
    m_mode.setSteps(steps);
    refresh();
}

void Navigator::foldTime(std::vector<render::FoldedInterval> folds)
{
    m_mode.setSteps(false);
    m_mode.setOverview(false);
    moveTo(m_viewport.scaleWithFolds(std::move(folds), m_run.now()));
}

bool Navigator::unfoldTime(const render::HitTarget& fold)
{
    if (!m_mode.showsSteps()) {
        auto folds = scale().folds;
        folds.erase(folds.begin() + static_cast<std::ptrdiff_t>(fold.count));
        foldTime(std::move(folds));
        return true;
    }
    if (fold.count == 0) {
        return false;
    }
    m_stepViewport.unfold(fold.event, fold.last);
    refresh();
    return true;
}

void Navigator::beginRun(bool isAboveStrip)
{
    const bool live = m_run.showsRealNodes();
    if (std::exchange(m_showsLiveRun, live) || live || m_mode.showsOverview()) {
        m_viewport.rewind(messageResolution());
    }
    m_hasFirstView = live;
    m_mode.chooseForNewRun(isAboveStrip);
    m_viewport.setKeepsWholeRun(m_mode.showsOverview());
    m_stepViewport.resetZoom();
}

void Navigator::beginBranch()
{
    m_viewport.clearFolds(); // the folded intervals may not be quiet on this branch
    m_viewport.clearStepAxis();
    m_stepViewport.reset();
    m_stepViewport.slideAnimation().stop();
    m_hasFirstView = m_hasFirstView && m_run.isOpen();
}

/// Updates the viewport to the widget's size. The resize event is not used for this, because it
/// lacks the old size if Qt postponed it until the widget was shown.
void Navigator::updateSize()
{
    m_viewport.resize(m_widget.width(), m_widget.height(),
                      m_mode.showsSteps() ? std::nullopt : std::optional(m_cursor.instant()));
}

void Navigator::chooseFirstView()
{
    m_hasFirstView = true;
    m_mode.chooseForFirstView();
    if (m_mode.showsOverview()) {
        m_viewport.setKeepsWholeRun(true);
        return;
    }
    m_viewport.setKeepsWholeRun(m_run.isRecorded() && !m_run.showsRealNodes() && !m_mode.isLesson()
                                && m_mode.hasTimes());
    if (!m_mode.showsSteps()) {
        m_viewport.clearStepAxis();
        const auto length = static_cast<double>(m_run.now().time_since_epoch().count());
        if (length > 0 && length < Viewport::defaultResolution * scale().plotWidth()
            && m_run.eventCount() > 30) {
            m_viewport.setScale(scale().fitted(Instant{}, m_run.now()));
        }
    }
}

void Navigator::updateWholeRun()
{
    if (m_viewport.keepsWholeRun() && !m_mode.showsSteps()) {
        m_viewport.setScale(wholeRunScale());
    }
}

void Navigator::adoptSteps(const RenderedTimelinePtr& previous, const RenderedTimeline& rendered,
                           bool isLatest)
{
    m_viewport.adoptStepAxis(rendered.scale);
    if (!rendered.scale.steps) {
        m_stepViewport.slideAnimation().stop();
        return;
    }
    m_stepViewport.slideAnimation().start(previous, rendered);
    if (!isLatest) {
        return;
    }
    if (m_viewport.keepsWholeRun() && !m_viewport.showsAllSteps()) {
        m_mode.setSteps(false);
        emit pictureNeeded();
    } else {
        // Anchor the axis in the middle of the new picture. Layout is cheapest with a nearby
        // anchor, and clamping at the ends of the run may have shifted the old anchor.
        m_stepViewport.recentreAnchor();
    }
}

render::TimeScale Navigator::wholeRunScale() const
{
    const auto end = std::max(m_run.now(), Instant(std::chrono::milliseconds(1)));
    return m_mode.showsOverview() ? common::run::wholeRunScale(m_run, scale(), m_plannedEnd)
                                  : scale().fitted(Instant{}, end);
}

/// Returns the nanoseconds per pixel at which the run's messages are shown until the user zooms.
double Navigator::messageResolution() const
{
    constexpr double live = 5'000'000; // A live run advances in real time, so show a few seconds.
    constexpr double polled = 50'000'000; // A polled run has few events, so show most of a minute.
    if (!m_run.showsRealNodes() || !m_run.trace()) {
        return Viewport::defaultResolution;
    }
    return trace::capabilitiesOf(m_run.trace()->about()).seesRequests ? live : polled;
}

} // namespace lightcone::panels::timeline
