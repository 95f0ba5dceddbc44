#pragma once

#include "engine/render/timeline/timeline_svg.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"
#include "views/panels/timeline/canvas/cursor_follower.h"
#include "views/panels/timeline/canvas/diagram_content.h"
#include "views/panels/timeline/canvas/diagram_describer.h"
#include "views/panels/timeline/canvas/event_selector.h"
#include "views/panels/timeline/canvas/folding.h"
#include "views/panels/timeline/canvas/hit_tester.h"
#include "views/panels/timeline/canvas/input_handler.h"
#include "views/panels/timeline/canvas/mode_selector.h"
#include "views/panels/timeline/canvas/navigator.h"
#include "views/panels/timeline/canvas/picture_store.h"
#include "views/panels/timeline/canvas/step_viewport.h"
#include "views/panels/timeline/canvas/viewport.h"
#include "views/panels/timeline/timeline_renderer.h"

#include <QWidget>

#include <utility>

namespace lightcone::panels::timeline {

/// The space-time diagram as a widget. It requests pictures from TimelineRenderer, paints them, and
/// connects the run and the cursor to the classes that hold the state of the view. Most public
/// methods forward to one of these classes.
class Canvas final : public QWidget
{
    Q_OBJECT

public:
    Canvas(const common::theme::Theme& theme, common::theme::Cursor& cursor,
           common::run::RunView& run, QWidget* parent = nullptr);

    /// Sets the filter; nullopt removes it.
    void setFilter(std::optional<analysis::query::Query> question);

    /// Chooses the step axis or the time axis. The step axis switches to time while a long interval
    /// is shown, and returns for a short one. The time axis never switches.
    void chooseSteps(bool steps) { m_navigator.chooseSteps(steps); }
    [[nodiscard]] bool showsSteps() const { return m_mode.showsSteps(); }

    /// Labels the events with a logical clock. The labels need space, so this also chooses the step
    /// axis.
    void chooseClocks(render::ClockKind clocks);
    [[nodiscard]] render::ClockKind clocks() const { return m_content.clocks(); }

    /// Shows the whole run without arrows, and keeps all of it in view while it grows.
    void showOverview() { m_navigator.showOverview(); }

    /// Shows the whole interval: as messages if they are few enough to read, otherwise as an
    /// overview.
    void showRange(Instant from, Instant to) { m_navigator.showRange(from, to); }
    [[nodiscard]] bool showsOverview() const { return m_mode.showsOverview(); }

    /// Sets whether the fault strip is below. If so, the overview of the whole run omits the faults
    /// and responses.
    void setAboveStrip(bool above);
    [[nodiscard]] bool isAboveStrip() const { return m_content.isAboveStrip(); }

    /// Extends the overview of the whole run to the strip's planned end, so that their axes agree.
    void setPlannedEnd(Instant end)
    {
        m_navigator.setPlannedEnd(end);
        requestPicture();
    }

    /// Draws this trace in the overview instead of the current branch. nullptr ends the preview.
    void showPreview(trace::TracePtr trace,
                     std::shared_ptr<const explain::episodes::EpisodeLog> episodeLog);

    /// Ignores the current mouse press, so that it neither clicks nor pans.
    void cancelPress() { m_input.cancelDrag(); }

    /// Shows the messages around the cursor.
    void showMessages() { m_navigator.showMessages(); }

    /// Shows the messages of the interval, or only the first ones if there are too many to read.
    void showMessages(Instant from, Instant to) { m_navigator.showMessages(from, to); }

    /// Sets the lesson mode, in which the picture ends at the lesson's position and has no
    /// narration.
    void setLesson(bool lesson);
    /// A presentation keeps the pending choices narrow, and steps with the arrow and page keys.
    void setPresented(bool presented);
    void setHighlight(const render::Highlight& highlight);

    void zoom(double x, double factor) { m_navigator.zoom(x, factor); }
    void zoomAtCursor(double factor) { m_navigator.zoom(m_navigator.cursorX(), factor); }
    void pan(double pixels) { m_navigator.pan(pixels); }
    void fit() { m_navigator.fit(); } ///< shows the whole run
    /// Chooses the initial view: all of a recording, otherwise the part around the cursor, where
    /// single messages are visible.
    void resetView() { m_navigator.resetView(); }
    void showInterval(Instant first, Instant last) { m_navigator.showInterval(first, last); }
    void centreOn(Instant instant) { m_navigator.centreOn(instant); }

    /// Shows the steps that led to the event and that followed it, with space for their labels.
    void showStepsAround(EventId event) { m_navigator.showStepsAround(event); }

    void goToStart() { m_selector.goToStart(); }
    void goToEnd() { m_selector.goToEnd(); }

    [[nodiscard]] const render::MessageTypes& hiddenTypes() const
    {
        return m_folding.hiddenTypes();
    }
    void hideTypes(render::MessageTypes types);

    /// Gives these members one shared lane, and removes them from their previous groups.
    void foldNodes(std::vector<NodeId> members);
    void foldTime(std::vector<render::FoldedInterval> folds)
    {
        m_navigator.foldTime(std::move(folds));
    }

    /// Whether anything is hidden or folded.
    [[nodiscard]] bool hasHiddenParts() const;
    void showEverything();

    /// Draws again, after the run's notes or arrows have changed.
    void redraw() { requestPicture(); }

    /// The next click on an event emits eventPicked() and selects nothing. Esc cancels.
    void startPicking() { m_input.startPicking(); }

    /// Returns the options with which an exported picture matches this view.
    [[nodiscard]] render::SvgOptions pictureOptions() const { return m_content.svgOptions(); }
    [[nodiscard]] render::HitTarget subjectAt(QPointF at) const
    {
        return m_hitTester.subjectAt(at);
    }

    /// Returns the event under a point, or EventId{} if there is none. For a message, returns the
    /// nearer end.
    [[nodiscard]] EventId eventAt(QPointF at) const { return m_hitTester.eventAt(at); }

    [[nodiscard]] const render::TimeScale& scale() const { return m_viewport.scale(); }

    /// Returns the newest picture, or nullptr before the first. A picture of a previous trace stays
    /// until the next one is ready, but without the parts that refer to events.
    [[nodiscard]] const RenderedTimelinePtr& renderedTimeline() const { return m_pictures.shown(); }

    /// Returns the tooltip for an element, or an empty string if it has none.
    [[nodiscard]] QString tooltipOf(const render::HitTarget& target) const
    {
        return m_describer.tooltip(target);
    }

    /// Whether the picture is up to date.
    [[nodiscard]] bool isUpToDate() const;

    [[nodiscard]] QSize sizeHint() const override { return {900, 320}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 120}; }

    /// How far the lanes are scrolled, in pixels.
    [[nodiscard]] int laneScroll() const { return static_cast<int>(m_viewport.laneScroll()); }
    void scrollLanes(int pixels);

signals:
    /// The picture or the displayed range has changed.
    void viewChanged();
    void eventPicked(lightcone::EventId event);
    /// A note or an arrow was double-clicked.
    void annotationOpened(lightcone::EventId event, lightcone::EventId to);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void wheelEvent(QWheelEvent* event) override { m_input.wheel(*event); }
    void mousePressEvent(QMouseEvent* event) override { m_input.mousePress(*event); }
    void mouseMoveEvent(QMouseEvent* event) override { m_input.mouseMove(*event); }
    void mouseReleaseEvent(QMouseEvent* event) override { m_input.mouseRelease(*event); }
    void mouseDoubleClickEvent(QMouseEvent* event) override { m_input.mouseDoubleClick(*event); }
    void leaveEvent(QEvent* /*event*/) override { m_input.leave(); }
    void keyPressEvent(QKeyEvent* event) override;

private:
    enum class Transition { Jump, Glide };

    void connectParts();
    void applyTheme();
    void beginRun();
    void beginBranch();
    void handleCursorChange();
    [[nodiscard]] CursorFollower::Interaction interaction() const;
    void revealSelection();
    void announceSelection();
    void requestPicture();
    void requestPictureNow(Transition transition);
    void receivePicture(const RenderedTimelinePtr& rendered);
    void paintPicture(QPainter& painter) const;

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    TimelineRenderer m_renderer;
    std::shared_ptr<common::theme::Painter> m_painter; ///< used by the renderer's thread
    std::unique_ptr<common::theme::Painter> m_ownPainter; ///< used by the GUI thread
    std::shared_ptr<const render::TextMeasure> m_measure;

    // Each part refers only to parts that are declared before it.
    Viewport m_viewport;
    Folding m_folding;
    PictureStore m_pictures{m_run};
    StepViewport m_stepViewport{m_run, m_viewport};
    ModeSelector m_mode{m_cursor, m_run, m_viewport, m_stepViewport};
    DiagramContent m_content{m_cursor, m_run,     m_viewport, m_stepViewport,
                             m_mode,   m_folding, m_pictures};
    DiagramDescriber m_describer{m_run, m_mode, m_pictures, m_content};
    HitTester m_hitTester{m_run, m_viewport, m_stepViewport.slideAnimation(), m_mode, m_pictures};
    Navigator m_navigator{*this, m_cursor, m_run, m_viewport, m_stepViewport, m_mode};
    CursorFollower m_follower{m_cursor, m_run, m_viewport, m_stepViewport, m_mode, m_navigator};
    EventSelector m_selector{m_cursor, m_run, m_viewport, m_mode, m_hitTester};
    InputHandler m_input;
};

} // namespace lightcone::panels::timeline
