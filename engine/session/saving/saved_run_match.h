#pragma once

#include "engine/session/saving/session_metadata.h"

#include <optional>

/// Compares a simulation with what a saved session knows of its run.
namespace lightcone::session {

/// How well an event or a step corresponds to an anchor, best first.
enum class Likeness : std::uint8_t {
    Same,
    /// At the anchor's time, and the same if notes have been reworded or removed.
    SameButForNotes,
    Similar, ///< has the anchor's signature, but happens at another time or in another order
    Unrelated,
};

Likeness likenessOfEvent(const EventAnchor&, const trace::Trace&, EventId);

/// Compares an anchor with the step that ends with `last`.
Likeness likenessOfStep(const EventAnchor&, const trace::Trace&, EventId last);

/// Returns the last event that a saved session compares with a simulation.
EventId lastComparedEvent(const SessionMetadata&);

/// Returns true if the trace has the saved run's steps and events under their saved numbers, so
/// that the session's lines and notes need not move. The trace must end with the step that reaches
/// lastComparedEvent(), or reach beyond lastMarkedEvent.
bool keepsEventNumbers(const trace::Trace&, const SessionMetadata&,
                       const std::vector<scenario::parser::PlannedLine>& interventions);

/// Returns where the trace first differs from the saved run, or nullopt if no difference is known.
/// Fingerprints that include words can prove a difference only in a trace that keepsEventNumbers().
/// For another trace, `firstLostAnchor` is the event at which an anchor was not found, if any.
std::optional<scenario::parser::SavedRunDifference> differenceOf(const trace::Trace&,
                                                                 const SessionMetadata&,
                                                                 bool keepsNumbers,
                                                                 EventId firstLostAnchor = {});

} // namespace lightcone::session
