#pragma once

#include "engine/picture/timeline/timeline_svg.h"
#include "views/run/of_trace.h"
#include "views/run/run_view.h"
#include "views/theme/cursor.h"
#include "views/theme/theme.h"
#include "views/timeline/glide.h"
#include "views/timeline/timeline_renderer.h"

#include <QWidget>

namespace lightcone::timeline {

/// The space-time diagram as a widget. TimelineRenderer creates its pictures; this class shows and
/// scrolls them and handles the mouse.
class Canvas final : public QWidget
{
    Q_OBJECT

public:
    Canvas(const theme::Theme& theme, theme::Cursor& cursor, run::RunView& run,
           QWidget* parent = nullptr);

    /// Sets the filter; nothing: no filter.
    void ask(std::optional<query::Query> question);

    /// Chooses the axis. Steps give way to time while a long stretch is shown, and come back for a
    /// short one; time stays.
    void chooseSteps(bool steps);
    [[nodiscard]] bool showsSteps() const { return m_steps; }

    /// Stamps the events with a clock. That needs their room, so it chooses the axis "Steps".
    void chooseClocks(picture::Clocks clocks);
    [[nodiscard]] picture::Clocks clocks() const { return m_clocks; }

    /// Shows the whole run without arrows, and keeps all of it in view while it grows.
    void showOverview();

    /// All of that time: its messages if they are few enough to read, or else its overview.
    void showRange(Instant from, Instant to);
    [[nodiscard]] bool showsOverview() const { return m_overview; }

    /// Leaves the faults and answers out of the overview of the whole run.
    void setAboveStrip(bool above);
    [[nodiscard]] bool isAboveStrip() const { return m_isAboveStrip; }

    /// The overview draws this run in place of the current branch; nullptr ends that.
    void showPreview(trace::TracePtr trace, std::shared_ptr<const episodes::Story> story);

    /// The button that is down will neither click nor pan.
    void cancelPress() { m_drag = Drag::None; }

    /// Shows the messages around the cursor.
    void showMessages();

    /// Shows the messages of that time, or its first ones if they are too many to be read.
    void showMessages(Instant from, Instant to);

    /// In a lesson the picture ends where the lesson is, and has no narration.
    void setLesson(bool lesson);
    void setLit(const picture::Lit& lit);

    void zoom(double x, double factor);
    void pan(double pixels);
    void fit(); ///< shows the whole run
    /// Chooses the initial view: all of a recording, otherwise the part around the cursor, where
    /// single messages are visible.
    void frame();
    void show(Instant first, Instant last);
    void centreOn(Instant instant);

    /// Shows what led to the event and what followed, with room for their words.
    void showStepsAround(EventId event);

    /// Moves the cursor by that many events, on the given node or on any.
    void stepEvents(int by, NodeId on);
    void goToStart();
    void goToEnd();

    /// Switches between one lane per client and a shared lane.
    void turnClients();

    [[nodiscard]] const picture::MessageTypes& hidden() const { return m_hidden; }
    void hideTypes(picture::MessageTypes types);

    /// Gives these members one lane; they leave the groups that they were in.
    void foldNodes(std::vector<NodeId> members);
    void foldTime(std::vector<picture::Fold> folds);

    /// Whether anything is hidden or folded.
    [[nodiscard]] bool isReduced() const;
    void showEverything();

    /// Draws again, after the run's notes or arrows have changed.
    void redraw() { order(); }

    /// The next click on an event is reported by picked() and selects nothing. Esc cancels.
    void pick();

    /// What an exported picture takes over from this one.
    [[nodiscard]] picture::SvgOptions pictureOptions() const;
    [[nodiscard]] picture::Subject subjectAt(QPointF at) const;

    /// The event under a point; of a message, the nearer end. None if there is none.
    [[nodiscard]] EventId eventAt(QPointF at) const;

    [[nodiscard]] const picture::Scale& scale() const { return m_scale; }

    /// The newest picture; nullptr before the first. A picture of another trace stays until the
    /// next one is ready, but without the parts that name events.
    [[nodiscard]] const RenderedTimelinePtr& prepared() const
    {
        return *m_prepared ? *m_prepared : m_pixels;
    }

    /// The tooltip for an element; empty for nothing.
    [[nodiscard]] QString describe(const picture::Subject& subject) const;

    /// Whether the picture is up to date.
    [[nodiscard]] bool settled() const;

    [[nodiscard]] QSize sizeHint() const override { return {900, 320}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 120}; }

    /// How far the lanes are scrolled, in pixels.
    [[nodiscard]] int laneScroll() const { return static_cast<int>(m_scroll); }
    void scrollLanes(int pixels);

signals:
    /// The picture or the displayed range has changed.
    void shownChanged();
    void picked(lightcone::EventId event);
    /// A note or an arrow was double-clicked.
    void annotationOpened(lightcone::EventId event, lightcone::EventId to);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    static constexpr double rulerHeight = 34;
    enum class Drag { None, Pressed, Pan, Scrub };

    void begin();
    void restart();
    void repaintAll();
    void order();
    void orderNow(bool glides);
    void chooseFirstView();
    [[nodiscard]] bool hasTimes() const;
    void setSteps(bool steps);
    void setOverview(bool overview);
    [[nodiscard]] bool opensOnOverview() const;
    [[nodiscard]] bool isCrowded(Instant first, Instant last) const;
    [[nodiscard]] std::uint64_t eventsBetween(Instant first, Instant last) const;
    [[nodiscard]] picture::Scale wholeRun() const;
    [[nodiscard]] picture::OverviewOptions overviewOptions() const;
    void zoomOverview(double x, double factor);
    [[nodiscard]] double messageScale() const;
    [[nodiscard]] picture::TimelineOptions shownOptions() const;
    void anchorAt(EventId event, double share);
    void holdSteps();
    void followSteps(bool moved);
    void receiveSteps(const RenderedTimelinePtr& before);
    void zoomSteps(double x, double factor);
    [[nodiscard]] bool isShort(Instant first, Instant last) const;
    [[nodiscard]] double cursorX() const { return m_scale.x(m_cursor.event(), m_cursor.instant()); }
    void announceSelection();
    [[nodiscard]] EventId reasonedStep(EventId send, EventId end) const;
    [[nodiscard]] QString describeReason(EventId event) const;
    [[nodiscard]] EventId lastAt(double x) const;
    void follow();
    void revealSelection();
    void putCursorAt(double share);
    void takeSize();
    void receive(const RenderedTimelinePtr& picture);
    void setScale(picture::Scale scale);
    void scrub(double x);
    void click(const picture::Subject& subject, QPointF at);
    void pickRequest(const picture::Subject& subject, double x);
    bool unfold(const picture::Subject& subject, QPointF at);
    void look(EventId event, bool selectNode = true);
    [[nodiscard]] EventId tellingEnd(EventId request) const;
    [[nodiscard]] EventId lastAtOrBefore(Instant instant) const;
    [[nodiscard]] picture::TimelineOptions options() const;
    [[nodiscard]] QString describeOperation(EventId request) const;
    [[nodiscard]] QString describeMessage(EventId send, EventId end) const;

    const theme::Theme& m_theme;
    theme::Cursor& m_cursor;
    run::RunView& m_run;
    TimelineRenderer m_preparer;
    run::OfTrace<RenderedTimelinePtr> m_prepared{m_run};
    RenderedTimelinePtr m_pixels; ///< of the newest picture
    std::shared_ptr<theme::Painter> m_painter; ///< used by the renderer's thread
    std::unique_ptr<theme::Painter> m_ownPainter; ///< used by the window's thread
    std::shared_ptr<const picture::TextMeasure> m_measure;
    picture::Scale m_scale{};
    bool m_steps = true; ///< the axis that is shown
    bool m_prefersSteps = true;
    bool m_overview = false; ///< on the axis of time
    run::OfTrace<picture::StepAxisView> m_view{m_run};
    double m_room = 1; ///< stretches the arrows of steps
    Glide m_glide;
    bool m_lesson = false;
    run::OfTrace<picture::Lit> m_lit{m_run};
    bool m_selecting = false; ///< the cursor is moved by this widget
    bool m_whole = false; ///< keeps all of the run in view, until the user moves
    double m_scroll = 0;
    NodeId m_lastNode{};
    picture::MessageTypes m_hidden;
    std::vector<std::vector<NodeId>> m_groups;
    bool m_foldsEqual = true; ///< until the user unfolds them
    bool m_picking = false;
    picture::Clients m_clients = picture::Clients::Together;
    picture::Clocks m_clocks = picture::Clocks::None;
    bool m_showsLive = false; ///< the scale of a live run is too coarse for the next run
    bool m_fitted = false; ///< whether the initial view was chosen
    std::optional<query::Query> m_question;
    std::uint64_t m_questionVersion = 0;
    std::uint64_t m_version = 1;
    std::uint64_t m_serial = 0;
    EventId m_lastCursor{};
    Instant m_lastInstant{};
    Drag m_drag = Drag::None;
    QPointF m_pressed;
    QPointF m_dragged;
    bool m_isAboveStrip = false;
    trace::TracePtr m_previewTrace;
    std::shared_ptr<const episodes::Story> m_previewStory;
};

} // namespace lightcone::timeline
