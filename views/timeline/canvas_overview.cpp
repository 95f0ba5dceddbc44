/// Moves between the overview and the messages.
#include "engine/episodes/overview.h"
#include "engine/trace/capabilities.h"
#include "views/run/time_axis.h"
#include "views/timeline/canvas.h"

#include <algorithm>
#include <utility>

namespace lightcone::timeline {

namespace {

constexpr std::uint64_t mostEventsWithArrows = 3'000;
constexpr std::uint64_t readableEvents = 600;

/// Text logs and histories without roles would have empty lanes.
bool hasOverview(const trace::About& about)
{
    const auto capabilities = trace::capabilitiesOf(about);
    const auto& state = about.card.state;
    return capabilities.seesTimes
        && (!capabilities.readsLines || (state && state->fieldWith(describe::Facet::Role)));
}

} // namespace

std::uint64_t Canvas::eventsBetween(Instant first, Instant last) const
{
    return m_run.isOpen() && first <= last
        ? lastAtOrBefore(last).value - lastAtOrBefore(first - Duration(1)).value
        : 0;
}

/// Whether the overview takes over for that time. Folded time was asked for to see its messages.
bool Canvas::isCrowded(Instant first, Instant last) const
{
    return !m_lesson && m_scale.folds.empty() && eventsBetween(first, last) > mostEventsWithArrows
        && hasOverview(m_run.trace()->about());
}

bool Canvas::opensOnOverview() const
{
    if (m_lesson || !m_run.trace() || !hasOverview(m_run.trace()->about())) {
        return false;
    }
    // Over seconds, even some hundred events are a hedge of upright arrows.
    const bool isLong = m_run.now() > Instant(std::chrono::seconds(5))
        && m_run.events() > readableEvents
        && !trace::capabilitiesOf(m_run.trace()->about()).readsLines;
    const bool isSavedAtItsEnd = m_run.snapshot().opensAt == EventId(m_run.events());
    return m_run.showsRealNodes() || !trace::capabilitiesOf(m_run.trace()->about()).seesRequests
        || ((m_run.isRecorded() || isSavedAtItsEnd)
            && (isLong || isCrowded(Instant{}, m_run.now())));
}

void Canvas::setOverview(bool overview)
{
    if (overview) {
        setSteps(false);
        m_scale.folds.clear();
    }
    m_overview = overview;
}

picture::Scale Canvas::wholeRun() const
{
    const auto end = std::max(m_run.now(), Instant(std::chrono::milliseconds(1)));
    return m_overview ? run::wholeRunScale(m_run, m_scale) : m_scale.fitted(Instant{}, end);
}

void Canvas::setAboveStrip(bool above)
{
    if (std::exchange(m_isAboveStrip, above) != above) {
        order();
        emit shownChanged();
    }
}

void Canvas::showPreview(trace::TracePtr trace, std::shared_ptr<const episodes::Story> story)
{
    m_previewTrace = std::move(trace);
    m_previewStory = std::move(story);
    if (m_overview) {
        order();
    }
}

void Canvas::showOverview()
{
    setOverview(true);
    m_fitted = true;
    m_whole = true;
    order();
    emit shownChanged();
}

void Canvas::showRange(Instant from, Instant to)
{
    takeSize();
    m_fitted = true;
    m_scale.folds.clear();
    if (m_lesson || from >= to || eventsBetween(from, to) <= readableEvents
        || !hasOverview(m_run.trace()->about())) {
        return show(from, to);
    }
    setOverview(true);
    setScale(m_scale.fitted(from, to));
}

void Canvas::showMessages()
{
    if (!m_overview) {
        return;
    }
    setOverview(false);
    const double x = cursorX();
    const bool seesCursor = m_whole || (x >= m_scale.gutter && x <= m_scale.width);
    const auto at =
        seesCursor ? m_cursor.instant() : m_scale.at(m_scale.gutter + m_scale.plotWidth() / 2);
    const double share = seesCursor && m_cursor.event().value >= m_run.events() ? 0.85 : 0.5;
    m_scale.nanosecondsPerPixel = std::min(m_scale.nanosecondsPerPixel, messageScale());
    m_scale.first = at;
    m_scale = m_scale.panned(-share * m_scale.plotWidth());
    if (m_prefersSteps && !m_run.showsRealNodes()) {
        chooseSteps(true);
    } else {
        setScale(m_scale);
    }
}

void Canvas::showMessages(Instant from, Instant to)
{
    if (!m_run.isOpen()) {
        return;
    }
    takeSize();
    m_fitted = true;
    if (eventsBetween(from, to) > readableEvents) {
        to = m_run.timeOf(EventId(lastAtOrBefore(from).value + readableEvents));
    }
    setOverview(false);
    m_scale.folds.clear();
    setSteps(isShort(from, to));
    if (m_steps) {
        anchorAt(EventId(lastAtOrBefore(from - Duration(1)).value + 1), 0.05);
    }
    setScale(m_steps ? m_scale
                     : m_scale.fitted(from, std::max(to, from + std::chrono::milliseconds(1))));
}

/// Close enough, the messages take over. Far enough, the whole run stays in view again.
void Canvas::zoomOverview(double x, double factor)
{
    const auto zoomed = m_scale.zoomed(x, factor);
    if (factor > 1 && zoomed.nanosecondsPerPixel >= wholeRun().nanosecondsPerPixel) {
        showOverview();
        return;
    }
    // In an idle cluster a long time has few events, but their arrows would be upright lines.
    setOverview(factor > 1 || zoomed.nanosecondsPerPixel > 5e6
                || eventsBetween(zoomed.first, zoomed.last()) > mostEventsWithArrows / 2);
    setScale(zoomed);
}

picture::OverviewOptions Canvas::overviewOptions() const
{
    picture::OverviewOptions overview{
        .now = m_run.now(), .selected = m_cursor.node(), .words = options().words};
    if (const auto& story = m_previewTrace ? m_previewStory : m_run.story()) {
        showInOverview(*story, m_run.trace()->about(), overview);
    }
    return overview;
}

} // namespace lightcone::timeline
