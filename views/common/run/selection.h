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

/// What the user has selected: a path from the whole run down to one step, which every pane obeys.
/// It belongs to the trace that is shown. RunView::selectionChanged() announces each change, except
/// that of the step, which is the cursor's.
class Selection
{
public:
    using RequestPtr = std::shared_ptr<const explain::episodes::RequestExplanation>;

    /// From the outside in. A path has at most one of the first two, and one of the next two.
    enum class Level : std::uint8_t { Range, Incident, Episode, Request, Step };

    explicit Selection(RunView& run);

    /// Empty for the whole run.
    [[nodiscard]] std::vector<Level> path() const;

    /// Replaces the path, and moves the cursor to the middle. The bounds may come in any order, and
    /// are clamped to the run. It ends when the cursor follows the end of the run again.
    void selectRange(Instant from, Instant to);
    /// The same for the incident with that Incident::event; the cursor goes where its faults act.
    void selectIncident(EventId id);

    /// Keeps the first `depth` levels, and moves the cursor back to where the last of them put it.
    void truncate(std::size_t depth);
    /// Leaves the innermost level.
    void leaveLevel();

    /// The time of the selected range or incident.
    [[nodiscard]] std::optional<TimeRange> range() const;
    /// The time of the selected request or episode, or else range().
    [[nodiscard]] std::optional<TimeRange> innerRange() const;
    /// Valid until RunView::episodeLogChanged().
    [[nodiscard]] const explain::incidents::Incident* incident() const;

    /// Another thread finds the request and its story. Then the cursor goes to its end, and
    /// RunView::requestPicked() follows. If no request fits, none is selected.
    void selectRequest(const explain::episodes::RequestSelector& requested);
    /// Moves the cursor to `step`. Its figure follows, and is shown alone if the cursor is within
    /// it.
    void selectEpisode(const explain::episodes::Episode& episode, EventId step);
    /// Moves the cursor to a step of the request or the episode, and lets Details explain it.
    void selectStep(EventId event);
    /// The cursor stays where it is.
    void clear();

    /// Empty for a run that no scenario repeats.
    [[nodiscard]] session::SavedSelection saved() const;
    /// Takes effect when the run has been read. Levels that the run does not have are left out.
    void restore(const session::SavedSelection& saved);

    /// Makes the figure again, as after a change of language.
    void rebuildFigure();

    [[nodiscard]] const RequestPtr& request() const { return m_request; }
    [[nodiscard]] const std::optional<explain::episodes::Episode>& episode() const
    {
        return m_episode;
    }

    /// nullptr while it is being made.
    [[nodiscard]] const explain::episodes::Figure* figure() const { return m_figure.get(); }

    /// The events that steps go to while it is alone, in order.
    [[nodiscard]] const std::vector<EventId>& stops() const { return m_stops; }

    /// Whether timeline, board and steps keep to it. That ends when the cursor leaves it.
    [[nodiscard]] bool isIsolated() const { return m_isIsolated; }
    void setIsolated(bool alone);

    /// Where a step from the cursor leads while it is alone; none: wherever the run goes.
    [[nodiscard]] EventId stepTarget(bool forward) const;

private:
    friend class RunView;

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
    std::optional<TimeRange> m_announcedRange; ///< of the incident, which can grow or vanish
    std::optional<session::SavedSelection> m_restored; ///< waits for the story
    EventId m_restoredStep; ///< waits for the request
    EventId m_rangeAnchor; ///< where the range or the incident put the cursor
    EventId m_figureAnchor; ///< where the request or the episode put it
    RequestPtr m_request;
    std::optional<explain::episodes::Episode> m_episode;
    bool m_isIsolated = false;
    bool m_isPicking = false;
    bool m_isOutdated = false; ///< the episode has gone on since its figure was asked for
    std::shared_ptr<const explain::episodes::Figure> m_figure;
    std::vector<EventId> m_stops;
};

} // namespace lightcone::common::run
