#pragma once

#include "engine/trace/state.h"
#include "engine/trace/trace.h"

namespace lightcone::render {

/// An earlier moment whose messages are drawn over the present state.
struct ReplayMoment
{
    EventId event{};
    Instant now{};
    friend bool operator==(const ReplayMoment&, const ReplayMoment&) = default;
};

/// The messages that were under way then. It reads the events from there to the state's.
std::vector<trace::InFlightMessage> flightsAt(const ReplayMoment&, const trace::ClusterState&,
                                              const trace::Trace&);

} // namespace lightcone::render
