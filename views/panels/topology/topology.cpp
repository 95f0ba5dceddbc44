#include "views/panels/topology/topology.h"

#include "engine/describe/text.h"
#include "engine/render/drawing/staging.h"
#include "engine/render/stage.h"
#include "engine/session/stepping/choice_marks.h"
#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/event_provenance.h"
#include "views/common/run/selection.h"
#include "views/common/run/silent_nodes.h"
#include "views/common/run/staged_run.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/legend.h"

#include <QScreen>
#include <QToolButton>

#include <algorithm>
#include <cmath>
#include <set>

namespace lightcone::panels::topology {

using render::HitTarget;

namespace {

constexpr int toolbarMargin = 12; ///< from the widget's edges
constexpr int toolbarRowHeight = 36;

/// Returns the position of a button in the first corner where the button covers no card.
QPoint freeCornerFor(const QWidget& button, QSize room, const render::TopologyLayout& layout)
{
    using common::theme::Space;
    const int right = room.width() - button.width() - Space::wide;
    const int bottom = room.height() - button.height() - Space::medium;
    for (const auto corner :
         {QPoint(right, bottom), QPoint(Space::wide, bottom), QPoint(right, Space::medium),
          QPoint(2 * Space::section, Space::tight)}) {
        const QRectF area(corner, button.size());
        const auto isCovered = [&](const auto& card) {
            return card.second.overlaps({area.x(), area.y(), area.width(), area.height()});
        };
        const auto hidesText = [&](const auto& each) {
            return isCovered(std::pair(each.first, each.second.rect));
        };
        if (std::ranges::none_of(layout.nodes, isCovered)
            && std::ranges::none_of(layout.captions, hidesText)
            && std::ranges::none_of(layout.clients, isCovered)) {
            return corner;
        }
    }
    return {right, bottom};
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
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    grabGesture(Qt::PinchGesture);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Topology"));
    setAccessibleDescription(tr("The nodes, their links and the messages in flight. Tab selects "
                                "the next node, Return opens its menu, Delete crashes it."));
    m_legend->setWindowFlag(Qt::Popup);
    makeToolbar();
    m_halfFrame.setSingleShot(true);
    m_halfFrame.setTimerType(Qt::PreciseTimer);
    connect(&m_halfFrame, &QTimer::timeout, this, [this] { drawForegroundAt(m_shownOptions.now); });
    connect(&theme, &common::theme::Theme::changed, this, &Topology::applyTheme);
    connect(&run, &common::run::RunView::opened, this, [this] {
        m_zoom = {};
        m_toolbar->setTool(FaultTool::None);
        refresh();
    });
    connect(&run, &common::run::RunView::stateChanged, this, &Topology::refresh);
    const auto redraw = [this] {
        m_shown->state.reset();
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
            if (common::run::silentNodes(m_run) != m_shownOptions.silentNodes
                || (m_shown->state && m_run.showsRealNodes()
                    && startableNodes(*m_shown->state) != m_shownOptions.startableNodes)) {
                refresh();
            }
        });
    }
    connect(&cursor, &common::theme::Cursor::changed, this, &Topology::refresh);
    connect(&cursor, &common::theme::Cursor::changed, this, &Topology::announceSelection);
    m_boardSwitch = new QToolButton(this);
    m_boardSwitch->setText(tr("Board"));
    m_boardSwitch->setToolTip(tr("Shows the board instead of the nodes"));
    m_boardSwitch->setCheckable(true);
    m_boardSwitch->setFocusPolicy(Qt::TabFocus);
    m_boardSwitch->setCursor(Qt::ArrowCursor);
    m_boardSwitch->adjustSize();
    m_boardSwitch->hide();
    connect(m_boardSwitch, &QToolButton::toggled, this, &Topology::refresh);
    applyTheme();
}

void Topology::applyTheme()
{
    m_painter = std::make_unique<common::theme::Painter>(m_theme);
    m_measure = std::make_unique<common::theme::FontMeasure>(m_theme);
    *m_shown = {};
    m_image = {};
    update();
    refresh();
}

render::TopologyOptions Topology::options() const
{
    render::TopologyOptions options;
    options.width = m_area.width;
    options.height = m_area.height;
    addInteractionTo(options);
    options.positions = m_positions;
    options.highlight = *m_highlight;
    options.replay = *m_replay;
    options.coveredFields = m_hiddenFields;
    options.silentNodes = common::run::silentNodes(m_run);
    options.perspective = m_board->showsPreview() ? nullptr : m_run.perspective().current();
    options.hidesUnusedClients = !m_run.staging();
    options.scale = m_scale;
    options.zoom = m_zoom;
    options.vocabulary = m_run.vocabulary();
    options.gauges = m_run.staged().gauges();
    // Draw at the cursor's instant. If the state belongs to another event, use the state's time.
    options.now = m_cursor.instant();
    if (m_board->showsPreview()) {
        options.now = m_board->shownState()->now;
        options.hovered = {};
        options.highlight = {};
        options.replay.reset();
        options.startableNodes.clear();
    } else if (const auto state = m_board->shownState()) {
        options.now = std::max(options.now, state->now);
        if (state->event != m_cursor.event()) {
            // While the run plays, the next state is about to arrive, and time must not go back.
            options.now = m_speed > 0 && state == m_shown->state ? m_shownOptions.now : state->now;
        }
    }
    if (!m_theme.reducedMotion() && !options.perspective) {
        // A lost message is animated for about half a second of real time.
        const auto& pace = m_run.snapshot().pace;
        const bool plays = m_run.snapshot().running && pace.kind == session::Pace::Kind::Scaled;
        const double seconds = plays ? 0.5 * pace.factor : 0.008;
        options.lostMessageLifetime = Duration(static_cast<std::int64_t>(seconds * 1e9));
    }
    return options;
}

/// Adds what depends on the user's mode, tool, pointer and selection.
void Topology::addInteractionTo(render::TopologyOptions& options) const
{
    const auto& stepper = m_run.stepper();
    options.selected = m_firstEnd ? m_firstEnd : m_cursor.node();
    const auto* selected = stepper.state().markedEntry();
    const auto message = selected != nullptr ? selected->choice.message : m_cursor.message();
    // The stepper knows which choice is hovered, also if the pointer is in another view.
    const bool isOnChoice = stepper.isActive()
        && (m_hovered->kind == HitTarget::Kind::Flight
            || m_hovered->kind == HitTarget::Kind::Choice);
    options.hovered = (m_hovered->kind == HitTarget::Kind::None || isOnChoice) && message
        ? HitTarget{HitTarget::Kind::Flight, message}
        : *m_hovered;
    if (stepper.isActive() && stepper.hasCurrentList()) {
        options.choices = session::choiceMarksOf(stepper.state());
    }
    options.labelsMessages = stepper.isActive() || m_run.staging() || m_isNarrated
        || (m_run.selection().request() && m_run.selection().isIsolated());
    if (showsTraffic() && !m_theme.reducedMotion()) {
        // The span takes half a second on the screen.
        options.trafficSpan = Duration(static_cast<std::int64_t>(0.5e9 * m_speed));
    }
    if (const auto state = m_board->shownState()) {
        options.startableNodes = startableNodes(*state);
    }
    options.toolbarHeight = m_toolbar->isHidden() ? 0 : toolbarMargin + toolbarRowHeight;
    options.hint = toolHint().toStdString();
}

void Topology::hideNodes()
{
    *m_drawing = {};
    *m_layout = {};
    *m_shown = {};
    update();
}

void Topology::refresh()
{
    const auto state = m_board->shownState();
    if (!m_run.isOpen() || !m_run.trace() || !state || width() < 60 || height() < 60) {
        m_board->hide();
        // The toolbar stays while a state is loaded, so that its buttons do not flicker.
        m_toolbar->setVisible(m_run.trace() && !m_toolbar->isHidden());
        return hideNodes();
    }
    const auto& about = m_run.trace()->about();
    auto places = m_nodesShare > 0 || !(m_run.staging() || m_isNarrated)
        ? render::layOutPictures(about, width(), height(), m_run.staging().get(),
                                 m_nodesShare > 0 ? m_nodesShare
                                                  : render::nodesShareForActing(width()))
        : render::layOutPictures(about, width(), height(), m_run.staging().get());
    const render::Rect all{0, 0, static_cast<double>(width()), static_cast<double>(height())};
    const auto parts = shownParts();
    m_boardSwitch->setVisible(parts != m_parts && places.board.width > 0);
    if (parts == VisibleParts::Nodes && places.nodes.width > 0) {
        places = {all, {}};
    } else if (parts == VisibleParts::Board && places.board.width > 0) {
        places.board = all.grown(-common::theme::Space::small); // it covers the nodes
        m_board->raise();
    }
    m_boardSwitch->raise();
    m_area = places.nodes;
    const bool showsNodes =
        m_area.width > 0 && !(parts == VisibleParts::Board && places.board.width > 0);
    m_toolbar->setGeometry(toolbarMargin, toolbarMargin,
                           static_cast<int>(m_area.width) - 2 * toolbarMargin, toolbarRowHeight);
    m_toolbar->setVisible(showsNodes && showsToolbar());
    if (m_toolbar->isHidden()) {
        m_toolbar->setTool(FaultTool::None);
    }
    const auto requested = options();
    const auto& place = places.board;
    m_board->setGeometry(QRectF(place.x, place.y, place.width, place.height).toRect());
    m_board->setVisible(place.width > 0);
    m_board->refresh(requested);
    if (m_area.width <= 0) {
        return hideNodes();
    }
    showPicture(requested);
    if (!m_boardSwitch->isHidden()) {
        m_boardSwitch->move(freeCornerFor(*m_boardSwitch, size(), *m_layout));
    }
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
    constexpr double slack = 5;
    if (m_board->showsPreview()) {
        return {};
    }
    if (tool() == FaultTool::None && !showsTraffic()) {
        const auto subject = m_drawing->hitTest({at.x(), at.y()}, slack);
        // A near miss of a choice's dot must not cut the link below.
        const auto near = subject.kind == HitTarget::Kind::Link && m_run.stepper().isActive()
            ? m_foreground.hitTest({at.x(), at.y()}, 3 * slack)
            : HitTarget{};
        return near.kind == HitTarget::Kind::Flight ? near : subject;
    }
    // A tool reaches the link below a message, and so does a click while messages rush by. A tool
    // also accepts a less exact click.
    return m_shown->picture ? m_shown->picture->background().hitTest(
                                  {at.x(), at.y()}, tool() == FaultTool::None ? slack : 2 * slack)
                            : HitTarget{};
}

bool Topology::isOnDivider(QPointF at) const
{
    return !m_board->isHidden() && m_area.width > 0 && m_board->x() >= m_area.width
        && at.x() >= m_area.width - common::theme::Space::small && at.x() <= m_area.width;
}

void Topology::setNodesShare(double share)
{
    const double kept = share > 0 ? std::clamp(share, 0.3, 0.8) : 0;
    if (std::exchange(m_nodesShare, kept) != kept) {
        refresh();
    }
}

void Topology::setSpeed(double factor)
{
    if (std::exchange(m_speed, factor) != factor) {
        refresh();
    }
}

void Topology::setNarrated(bool isNarrated)
{
    if (std::exchange(m_isNarrated, isNarrated) != isNarrated) {
        refresh();
    }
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

void Topology::showPreview(trace::TracePtr trace, session::StatePtr state)
{
    // A staged lesson shows no preview, because its staging and gauges apply only to its own run.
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

void Topology::setPresented(bool presented)
{
    m_isPresented = presented;
    refresh();
}

Topology::VisibleParts Topology::shownParts() const
{
    if (m_parts != VisibleParts::Both || !m_isPresented || m_run.staged().hasStage()) {
        return m_parts;
    }
    return m_boardSwitch->isChecked() ? VisibleParts::Board : VisibleParts::Nodes;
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
    if (!(zoom == m_zoom) && (shownParts() != VisibleParts::Board || m_board->isHidden())) {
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
    const auto point = m_zoom.toPicture({seen.x(), seen.y()}, m_area.width, m_area.height);
    return {point.x, point.y};
}

void Topology::showLegend(bool shown)
{
    if (!shown || !m_run.trace()) {
        m_legend->hide();
        return;
    }
    m_legend->setProtocol(m_run.trace()->about(), 1, m_run.staging());
    m_legend->resize(m_legend->sizeHint());
    // The legend must not leave the screen.
    auto at = mapToGlobal(QPoint(toolbarMargin, toolbarMargin + toolbarRowHeight));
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
