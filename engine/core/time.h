#pragma once

#include "engine/core/error.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace lightcone {

using Duration = std::chrono::nanoseconds;

/// The clock type of a run, which counts nanoseconds since the run's start. There is no now(),
/// because the run's driver provides the time.
struct Timeline
{
    using rep = std::int64_t;
    using period = std::nano;
    using duration = Duration;
    using time_point = std::chrono::time_point<Timeline, Duration>;
    static constexpr bool is_steady = true;
};

using Instant = Timeline::time_point;

/// Formats a time in a suitable unit, rounded to three decimals: "412 ms", "437.02 ms", "1.5 s",
/// "20 µs".
std::string toText(Duration);
std::string toText(Instant);

/// Formats a duration in scenario syntax, without a space and without rounding: "412ms",
/// "437.020123ms", "1.5s".
std::string toScenarioText(Duration);

/// Reads "20ms", "1.5 s", "300us", "µs", "7ns", "2m". Fails on a missing or unknown unit and on
/// overflow.
Result<Duration> parseDuration(std::string_view);

} // namespace lightcone
