#pragma once

#include "engine/core/time.h"
#include "engine/trace/trace.h"

#include <chrono>
#include <optional>
#include <string>

namespace lightcone::trace {

using TimeOfDay = std::chrono::sys_time<Duration>;

/// Formats the time in UTC, with microseconds: "2026-03-01T14:05:09.250000Z".
std::string toIso(TimeOfDay);

/// Returns the text of the Note that records when a run of real nodes began. Because the Note is an
/// event, every file and export includes it.
std::string startTimeNote(TimeOfDay);

/// Returns the time of day at the run's time 0, by the clock of the observing machine. Returns
/// nullopt if the run does not record it.
std::optional<TimeOfDay> startTimeOf(const Trace&);

/// Converts an instant of the run to a time of day, given the result of startTimeOf(). Returns
/// nullopt if `beginning` is unknown or the instant is implausible.
std::optional<TimeOfDay> timeOfDay(std::optional<TimeOfDay> beginning, Instant);

/// A smaller offset between two machines' clocks cannot be distinguished from network delay.
constexpr Duration minClockError = std::chrono::milliseconds(500);

} // namespace lightcone::trace
