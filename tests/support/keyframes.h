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

/// An intervention: right after that event, at that time.
struct Intervention
{
    EventId after{};
    Instant at{};
    std::string text{};
    Action action{};
};

/// Restores any event of a run: from copies of its world at regular distances and the
/// interventions, because a simulation is deterministic. A copy shares the worlds.
class Keyframes
{
public:
    /// Begins with a world without interventions since its newest event. Keeps at most `most`
    /// worlds. Above that, it removes every second one and doubles the distance.
    explicit Keyframes(Simulation begin, std::uint64_t every = 16384, std::size_t maximum = 256);

    /// Applies an intervention to the run's world and records it.
    Result<void> apply(Simulation&, const Action&, std::string_view text, trace::EventSink*);

    /// Call it after each step (or every few steps).
    void passed(const Simulation& world)
    {
        if (world.last() >= m_next) {
            keep(world);
        }
    }

    /// The world right after the step or act that made this event; EventId{}: before the first. A
    /// later event than the run has reached gives the world after the last intervention.
    [[nodiscard]] Simulation at(EventId) const;

    /// The cluster like at(), without messages that the step sent after this event.
    [[nodiscard]] trace::ClusterState stateAt(EventId) const;

    /// A copy up to that event, for a branch that begins there.
    [[nodiscard]] Keyframes upTo(EventId) const;

    [[nodiscard]] const std::vector<Intervention>& interventions() const { return m_interventions; }
    [[nodiscard]] std::size_t frames() const { return m_frames.size(); }

private:
    struct Frame
    {
        std::shared_ptr<const Simulation> world;
        std::size_t done; ///< the number of interventions before it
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
