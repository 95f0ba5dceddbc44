#pragma once

#include "engine/real/cluster/recorder/flight_part.h"
#include "engine/trace/trace.h"

#include <cstdint>

namespace lightcone::real::cluster {

/// The max number of events that a part's inputs may give. This is far more than a recorder writes
/// into two parts.
constexpr std::uint64_t maxFlightEvents = 16'000'000;

/// Returns how many of the part's inputs the events of its stored trace cover.
std::uint64_t inputsCoveredBy(const trace::Trace&, FlightPart&);

/// Appends the inputs after the first `known` to the trace: a Gap for each member, and then a Note
/// for each input. They are not steps, because their effects are unknown. Returns their number.
std::uint64_t listInputs(FlightPart&, std::uint64_t known, trace::Trace&, const Progress&);

} // namespace lightcone::real::cluster
