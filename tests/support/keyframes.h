#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/sim/actions.h"
#include "engine/sim/simulation.h"
#include "engine/trace/sink.h"
#include "engine/trace/state.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::test {

using sim::Action;
using sim::Simulation;

/// An action, and the event and time after which it was applied.
struct Intervention
{
    EventId after{};
    Instant at{};
    std::string text{};
    Action action{};
};

/// Restores the simulation at any event of a run. Because a simulation is deterministic, copies at
/// regular intervals and the list of interventions suffice. Copies of this object share the stored
/// simulations.
class Keyframes
{
public:
    /// `begin` must have had no intervention since its newest event. At most `maximum` keyframes
    /// are kept; beyond that, every second one is removed and the interval doubles.
    explicit Keyframes(Simulation begin, std::uint64_t every = 16384, std::size_t maximum = 256);

    /// Applies an intervention to the run's simulation, and records it.
    Result<void> apply(Simulation&, const Action&, std::string_view text, trace::EventSink*);

    /// Stores a keyframe if one is due. Call this after each step, or every few steps.
    void passed(const Simulation& world)
    {
        if (world.last() >= m_next) {
            keep(world);
        }
    }

    /// Returns the simulation right after the step or action that produced this event. EventId{}
    /// means before the first event. For an event that the run has not reached, returns the
    /// simulation after the last intervention.
    [[nodiscard]] Simulation at(EventId) const;

    /// Returns the cluster's state as of at(), without the messages that the step sent after this
    /// event.
    [[nodiscard]] trace::ClusterState stateAt(EventId) const;

    /// Returns a copy that ends at this event, for a branch that begins there.
    [[nodiscard]] Keyframes upTo(EventId) const;

    [[nodiscard]] const std::vector<Intervention>& interventions() const { return m_interventions; }
    [[nodiscard]] std::size_t frames() const { return m_frames.size(); }

private:
    struct Frame
    {
        std::shared_ptr<const Simulation> world;
        std::size_t done; ///< the number of interventions before the keyframe
    };

    void keep(const Simulation&);
    void thin();

    std::uint64_t m_every;
    std::size_t m_maximum;
    EventId m_next;
    std::vector<Frame> m_frames;
    std::vector<Intervention> m_interventions;
};

} // namespace lightcone::test
