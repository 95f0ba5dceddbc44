#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/panels/timeline/canvas/mode_selector.h"
#include "views/panels/timeline/canvas/step_viewport.h"
#include "views/panels/timeline/canvas/viewport.h"

#include <QObject>

#include <vector>

class QWidget;

namespace lightcone::panels::timeline {

/// The commands that move the view: zooming, panning, showing an interval and folding time. Each
/// command chooses the mode, moves that mode's viewport, and requests a picture with a signal.
/// Canvas documents the commands that it forwards.
class Navigator final : public QObject
{
    Q_OBJECT

public:
    /// Only the size of `widget` is read.
    Navigator(const QWidget& widget, const common::theme::Cursor& cursor,
              const common::run::RunView& run, Viewport& viewport, StepViewport& stepViewport,
              ModeSelector& mode);

    void zoom(double x, double factor);
    void pan(double pixels);
    void fit();
    void centreOn(Instant instant);

    /// Returns to the default resolution, and lets the next picture choose the first view again.
    void resetView();

    /// Shows the interval in the mode that suits its number of events.
    void showInterval(Instant first, Instant last);
    void showOnTimeAxis(Instant first, Instant last);
    void showRange(Instant from, Instant to);
    void showOverview();
    void showMessages();
    void showMessages(Instant from, Instant to);
    void showStepsAround(EventId event);
    void chooseSteps(bool steps);

    void foldTime(std::vector<render::FoldedInterval> folds);

    /// Opens a fold of either axis. Returns false if the fold hides nothing.
    bool unfoldTime(const render::HitTarget& fold);

    /// Finishes a command that does not change the scale: stops keeping the whole run in view, and
    /// requests a picture.
    void refresh();

    [[nodiscard]] double cursorX() const;

    /// Chooses mode and scale for a run that was just opened.
    void beginRun(bool isAboveStrip);

    /// Forgets the positions that belong to the previous branch.
    void beginBranch();

    /// Takes the widget's size, and keeps a visible cursor visible.
    void updateSize();

    /// Whether the run has events, but neither a command nor chooseFirstView() has chosen a view.
    [[nodiscard]] bool needsFirstView() const { return !m_hasFirstView && m_run.eventCount() > 0; }
    void chooseFirstView();

    /// Fits the time axis to the run, if the viewport keeps the whole run in view.
    void updateWholeRun();

    /// Takes the step axis from a new picture, and slides to it. `isLatest` is true if the picture
    /// belongs to the latest request.
    void adoptSteps(const RenderedTimelinePtr& previous, const RenderedTimeline& rendered,
                    bool isLatest);

    /// Extends the overview of the whole run to this time.
    void setPlannedEnd(Instant end) { m_plannedEnd = end; }

signals:
    /// A new picture is needed. The request may wait while the slide animation cools down.
    void pictureNeeded();
    /// A new picture is needed at once, and without a slide animation.
    void pictureNeededNow();
    /// The time axis has moved, so the previous picture should be painted at its new position.
    void scaleMoved();
    /// The displayed range or the mode has changed.
    void viewChanged();

private:
    [[nodiscard]] const render::TimeScale& scale() const { return m_viewport.scale(); }
    void moveTo(render::TimeScale target);
    void moveToInterval(Instant first, Instant last);
    void zoomSteps(double x, double factor);
    void zoomTime(double x, double factor);
    void zoomOverview(double x, double factor);
    [[nodiscard]] render::TimeScale wholeRunScale() const;
    [[nodiscard]] double messageResolution() const;

    const QWidget& m_widget;
    const common::theme::Cursor& m_cursor;
    const common::run::RunView& m_run;
    Viewport& m_viewport;
    StepViewport& m_stepViewport;
    ModeSelector& m_mode;
    Instant m_plannedEnd{};
    bool m_hasFirstView = false;
    bool m_showsLiveRun = false; ///< a live run's scale is too coarse to keep for the next run
};

} // namespace lightcone::panels::timeline
