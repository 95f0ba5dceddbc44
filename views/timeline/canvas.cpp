#include "views/timeline/canvas.h"

#include "engine/core/time.h"
#include "engine/picture/timeline/anomaly.h"
#include "engine/trace/capabilities.h"
#include "views/run/selection.h"
#include "views/run/wording.h"
#include "views/theme/painter.h"

#include <QPainter>
#include <QResizeEvent>

#include <algorithm>
#include <cmath>
#include <utility>

namespace lightcone::timeline {

namespace {

constexpr double firstScale = 100'000; ///< nanoseconds per pixel, until the user zooms

/// For a live run, which passes in real time: shows a few seconds.
constexpr double liveScale = 5'000'000;
constexpr double polledScale = 50'000'000; ///< it has few events, so it shows most of a minute

/// What may still be shown of a picture when another trace has arrived.
RenderedTimelinePtr pixelsOf(const RenderedTimeline& picture)
{
    return std::make_shared<RenderedTimeline>(RenderedTimeline{.scale = picture.scale,
                                                               .image = picture.image,
                                                               .minimapScale = picture.minimapScale,
                                                               .minimap = picture.minimap,
                                                               .lanes = picture.lanes,
                                                               .equal = picture.equal,
                                                               .isOverview = picture.isOverview,
                                                               .types = picture.types,
                                                               .mostScroll = picture.mostScroll,
                                                               .events = picture.events,
                                                               .kinds = picture.kinds});
}

} // namespace

Canvas::Canvas(const theme::Theme& theme, theme::Cursor& cursor, run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_cursor(cursor)
    , m_run(run)
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(
        tr("A lane for each node and an arrow for each message. Arrow keys step by event, with "
           "Ctrl by the selected node's events; plus and minus zoom."));
    m_scale.nanosecondsPerPixel = firstScale;
    connect(&m_preparer, &TimelineRenderer::prepared, this, &Canvas::receive);
    connect(&theme, &theme::Theme::changed, this, &Canvas::repaintAll);
    connect(&run, &run::RunView::opened, this, &Canvas::begin);
    connect(&run, &run::RunView::branchChanged, this, &Canvas::restart);
    connect(&run, &run::RunView::grew, this, [this] {
        follow();
        order();
    });
    connect(&cursor, &theme::Cursor::changed, this, [this] {
        revealSelection();
        announceSelection();
        follow();
        order();
        // Otherwise the picture that was ordered brings the cursor along.
        if (!m_run.snapshot().running || !m_cursor.followsEnd() || m_glide.rests()) {
            update();
        }
    });
    connect(&run, &run::RunView::linearizabilityChanged, this, &Canvas::order);
    connect(&run, &run::RunView::stagingChanged, this, [this] { orderNow(true); });
    connect(&run, &run::RunView::storyChanged, this, [this] {
        if (m_overview) {
            order();
        }
    });
    connect(&m_glide, &Glide::moved, this, qOverload<>(&QWidget::update));
    connect(&m_glide, &Glide::rested, this, &Canvas::order);
    connect(&cursor, &theme::Cursor::shown, this, &Canvas::show);
    repaintAll();
}

void Canvas::repaintAll()
{
    m_painter = std::make_shared<theme::Painter>(m_theme);
    m_ownPainter = std::make_unique<theme::Painter>(m_theme);
    m_measure = std::make_shared<theme::FontMeasure>(m_theme);
    order();
    update();
}

double Canvas::messageScale() const
{
    if (!m_run.showsRealNodes() || !m_run.trace()) {
        return firstScale;
    }
    return trace::capabilitiesOf(m_run.trace()->about()).seesRequests ? liveScale : polledScale;
}

void Canvas::begin()
{
    m_hidden.clear();
    m_groups.clear();
    const bool live = m_run.showsRealNodes();
    if (std::exchange(m_showsLive, live) || live || m_overview) {
        m_scale.nanosecondsPerPixel = messageScale();
        m_scale.first = {};
    }
    m_fitted = live;
    // The run of another setting or text is best compared in the same picture.
    const bool isVariant = m_isAboveStrip && m_run.events() > 0
        && m_run.snapshot().branches.size() > 1 && m_run.can().repeat;
    m_overview = live ? opensOnOverview() : m_overview && isVariant;
    m_whole = m_overview;
    m_foldsEqual = true;
    m_room = 1;
    m_steps = m_lesson || !hasTimes() || (m_prefersSteps && !live && !m_overview);
    restart();
}

void Canvas::restart()
{
    ++m_version;
    m_previewTrace.reset();
    *m_prepared = nullptr;
    m_scale.folds.clear(); // they may not be quiet on this branch
    m_scale.steps.reset();
    *m_view = {};
    m_glide.stop();
    m_picking = false;
    m_lastCursor = {};
    if (!m_run.isOpen()) {
        m_pixels.reset();
        m_fitted = false;
        update();
        emit shownChanged();
        return;
    }
    if (m_steps) {
        follow();
    }
    order();
}

picture::TimelineOptions Canvas::options() const
{
    picture::TimelineOptions options;
    options.selected = EventId(std::min(m_cursor.event().value, m_run.events()));
    options.selectedNode = m_cursor.node();
    options.clients = m_clients;
    options.groups = m_groups;
    options.cursor = m_cursor.instant();
    options.linearization = m_run.linearizability() ? m_run.linearizability()->places : nullptr;
    // For an impossible operation, its causal past shows what it could have known.
    options.pastOnly = !m_run.staging() && options.linearization
        && options.linearization->impossibleAt(options.selected) != nullptr;
    options.lightCone = m_cursor.cone() || options.pastOnly;
    options.scroll = m_scroll;
    options.showCursor = false;
    options.lit = *m_lit;
    options.lesson = m_lesson;
    options.steps = m_steps;
    options.clocks = m_clocks;
    run::Wording::translate(options.words,
                            m_run.trace() ? m_run.trace()->about().card.id : std::string());
    options.words = options.words.staged(m_run.staging());
    return options;
}

/// With the lanes of the newest picture.
picture::TimelineOptions Canvas::shownOptions() const
{
    auto shown = options();
    if (prepared() && !prepared()->isOverview) {
        shown.lanes = prepared()->lanes;
        shown.groups = m_groups.empty() ? prepared()->equal : m_groups;
    }
    return shown;
}

void Canvas::order()
{
    if (!m_steps || !m_glide.rests() || m_selecting) {
        orderNow(true);
    }
}

void Canvas::chooseFirstView()
{
    constexpr std::uint64_t mostForSteps = 3'000;
    m_fitted = true;
    if (m_overview || opensOnOverview()) {
        setOverview(true);
        m_whole = true;
        return;
    }
    m_whole = m_run.isRecorded() && !m_run.showsRealNodes() && !m_lesson && hasTimes();
    m_steps = m_steps && (m_lesson || !hasTimes() || m_run.events() <= mostForSteps);
    if (!m_steps) {
        m_scale.steps.reset();
        const auto whole = static_cast<double>(m_run.now().time_since_epoch().count());
        if (whole > 0 && whole < firstScale * m_scale.plotWidth() && m_run.events() > 30) {
            m_scale = m_scale.fitted(Instant{}, m_run.now());
        }
    }
    m_lastCursor = {};
    follow();
}

void Canvas::orderNow(bool glides)
{
    if (!m_run.isOpen() || !m_run.trace() || width() < 40 || height() < 40) {
        return;
    }
    takeSize();
    if (!m_fitted && m_run.events() > 0) {
        chooseFirstView();
    }
    if (m_whole && !m_steps) {
        m_scale = wholeRun();
    }
    RenderRequest wanted;
    wanted.trace = m_run.trace();
    wanted.version = m_version;
    wanted.last = EventId(m_run.events());
    wanted.scale = m_scale;
    wanted.options = options();
    wanted.view = *m_view;
    wanted.view.room = m_room;
    if (m_view->last.value >= m_run.events() && !m_lesson) {
        wanted.view.now = m_run.now();
    }
    wanted.glides = glides && m_drag != Drag::Pan && !m_theme.reducedMotion();
    if (m_overview) {
        wanted.overview = overviewOptions();
        wanted.onlyLanes = m_isAboveStrip && (m_whole || m_run.selection().range());
        if (m_previewTrace) {
            wanted.trace = m_previewTrace;
            wanted.last = trace::newestEvent;
        }
    }
    wanted.foldsEqual = m_foldsEqual && m_groups.empty() && !m_lesson;
    wanted.hidden = m_hidden;
    wanted.question = m_question;
    wanted.questionVersion = m_questionVersion;
    wanted.pixelRatio = devicePixelRatioF();
    wanted.painter = m_painter;
    wanted.measure = m_measure;
    wanted.serial = ++m_serial;
    m_preparer.order(std::move(wanted));
}

void Canvas::receive(const RenderedTimelinePtr& picture)
{
    if (!m_run.isOpen()) {
        return;
    }
    const auto before = *m_prepared;
    m_pixels = pixelsOf(*picture);
    if (picture->version == m_version && !m_prepared.take(picture->trace, picture)) {
        *m_prepared = nullptr; // a preview has other events, so only its pixels are shown
    }
    if (std::exchange(m_scale.gutter, picture->scale.gutter) != m_scale.gutter && m_whole) {
        order();
    }
    m_glide.setFrameInterval(m_run.frameInterval());
    receiveSteps(before);
    m_scroll = std::min(m_scroll, picture->mostScroll);
    update();
    emit shownChanged();
}

bool Canvas::settled() const
{
    return *m_prepared && prepared()->serial == m_serial && m_preparer.idle()
        && m_glide.offset() == 0 && !m_glide.rests();
}

void Canvas::scrollLanes(int pixels)
{
    m_scroll = pixels;
    order();
}

/// Scrolls to the lane of a node or an event that has just been selected.
void Canvas::revealSelection()
{
    const auto event = m_cursor.event();
    auto lane =
        std::exchange(m_lastNode, m_cursor.node()) != m_cursor.node() ? m_cursor.node() : NodeId{};
    // While time passes, the cursor stands between events, and the lanes keep still.
    if (!lane && event && event != m_lastCursor && event.value <= m_run.events()
        && !m_cursor.followsEnd() && m_drag != Drag::Scrub
        && (*m_run.trace())[event].at == m_cursor.instant()) {
        lane = (*m_run.trace())[event].node;
    }
    if (!lane || !prepared() || m_overview) {
        return;
    }
    lane = shownOptions().laneOf(lane);
    const auto& lanes = prepared()->lanes;
    const auto place = static_cast<std::size_t>(std::ranges::find(lanes, lane) - lanes.begin());
    const auto places = picture::placeLanes(lanes.size(), height());
    const auto y = places.y(place, m_scroll);
    if (place < lanes.size() && (y < rulerHeight || y > height() - places.spacing / 2)) {
        m_scroll = std::clamp(m_scroll + y - height() / 2.0, 0.0, places.mostScroll);
    }
}

void Canvas::follow()
{
    if (m_drag == Drag::Pan || !m_run.isOpen() || (m_drag == Drag::Scrub && !m_steps)) {
        return;
    }
    const bool moved = m_lastCursor != m_cursor.event();
    if (!moved && m_lastInstant == m_cursor.instant()) {
        return;
    }
    const bool back = m_cursor.instant() < m_lastInstant; // from a later instant to its event
    m_lastCursor = m_cursor.event();
    m_lastInstant = m_cursor.instant();
    const bool looks = moved && !m_cursor.followsEnd() && m_drag != Drag::Scrub;
    if (const auto span =
            looks ? picture::anomalyView(*m_run.trace(), m_cursor.event()) : std::nullopt) {
        setSteps(false);
        setOverview(false);
        setScale(m_scale.fitted(span->first, span->second));
        return;
    }
    if (m_steps) {
        followSteps(moved || back);
        return;
    }
    if (m_overview && m_whole) {
        return;
    }
    const double x = m_scale.x(m_cursor.instant());
    if (m_cursor.followsEnd()) {
        if (x > m_scale.width - 12 || x < m_scale.gutter) {
            putCursorAt(0.85);
        }
    } else if ((moved || back) && (x > m_scale.width - 4 || x < m_scale.gutter)) {
        putCursorAt(0.4);
    }
}

/// Scrolls until the cursor is at that share of the width.
void Canvas::putCursorAt(double share)
{
    const double x = m_scale.x(m_cursor.instant());
    m_scale = m_scale.panned(x - m_scale.gutter - m_scale.plotWidth() * share);
    const auto beginning = Instant(Duration(std::llround(-8 * m_scale.nanosecondsPerPixel)));
    m_scale.first = std::max(m_scale.first, beginning);
}

/// Keeps a visible cursor visible when the picture becomes narrower. The resize event cannot tell:
/// its old size is missing if the event was postponed until the widget was shown.
void Canvas::takeSize()
{
    const double x = m_scale.x(m_cursor.instant());
    const bool wasSeen = x >= m_scale.gutter && x <= m_scale.width;
    const bool narrower = width() < m_scale.width;
    m_scale.width = width();
    m_scale.height = height();
    if (!m_steps && narrower && wasSeen && x > m_scale.width - 12) {
        putCursorAt(0.85);
    }
}

void Canvas::setScale(picture::Scale scale)
{
    m_whole = false;
    if (m_steps) {
        orderNow(false);
        emit shownChanged();
        return;
    }
    // Allows only a small margin before the beginning and after the end.
    const auto end = std::max(m_run.now(), Instant(Duration(1)));
    const auto room = Duration(std::llround(scale.plotWidth() * scale.nanosecondsPerPixel * 0.9));
    const auto least = Instant{} - room;
    scale.first = std::clamp(scale.first, least, std::max(least, end - room / 10));
    m_scale = scale;
    order();
    update();
    emit shownChanged();
}

void Canvas::zoom(double x, double factor)
{
    x = std::max(x, m_scale.gutter);
    if (m_steps) {
        zoomSteps(x, factor);
        return;
    }
    if (m_overview) {
        zoomOverview(x, factor);
        return;
    }
    const auto zoomed = m_scale.zoomed(x, factor);
    setOverview(factor > 1 && isCrowded(zoomed.first, zoomed.last()));
    if (factor < 1 && isShort(zoomed.first, zoomed.last())) {
        anchorAt(lastAt(x), (x - m_scale.gutter) / m_scale.plotWidth());
        setSteps(true);
    }
    setScale(zoomed);
}

void Canvas::pan(double pixels)
{
    if (m_steps) {
        holdSteps();
        m_view->x -= pixels;
    }
    setScale(m_steps ? m_scale : m_scale.panned(pixels));
}

void Canvas::frame()
{
    m_fitted = false;
    m_scale.nanosecondsPerPixel = firstScale;
    if (!m_steps) {
        putCursorAt(0.85);
    }
    order();
    emit shownChanged();
}

void Canvas::fit()
{
    if (m_overview || isCrowded(Instant{}, m_run.now())) {
        showOverview();
        return;
    }
    if (m_scale.steps && m_scale.steps->showsBegin && m_scale.steps->showsEnd) {
        return;
    }
    setSteps(false);
    setScale(wholeRun());
}

void Canvas::show(Instant first, Instant last)
{
    setSteps(isShort(first, last));
    setOverview(isCrowded(first, last));
    if (m_steps) {
        anchorAt(EventId(lastAtOrBefore(first - Duration(1)).value + 1), 0.05);
    }
    setScale(m_steps ? m_scale : m_scale.fitted(first, std::max(last, first + Duration(1))));
}

void Canvas::centreOn(Instant instant)
{
    if (m_steps) {
        m_view->last = trace::newestEvent;
        anchorAt(instant == m_cursor.instant() ? m_cursor.event() : lastAtOrBefore(instant), 0.5);
        setScale(m_scale);
        return;
    }
    setScale(m_scale.panned(m_scale.x(instant) - m_scale.gutter - m_scale.plotWidth() / 2));
}

void Canvas::ask(std::optional<query::Query> question)
{
    m_question = std::move(question);
    ++m_questionVersion;
    order();
}

void Canvas::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const bool isCovered = prepared() && m_run.trace() && (m_steps || prepared()->scale == m_scale)
        && prepared()->drawing.width >= width() && prepared()->drawing.height >= height();
    if (!isCovered) {
        painter.fillRect(rect(), m_theme.colour(picture::Ink::Ground));
    }
    if (!prepared() || !m_run.trace()) {
        painter.setPen(m_theme.colour(picture::Ink::Faint));
        painter.setFont(m_theme.font(picture::Typeface::Ui, theme::Type::body));
        painter.drawText(rect(), Qt::AlignCenter,
                         m_run.isOpen() ? tr("Nothing has happened yet")
                                        : tr("Open a run from the library"));
        return;
    }
    const auto& old = prepared()->scale;
    if (old.steps || m_steps) {
        m_glide.paint(painter, *prepared());
    } else if (old == m_scale) {
        painter.drawImage(QPointF(0, 0), prepared()->image);
    } else {
        // Shows the previous picture at the new position until the next one is ready.
        const double ratio = prepared()->image.devicePixelRatio();
        const QRectF gutter(0, 0, old.gutter * ratio, prepared()->image.height());
        const QRectF plot(old.gutter * ratio, 0, prepared()->image.width() - old.gutter * ratio,
                          prepared()->image.height());
        const double left = m_scale.x(old.first);
        const double right = m_scale.x(old.last());
        painter.save();
        painter.setClipRect(QRectF(m_scale.gutter, 0, width() - m_scale.gutter, height()));
        painter.drawImage(QRectF(left, 0, right - left, old.height), prepared()->image, plot);
        painter.restore();
        painter.drawImage(QRectF(0, 0, old.gutter, old.height), prepared()->image, gutter);
    }
    const auto shown = shownOptions();
    if (m_steps == (m_scale.steps != nullptr)) {
        painter.save();
        painter.setClipRect(QRectF(m_scale.gutter - 8, 0, width(), height()));
        painter.translate(m_glide.offset(), 0);
        m_ownPainter->paint(
            painter, picture::timelineCursor(*m_run.trace(), m_run.events(), m_scale, shown));
        painter.restore();
    }
    theme::paintFocusFrame(painter, *this, m_theme);
}

/// Keeps the displayed part visible when there is less room.
void Canvas::resizeEvent(QResizeEvent* /*event*/)
{
    order();
}

} // namespace lightcone::timeline
