#include "views/window/stage/fault_strip_pane.h"

#include <QFrame>
#include <QMouseEvent>
#include <QVBoxLayout>

namespace lightcone::window {

namespace {

// In pixels from the middle of a lane. Further away, a drag pans an overview that is zoomed in.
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
    using common::theme::Space;
    auto* card = new QFrame(this);
    card->setProperty("kind", "sheet");
    auto* inner = new QVBoxLayout(card);
    inner->setContentsMargins(Space::wide, 2, Space::wide, 0);
    inner->addWidget(m_strip);
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins(Space::small, 0, Space::small, Space::tight);
    outer->addWidget(card);
    stage.addFooter(*this);

    const auto place = [this, &stage] {
        setVisible(stage.showsStrip());
        m_canvas.setAboveStrip(stage.showsStrip());
    };
    place();
    connect(&stage, &Stage::arranged, this, place);
    connect(m_strip, &panels::strip::FaultStrip::rangeSelected, this,
            [&stage] { stage.bringForward(PanelId::Details); });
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
    if (!shown || !shown->isOverview || shown->drawing.items.empty()) {
        return;
    }
    m_lanes.clear();
    for (const auto& item : shown->drawing.items) {
        const auto* box = std::get_if<render::RectItem>(&item.shape);
        if (box != nullptr && item.hitTarget.kind == render::HitTarget::Kind::Lane
            && box->rect.x < shown->scale.gutter) {
            m_lanes.emplace_back(item.hitTarget.node, box->rect.centre().y);
        }
    }
}

NodeId FaultStripPane::laneAt(QPointF at, double reach) const
{
    if (m_lanes.empty() || !m_canvas.isVisible() || !m_canvas.showsOverview()) {
        return {};
    }
    const auto distance = [&](const auto& lane) { return std::abs(lane.second - at.y()); };
    const auto nearest = std::ranges::min(m_lanes, {}, distance);
    return distance(nearest) <= reach ? nearest.first : NodeId{};
}

std::optional<FaultStripPane::DragTarget> FaultStripPane::targetAt(QPointF at) const
{
    const auto& scale = m_canvas.scale();
    const bool showsAll = scale.first <= Instant{} && scale.last() >= m_run.now();
    const auto node = laneAt(at, showsAll ? m_canvas.height() : lanePressReach);
    if (!node || !isVisible() || !m_strip->runStrip() || !editor().canEdit()
        || at.x() < scale.gutter || at.x() > scale.x(m_run.now()) + panels::strip::handleReach) {
        return std::nullopt;
    }
    const auto subject = m_canvas.subjectAt(at);
    for (const auto& bar : m_strip->runStrip()->bars) {
        if (subject.kind == render::HitTarget::Kind::Fault
            && subject.event == bar.hitTarget.event) {
            const double left = scale.x(bar.from);
            const double right = scale.x(bar.to.value_or(m_run.now()));
            return DragTarget{at, bar,
                              panels::strip::dragHandleAt({left, 0, right - left, 0}, at.x())};
        }
    }
    return DragTarget{at, {.node = node}};
}

void FaultStripPane::drag(const DragTarget& target, const QMouseEvent& event)
{
    const auto& scale = m_canvas.scale();
    const auto step = roundTickInterval(scale, panels::strip::mouseStep);
    const auto first = scale.at(target.position.x());
    const auto last = scale.at(event.position().x());
    if (!target.bar.act) {
        const auto from = panels::strip::snapped(std::min({first, last, m_run.now() - step}), step);
        const panels::strip::FaultDraft empty{from, from, target.bar.node,
                                              panels::strip::newFaultVerb(event.modifiers())};
        editor().update(empty.moved(panels::strip::DragHandle::End,
                                    std::max({first - from, last - from, step}), step,
                                    m_run.now()));
        return;
    }
    auto draft = editor().original().moved(target.grip, last - first, step, m_run.now());
    if (target.grip == panels::strip::DragHandle::Whole) {
        draft.assignToNode(laneAt(event.position(), laneDropReach), target.bar);
    }
    editor().update(draft);
}

/// The canvas sees each press, so a click without a drag selects as usual.
bool FaultStripPane::eventFilter(QObject* /*watched*/, QEvent* event)
{
    const auto type = event->type();
    if (type == QEvent::MouseButtonRelease) {
        m_pressed->reset();
        if (std::exchange(m_isDragging, false)) {
            editor().commit();
        }
    }
    if (type != QEvent::MouseButtonPress && type != QEvent::MouseMove) {
        return false;
    }
    const auto& mouse = *static_cast<QMouseEvent*>(event);
    if (type == QEvent::MouseButtonPress) {
        m_isDragging = false;
        *m_pressed = mouse.button() == Qt::LeftButton ? targetAt(mouse.position()) : std::nullopt;
        return false;
    }
    const auto target = *m_pressed;
    if (!target) {
        const auto hovered =
            mouse.buttons() == Qt::NoButton ? targetAt(mouse.position()) : std::nullopt;
        if (hovered) {
            m_canvas.setCursor(hovered->bar.act ? panels::strip::cursorOf(hovered->grip)
                                                : Qt::CrossCursor);
        }
        return hovered.has_value();
    }
    if (!m_isDragging
        && (mouse.position() - target->position).manhattanLength() >= panels::strip::dragDistance) {
        m_canvas.cancelPress();
        m_isDragging = editor().begin(target->bar);
    }
    if (m_isDragging) {
        drag(*target, mouse);
    }
    return true;
}

} // namespace lightcone::window
