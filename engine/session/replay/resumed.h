#pragma once

#include "engine/session/replay/run_so_far.h"
#include "engine/session/sources/simulated/simulated_source.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace lightcone::session {

/// The simulation behind a run, from which it can go on at any event after its prior part.
struct Resumable
{
    SimulationView view{};
    PriorRun prior{};

    /// Nothing unless these are the states of a simulation.
    static std::optional<Resumable> behind(const trace::StateSource*);

    /// Repeats a recording if it must. The error says why the run cannot go on.
    static Result<Resumable> of(const RunSoFar&, const Progress&);

    /// A new simulation that shares everything up to that event. It has no later interventions.
    [[nodiscard]] std::unique_ptr<Simulation> forkAt(EventId) const;

    /// What such a simulation has become.
    [[nodiscard]] RunSoFar resultOf(const Simulation&) const;
};

/// Runs a simulation on, past its questions, while its next event is due by that instant. The
/// error says that this was cancelled, or that the run has become too large.
Result<void> runThrough(Simulation&, Instant, const Progress&,
                        std::uint64_t maxEvents = trace::Trace::maxEvents);

} // namespace lightcone::session
