#include "views/panels/topology/drawn_flights.h"

#include "views/common/run/selection.h"
#include "views/common/run/stepping/manual_stepper.h"

#include <map>
#include <utility>

namespace lightcone::panels::topology {
namespace {

/// The picture places a message by the share of its travel time that has passed.
void spreadAlongLinks(std::vector<trace::InFlightMessage>& flights, Instant now)
{
    std::map<std::pair<NodeId, NodeId>, int> counts;
    for (const auto& flight : flights) {
        ++counts[{flight.from, flight.to}];
    }
    auto behind = counts;
    for (auto& flight : flights) {
        const std::pair link(flight.from, flight.to);
        const int position = behind[link]--;
        flight.sent = now - std::chrono::microseconds(position + 1);
        flight.due = now + std::chrono::microseconds(counts[link] + 1 - position);
    }
}

} // namespace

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
        spreadAlongLinks(own->flights, now);
    }
    return own;
}

} // namespace lightcone::panels::topology
