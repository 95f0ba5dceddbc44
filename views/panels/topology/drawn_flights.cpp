#include "views/panels/topology/drawn_flights.h"

#include "engine/session/stepping/choices.h"
#include "views/common/run/selection.h"
#include "views/common/run/stepping/manual_stepper.h"

namespace lightcone::panels::topology {

session::StatePtr withDrawnFlights(const session::StatePtr& state, const common::run::RunView& run,
                                   Instant now)
{
    const auto& selection = run.selection();
    const bool isolates = selection.isIsolated() && selection.request();
    if (!isolates && !run.stepper().isActive()) {
        return state;
    }
    auto own = std::make_shared<trace::ClusterState>(*state);
    std::erase_if(own->flights, [&](const trace::InFlightMessage& flight) {
        return isolates && !selection.request()->shown.hasEvent(flight.message);
    });
    if (run.stepper().isActive()) {
        session::spreadAlongLinks(own->flights, now);
    }
    return own;
}

} // namespace lightcone::panels::topology
