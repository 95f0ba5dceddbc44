#include "views/panels/timeline/canvas/cursor_follower.h"

#include "engine/render/timeline/anomaly.h"
#include "views/common/run/stepping/manual_stepper.h"

#include <optional>
#include <utility>

namespace lightcone::panels::timeline {

CursorFollower::CursorFollower(const common::theme::Cursor& cursor, const common::run::RunView& run,
                               Viewport& viewport, StepViewport& stepViewport,
                               const ModeSelector& mode, Navigator& navigator)
    : m_cursor(cursor)
    , m_run(run)
    , m_viewport(viewport)
    , m_stepViewport(stepViewport)
    , m_mode(mode)
    , m_navigator(navigator)
{
}

void CursorFollower::follow(Interaction interaction)
{
    const bool scrubs = interaction.drag == DragMode::Scrub;
    if (interaction.drag == DragMode::Pan || !m_run.isOpen() || (scrubs && !m_mode.showsSteps())) {
        return;
    }
    const bool moved = m_lastEvent != m_cursor.event();
    if (!moved && m_lastInstant == m_cursor.instant()) {
        return;
    }
    // This also detects a move from an instant after an event back to that same event.
    const bool back = m_cursor.instant() < m_lastInstant;
    m_lastEvent = m_cursor.event();
    m_lastInstant = m_cursor.instant();
    const bool inspects = moved && !m_cursor.followsEnd() && !scrubs;
    if (const auto anomaly =
            inspects ? render::anomalyTimeRange(*m_run.trace(), m_cursor.event()) : std::nullopt) {
        m_navigator.showOnTimeAxis(anomaly->first, anomaly->second);
    } else if (m_mode.showsSteps()) {
        followSteps(moved || back, interaction);
    } else {
        followTime(moved || back);
    }
}

void CursorFollower::followTime(bool jumped)
{
    if (m_mode.showsOverview() && m_viewport.keepsWholeRun()) {
        return;
    }
    const auto& scale = m_viewport.scale();
    const double x = scale.x(m_cursor.instant());
    if (m_cursor.followsEnd()) {
        if (x > scale.width - 12 || x < scale.gutter) {
            m_viewport.scrollTo(m_cursor.instant(), 0.85);
        }
    } else if (jumped && (x > scale.width - 4 || x < scale.gutter)) {
        m_viewport.scrollTo(m_cursor.instant(), 0.4);
    }
}

void CursorFollower::followSteps(bool jumped, Interaction interaction)
{
    const auto event = m_cursor.event();
    if (m_mode.isLesson() && (!interaction.isSelecting || event > m_stepViewport.lastEvent())) {
        m_stepViewport.reset();
        m_stepViewport.endAt(event, m_cursor.instant());
        return;
    }
    const bool isLastShown = event.value >= m_run.eventCount() || m_run.stepper().hidesFuture();
    if (isLastShown && !interaction.isSelecting) {
        m_stepViewport.followEnd();
        return;
    }
    m_stepViewport.stopFollowingEnd();
    if (!jumped || interaction.drag == DragMode::Scrub) {
        return;
    }
    const double share = m_viewport.shareAt(m_navigator.cursorX());
    // The cursor stays at this fraction of the width while recorded events are replayed.
    constexpr double ahead = 0.75;
    if (!m_viewport.scale().steps || share < 0 || share > 1) {
        m_stepViewport.anchorAt(event, share > 1 ? ahead : 0.4);
    } else if (share > ahead && !interaction.isSelecting) {
        m_stepViewport.anchorAt(event, ahead);
    }
}

NodeId CursorFollower::takeSelectedNode(DragMode drag)
{
    const auto node = m_cursor.node();
    if (std::exchange(m_lastNode, node) != node && node) {
        return node;
    }
    // During playback, the cursor is between events, and the lanes do not scroll.
    const auto event = m_cursor.event();
    if (m_run.hasEvent(event) && event != m_lastEvent && !m_cursor.followsEnd()
        && drag != DragMode::Scrub && (*m_run.trace())[event].at == m_cursor.instant()) {
        return (*m_run.trace())[event].node;
    }
    return {};
}

} // namespace lightcone::panels::timeline
