#include "engine/trace/duration_text.h"

#include <array>
#include <cmath>
#include <fmt/format.h>
#include <string_view>

namespace lightcone::trace {
namespace {

struct TimeUnit
{
    std::string_view name;
    double nanoseconds;
    double limit; ///< a time of this many units is written in the next unit
};

constexpr std::array<TimeUnit, 7> timeUnits{{{"ns", 1, 1000},
                                             {"µs", 1e3, 1000},
                                             {"ms", 1e6, 1000},
                                             {"s", 1e9, 120},
                                             {"min", 60e9, 120},
                                             {"h", 3600e9, 48},
                                             {"d", 86400e9, HUGE_VAL}}};

/// Rounds to three significant digits, but keeps no decimal that is finer than the resolution.
double roundSignificant(double value, double resolution)
{
    double scale = 1;
    while (value * scale < 100 && scale < 100 && resolution * scale * 10 <= 1) {
        scale *= 10;
    }
    return std::round(value * scale) / scale;
}

} // namespace

std::string durationText(Duration duration, Duration resolution)
{
    const auto length = std::abs(static_cast<double>(duration.count()));
    const auto step = static_cast<double>(resolution.count());
    for (const auto& unit : timeUnits) {
        // Skip a unit that is much finer than the resolution, because it would suggest a false
        // precision.
        if (step >= 10 * unit.nanoseconds && unit.nanoseconds < 1e9) {
            continue;
        }
        const auto value = roundSignificant(length / unit.nanoseconds, step / unit.nanoseconds);
        if (value == 0) {
            break;
        }
        if (value < unit.limit) {
            return fmt::format("{}{:g} {}", duration.count() < 0 ? "-" : "", value, unit.name);
        }
    }
    return "0 s";
}

std::string secondsText(Duration time, int decimals)
{
    // Round before converting to seconds. A tie such as 0.15 s has no exact binary value, and could
    // be rounded the wrong way.
    double unit = 1e9;
    for (int i = 0; i < decimals; ++i) {
        unit /= 10;
    }
    const auto units = std::round(static_cast<double>(time.count()) / unit);
    return fmt::format("{:.{}f} s", units * unit / 1e9, decimals);
}

std::string millisecondsText(Duration time)
{
    return fmt::format("{} ms", time / std::chrono::milliseconds(1));
}

} // namespace lightcone::trace
