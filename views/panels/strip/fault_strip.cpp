#include "views/panels/strip/fault_strip.h"

#include "engine/explain/episodes/overview.h"
#include "engine/render/drawing/fitting.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/selection.h"
#include "views/common/run/time_axis.h"
#include "views/common/theme/text.h"

#include <QGuiApplication>
#include <QPainter>

namespace lightcone::panels::strip {

using render::ColorRole;
using render::Rect;
using render::RectItem;
using render::RunStrip;

namespace {

constexpr double labelSize = 11;
constexpr double barHeight = 19;

RectItem outlineOf(const Rect& rect, const render::Stroke& stroke)
{
    return {rect, std::min(4.0, rect.width / 2), {}, false, stroke, true};
}

render::TextItem labelIn(const Rect& rect, const std::string& text, ColorRole color,
                         const render::TextMeasure& measure)
{
    return fitText(
        measure,
        {{rect.x + 7, rect.centre().y + 4}, text, color, labelSize, render::Typeface::UiBold},
        rect.width - 12);
}

void drawGrips(render::Drawing& drawing, const Rect& bar)
{
    if (bar.width > 12) {
        for (const double x : {bar.x + 2, bar.x + bar.width - 3.5}) {
            drawing.add(RectItem{{x, bar.y + 5, 1.5, bar.height - 10}, 0, {ColorRole::Bad, 0.6}});
        }
    }
}

} // namespace

FaultStrip::FaultStrip(const common::theme::Theme& theme, common::run::RunView& run,
                       QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_editor(new FaultEditor(run, this))
    , m_painter(theme)
    , m_measure(theme)
    , m_worker([this](const LayoutJob& order) { return runJob(order); })
{
    setFixedHeight(static_cast<int>(RunStrip::minFaultsHeight + RunStrip::responsesHeight));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAccessibleName(tr("Faults and responses of the whole run"));
    connect(&theme, &common::theme::Theme::changed, this, [this] {
        m_painter = common::theme::Painter(m_theme);
        update();
    });
    connect(&run, &common::run::RunView::opened, this, [this] {
        m_painted = {};
        update();
    });
    connect(&run, &common::run::RunView::changed, this, &FaultStrip::refresh);
    connect(&run, &common::run::RunView::episodeLogChanged, this, &FaultStrip::refresh);
    connect(&run, &common::run::RunView::selectionChanged, this, qOverload<>(&QWidget::update));
    connect(&run.cursor(), &common::theme::Cursor::changed, this, qOverload<>(&QWidget::update));
    connect(m_editor, &FaultEditor::editStarted, this, [this] {
        m_oldImpact = runStrip() ? runStrip()->impactSpans : render::TimeSpans{};
        m_shown->preview.reset();
        m_shown->previewLabel = m_editor->bar().label;
        setFocus(); // so that Esc arrives here
    });
    connect(m_editor, &FaultEditor::previewChanged, this, &FaultStrip::refresh);
    connect(m_editor, &FaultEditor::changed, this, [this] {
        if (m_editor->state() == FaultEditor::State::Committed) {
            m_shown->focused = m_editor->result()->edited.fault;
        }
        setAccessibleDescription(editLabel());
        update();
    });
}

void FaultStrip::setViewedRange(std::optional<common::run::TimeRange> range)
{
    if (std::exchange(m_viewed, range) != range) {
        update();
    }
}

void FaultStrip::refresh()
{
    LayoutJob order;
    if (m_run.trace() && isVisible()) {
        const auto& about = m_run.trace()->about();
        common::run::EventFormatter::translateVocabulary(order.vocabulary, about.card.id);
        const render::TimeScale room{
            .width = static_cast<double>(width()),
            .gutter = m_run.trace() == m_input.trace
                ? m_input.scale.gutter
                : render::overviewGutterWidth(about, order.vocabulary, m_measure)};
        order.input = {m_run.trace(),       EventId(m_run.eventCount()),
                       m_run.now(),         m_run.episodeLog(),
                       m_editor->preview(), common::run::wholeRunScale(m_run, room)};
    }
    if (order.input != m_input) {
        m_input = order.input;
        order.serial = ++m_serial;
        m_worker.submit(std::move(order));
    }
}

bool FaultStrip::runJob(const LayoutJob& order)
{
    const auto& input = order.input;
    if (!input.trace) {
        m_index.reset();
        return false;
    }
    if (!m_index || &m_index->overview().trace() != input.trace.get()
        || m_index->overview().size() > input.last) {
        m_index.emplace(input.trace);
    }
    m_index->grow(input.last);
    const auto draw = [&](const render::RunStripIndex& index,
                          const explain::episodes::EpisodeLog* episodeLog) {
        render::OverviewOptions options{
            .peer = &m_index->overview(), .now = input.now, .vocabulary = order.vocabulary};
        if (episodeLog != nullptr) {
            showInOverview(*episodeLog, input.trace->about(), options);
        }
        return std::make_shared<const RunStrip>(
            render::drawRunStrip(index, input.scale, options, m_measure));
    };
    const auto strip = draw(*m_index, input.episodeLog.get());
    RunStripPtr preview;
    if (input.preview) {
        render::RunStripIndex index(input.preview->edited.run.recording.trace);
        index.grow(trace::newestEvent);
        preview = draw(index, &input.preview->cost.episodeLog);
    }
    QMetaObject::invokeMethod(
        this, [this, order, strip, preview] { receiveLayout(order, strip, preview); },
        Qt::QueuedConnection);
    return false;
}

void FaultStrip::receiveLayout(const LayoutJob& order, const RunStripPtr& strip,
                               const RunStripPtr& preview)
{
    m_received = order.serial;
    if (order.input.trace != m_run.trace()) {
        return;
    }
    m_shown->strip = strip;
    m_shown->preview = preview;
    if (preview) {
        const auto bar = std::ranges::find(preview->bars, order.input.preview->edited.fault,
                                           &render::FaultActBar::act);
        if (bar != preview->bars.end()) {
            m_shown->previewLabel = bar->label;
        }
    }
    setFixedHeight(static_cast<int>(strip->faults.height + strip->responses.height));
    update();
}

render::Drawing FaultStrip::drawing() const
{
    if (!runStrip()) {
        return {};
    }
    const auto& scale = runStrip()->scale;
    auto drawing = runStrip()->faults;
    const auto& outcome = m_editor->preview() && m_shown->preview ? m_shown->preview : runStrip();
    drawing.addDrawing(outcome->responses, {0, drawing.height});
    drawing.height += outcome->responses.height;
    drawBars(drawing);

    const double top = RunStrip::faultsTop - 2;
    const double length = drawing.height - top - 1;
    if (m_viewed) {
        const double left = scale.x(std::clamp(m_viewed->from, Instant{}, m_run.now()));
        const double right = scale.x(std::clamp(m_viewed->to, Instant{}, m_run.now()));
        drawing.add(
            RectItem{{left - 2, top - 2, right - left + 4, 3}, 1.5, {ColorRole::Cursor, 0.6}});
    }
    if (const auto range = m_run.selection().innerRange(); range && range->to >= Instant{}) {
        const double left = std::max(scale.x(range->from), scale.gutter);
        const Rect frame{left, top, std::max(scale.x(range->to) - left, 2.0), length};
        drawing.add(RectItem{frame, 0, {ColorRole::Calm, 0.07}});
        drawing.add(outlineOf(frame, {ColorRole::Calm, 1.5}));
    }
    drawing.add(RectItem{
        {scale.x(m_run.cursor().instant()) - 0.75, top, 1.5, length}, 0, {ColorRole::Cursor}});
    if (m_editor->state() != FaultEditor::State::Idle) {
        drawEdit(drawing);
    }
    return drawing;
}

void FaultStrip::drawBars(render::Drawing& drawing) const
{
    const bool canEdit = m_editor->canEdit();
    const auto isFault = [](const render::DrawingItem& item) {
        return item.hitTarget.kind == render::HitTarget::Kind::Fault;
    };
    if (canEdit && m_editor->state() == FaultEditor::State::Idle
        && std::ranges::none_of(runStrip()->faults.items, isFault)) {
        const auto& scale = runStrip()->scale;
        const auto hint =
            tr("To add a fault, drag along a node's lane in the overview.").toStdString();
        drawing.add(fitText(m_measure,
                            {{scale.gutter + 7, RunStrip::faultsTop + barHeight / 2 + 4},
                             hint,
                             ColorRole::Muted,
                             labelSize},
                            scale.plotWidth()));
    }
    for (const auto& bar : runStrip()->bars) {
        if (m_editor->isActive() && bar.act == m_editor->bar().act) {
            const bool isShared = std::ranges::any_of(runStrip()->bars, [&](const auto& other) {
                return other.act != bar.act && other.hitTarget.count == bar.hitTarget.count;
            });
            std::erase_if(drawing.items, [&](const auto& item) {
                return !isShared && item.hitTarget == bar.hitTarget;
            });
            drawing.add(outlineOf(bar.rect, {ColorRole::Muted, 1.2, render::Dash::Dashed}));
            continue;
        }
        if (canEdit) {
            drawGrips(drawing, bar.rect);
        }
        if (bar.act == m_shown->focused && hasFocus() && !m_editor->isActive()) {
            drawing.add(outlineOf(bar.rect, {ColorRole::Bad, 1.5}));
        }
    }
}

/// The bar stays in its row while there is room, and otherwise takes a free one.
Rect FaultStrip::editedRect() const
{
    if (const auto* bar = focusedBar(); bar != nullptr && !m_editor->isActive()) {
        return bar->rect;
    }
    const auto& draft = m_editor->draft();
    const auto& own = m_editor->bar();
    const double left = runStrip()->scale.x(draft.from);
    const double right = runStrip()->scale.x(draft.to.value_or(m_run.now()));
    const Rect requested{left, own.act ? own.rect.y : RunStrip::faultsTop,
                         std::max(right - left, 3.0), barHeight};
    for (const double y :
         {requested.y, RunStrip::faultsTop, runStrip()->faults.height - barHeight - 1}) {
        const Rect rect{requested.x, y, requested.width, barHeight};
        if (std::ranges::none_of(runStrip()->bars, [&](const render::FaultActBar& bar) {
                return bar.act != own.act && bar.rect.overlaps(rect);
            })) {
            return rect;
        }
    }
    return requested;
}

void FaultStrip::drawEdit(render::Drawing& drawing) const
{
    const auto& scale = runStrip()->scale;
    const double top = runStrip()->faults.height + RunStrip::responsesTop - 3;
    for (auto span = m_oldImpact.begin(); span != m_oldImpact.end(); ++span) {
        const double left = scale.x(span->from);
        // Many narrow outlines would hide the new answers.
        while (span + 1 != m_oldImpact.end()
               && scale.x(span[1].from) - scale.x(span->to) < barHeight) {
            ++span;
        }
        drawing.add(outlineOf({left, top, scale.x(span->to) - left, drawing.height - top - 2},
                              {ColorRole::Bad, 1.2, render::Dash::Dashed}));
    }
    const auto rect = editedRect();
    if (m_editor->isActive() && !m_editor->draft().isDeleted) {
        const double radius = std::min(4.0, rect.width / 2);
        drawing.add(RectItem{rect, radius, {ColorRole::Panel}});
        drawing.add(
            RectItem{rect, radius, {ColorRole::Bad, 0.2}, true, {ColorRole::Bad, 1.5}, true});
        drawGrips(drawing, rect);
        if (rect.width > 30) {
            drawing.add(labelIn(rect, m_shown->previewLabel, ColorRole::Bad, m_measure));
        }
    }
    drawEditLabel(drawing, rect);
}

/// Next to the bar where that covers no other bar, or else over the ruler.
void FaultStrip::drawEditLabel(render::Drawing& drawing, const Rect& bar) const
{
    const auto text = editLabel().toStdString();
    const double wide =
        std::min(m_measure.width(text, render::Typeface::UiBold, labelSize) + 14, drawing.width);
    Rect box{std::clamp(bar.centre().x - wide / 2, 0.0, drawing.width - wide), 0, wide, barHeight};
    for (const auto& place : {Rect{box.x, std::max(bar.y - barHeight - 3, 0.0), wide, barHeight},
                              Rect{bar.x + bar.width + 8, bar.y, wide, barHeight}}) {
        if (place.x + wide <= drawing.width
            && std::ranges::none_of(runStrip()->bars,
                                    [&](const auto& each) { return each.rect.overlaps(place); })) {
            box = place;
            break;
        }
    }
    const auto& result = m_editor->result();
    drawing.add(
        RectItem{box, 5, {result && !result->error.empty() ? ColorRole::Bad : ColorRole::Text}});
    drawing.add(labelIn(box, text, ColorRole::Panel, m_measure));
}

QString FaultStrip::editLabel() const
{
    const auto& result = m_editor->result();
    const auto percent = m_editor->progressPercent();
    QStringList parts;
    if (m_editor->isActive()) {
        // These are the times that the figures belong to.
        const auto& draft = result && !percent ? result->draft : m_editor->draft();
        const auto from = common::run::EventFormatter::instantText(draft.from);
        parts << (draft.to ? from + QStringLiteral(" – ")
                          + common::run::EventFormatter::instantText(*draft.to)
                           : tr("from %1").arg(from));
    }
    if (percent) {
        parts << tr("simulating, %1 %").arg(*percent);
    } else if (result && !result->error.empty() && m_run.trace()) {
        parts << common::run::EventFormatter::protocolText(m_run.trace()->about(), result->error);
    } else if (result) {
        parts << (result->costChange.empty() ? tr("same impact") : q(result->costChange));
        if (const auto skipped = result->edited.skipped.size(); skipped > 0) {
            parts << tr("actions that no longer apply: %1").arg(skipped);
        }
    }
    if (m_editor->isEditing() && QGuiApplication::mouseButtons() == Qt::NoButton) {
        parts << tr("Enter to apply");
    }
    return parts.join(QStringLiteral(" · "));
}

void FaultStrip::paintEvent(QPaintEvent* /*event*/)
{
    if (runStrip()) {
        m_painted = drawing();
    }
    QPainter painter(this);
    m_painter.paint(painter, m_painted);
    if (hasFocus()) {
        painter.fillRect(QRect(0, 20, 2, height() - 24), m_theme.colorOf(ColorRole::Calm));
    }
}

} // namespace lightcone::panels::strip
