#include "engine/trace/duration_text.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::trace {
namespace {

/// The unit changes where rounding would give a fourth digit, which would need an exponent.
std::string measuredText(double nanoseconds)
{
    return nanoseconds < 1e3     ? fmt::format("{:.0f} ns", nanoseconds)
        : nanoseconds < 999.5e3  ? fmt::format("{:.3g} µs", nanoseconds / 1e3)
        : nanoseconds < 999.5e6  ? fmt::format("{:.3g} ms", nanoseconds / 1e6)
        : nanoseconds < 9999.5e9 ? fmt::format("{:.4g} s", nanoseconds / 1e9)
                                 : fmt::format("{:.0f} s", nanoseconds / 1e9);
}

Duration withThreeDigits(Duration time)
{
    std::int64_t unit = 1;
    while (time.count() / unit >= 1000) {
        unit *= 10;
    }
    return Duration((time.count() + unit / 2) / unit * unit);
}

std::string wholeUnitsText(std::int64_t seconds)
{
    for (const auto& [size, unit] : {std::pair(86400, "d"), {3600, "h"}, {60, "min"}}) {
        if (seconds / size >= 2) {
            return fmt::format("{} {}", seconds / size, unit);
        }
    }
    return fmt::format("{} s", seconds);
}

} // namespace

std::string durationText(Duration duration, Precision precision)
{
    const auto nanoseconds = static_cast<double>(duration.count());
    const auto ms = nanoseconds / 1e6;
    const auto seconds = nanoseconds / 1e9;
    switch (precision) {
    case Precision::Measured:
        return measuredText(nanoseconds);
    case Precision::ThreeDigits:
        return lightcone::toText(withThreeDigits(duration));
    case Precision::Running:
        return ms >= 1000 ? fmt::format("{:.2f} s", seconds)
                          : fmt::format("{:.{}f} ms", ms, ms >= 10 || ms <= 0 ? 0 : 1);
    case Precision::Glance:
        return ms < 999.5 ? fmt::format("{:.0f} ms", ms) : fmt::format("{:.1f} s", seconds);
    case Precision::Age:
        return wholeUnitsText(duration / std::chrono::seconds(1));
    case Precision::ExactMilliseconds:
        return fmt::format("{} ms", ms);
    case Precision::Milliseconds:
        return fmt::format("{} ms", duration / std::chrono::milliseconds(1));
    case Precision::Thousandths:
        return fmt::format("{:.3f} s", seconds);
    case Precision::Tenths:
        return fmt::format("{:.1f} s", seconds);
    case Precision::Seconds:
        return fmt::format("{:.0f} s", seconds);
    case Precision::Clock:
        return fmt::format("{}:{:02}", duration / std::chrono::minutes(1),
                           duration / std::chrono::seconds(1) % 60);
    case Precision::Hours:
        break;
    }
    return fmt::format("{:g} h", seconds / 3600);
}

std::string roundedText(Duration duration, Duration grain)
{
    using namespace std::chrono_literals;
    const auto seconds = std::chrono::duration<double>(duration).count();
    if (seconds >= 5400) {
        return fmt::format("{:.1f} h", seconds / 3600);
    }
    if (seconds >= 99.5) {
        return fmt::format("{:.0f} min", seconds / 60);
    }
    if (grain >= 1s || seconds >= 9.95) {
        return durationText(duration, Precision::Seconds);
    }
    if (grain >= 50ms || seconds >= 0.9995) {
        return durationText(duration, Precision::Tenths);
    }
    return seconds >= 0.00095 || grain > 0s ? fmt::format("{:.0f} ms", seconds * 1e3)
                                            : fmt::format("{:.0f} µs", seconds * 1e6);
}

} // namespace lightcone::trace
