#pragma once

#include "engine/core/time.h"
#include "engine/trace/trace.h"

#include <chrono>
#include <optional>
#include <string>

namespace lightcone::trace {

using TimeOfDay = std::chrono::sys_time<Duration>;

/// In UTC, with microseconds: "2026-03-01T14:05:09.250000Z".
std::string toIso(TimeOfDay);

/// The text of the Note with which a run of real nodes begins. As an event, it is part of every
/// file and export.
std::string startTimeNote(TimeOfDay);

/// The time of day at the run's time 0, by the clock of the machine that watched. Nothing if the
/// run does not say it.
std::optional<TimeOfDay> startTimeOf(const Trace&);

/// The same for any instant of the run.
std::optional<TimeOfDay> timeOfDay(std::optional<TimeOfDay> beginning, Instant);

/// A smaller difference between two machines' clocks cannot be told from the network's delay.
constexpr Duration minClockError = std::chrono::milliseconds(500);

} // namespace lightcone::trace
