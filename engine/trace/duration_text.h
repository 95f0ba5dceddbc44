#pragma once

#include "engine/core/time.h"

#include <string>

/// The formats of times that users read. The time of a single event is the exception: toText()
/// prints more digits, so that neighbouring events differ.
namespace lightcone::trace {

/// Formats a length of time with at most three significant digits, in the unit that fits: "236 µs",
/// "12.3 ms", "1.25 s", "2.5 min", "3 h". `resolution` says how exactly the time is known, and
/// removes the digits below it: with 100 ms, 236 ms becomes "0.2 s".
std::string durationText(Duration, Duration resolution = {});

/// Formats a reading of a run's clock in seconds, with a fixed number of decimals so that the rows
/// of a list line up: "1.3 s", "12.0 s".
std::string secondsText(Duration, int decimals);

/// Formats whole milliseconds, rounded towards zero: "1250 ms". Boards use it for values that are
/// compared with each other, and traces store it in some notes.
std::string millisecondsText(Duration);

} // namespace lightcone::trace
