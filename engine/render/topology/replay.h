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

/// Returns the messages that were in flight at that moment. Reads all events from the moment up to
/// the state's event.
std::vector<trace::InFlightMessage> flightsAt(const ReplayMoment&, const trace::ClusterState&,
                                              const trace::Trace&);

} // namespace lightcone::render
