#include "engine/render/topology/replay.h"

#include <algorithm>

namespace lightcone::render {

std::vector<trace::InFlightMessage>
flightsAt(const ReplayMoment& replay, const trace::ClusterState& state, const trace::Trace& trace)
{
    using trace::Kind;
    std::vector<trace::InFlightMessage> flights;
    for (auto id = replay.event.value + 1; id <= std::min(state.event.value, trace.size()); ++id) {
        const auto& end = trace[EventId(id)];
        if ((end.kind != Kind::Deliver && end.kind != Kind::Drop) || !end.cause
            || end.cause > replay.event) {
            continue;
        }
        const auto& sent = trace[end.cause];
        // A lost message should disappear halfway along its link, so its flight time is doubled. A
        // message to a node that is down travels the whole way.
        const bool arrives = end.kind == Kind::Deliver
            || static_cast<trace::DropReason>(end.detail) == trace::DropReason::Down;
        if (sent.kind == Kind::Send || sent.kind == Kind::Duplicate) {
            flights.push_back({end.cause, sent.node, sent.peer,
                               static_cast<trace::Channel>(sent.detail), sent.payload, sent.request,
                               sent.at, arrives ? end.at : end.at + (end.at - sent.at)});
        }
    }
    std::ranges::copy_if(
        state.flights, std::back_inserter(flights),
        [&](const trace::InFlightMessage& each) { return each.message <= replay.event; });
    return flights;
}

} // namespace lightcone::render
