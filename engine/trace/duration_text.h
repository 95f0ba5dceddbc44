#pragma once

#include "engine/core/time.h"

#include <cstdint>
#include <string>

/// Durations for people, where toText() has too many digits.
namespace lightcone::trace {

enum class Precision : std::uint8_t {
    // The unit follows the size.
    Measured, ///< for tables: "12.3 ms", "1.234 s"
    ThreeDigits, ///< "12.3 ms", "1.23 s"
    Running, ///< to be read while it changes: "2.5 ms", "236 ms", "1.25 s"
    Glance, ///< "236 ms", "1.3 s"
    Age, ///< rounded down: "90 s", "3 min", "5 h", "40 d"

    // The unit is fixed, so that neighbours compare.
    ExactMilliseconds, ///< "1250.000001 ms"
    Milliseconds, ///< rounded towards zero: "1250 ms"
    Thousandths, ///< "1.250 s"
    Tenths, ///< "1.3 s"
    Seconds, ///< "1 s"
    Clock, ///< minutes and seconds: "1:05"
    Hours, ///< "5.75 h"
};

std::string durationText(Duration, Precision);

/// For a story: "236 ms", "1.3 s", "12 s", "3 min", "1.5 h". `grain` is how exactly the source
/// knows its times; a coarse one gives fewer digits.
std::string roundedText(Duration, Duration grain = {});

} // namespace lightcone::trace
