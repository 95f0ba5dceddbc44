#include "views/panels/timeline/canvas/mode_selector.h"

#include "engine/trace/capabilities.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/timeline/canvas/event_lookup.h"

#include <utility>

namespace lightcone::panels::timeline {

ModeSelector::ModeSelector(const common::theme::Cursor& cursor, const common::run::RunView& run,
                           Viewport& viewport, StepViewport& stepViewport)
    : m_cursor(cursor)
    , m_run(run)
    , m_viewport(viewport)
    , m_stepViewport(stepViewport)
{
}

void ModeSelector::setSteps(bool steps)
{
    m_showsOverview = m_showsOverview && !steps;
    if (std::exchange(m_showsSteps, steps) == steps) {
        return;
    }
    m_stepViewport.slideAnimation().stop();
    m_viewport.clearFolds();
    if (steps && m_isLesson) {
        m_stepViewport.endAt(m_cursor.event(), m_cursor.instant());
    }
    m_viewport.convertToTimeAxis();
}

void ModeSelector::setOverview(bool overview)
{
    if (overview) {
        setSteps(false);
        m_viewport.clearFolds();
    }
    m_showsOverview = overview;
}

void ModeSelector::setLesson(bool lesson)
{
    m_isLesson = lesson;
    m_stepViewport.reset();
    m_stepViewport.resetZoom();
    m_prefersSteps = m_prefersSteps || lesson;
    setSteps(m_showsSteps || lesson);
}

void ModeSelector::chooseForNewRun(bool isAboveStrip)
{
    const bool live = m_run.showsRealNodes();
    // A variant of the run, with another setting or scenario text, keeps the current view mode so
    // that the two are easy to compare.
    const bool isVariant = isAboveStrip && m_run.eventCount() > 0
        && m_run.snapshot().branches.size() > 1 && m_run.abilities().repeat;
    m_showsOverview = live ? opensOnOverview() : m_showsOverview && isVariant;
    m_showsSteps = m_isLesson || !hasTimes() || (m_prefersSteps && !live && !m_showsOverview);
}

void ModeSelector::chooseForFirstView()
{
    constexpr std::uint64_t maxEventsForSteps = 3'000;
    if (m_showsOverview || opensOnOverview()) {
        setOverview(true);
        return;
    }
    m_showsSteps =
        m_showsSteps && (m_isLesson || !hasTimes() || m_run.eventCount() <= maxEventsForSteps);
}

bool ModeSelector::hasTimes() const
{
    return !m_run.trace() || trace::capabilitiesOf(m_run.trace()->about()).seesTimes;
}

/// Returns true if the run has an overview. Text logs and histories without roles have none,
/// because their lanes would be empty.
bool ModeSelector::hasOverview() const
{
    const auto& about = m_run.trace()->about();
    const auto capabilities = trace::capabilitiesOf(about);
    const auto& state = about.card.state;
    return capabilities.seesTimes
        && (!capabilities.readsLines || (state && state->fieldWith(describe::Facet::Role)));
}

/// Manual stepping and folded time both mean that the user wants to see the messages.
bool ModeSelector::zoomsOutToOverview() const
{
    return m_run.trace() && hasOverview() && !m_isLesson && !m_run.stepper().isActive()
        && m_viewport.scale().folds.empty();
}

bool ModeSelector::opensOnOverview() const
{
    if (m_isLesson || !m_run.trace() || !hasOverview()) {
        return false;
    }
    const auto capabilities = trace::capabilitiesOf(m_run.trace()->about());
    // Over several seconds, even a few hundred events appear only as dense, vertical arrows.
    const bool isLong = m_run.now() > Instant(std::chrono::seconds(5))
        && m_run.eventCount() > maxReadableEvents && !capabilities.readsLines;
    const bool isSavedAtItsEnd = m_run.snapshot().opensAt == EventId(m_run.eventCount());
    return m_run.showsRealNodes() || !capabilities.seesRequests
        || ((m_run.isRecorded() || isSavedAtItsEnd)
            && (isLong || needsOverview(Instant{}, m_run.now())));
}

bool ModeSelector::suitsSteps(Instant first, Instant last) const
{
    return m_prefersSteps && hasFewEvents(first, last);
}

bool ModeSelector::hasFewEvents(Instant first, Instant last) const
{
    constexpr std::uint64_t maxEvents = 150;
    return m_run.isOpen()
        && lastEventAtOrBefore(m_run, last).value
        <= lastEventAtOrBefore(m_run, first).value + maxEvents;
}

/// Returns true if the range has too many events to draw as arrows. Returns false if time is
/// folded, because the user then wants to see the remaining messages.
bool ModeSelector::needsOverview(Instant first, Instant last) const
{
    return !m_isLesson && m_viewport.scale().folds.empty()
        && countEvents(m_run, first, last) > maxEventsWithArrows && hasOverview();
}

} // namespace lightcone::panels::timeline
