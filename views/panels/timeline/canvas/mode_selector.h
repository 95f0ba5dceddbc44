#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/panels/timeline/canvas/step_viewport.h"
#include "views/panels/timeline/canvas/viewport.h"

#include <cstdint>

namespace lightcone::panels::timeline {

/// The mode of the diagram, and the rules that choose it. Few events are shown as steps, more as
/// messages on the time axis, and very many as an overview without arrows. A change of the mode
/// converts the viewports, but requests no picture.
class ModeSelector
{
public:
    /// An interval with more events than this is hard to read as messages.
    static constexpr std::uint64_t maxReadableEvents = 600;

    /// Zooming out to more events than this switches to the overview.
    static constexpr std::uint64_t maxEventsWithArrows = 3'000;

    ModeSelector(const common::theme::Cursor& cursor, const common::run::RunView& run,
                 Viewport& viewport, StepViewport& stepViewport);

    [[nodiscard]] bool showsSteps() const { return m_showsSteps; }
    void setSteps(bool steps);

    [[nodiscard]] bool showsOverview() const { return m_showsOverview; }
    void setOverview(bool overview);

    /// Whether the user wants steps when an interval is short enough.
    [[nodiscard]] bool prefersSteps() const { return m_prefersSteps; }
    void setPrefersSteps(bool prefers) { m_prefersSteps = prefers; }

    /// A lesson begins with steps, and never switches to the overview by itself.
    [[nodiscard]] bool isLesson() const { return m_isLesson; }
    void setLesson(bool lesson);

    /// Chooses the mode for a run that was just opened, and may not have events yet.
    void chooseForNewRun(bool isAboveStrip);

    /// Corrects the choice of chooseForNewRun() once the run has events.
    void chooseForFirstView();

    /// Whether the run's events have times. True while no run is open.
    [[nodiscard]] bool hasTimes() const;

    /// Whether an overview of the run would show anything. Requires an open run.
    [[nodiscard]] bool hasOverview() const;

    /// Whether zooming out beyond the whole run leads to the overview.
    [[nodiscard]] bool zoomsOutToOverview() const;

    [[nodiscard]] bool opensOnOverview() const;
    /// Whether the interval has few enough events to give each its own label.
    [[nodiscard]] bool hasFewEvents(Instant first, Instant last) const;
    [[nodiscard]] bool suitsSteps(Instant first, Instant last) const;
    [[nodiscard]] bool needsOverview(Instant first, Instant last) const;

private:
    const common::theme::Cursor& m_cursor;
    const common::run::RunView& m_run;
    Viewport& m_viewport;
    StepViewport& m_stepViewport;
    bool m_showsSteps = true;
    bool m_showsOverview = false;
    bool m_prefersSteps = true;
    bool m_isLesson = false;
};

} // namespace lightcone::panels::timeline
