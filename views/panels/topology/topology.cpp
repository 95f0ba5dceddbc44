#include "views/panels/topology/topology.h"

#include "engine/describe/text.h"
#include "engine/render/drawing/staging.h"
#include "engine/render/stage.h"
#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/event_provenance.h"
#include "views/common/run/selection.h"
#include "views/common/run/silent_nodes.h"
#include "views/common/run/staged_run.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/damage.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/drawn_flights.h"
#include "views/panels/topology/legend.h"
#include "views/panels/topology/node_action_bar.h"

#include <QContextMenuEvent>
#include <QGestureEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QNativeGestureEvent>
#include <QPaintEvent>
#include <QPainter>
#include <QPinchGesture>
#include <QScreen>
#include <QToolButton>
#include <QToolTip>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>
#include <set>

namespace lightcone::panels::topology {

using common::run::EventFormatter;
using render::HitTarget;

namespace {

constexpr double zoomStep = 1.25; ///< for a key, and for a notch of the wheel

QPointF toQt(render::Point point)
{
    return {point.x, point.y};
}

} // namespace

Topology::Topology(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                   common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_cursor(cursor)
    , m_run(run)
    , m_board(new BoardView(theme, cursor, run, this))
    , m_legend(new Legend(theme, this))
    , m_legendButton(new QToolButton(this))
    , m_partitionButton(new QToolButton(this))
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    grabGesture(Qt::PinchGesture);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Topology"));
    setAccessibleDescription(tr("The nodes, their links and the messages in flight. Tab selects "
                                "the next node, Return opens its menu, Delete crashes it."));
    m_legend->setWindowFlag(Qt::Popup);
    m_legendButton->setText(QStringLiteral("?"));
    const auto corner = [](QToolButton* button, const QString& name) {
        button->setProperty("quiet", true);
        button->setFixedSize(22, 22);
        button->move(12, 12);
        button->setFocusPolicy(Qt::TabFocus);
        button->setCursor(Qt::ArrowCursor);
        button->setToolTip(name);
        button->setAccessibleName(name);
        button->hide();
    };
    corner(m_legendButton, tr("Legend"));
    corner(m_partitionButton, tr("Partition the network"));
    m_partitionButton->setCheckable(true);
    connect(m_partitionButton, &QToolButton::toggled, this, &Topology::showPartitionHint);
    connect(m_legendButton, &QToolButton::clicked, this, [this] { showLegend(true); });
    connect(&theme, &common::theme::Theme::changed, this, &Topology::applyTheme);
    connect(&run, &common::run::RunView::opened, this, [this] {
        m_zoom = {};
        m_partitionButton->setChecked(false);
        refresh();
    });
    connect(&run, &common::run::RunView::stateChanged, this, &Topology::refresh);
    const auto redraw = [this] {
        m_shownState->reset();
        refresh();
    };
    connect(&run, &common::run::RunView::selectionChanged, this, redraw);
    connect(&run.stepper(), &common::run::ManualStepper::modeChanged, this, redraw);
    connect(&run.stepper(), &common::run::ManualStepper::listChanged, this, &Topology::refresh);
    connect(&run.perspective(), &common::run::PerspectiveModel::changed, this, &Topology::refresh);
    connect(&run, &common::run::RunView::stagingChanged, this, &Topology::refresh);
    for (const auto signal :
         {&common::run::RunView::changed, &common::run::RunView::episodeLogChanged}) {
        connect(&run, signal, this, [this] {
            if (common::run::silentNodes(m_run) != m_shownOptions.silentNodes) {
                refresh();
            }
        });
    }
    connect(&cursor, &common::theme::Cursor::changed, this, &Topology::refresh);
    connect(&cursor, &common::theme::Cursor::changed, this, &Topology::announceSelection);
    makeNodeBar();
    applyTheme();
}

void Topology::applyTheme()
{
    m_painter = std::make_unique<common::theme::Painter>(m_theme);
    m_measure = std::make_unique<common::theme::FontMeasure>(m_theme);
    auto scissors = m_painter->renderImage({18, 18, {}}, devicePixelRatioF());
    scissors.fill(Qt::transparent);
    QPainter painter(&scissors);
    m_painter->paint(
        painter,
        {18,
         18,
         {{render::IconItem{render::IconKind::Cut, {9, 9}, 16, render::ColorRole::Muted}}}});
    painter.end();
    m_partitionButton->setIcon(QPixmap::fromImage(scissors));
    m_shownState->reset();
    update();
    refresh();
}

render::TopologyOptions Topology::options() const
{
    render::TopologyOptions options;
    options.width = m_area.width;
    options.height = m_area.height;
    options.selected = m_cursor.node();
    const auto& stepper = m_run.stepper();
    const auto message = stepper.selected() < stepper.entries().size()
        ? stepper.entries()[stepper.selected()].choice.message
        : m_cursor.message();
    options.hovered = m_hovered->kind == HitTarget::Kind::None && message
        ? HitTarget{HitTarget::Kind::Flight, message}
        : *m_hovered;
    options.positions = m_positions;
    options.highlight = *m_highlight;
    options.replay = *m_replay;
    options.coveredFields = m_hiddenFields;
    options.silentNodes = common::run::silentNodes(m_run);
    options.perspective = m_board->showsPreview() ? nullptr : m_run.perspective().current();
    options.hidesUnusedClients = !m_run.staging();
    options.scale = m_scale;
    options.zoom = m_zoom;
    EventFormatter::translateVocabulary(
        options.vocabulary, m_run.trace() ? m_run.trace()->about().card.id : std::string());
    options.vocabulary = options.vocabulary.withStaging(m_run.staging());
    options.gauges = m_run.staged().gauges();
    // The state may belong to an older event, so time is limited to the cursor's instant.
    options.now = m_cursor.instant();
    if (m_board->showsPreview()) {
        options.now = m_board->shownState()->now;
        options.hovered = {};
        options.highlight = {};
        options.replay.reset();
    } else if (const auto state = m_board->shownState()) {
        options.now = std::max(options.now, state->now);
        if (state->event != m_cursor.event()) {
            options.now = state->now;
        }
    }
    if (!m_theme.reducedMotion() && !options.perspective) {
        // A lost message falls for about half a second of real time.
        const auto& pace = m_run.snapshot().pace;
        const bool plays = m_run.snapshot().running && pace.kind == session::Pace::Kind::Scaled;
        const double seconds = plays ? 0.5 * pace.factor : 0.008;
        options.lostMessageLifetime = Duration(static_cast<std::int64_t>(seconds * 1e9));
    }
    return options;
}

bool Topology::isDrawingCurrent(const render::TopologyOptions& requested) const
{
    const auto& shown = m_shownOptions;
    const auto same = [](const auto& a, const auto& b) {
        return a.first == b.first && a.second.x == b.second.x && a.second.y == b.second.y;
    };
    const auto moves = [](const render::DrawingItem& item) { return item.key != 0; };
    return *m_shownState == m_board->shownState() && requested.width == shown.width
        && requested.height == shown.height && requested.selected == shown.selected
        && requested.hovered == shown.hovered && requested.highlight == shown.highlight
        && requested.coveredFields == shown.coveredFields
        && requested.silentNodes == shown.silentNodes && requested.scale == shown.scale
        && requested.zoom == shown.zoom && requested.replay == shown.replay
        && requested.lostMessageLifetime == shown.lostMessageLifetime
        && requested.vocabulary.phrases == shown.vocabulary.phrases
        && requested.vocabulary.staging == shown.vocabulary.staging
        && requested.gauges == shown.gauges
        && std::ranges::equal(requested.positions, shown.positions, same)
        && (requested.now == shown.now
            || (requested.now > shown.now && !shown.perspective
                && std::ranges::none_of(m_drawing->items, moves)));
}

void Topology::refresh()
{
    const auto hideNodes = [this] {
        *m_drawing = {};
        *m_layout = {};
        m_shownState->reset();
        m_legendButton->hide();
        m_nodeBar->hide();
        m_partitionButton->hide();
        update();
    };
    const auto state = m_board->shownState();
    if (!m_run.isOpen() || !m_run.trace() || !state || width() < 60 || height() < 60) {
        m_board->hide();
        return hideNodes();
    }
    const auto& about = m_run.trace()->about();
    const int high = height() - m_nodeBar->overhang();
    auto places = render::layOutPictures(about, width(), high, m_run.staging().get());
    const render::Rect all{0, 0, static_cast<double>(width()), static_cast<double>(high)};
    if (m_parts == VisibleParts::Nodes && places.nodes.width > 0) {
        places = {all, {}};
    } else if (m_parts == VisibleParts::Board && places.board.width > 0) {
        places.board = all.grown(-common::theme::Space::small); // it covers the nodes
    }
    m_area = places.nodes;
    const auto requested = options();
    const auto& place = places.board;
    m_board->setGeometry(QRectF(place.x, place.y, place.width, place.height).toRect());
    m_board->setVisible(place.width > 0);
    m_board->refresh(requested);
    if (m_area.width <= 0) {
        return hideNodes();
    }
    if (isDrawingCurrent(requested)) {
        return;
    }
    *m_shownState = state;
    m_shownOptions = requested;
    *m_layout = render::layOutNodes(about, *state, requested);
    const auto drawn =
        m_board->showsPreview() ? state : withDrawnFlights(state, m_run, requested.now);
    const auto before = std::exchange(
        *m_drawing,
        render::drawTopology(about, *drawn, m_board->shownTrace().get(), requested, *m_measure));
    if (requested.perspective) {
        drawStateAges(*m_drawing, *requested.perspective, *m_layout, requested, *m_measure);
    }
    m_legendButton->show();
    positionNodeBar();
    positionPartitionButton();
    // The placeholder and the hint for partitions are not in the drawing.
    const bool isPlain = !before.items.empty() && !m_partitionButton->isChecked();
    update((isPlain ? common::theme::damageBetween(before, *m_drawing) : rect())
           - m_board->geometry());
}

void Topology::paintEvent(QPaintEvent* event)
{
    QPainter painter(this);
    painter.fillRect(rect(), m_theme.colorOf(render::ColorRole::Background));
    if (m_drawing->items.empty()) {
        painter.setPen(m_theme.colorOf(render::ColorRole::Faint));
        painter.setFont(m_theme.font(render::Typeface::Ui, common::theme::FontSize::body));
        painter.drawText(rect(), Qt::AlignCenter,
                         !m_run.isOpen()               ? tr("Open a run from the library")
                             : m_run.eventCount() == 0 ? tr("Nothing has happened yet")
                                                       : tr("Loading…"));
        return;
    }
    m_painter->paint(painter, *m_drawing, event->region());
    if (m_drag == DragMode::Line) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(
            QPen(m_theme.colorOf(render::ColorRole::Bad), 4, Qt::DashLine, Qt::RoundCap));
        painter.drawLine(m_pressed, m_lineEnd);
    } else if (m_partitionButton->isChecked()) {
        paintPartitionHint(painter);
    }
    common::theme::paintFocusFrame(painter, *this, m_theme);
}

void Topology::resizeEvent(QResizeEvent*)
{
    refresh();
}

std::string Topology::name(NodeId node) const
{
    return m_run.trace()->about().nameOf(node);
}

QString Topology::shownName(NodeId node) const
{
    const auto& staging = m_run.staging();
    const bool renamed = staging && staging->nodeNames.contains(node);
    return QString::fromStdString(renamed ? staging->nodeNames.at(node) : name(node));
}

HitTarget Topology::subjectAt(QPointF at) const
{
    return m_board->showsPreview() ? HitTarget{} : m_drawing->hitTest({at.x(), at.y()}, 5);
}

bool Topology::isCut(NodeId from, NodeId to) const
{
    const auto& state = m_run.state();
    return state && std::ranges::any_of(state->links, [&](const trace::LinkState& link) {
               return link.cut && link.from == from && link.to == to;
           });
}

bool Topology::offersFaults() const
{
    return common::run::EventProvenance::readOnlyReason(m_run.trace()).isEmpty();
}

void Topology::act(const std::string& line)
{
    if (offersFaults()) {
        m_run.act(line, m_cursor.event());
    }
}

void Topology::toggleLink(NodeId from, NodeId to, bool oneWay)
{
    if (oneWay) {
        const auto* verb = isCut(from, to) ? "heal " : "cut ";
        act(verb + name(from) + " -> " + name(to));
        return;
    }
    const bool cut = isCut(from, to) || isCut(to, from);
    act((cut ? "heal " : "cut ") + name(from) + " " + name(to));
}

void Topology::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::MiddleButton && m_zoom.factor > 1) {
        m_drag = DragMode::Picture;
        m_pressed = event->position();
        setCursor(Qt::ClosedHandCursor);
        return;
    }
    if (event->button() != Qt::LeftButton || m_drawing->items.empty()) {
        return;
    }
    m_pressed = event->position();
    m_modifiers = event->modifiers();
    const auto subject = subjectAt(m_pressed);
    if (subject.kind == HitTarget::Kind::Node && !m_partitionButton->isChecked()) {
        m_drag = DragMode::OnCard;
        m_dragged = subject.node;
        if (const auto* rect = m_layout->find(subject.node)) {
            m_grip = m_pressed - toQt(rect->centre());
        }
    } else {
        m_drag = DragMode::OnBackground;
    }
}

void Topology::mouseMoveEvent(QMouseEvent* event)
{
    const auto at = event->position();
    if (m_drag == DragMode::Picture) {
        const auto by = at - std::exchange(m_pressed, at);
        setZoom(m_zoom.moved({by.x(), by.y()}, m_area.width, m_area.height));
        return;
    }
    const bool far = (at - m_pressed).manhattanLength() > 6;
    if (m_drag == DragMode::OnCard && far) {
        m_drag = DragMode::Card;
        setCursor(Qt::ClosedHandCursor);
    } else if (m_drag == DragMode::OnBackground && far && offersFaults()) {
        m_drag = DragMode::Line;
        setCursor(Qt::CrossCursor);
    }
    if (m_drag == DragMode::Card) {
        const auto centre = unzoomedPoint(at - m_grip);
        m_positions[m_dragged] = {std::clamp(centre.x() / std::max(1.0, m_area.width), 0.0, 1.0),
                                  std::clamp(centre.y() / std::max(1.0, m_area.height), 0.0, 1.0)};
        refresh();
        return;
    }
    if (m_drag == DragMode::Line) {
        m_lineEnd = at;
        update();
        return;
    }
    const auto subject = subjectAt(at);
    const bool draws = subject.kind == HitTarget::Kind::None || m_partitionButton->isChecked();
    const bool isIdle =
        m_drawing->items.empty() || (!offersFaults() && subject.kind != HitTarget::Kind::Node);
    setCursor(isIdle ? Qt::ArrowCursor : draws ? Qt::CrossCursor : Qt::PointingHandCursor);
    if (!(subject == *m_hovered)) {
        *m_hovered = subject;
        refresh();
    }
}

void Topology::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() == Qt::MiddleButton && m_drag == DragMode::Picture) {
        m_drag = DragMode::None;
        setCursor(Qt::ArrowCursor);
        return;
    }
    if (event->button() != Qt::LeftButton) {
        return;
    }
    const auto drag = std::exchange(m_drag, DragMode::None);
    setCursor(Qt::ArrowCursor);
    switch (drag) {
    case DragMode::OnCard:
        m_cursor.setNode(m_dragged);
        break;
    case DragMode::Card:
        emit placementChanged();
        break;
    case DragMode::Line:
        partitionAlong(m_pressed, event->position());
        break;
    case DragMode::OnBackground: {
        const auto subject = subjectAt(m_pressed);
        if (m_partitionButton->isChecked()) {
            m_partitionButton->setChecked(false);
        } else if (subject.kind == HitTarget::Kind::Region) {
            openRegionMenu(subject, event->globalPosition().toPoint());
        } else if (subject.kind == HitTarget::Kind::Wall) {
            act("heal");
        } else if (subject.kind == HitTarget::Kind::Link) {
            toggleLink(subject.node, subject.peer, m_modifiers & Qt::ShiftModifier);
        } else if (subject.kind == HitTarget::Kind::Flight
                   || subject.kind == HitTarget::Kind::Message) {
            m_cursor.setMessage(subject.event);
            m_run.stepper().selectMessage(subject.event);
        } else if (subject.kind == HitTarget::Kind::None) {
            m_cursor.setNode({});
        }
        break;
    }
    case DragMode::Picture:
    case DragMode::None:
        break;
    }
    update();
}

void Topology::mouseDoubleClickEvent(QMouseEvent* event)
{
    const auto kind = subjectAt(event->position()).kind;
    if (event->button() == Qt::LeftButton && kind == HitTarget::Kind::Flight) {
        m_run.stepper().chooseSelected();
    } else if (event->button() == Qt::LeftButton && kind == HitTarget::Kind::None) {
        if (m_zoom.factor > 1) {
            setZoom({});
        } else {
            resetPlacement();
        }
    }
    m_drag = DragMode::None;
}

void Topology::wheelEvent(QWheelEvent* event)
{
    if (m_drawing->items.empty()) {
        return;
    }
    // Two fingers on a touchpad move a picture that is larger than its view; a wheel has no phase.
    const auto by = event->pixelDelta();
    const bool touchpad = event->phase() != Qt::NoScrollPhase && !by.isNull();
    if (touchpad && m_zoom.factor > 1 && !(event->modifiers() & Qt::ControlModifier)) {
        const QPointF moved = by;
        setZoom(m_zoom.moved({moved.x(), moved.y()}, m_area.width, m_area.height));
    } else {
        const double notches = event->angleDelta().y() / 120.0;
        zoomAround(event->position(), std::pow(zoomStep, std::clamp(notches, -4.0, 4.0)));
    }
    event->accept();
}

bool Topology::event(QEvent* event)
{
    if (event->type() == QEvent::NativeGesture) {
        const auto* gesture = static_cast<QNativeGestureEvent*>(event);
        if (gesture->gestureType() == Qt::ZoomNativeGesture) {
            zoomAround(gesture->position(), 1 + gesture->value());
            return true;
        }
    }
    if (event->type() == QEvent::Gesture) {
        const auto* gesture = static_cast<QGestureEvent*>(event)->gesture(Qt::PinchGesture);
        if (const auto* pinch = static_cast<const QPinchGesture*>(gesture)) {
            zoomAround(mapFromGlobal(pinch->centerPoint()), pinch->scaleFactor());
            return true;
        }
    }
    if (event->type() == QEvent::ToolTip && m_drag == DragMode::None) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const auto text = tooltipOf(subjectAt(help->pos()));
        if (text.isEmpty()) {
            QToolTip::hideText();
        } else {
            QToolTip::showText(help->globalPos(), text, this);
        }
        return true;
    }
    if (event->type() == QEvent::Leave && m_hovered->kind != HitTarget::Kind::None) {
        *m_hovered = {};
        refresh();
    }
    return QWidget::event(event);
}

bool Topology::focusNextPrevChild(bool next)
{
    // The board and the buttons on the picture pass their Tab on to this function.
    const auto* focused = window()->focusWidget();
    if (m_layout->nodes.empty() || (focused != this && isAncestorOf(focused))) {
        return QWidget::focusNextPrevChild(next);
    }
    std::vector<NodeId> nodes;
    for (const auto& [node, rect] : m_layout->nodes) {
        nodes.push_back(node);
    }
    const auto now = std::ranges::find(nodes, m_cursor.node());
    const auto place = now == nodes.end() ? (next ? -1 : static_cast<int>(nodes.size()))
                                          : static_cast<int>(now - nodes.begin());
    const int requested = place + (next ? 1 : -1);
    // Past the last or before the first node, the focus moves to the next view. The selection
    // stays, because that view shows it.
    if (requested < 0 || requested >= static_cast<int>(nodes.size())) {
        return QWidget::focusNextPrevChild(next);
    }
    m_cursor.setNode(nodes[static_cast<std::size_t>(requested)]);
    return true;
}

void Topology::keyPressEvent(QKeyEvent* event)
{
    const auto node = m_cursor.node();
    const bool known = node && m_layout->find(node) != nullptr;
    if (event->modifiers() & Qt::ControlModifier) {
        const QPointF middle = toQt(m_area.centre());
        switch (event->key()) {
        case Qt::Key_0:
            return setZoom({});
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            return zoomAround(middle, zoomStep);
        case Qt::Key_Minus:
            return zoomAround(middle, 1 / zoomStep);
        default:
            return QWidget::keyPressEvent(event);
        }
    }
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Menu:
        // During manual stepping, Enter takes a choice.
        if (known && (offersFaults() || m_run.perspective().isAvailable())
            && (event->key() == Qt::Key_Menu || !m_run.stepper().isActive())) {
            const auto* rect = m_layout->find(node);
            openMenu(nodeMenu(node),
                     mapToGlobal(QPoint(static_cast<int>(rect->x + 12),
                                        static_cast<int>(rect->y + rect->height))));
            return;
        }
        break;
    case Qt::Key_Delete:
    case Qt::Key_Backspace:
        if (known && !isClient(node)) {
            const auto line = "crash " + name(node);
            if (const auto reason = m_run.whyCannotAct(line, m_cursor.event())) {
                QToolTip::showText(mapToGlobal(rect().center()),
                                   EventFormatter::protocolText(m_run.trace()->about(), *reason),
                                   this);
            } else {
                act(line);
            }
            return;
        }
        break;
    case Qt::Key_Question:
        showLegend(true);
        return;
    case Qt::Key_Escape:
        if (m_drag != DragMode::None || m_partitionButton->isChecked()) {
            m_drag = DragMode::None;
            m_partitionButton->setChecked(false);
            update();
            return;
        }
        if ((node || m_cursor.message()) && !(isClient(node) && m_run.selection().request())) {
            m_cursor.setNode({});
            return;
        }
        break;
    default:
        break;
    }
    QWidget::keyPressEvent(event);
}

void Topology::showPreview(trace::TracePtr trace, session::StatePtr state)
{
    // A lesson's stage and gauges belong to its own run.
    m_board->setPreview(
        {std::move(trace), m_run.state() && !m_run.staging() ? std::move(state) : nullptr});
    refresh();
}

void Topology::setHighlight(const render::Highlight& highlight)
{
    if (!(highlight == *m_highlight)) {
        *m_highlight = highlight;
        refresh();
    }
}

void Topology::setReplay(const std::optional<render::ReplayMoment>& replay)
{
    if (std::exchange(*m_replay, replay) != replay) {
        refresh();
    }
}

void Topology::setHiddenFields(const std::vector<std::string>& fields)
{
    if (fields != m_hiddenFields) {
        m_hiddenFields = fields;
        refresh();
    }
}

void Topology::setScale(double scale)
{
    const double requested = scale > 0 ? std::clamp(scale, 0.5, 4.0) : 0;
    if (requested != m_scale) {
        m_scale = requested;
        refresh();
    }
}

void Topology::showParts(VisibleParts parts)
{
    if (std::exchange(m_parts, parts) != parts) {
        parts == VisibleParts::Board ? m_board->raise() : m_board->lower();
        refresh();
    }
}

void Topology::setZoom(const render::Zoom& zoom)
{
    if (!(zoom == m_zoom) && (m_parts != VisibleParts::Board || m_board->isHidden())) {
        m_zoom = zoom;
        refresh();
    }
}

void Topology::zoomAround(QPointF at, double by)
{
    if (by > 0) {
        setZoom(
            m_zoom.zoomedAround({at.x(), at.y()}, m_zoom.factor * by, m_area.width, m_area.height));
    }
}

QPointF Topology::unzoomedPoint(QPointF seen) const
{
    return toQt(m_zoom.toPicture({seen.x(), seen.y()}, m_area.width, m_area.height));
}

void Topology::showLegend(bool shown)
{
    if (!shown || !m_run.trace()) {
        m_legend->hide();
        return;
    }
    m_legend->setProtocol(m_run.trace()->about(), 1, m_run.staging());
    m_legend->resize(m_legend->sizeHint());
    // The legend stands beside its button, and must not leave the screen.
    auto at = m_legendButton->mapToGlobal(QPoint(m_legendButton->width(), 0));
    if (const auto* where = screen()) {
        const auto free = where->availableGeometry();
        at.setX(std::max(free.left(), std::min(at.x(), free.right() - m_legend->width())));
        at.setY(std::max(free.top(), std::min(at.y(), free.bottom() - m_legend->height())));
    }
    m_legend->move(at);
    m_legend->show();
}

bool Topology::isLegendShown() const
{
    return m_legend->isVisible();
}

} // namespace lightcone::panels::topology
