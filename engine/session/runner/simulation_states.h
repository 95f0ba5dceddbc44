#pragma once

#include "engine/session/runner/traced_simulation.h"
#include "engine/trace/state_source.h"

namespace lightcone::session {

/// Provides the states of a branch at any event, by replaying the run from the preceding keyframe.
class SimulationStates final : public trace::StateSource
{
public:
    explicit SimulationStates(SimulationView view);

    [[nodiscard]] const SimulationView& view() const { return m_view; }

    [[nodiscard]] trace::ClusterState at(EventId) const override;

    /// Calls the visitor with the state at each event, until the visitor returns false. Reaches
    /// each state by replay from the previous event, or from a closer keyframe.
    void visit(std::span<const EventId>,
               const std::function<bool(EventId, const trace::ClusterState&)>& see) const override;

    void
    visitFields(std::span<const EventId>,
                const std::function<bool(EventId, const trace::MemberFields&)>& see) const override;

    /// Repeats the whole run once and reports only the nodes that each step changed.
    void replayChanges(EventId first, EventId last, trace::StateRecorder&) const override;

private:
    SimulationView m_view;
};

} // namespace lightcone::session
