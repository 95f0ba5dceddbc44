#pragma once

#include "engine/trace/state.h"
#include "engine/trace/trace.h"

namespace lightcone::render {

/// An earlier moment whose messages are drawn over the present state.
struct Replay
{
    EventId event{};
    Instant now{};
    friend bool operator==(const Replay&, const Replay&) = default;
};

/// The messages that were under way then. It reads the events from there to the state's.
std::vector<trace::Flight> flightsAt(const Replay&, const trace::ClusterState&,
                                     const trace::Trace&);

} // namespace lightcone::render
