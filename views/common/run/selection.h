#pragma once

#include "engine/explain/episodes/request/request_explanation.h"
#include "engine/session/saving/saved_selection.h"

#include <memory>
#include <optional>

namespace lightcone::explain::episodes {
struct Figure;
}

namespace lightcone::explain::incidents {
struct Incident;
}

namespace lightcone::common::run {

class RunView;

struct TimeRange
{
    Instant from{};
    Instant to{};
    friend bool operator==(const TimeRange&, const TimeRange&) = default;
};

/// The user's selection, which every pane follows: a path from the whole run down to one step, such
/// as incident → request → step. The selection belongs to the shown trace.
/// RunView::selectionChanged() announces each change, except a change of the step, which the cursor
/// announces.
class Selection
{
public:
    using RequestPtr = std::shared_ptr<const explain::episodes::RequestExplanation>;

    /// The levels of a path, outermost first. A path has at most one of Range and Incident, and at
    /// most one of Episode and Request.
    enum class Level : std::uint8_t { Range, Incident, Episode, Request, Step };

    explicit Selection(RunView& run);

    /// Returns the selected levels, outermost first. Empty if the whole run is selected.
    [[nodiscard]] std::vector<Level> path() const;

    /// Replaces the path with a time range, and moves the cursor to the middle of the range. The
    /// bounds may come in any order, and are clamped to the run. The range is deselected when the
    /// cursor follows the end of the run again.
    void selectRange(Instant from, Instant to);
    /// Replaces the path with the incident whose Incident::event is `id`. The cursor moves to where
    /// the incident's faults take effect.
    void selectIncident(EventId id);

    /// Keeps the first `depth` levels, and moves the cursor back to where it was when the innermost
    /// remaining level was selected.
    void truncate(std::size_t depth);
    /// Removes the innermost level from the path. Leaving a request, an episode, a range or an
    /// incident returns the cursor to where it was before that level was selected.
    void leaveLevel();

    /// Returns the time range of the selected range or incident.
    [[nodiscard]] std::optional<TimeRange> range() const;
    /// Returns the time range of the selected request or episode, or else range().
    [[nodiscard]] std::optional<TimeRange> innerRange() const;
    /// Returns the selected incident, if any. The pointer is valid until
    /// RunView::episodeLogChanged().
    [[nodiscard]] const explain::incidents::Incident* incident() const;

    /// Selects a request. Another thread finds and explains the request; then the cursor moves to
    /// the request's end, and RunView::requestPicked() is emitted. If no request matches, none is
    /// selected.
    void selectRequest(const explain::episodes::RequestSelector& requested);
    /// Selects an episode, and moves the cursor to `step`. The episode's figure arrives later, and
    /// is isolated if the cursor is within it.
    void selectEpisode(const explain::episodes::Episode& episode, EventId step);
    /// Moves the cursor to a step of the request or the episode, and lets the Details panel explain
    /// the step.
    void selectStep(EventId event);
    /// Clears the selection without moving the cursor.
    void clear();

    /// Returns the selection in a form that can be saved. Empty for a run that no scenario
    /// reproduces.
    [[nodiscard]] session::SavedSelection saved() const;
    /// Restores a saved selection once the run's episodes have been read. Levels that the run does
    /// not have are left out.
    void restore(const session::SavedSelection& saved);

    /// Builds the figure again, for example after a change of language.
    void rebuildFigure();

    [[nodiscard]] const RequestPtr& request() const { return m_request; }
    [[nodiscard]] const std::optional<explain::episodes::Episode>& episode() const
    {
        return m_episode;
    }

    /// Returns the figure of the selected request or episode, or nullptr while it is being built.
    [[nodiscard]] const explain::episodes::Figure* figure() const { return m_figure.get(); }

    /// Returns the events that stepping visits while the selection is isolated, in order.
    [[nodiscard]] const std::vector<EventId>& stops() const { return m_stops; }

    /// Whether the timeline, the board and stepping are restricted to the selected request or
    /// episode. Isolation ends when the cursor leaves the request or episode.
    [[nodiscard]] bool isIsolated() const { return m_isIsolated; }
    void setIsolated(bool alone);

    /// Returns the event that a step from the cursor leads to while the selection is isolated.
    /// EventId{} means a normal step through the run.
    [[nodiscard]] EventId stepTarget(bool forward) const;

private:
    friend class RunView;

    struct CursorPosition
    {
        EventId event{};
        Instant instant{};
        bool followsEnd = true;
    };

    [[nodiscard]] CursorPosition cursorPosition() const;
    void resetPath();
    void resetFigure();
    [[nodiscard]] EventId anchor() const;
    void updateFromRun();
    void finishRestoring();
    void followIncident();
    void followEpisode();
    void followCursor();
    void goToRequestEnd();
    [[nodiscard]] bool containsCursor() const;

    RunView& m_run;
    std::optional<TimeRange> m_range;
    EventId m_incident;
    /// The incident's last announced range; an incident can grow or vanish.
    std::optional<TimeRange> m_announcedRange;
    std::optional<session::SavedSelection> m_restored; ///< applied when the episode log has arrived
    EventId m_restoredStep; ///< applied when the request has been found
    EventId m_rangeAnchor; ///< where the range or the incident put the cursor
    EventId m_figureAnchor; ///< where the request or the episode put the cursor
    CursorPosition m_beforeRange;
    CursorPosition m_beforeFigure;
    RequestPtr m_request;
    std::optional<explain::episodes::Episode> m_episode;
    bool m_isIsolated = false;
    bool m_isPicking = false;
    bool m_isOutdated = false; ///< true if the episode has grown since its figure was requested
    std::shared_ptr<const explain::episodes::Figure> m_figure;
    std::vector<EventId> m_stops;
};

} // namespace lightcone::common::run
