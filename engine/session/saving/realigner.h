#pragma once

#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/saved_run_match.h"

#include <map>

namespace lightcone::session {

/// Runs a saved session whose event numbers are no longer valid, and moves each intervention to the
/// corresponding step of the new run.
class Realigner
{
public:
    /// The metadata must outlive the Realigner.
    Realigner(const scenario::parser::PlanPtr&, const SessionMetadata&);

    /// Executes the next intervention at its new position.
    void relocate(scenario::parser::PlannedLine);

    /// Runs to the end of the saved run. Call this after the last intervention.
    void finish();

    /// Returns the event of the new run that corresponds to a saved event. Without a similar event,
    /// returns the event at the same time.
    [[nodiscard]] EventId eventLike(EventId saved) const;

    /// Returns the saved session's notes, answers and other marks with the new event numbers, and
    /// with the fingerprints and anchors of the new run.
    [[nodiscard]] SessionMetadata movedMetadata() const;

    [[nodiscard]] const TracedSimulation& simulation() const { return m_simulation; }
    [[nodiscard]] bool isTooLong() const;

    /// Returns the first position at which the new run lacks a saved step or message.
    [[nodiscard]] EventId firstLostAnchor() const { return m_firstLostAnchor; }

private:
    struct FoundStep
    {
        EventId last{};
        Likeness likeness = Likeness::Unrelated;
    };

    void runToStepLike(EventId saved);
    void runTo(EventId);
    void recordLostAnchor();
    [[nodiscard]] FoundStep stepLike(const EventAnchor&, std::uint64_t savedDistance) const;
    [[nodiscard]] EventId messageInFlightLike(EventId saved);
    [[nodiscard]] Duration waitBeforeNextEvent(Duration wait) const;
    [[nodiscard]] TracedSimulation lookahead() const;
    [[nodiscard]] Instant lastInstant() const;
    [[nodiscard]] EventAnchor shifted(EventAnchor) const;
    [[nodiscard]] EventId expectedNumberOf(EventId saved) const;

    const SessionMetadata& m_marks;
    TracedSimulation m_simulation;
    /// Maps the last event of each step that has been located to its new number.
    std::map<EventId, EventId> m_steps{{EventId{}, EventId{}}};
    /// Maps a time of the saved run to the shift that applies from that time on.
    std::map<Instant, Duration> m_shifts{{Instant{}, Duration{}}};
    EventId m_firstLostAnchor{};
    bool m_followsPick = false; ///< true if the latest intervention was a `pick`
};

} // namespace lightcone::session
