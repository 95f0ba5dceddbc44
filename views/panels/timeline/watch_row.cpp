#include "views/panels/timeline/watch_row.h"

#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>

namespace lightcone::panels::timeline {

namespace {

constexpr int watchRowHeight = 26;
constexpr int watchTextHeight = 17;
constexpr int removeWidth = 20;

} // namespace

WatchRow::WatchRow(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                   common::run::RunView& run, const Canvas& canvas, analysis::query::Query query)
    : m_theme(theme)
    , m_cursor(cursor)
    , m_run(run)
    , m_canvas(canvas)
    , m_query(std::move(query))
    , m_worker([this](ChunkJob& part) { return evaluateChunk(part); })
{
    setFixedHeight(watchRowHeight);
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Watched: %1").arg(q(text())));
    setToolTip(tr("Bars show when this query holds. Click, or press ← or →, to go to the start of "
                  "a bar. × or Delete removes the row."));
    m_later.setSingleShot(true);
    m_later.setInterval(100);
    connect(&m_later, &QTimer::timeout, this, &WatchRow::submitNextChunk);
    connect(&run, &common::run::RunView::eventsAppended, this, [this] {
        if (!m_later.isActive()) {
            m_later.start();
        }
    });
    connect(&run, &common::run::RunView::branchChanged, this, &WatchRow::restart);
    connect(&canvas, &Canvas::viewChanged, this, qOverload<>(&QWidget::update));
    submitNextChunk();
}

bool WatchRow::isUpToDate() const
{
    return m_found->checked.value >= m_run.eventCount() || !m_found->problem.empty();
}

void WatchRow::restart()
{
    ++m_version;
    *m_found = {};
    m_isSubmitted = false;
    submitNextChunk();
    update();
}

void WatchRow::submitNextChunk()
{
    // The chunk size is limited, so that removing the row never has to wait long.
    constexpr std::uint64_t longest = 1 << 18;
    if (m_isSubmitted || isUpToDate()) {
        return;
    }
    m_isSubmitted = true;
    ChunkJob part{m_run.trace(), m_run.states(), m_found->checked,
                  EventId(std::min(m_run.eventCount(), m_found->checked.value + longest)),
                  m_version};
    if (!m_found->periods.empty()) {
        part.periods.push_back(m_found->periods.back());
    }
    m_worker.submit(std::move(part));
}

/// Runs on the worker's thread.
bool WatchRow::evaluateChunk(ChunkJob& part)
{
    const auto done = extendMatchIntervals(m_query, {part.trace, part.states.get(), part.last},
                                           part.after, part.periods);
    part.problem = done ? std::string() : done.error().message;
    QMetaObject::invokeMethod(this, [this, part] { receiveChunk(part); }, Qt::QueuedConnection);
    return false;
}

void WatchRow::receiveChunk(const ChunkJob& part)
{
    if (part.version != m_version || part.trace != m_run.trace()) {
        return;
    }
    if (!m_found->periods.empty()) {
        m_found->periods.pop_back();
    }
    m_found->periods.insert(m_found->periods.end(), part.periods.begin(), part.periods.end());
    m_found->problem = part.problem;
    m_found->checked = part.last;
    m_isSubmitted = false;
    if (!m_later.isActive()) {
        submitNextChunk();
    }
    update();
}

/// Returns the event's x position. An empty event id means the end of the evaluated range.
double WatchRow::xOf(EventId event) const
{
    const auto& trace = *m_run.trace();
    const auto end = event ? event : m_found->checked;
    return m_canvas.scale().x(
        end, !event && m_found->checked.value == m_run.eventCount() ? m_run.now() : trace[end].at);
}

void WatchRow::paintBars(QPainter& painter) const
{
    const auto& scale = m_canvas.scale();
    painter.fillRect(QRectF(scale.gutter, watchTextHeight + 3, scale.plotWidth(), 1),
                     m_theme.colorOf(render::ColorRole::Line));
    double painted = scale.gutter;
    for (auto period = m_found->periods.begin(); painted < scale.width; ++period) {
        period = std::partition_point(
            period, m_found->periods.end(),
            [&](const analysis::query::MatchInterval& each) { return xOf(each.end) < painted; });
        if (period == m_found->periods.end() || xOf(period->begin) > scale.width) {
            break;
        }
        const double from = std::max(xOf(period->begin), scale.gutter);
        painted = std::max(std::min(xOf(period->end), scale.width), from + 2);
        painter.fillRect(QRectF(from, watchTextHeight, painted - from, 7),
                         m_theme.colorOf(render::ColorRole::Good));
    }
}

void WatchRow::paintEvent(QPaintEvent*)
{
    using render::ColorRole;
    QPainter painter(this);
    const auto& scale = m_canvas.scale();
    paintBars(painter);
    if (const double x = scale.x(m_cursor.event(), m_cursor.instant());
        x >= scale.gutter && x <= scale.width) {
        painter.fillRect(QRectF(x - 0.7, 0, 1.4, height()), m_theme.colorOf(ColorRole::Cursor));
    }
    const auto remark = !m_found->problem.empty()
        ? common::run::errorMessage(fail(m_found->problem))
        : !m_found->periods.empty()                ? QString()
        : isUpToDate() || m_run.snapshot().running ? tr("no match yet")
                                                   : tr("searching…");
    painter.setFont(m_theme.font(render::Typeface::Data, common::theme::FontSize::small));
    painter.setPen(m_theme.colorOf(!m_found->problem.empty() ? ColorRole::Bad
                                       : hasFocus()          ? ColorRole::Cursor
                                                             : ColorRole::Muted));
    const auto label = remark.isEmpty() ? q(text()) : q(text()) + QStringLiteral(" · ") + remark;
    painter.drawText(QRectF(scale.gutter, 0, scale.plotWidth(), watchTextHeight), Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(label, Qt::ElideMiddle,
                                                      static_cast<int>(scale.plotWidth())));
    painter.setFont(m_theme.font(render::Typeface::UiBold, common::theme::FontSize::body));
    painter.drawText(QRect(0, 0, removeWidth, height()), Qt::AlignCenter, QStringLiteral("×"));
}

void WatchRow::goTo(const analysis::query::MatchInterval& period)
{
    if (period.begin.value <= m_run.eventCount()) {
        m_cursor.setEvent(period.begin, m_run.timeOf(period.begin));
    }
}

void WatchRow::mousePressEvent(QMouseEvent* event)
{
    constexpr double slack = 4;
    const double x = event->position().x();
    if (x < removeWidth) {
        deleteLater();
        return;
    }
    const auto period = std::ranges::partition_point(
        m_found->periods,
        [&](const analysis::query::MatchInterval& each) { return xOf(each.end) < x - slack; });
    if (period != m_found->periods.end()) {
        goTo(*period);
    }
}

void WatchRow::keyPressEvent(QKeyEvent* event)
{
    const auto here = std::ranges::lower_bound(m_found->periods, m_cursor.event(), {},
                                               &analysis::query::MatchInterval::begin);
    const auto next = std::ranges::upper_bound(m_found->periods, m_cursor.event(), {},
                                               &analysis::query::MatchInterval::begin);
    if (event->key() == Qt::Key_Delete) {
        deleteLater();
    } else if (event->key() == Qt::Key_Right && next != m_found->periods.end()) {
        goTo(*next);
    } else if (event->key() == Qt::Key_Left && here != m_found->periods.begin()) {
        goTo(*std::prev(here));
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lightcone::panels::timeline
