#include "views/window/stage/fault_strip_pane.h"

#include <QMenu>
#include <QMouseEvent>
#include <QVBoxLayout>

namespace lightcone::window {

namespace {

// Distances from the middle of a lane, in pixels. A drag that starts further away pans the
// zoomed-in overview instead.
constexpr double lanePressReach = 8;
constexpr double laneDropReach = 24;

} // namespace

FaultStripPane::FaultStripPane(const common::theme::Theme& theme, common::run::RunView& run,
                               Stage& stage, panels::timeline::Canvas& canvas)
    : QWidget(&stage)
    , m_run(run)
    , m_canvas(canvas)
    , m_strip(new panels::strip::FaultStrip(theme, run, this))
{
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->addWidget(m_strip);
    stage.setScrubber(*this);

    const auto place = [this, &stage] { m_canvas.setAboveStrip(stage.showsBar()); };
    place();
    connect(&stage, &Stage::arranged, this, place);
    connect(m_strip, &panels::strip::FaultStrip::rangeSelected, this,
            [&stage] { stage.bringForward(PanelId::Details); });
    connect(m_strip, &panels::strip::FaultStrip::plannedEndChanged, &canvas,
            &panels::timeline::Canvas::setPlannedEnd);
    connect(&editor(), &panels::strip::FaultEditor::previewChanged, this, [this] {
        const auto preview = editor().preview();
        m_canvas.showPreview(preview ? preview->edited.run.recording.trace : nullptr,
                             {preview, preview ? &preview->cost.episodeLog : nullptr});
    });
    connect(&editor(), &panels::strip::FaultEditor::editStarted, this, [this] {
        if (!m_canvas.showsOverview()) {
            m_canvas.showOverview();
        }
    });
    connect(&canvas, &panels::timeline::Canvas::viewChanged, this, &FaultStripPane::readLanes);
    connect(&canvas, &panels::timeline::Canvas::viewChanged, this, [this] {
        const common::run::TimeRange viewed{m_canvas.scale().first, m_canvas.scale().last()};
        m_strip->setViewedRange(m_canvas.showsOverview() ? std::nullopt : std::optional(viewed));
    });
    m_strip->setNodeFinder(
        [this](QPointF global) { return laneAt(m_canvas.mapFromGlobal(global), laneDropReach); });
    canvas.installEventFilter(this);
}

void FaultStripPane::readLanes()
{
    const auto& shown = m_canvas.renderedTimeline();
    if (!shown || shown->drawing.items.empty()) {
        return;
    }
    m_lanes.clear();
    for (const auto& item : shown->drawing.items) {
        const auto* box = std::get_if<render::RectItem>(&item.shape);
        if (box != nullptr && item.hitTarget.kind == render::HitTarget::Kind::Lane
            && box->rect.centre().x < shown->scale.gutter) {
            m_lanes.emplace_back(item.hitTarget.node, box->rect.centre().y);
        }
    }
}

NodeId FaultStripPane::nearestLane(double y, double reach) const
{
    if (m_lanes.empty()) {
        return {};
    }
    const auto distance = [&](const auto& lane) { return std::abs(lane.second - y); };
    const auto nearest = std::ranges::min(m_lanes, {}, distance);
    return distance(nearest) <= reach ? nearest.first : NodeId{};
}

NodeId FaultStripPane::laneAt(QPointF at, double reach) const
{
    const auto& shown = m_canvas.renderedTimeline();
    return m_canvas.isVisible() && m_canvas.showsOverview() && shown && shown->isOverview
        ? nearestLane(at.y(), reach)
        : NodeId{};
}

const render::StripBar* FaultStripPane::barAt(QPointF at) const
{
    const auto subject = m_canvas.subjectAt(at);
    const auto& strip = m_strip->runStrip();
    if (!strip || subject.kind != render::HitTarget::Kind::Fault
        || !m_run.hasEvent(subject.event)) {
        return nullptr;
    }
    return strip->barOf(*m_run.trace(), subject.event);
}

void FaultStripPane::addLaneCommands(QMenu& menu, QPointF at)
{
    if (!isVisible() || m_strip->onlyScrubs() || !m_strip->runStrip() || editor().isActive()) {
        return;
    }
    if (const auto* bar = barAt(at)) {
        m_strip->addFaultCommands(menu, *bar);
    }
    // The step axis has no constant time scale. It shows single messages, so snap to 1 ms there.
    const auto& scale = m_canvas.scale();
    const auto step = scale.steps ? Duration(std::chrono::milliseconds(1))
                                  : roundTickInterval(scale, panels::strip::keyStep);
    const auto node = nearestLane(at.y(), m_canvas.height());
    if (std::ranges::contains(m_strip->runStrip()->members, node)) {
        m_strip->addNewFaultCommand(
            menu, at.x() < scale.gutter ? m_run.cursor().instant() : scale.at(at.x()), step, node);
    }
    menu.addSeparator();
}

std::optional<FaultStripPane::DragTarget> FaultStripPane::targetAt(QPointF at) const
{
    const auto& scale = m_canvas.scale();
    const bool showsAll = scale.first <= Instant{} && scale.last() >= m_run.now();
    const auto node = laneAt(at, showsAll ? m_canvas.height() : lanePressReach);
    if (!node || !isVisible() || m_strip->onlyScrubs() || !m_strip->visibleStrip()
        || !editor().canEdit() || at.x() < scale.gutter
        || at.x() > scale.x(m_run.now()) + panels::strip::handleReach) {
        return std::nullopt;
    }
    if (m_strip->showsOldRun()) {
        return targetInOldRun(at, node);
    }
    DragTarget target{at};
    target.bar.node = node;
    if (const auto* bar = barAt(at); bar != nullptr && editor().canEdit(*bar)) {
        // The lane shows a single occurrence of a repeating fault, so use that occurrence's times.
        const auto start = m_run.timeOf(m_canvas.subjectAt(at).event);
        const double left = scale.x(start);
        const double right = scale.x(bar->to ? start + (*bar->to - bar->from) : m_run.now());
        target.bar = *bar;
        if (bar->to != bar->from) {
            target.grip =
                panels::strip::dragHandleAt(render::Rect{left, 0, right - left, 0}, at.x());
        }
    }
    return target;
}

/// Finds the drag target among the strip's bars. This is needed while an edit is being applied,
/// because the lanes then show a preview with other events than the run.
FaultStripPane::DragTarget FaultStripPane::targetInOldRun(QPointF at, NodeId node) const
{
    using faults::actions::Verb;
    const auto& scale = m_canvas.scale();
    const auto& draft = editor().draft();
    auto bars = m_strip->visibleStrip()->bars;
    std::erase_if(bars, [&](const auto& bar) { return bar.fault == editor().bar().fault; });
    if (!draft.isDeleted) {
        auto& edited = bars.emplace_back(m_strip->editedBar());
        edited.node = draft.newNode ? draft.newNode : edited.node;
        edited.act = draft.act.value_or(edited.act);
    }
    for (const auto& bar : bars) {
        const double left = scale.x(bar.from);
        const render::Rect span{left, at.y(), scale.x(bar.to.value_or(m_run.now())) - left, 0};
        const bool isEdited = !draft.isDeleted && &bar == &bars.back();
        const bool isInLane = verbOf(bar.act) == Verb::Crash || verbOf(bar.act) == Verb::Pause;
        if (bar.node == node && isInLane && (isEdited || editor().canEdit(bar))
            && span.grown(panels::strip::handleReach).contains({at.x(), at.y()})) {
            return {at, bar, panels::strip::dragHandleAt(span, at.x()), isEdited};
        }
    }
    DragTarget target{at};
    target.bar.node = node;
    return target;
}

void FaultStripPane::drag(const DragTarget& target, const QMouseEvent& event)
{
    using panels::strip::DragHandle;
    using panels::strip::FaultEditor;
    const auto& scale = m_canvas.scale();
    const auto step = roundTickInterval(scale, panels::strip::mouseStep);
    const auto first = scale.at(target.position.x());
    const auto last = scale.at(event.position().x());
    const auto now = m_run.now();
    if (target.bar.fault || target.isLastEdited) {
        const auto node =
            target.grip == DragHandle::Whole ? laneAt(event.position(), laneDropReach) : NodeId{};
        m_strip->dragTo([=, grip = target.grip](const FaultEditor& editor) {
            return editor.assignedTo(editor.original().moved(grip, last - first, step, now), node);
        });
        return;
    }
    const auto from = panels::strip::snapped(std::min({first, last, now - step}), step);
    const panels::strip::FaultDraft empty{
        .from = from,
        .to = from,
        .act = panels::strip::nodeFaultOf(panels::strip::newFaultVerb(event.modifiers()),
                                          m_run.trace()->about(), target.bar.node)};
    m_strip->dragTo([=](const FaultEditor&) {
        return empty.moved(DragHandle::End, std::max({first - from, last - from, step}), step, now);
    });
}

/// Handles fault drags on the lanes. The canvas also receives each mouse press, so a click without
/// a drag selects as usual.
bool FaultStripPane::eventFilter(QObject* /*watched*/, QEvent* event)
{
    const auto type = event->type();
    if (type == QEvent::MouseButtonRelease) {
        m_pressed.reset();
        m_isDragging = false;
        m_strip->drop();
    }
    if (type != QEvent::MouseButtonPress && type != QEvent::MouseMove) {
        return false;
    }
    const auto& mouse = *static_cast<QMouseEvent*>(event);
    if (type == QEvent::MouseButtonPress) {
        m_isDragging = false;
        m_pressed = mouse.button() == Qt::LeftButton ? targetAt(mouse.position()) : std::nullopt;
        if (m_pressed) {
            m_strip->grab(m_pressed->bar, m_pressed->isLastEdited);
        }
        return false;
    }
    const auto target = m_pressed;
    if (!target || !m_run.trace()) {
        const auto hovered =
            mouse.buttons() == Qt::NoButton ? targetAt(mouse.position()) : std::nullopt;
        if (hovered) {
            m_canvas.setCursor(hovered->bar.fault ? panels::strip::cursorOf(hovered->grip)
                                                  : Qt::CrossCursor);
        }
        return hovered.has_value();
    }
    if (!m_isDragging
        && (mouse.position() - target->position).manhattanLength() >= panels::strip::dragDistance) {
        m_canvas.cancelPress();
        m_isDragging = true;
    }
    if (m_isDragging) {
        drag(*target, mouse);
    }
    return true;
}

} // namespace lightcone::window
