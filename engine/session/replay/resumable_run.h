#pragma once

#include "engine/session/replay/run_prefix.h"
#include "engine/session/sources/simulated/simulated_source.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace lightcone::session {

/// The simulation behind a run. It can be resumed at any event after the `prior` part.
struct ResumableRun
{
    SimulationView view{};
    RecordedPrefix prior{};

    /// Returns nullopt unless the states belong to a simulation.
    static std::optional<ResumableRun> fromStates(const trace::StateSource*);

    /// Repeats a recorded run if necessary. Returns an error if the run cannot be resumed.
    static Result<ResumableRun> fromRun(const RunPrefix&, const Progress&);

    /// Returns a new simulation that shares everything up to the given event, and has no later
    /// interventions.
    [[nodiscard]] std::unique_ptr<TracedSimulation> forkAt(EventId) const;

    /// Returns the run of a simulation that forkAt() has created.
    [[nodiscard]] RunPrefix resultOf(const TracedSimulation&) const;
};

/// Advances a simulation by one step, past its questions. Returns an error if the run becomes too
/// large.
Result<void> simulateStep(TracedSimulation&, std::uint64_t maxEvents);

/// Advances a simulation, past its questions, through all events that are due by the given instant.
/// Returns an error if cancelled, or if the run becomes too large.
Result<void> simulateUntil(TracedSimulation&, Instant, const Progress&,
                           std::uint64_t maxEvents = trace::Trace::maxEvents);

} // namespace lightcone::session
