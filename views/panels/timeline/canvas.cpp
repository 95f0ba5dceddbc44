#include "views/panels/timeline/canvas.h"

#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/causes/value_history_model.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/painter.h"

#include <QHelpEvent>
#include <QNativeGestureEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::panels::timeline {

Canvas::Canvas(const common::theme::Theme& theme, common::theme::Cursor& cursor,
               common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_cursor(cursor)
    , m_run(run)
    , m_input(*this, cursor, run, m_viewport, m_mode, m_folding, m_pictures, m_hitTester,
              m_navigator, m_selector)
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(
        tr("A lane for each node and an arrow for each message. Arrow keys step by event, with "
           "Ctrl by the selected node's events; plus and minus zoom."));
    connectParts();
    connect(&theme, &common::theme::Theme::changed, this, &Canvas::applyTheme);
    connect(&run, &common::run::RunView::opened, this, &Canvas::beginRun);
    connect(&run, &common::run::RunView::branchChanged, this, &Canvas::beginBranch);
    connect(&run, &common::run::RunView::eventsAppended, this, [this] {
        m_follower.follow(interaction());
        requestPicture();
    });
    connect(&cursor, &common::theme::Cursor::changed, this, &Canvas::handleCursorChange);
    connect(&run, &common::run::RunView::linearizabilityChanged, this, &Canvas::requestPicture);
    connect(&run, &common::run::RunView::stagingChanged, this,
            [this] { requestPictureNow(Transition::Glide); });
    connect(&run, &common::run::RunView::episodeLogChanged, this, [this] {
        if (showsOverview()) {
            requestPicture();
        }
    });
    for (const auto signal :
         {&common::run::ManualStepper::listChanged, &common::run::ManualStepper::modeChanged}) {
        connect(&run.stepper(), signal, this, [this] { requestPictureNow(Transition::Glide); });
    }
    connect(&run.stepper(), &common::run::ManualStepper::hidesFutureChanged, this, [this] {
        if (showsSteps() && m_run.isOpen()) {
            m_follower.followSteps(true, interaction());
        }
        update();
    });
    connect(&run.perspective(), &common::run::PerspectiveModel::changed, this,
            &Canvas::requestPicture);
    connect(&run.valueHistory(), &common::run::ValueHistoryModel::selectionChanged, this,
            &Canvas::requestPicture);
    connect(&cursor, &common::theme::Cursor::rangeRequested, this, &Canvas::showInterval);
    applyTheme();
}

void Canvas::connectParts()
{
    connect(&m_renderer, &TimelineRenderer::pictureReady, this, &Canvas::receivePicture);
    connect(&m_stepViewport.slideAnimation(), &SlideAnimation::moved, this,
            qOverload<>(&QWidget::update));
    connect(&m_stepViewport.slideAnimation(), &SlideAnimation::cooldownFinished, this,
            &Canvas::requestPicture);
    connect(&m_navigator, &Navigator::pictureNeeded, this, &Canvas::requestPicture);
    connect(&m_navigator, &Navigator::pictureNeededNow, this,
            [this] { requestPictureNow(Transition::Jump); });
    connect(&m_navigator, &Navigator::scaleMoved, this, qOverload<>(&QWidget::update));
    connect(&m_navigator, &Navigator::viewChanged, this, &Canvas::viewChanged);
    connect(&m_input, &InputHandler::pictureNeeded, this, &Canvas::requestPicture);
    connect(&m_input, &InputHandler::picked, this, &Canvas::eventPicked);
    connect(&m_input, &InputHandler::annotationOpened, this, &Canvas::annotationOpened);
}

void Canvas::applyTheme()
{
    m_painter = std::make_shared<common::theme::Painter>(m_theme);
    m_ownPainter = std::make_unique<common::theme::Painter>(m_theme);
    m_measure = std::make_shared<common::theme::FontMeasure>(m_theme);
    requestPicture();
    update();
}

void Canvas::beginRun()
{
    m_folding.reset();
    m_navigator.beginRun(isAboveStrip());
    beginBranch();
}

void Canvas::beginBranch()
{
    m_pictures.invalidate();
    m_content.endPreview();
    m_navigator.beginBranch();
    m_input.cancelPicking();
    m_follower.forgetEvent();
    if (!m_run.isOpen()) {
        m_pictures.clearPixels();
        update();
        emit viewChanged();
        return;
    }
    if (showsSteps()) {
        m_follower.follow(interaction());
    }
    requestPicture();
}

void Canvas::handleCursorChange()
{
    revealSelection();
    announceSelection();
    m_follower.follow(interaction());
    requestPicture();
    // While the cursor follows a running run, the requested picture triggers the repaint instead.
    if (!m_run.snapshot().running || !m_cursor.followsEnd()
        || m_stepViewport.slideAnimation().isCoolingDown()) {
        update();
    }
}

CursorFollower::Interaction Canvas::interaction() const
{
    return {.drag = m_input.drag(), .isSelecting = m_selector.isSelecting()};
}

/// Scrolls to the lane of a node or an event that has just been selected.
void Canvas::revealSelection()
{
    const auto node = m_follower.takeSelectedNode(m_input.drag());
    if (node && m_run.trace() && renderedTimeline() && !showsOverview()) {
        const auto options = m_content.shownOptions();
        m_viewport.revealLane(options.laneOf(node), options.lanes,
                              render::layOutLanes(m_run.trace()->about(), options, height()),
                              height());
    }
}

/// Sets the accessible name to the selected event. A screen reader speaks the focused widget's name
/// whenever it changes. No event is announced during playback.
void Canvas::announceSelection()
{
    const auto event = m_cursor.event();
    auto name = tr("Timeline");
    if (m_run.trace() && m_run.hasEvent(event)
        && (m_selector.isSelecting() || !m_cursor.followsEnd())
        && m_run.timeOf(event) == m_cursor.instant()) {
        name += QStringLiteral(": ") + m_describer.spokenText(event);
    }
    if (name != accessibleName()) {
        setAccessibleName(name);
    }
}

/// Requests a new picture. While the slide animation of the step axis is cooling down, only a
/// selection by the user triggers a new picture.
void Canvas::requestPicture()
{
    if (!showsSteps() || !m_stepViewport.slideAnimation().isCoolingDown()
        || m_selector.isSelecting()) {
        requestPictureNow(Transition::Glide);
    }
}

void Canvas::requestPictureNow(Transition transition)
{
    if (!m_run.isOpen() || !m_run.trace() || width() < 40 || height() < 40) {
        return;
    }
    // During manual stepping, wait for the list of choices, which arrives within a frame. A picture
    // without the choices would flicker after each step.
    if (m_content.showsChoices() && m_run.stepper().isListing() && !m_run.snapshot().running
        && m_run.abilities().changePace) {
        return;
    }
    m_navigator.updateSize();
    if (m_navigator.needsFirstView()) {
        m_navigator.chooseFirstView();
        if (!showsOverview()) {
            m_follower.forgetEvent();
            m_follower.follow(interaction());
        }
    }
    m_navigator.updateWholeRun();
    auto request = m_content.renderRequest();
    request.glides = transition == Transition::Glide && m_input.drag() != DragMode::Pan
        && !m_theme.reducedMotion();
    request.pixelRatio = devicePixelRatioF();
    request.painter = m_painter;
    request.measure = m_measure;
    m_pictures.stamp(request);
    m_renderer.submit(std::move(request));
}

void Canvas::receivePicture(const RenderedTimelinePtr& rendered)
{
    if (!m_run.isOpen()) {
        return;
    }
    const auto previous = m_pictures.current();
    m_pictures.receive(rendered);
    if (m_viewport.setGutter(rendered->scale.gutter) && m_viewport.keepsWholeRun()) {
        requestPicture();
    }
    m_stepViewport.slideAnimation().setFrameInterval(m_run.frameInterval());
    // A picture of another trace leaves the current picture unchanged.
    if (showsSteps() && m_pictures.current() != previous) {
        m_navigator.adoptSteps(previous, *renderedTimeline(), m_pictures.isUpToDate());
    }
    m_viewport.limitLaneScroll(rendered->maxScroll);
    update();
    emit viewChanged();
}

bool Canvas::isUpToDate() const
{
    const auto& glide = m_stepViewport.slideAnimation();
    return m_pictures.isUpToDate() && m_renderer.idle() && glide.offset() == 0
        && !glide.isCoolingDown();
}

void Canvas::setFilter(std::optional<analysis::query::Query> question)
{
    m_content.setFilter(std::move(question));
    requestPicture();
}

void Canvas::chooseClocks(render::ClockKind clocks)
{
    m_content.setClocks(clocks);
    if (clocks != render::ClockKind::None && !showsSteps()) {
        m_navigator.showMessages();
        m_navigator.chooseSteps(true);
    }
    m_navigator.refresh();
}

void Canvas::setAboveStrip(bool above)
{
    if (above != isAboveStrip()) {
        m_content.setAboveStrip(above);
        requestPicture();
        emit viewChanged();
    }
}

void Canvas::showPreview(trace::TracePtr trace,
                         std::shared_ptr<const explain::episodes::EpisodeLog> episodeLog)
{
    m_content.setPreview(std::move(trace), std::move(episodeLog));
    if (showsOverview()) {
        requestPicture();
    }
}

void Canvas::setLesson(bool lesson)
{
    m_content.setHighlights(lesson ? m_content.highlights() : render::Highlight{});
    m_mode.setLesson(lesson);
    // A run that replaces a lesson is opened before lesson mode ends, so choose its view here.
    if (m_mode.opensOnOverview()) {
        m_navigator.showOverview();
        return;
    }
    if (showsSteps() && m_run.isOpen()) {
        m_follower.followSteps(true, interaction());
    }
    m_navigator.refresh();
}

void Canvas::setPresented(bool presented)
{
    m_content.setPresented(presented);
    requestPicture();
}

void Canvas::setHighlight(const render::Highlight& highlight)
{
    if (m_content.setHighlights(highlight)) {
        requestPictureNow(Transition::Glide);
    }
}

void Canvas::hideTypes(render::MessageTypes types)
{
    m_folding.hideTypes(std::move(types));
    m_navigator.refresh();
}

void Canvas::foldNodes(std::vector<NodeId> members)
{
    m_folding.group(std::move(members));
    m_navigator.refresh();
}

bool Canvas::hasHiddenParts() const
{
    return !showsOverview()
        && (!hiddenTypes().empty() || !m_folding.shownGroups(renderedTimeline().get()).empty()
            || !scale().folds.empty());
}

void Canvas::showEverything()
{
    m_folding.unfoldAll();
    if (scale().folds.empty()) {
        m_navigator.refresh();
    } else {
        m_navigator.foldTime({});
    }
}

void Canvas::scrollLanes(int pixels)
{
    m_viewport.setLaneScroll(pixels);
    requestPicture();
}

bool Canvas::event(QEvent* event)
{
    if (event->type() == QEvent::NativeGesture
        && m_input.gesture(*static_cast<QNativeGestureEvent*>(event))) {
        return true;
    }
    if (event->type() == QEvent::ToolTip && m_input.drag() == DragMode::None) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const auto text = tooltipOf(subjectAt(help->pos()));
        if (text.isEmpty()) {
            QToolTip::hideText();
        } else {
            QToolTip::showText(help->globalPos(), text, this);
        }
        return true;
    }
    return QWidget::event(event);
}

void Canvas::keyPressEvent(QKeyEvent* event)
{
    constexpr std::array steppingKeys{Qt::Key_Left, Qt::Key_Right, Qt::Key_PageUp,
                                      Qt::Key_PageDown};
    const bool belongsToWindow =
        m_content.isPresented() && std::ranges::contains(steppingKeys, event->key());
    if (belongsToWindow || !m_input.keyPress(*event)) {
        QWidget::keyPressEvent(event);
    }
}

/// Keeps the displayed part visible when there is less room.
void Canvas::resizeEvent(QResizeEvent* /*event*/)
{
    requestPicture();
}

void Canvas::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const bool isCovered = renderedTimeline() && m_run.trace()
        && (showsSteps() || renderedTimeline()->scale == scale())
        && renderedTimeline()->drawing.width >= width()
        && renderedTimeline()->drawing.height >= height();
    if (!isCovered) {
        painter.fillRect(rect(), m_theme.colorOf(render::ColorRole::Background));
    }
    if (!renderedTimeline() || !m_run.trace()) {
        painter.setPen(m_theme.colorOf(render::ColorRole::Faint));
        painter.setFont(m_theme.font(render::Typeface::Ui, common::theme::FontSize::body));
        painter.drawText(rect(), Qt::AlignCenter,
                         m_run.isOpen() ? tr("Nothing has happened yet")
                                        : tr("Open a run from the library"));
        return;
    }
    paintPicture(painter);
    // The messages end at the cursor by themselves. The overview always has the whole run.
    if (m_run.stepper().hidesLaterEvents() && showsOverview()) {
        const double left = std::max(m_navigator.cursorX(), scale().gutter);
        painter.fillRect(QRectF(left, 0, std::max(width() - left, 0.0), height()),
                         m_theme.colorOf(render::ColorRole::Background));
    }
    const auto shown = m_content.shownOptions();
    if (showsSteps() == (scale().steps != nullptr)) {
        painter.save();
        painter.setClipRect(QRectF(scale().gutter - 8, 0, width(), height()));
        painter.translate(m_stepViewport.slideAnimation().offset(), 0);
        m_ownPainter->paint(
            painter,
            render::drawTimelineCursor(*m_run.trace(), m_run.eventCount(), scale(), shown));
        painter.restore();
    }
    common::theme::paintFocusFrame(painter, *this, m_theme);
}

void Canvas::paintPicture(QPainter& painter) const
{
    const auto& image = renderedTimeline()->image;
    const auto& old = renderedTimeline()->scale;
    if (old.steps || showsSteps()) {
        m_stepViewport.slideAnimation().paint(painter, *renderedTimeline());
    } else if (old == scale()) {
        painter.drawImage(QPointF(0, 0), image);
    } else {
        // Draw the previous picture at the new position and scale until the next picture is ready.
        const double ratio = image.devicePixelRatio();
        const QRectF gutter(0, 0, old.gutter * ratio, image.height());
        const QRectF plot(old.gutter * ratio, 0, image.width() - old.gutter * ratio,
                          image.height());
        const double left = scale().x(old.first);
        const double right = scale().x(old.last());
        painter.save();
        painter.setClipRect(QRectF(scale().gutter, 0, width() - scale().gutter, height()));
        painter.drawImage(QRectF(left, 0, right - left, old.height), image, plot);
        painter.restore();
        painter.drawImage(QRectF(0, 0, old.gutter, old.height), image, gutter);
    }
}

} // namespace lightcone::panels::timeline
