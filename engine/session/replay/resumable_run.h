#pragma once

#include "engine/session/replay/run_prefix.h"
#include "engine/session/sources/simulated/simulated_source.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace lightcone::session {

/// The simulation behind a run, from which it can go on at any event after its prior part.
struct ResumableRun
{
    SimulationView view{};
    PriorRun prior{};

    /// Nothing unless these are the states of a simulation.
    static std::optional<ResumableRun> fromStates(const trace::StateSource*);

    /// Repeats a recording if it must. The error says why the run cannot go on.
    static Result<ResumableRun> fromRun(const RunPrefix&, const Progress&);

    /// A new simulation that shares everything up to that event. It has no later interventions.
    [[nodiscard]] std::unique_ptr<TracedSimulation> forkAt(EventId) const;

    /// What such a simulation has become.
    [[nodiscard]] RunPrefix resultOf(const TracedSimulation&) const;
};

/// Runs a simulation on, past its questions, while its next event is due by that instant. The
/// error says that this was cancelled, or that the run has become too large.
Result<void> simulateUntil(TracedSimulation&, Instant, const Progress&,
                           std::uint64_t maxEvents = trace::Trace::maxEvents);

} // namespace lightcone::session
