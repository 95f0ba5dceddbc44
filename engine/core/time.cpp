#include "engine/core/time.h"

#include <array>
#include <charconv>
#include <optional>

namespace lightcone {

namespace {

struct Unit
{
    std::string_view name;
    std::int64_t nanoseconds;
};

constexpr std::array units{
    Unit{"s", 1'000'000'000},
    Unit{"ms", 1'000'000},
    Unit{"us", 1'000},
    Unit{"ns", 1},
};

/// Formats count / unit as an exact decimal number without trailing zeros.
std::string decimal(std::uint64_t count, std::uint64_t unit)
{
    std::string text = std::to_string(count / unit);
    auto rest = count % unit;
    if (rest == 0) {
        return text;
    }
    std::string digits;
    for (auto place = unit / 10; place > 0 && rest > 0; place /= 10) {
        digits.push_back(static_cast<char>('0' + rest / place));
        rest %= place;
    }
    return text + "." + digits;
}

std::uint64_t magnitude(Duration duration)
{
    const auto count = duration.count();
    return count < 0 ? 0 - static_cast<std::uint64_t>(count) : static_cast<std::uint64_t>(count);
}

/// Rounds to three decimals for display; files and tooltips keep the exact value.
std::uint64_t roundedTo(std::uint64_t count, std::uint64_t grain)
{
    return grain <= 1 ? count : (count + grain / 2) / grain * grain;
}

/// Converts a decimal number of units, each `size` nanoseconds long, to nanoseconds. Uses only
/// integers, so the result is exact. Drops digits below a nanosecond, and returns nullopt on
/// overflow.
std::optional<std::uint64_t> nanosecondsIn(std::string_view wholeText, std::string_view fraction,
                                           std::uint64_t size)
{
    std::uint64_t whole = 0;
    if (!wholeText.empty()) {
        const auto* end = wholeText.data() + wholeText.size();
        if (std::from_chars(wholeText.data(), end, whole).ec != std::errc{}
            || whole > UINT64_MAX / size - 1) {
            return std::nullopt;
        }
    }
    auto count = whole * size;
    auto place = size;
    for (const char digit : fraction) {
        place /= 10;
        count += static_cast<std::uint64_t>(digit - '0') * place;
    }
    return count;
}

/// Returns the length of the named unit in nanoseconds, or 0 if the name is not a unit.
std::uint64_t sizeOfUnit(std::string_view name)
{
    for (const auto& known : units) {
        if (name == known.name) {
            return static_cast<std::uint64_t>(known.nanoseconds);
        }
    }
    return name == "µs" ? 1'000 : name == "m" || name == "min" ? 60'000'000'000 : 0;
}

/// Removes up to `count` bytes from the front of `text`, and returns them.
std::string_view takeFront(std::string_view& text, std::size_t count)
{
    const auto front = text.substr(0, count);
    text.remove_prefix(front.size());
    return front;
}

} // namespace

std::string toText(Duration duration)
{
    const auto count = magnitude(duration);
    if (count == 0) {
        return "0 s";
    }
    const std::string sign = duration.count() < 0 ? "-" : "";
    for (const auto& unit : units) {
        const auto size = static_cast<std::uint64_t>(unit.nanoseconds);
        const auto shown = roundedTo(count, size / 1000);
        if (shown >= size) {
            return sign + decimal(shown, size) + " "
                + (unit.name == "us" ? "µs" : std::string(unit.name));
        }
    }
    return sign + std::to_string(count) + " ns";
}

std::string toText(Instant instant)
{
    return toText(instant.time_since_epoch());
}

std::string toScenarioText(Duration duration)
{
    const auto count = magnitude(duration);
    const std::string sign = duration.count() < 0 ? "-" : "";
    if (count == 0) {
        return "0s";
    }
    for (const auto& unit : units) {
        const auto size = static_cast<std::uint64_t>(unit.nanoseconds);
        if (count >= size) {
            return sign + decimal(count, size) + std::string(unit.name);
        }
    }
    return sign + std::to_string(count) + "ns";
}

Result<Duration> parseDuration(std::string_view text)
{
    constexpr std::string_view digits = "0123456789.";
    const std::string shown(text.substr(0, 40));
    const bool negative = text.starts_with('-');
    text.remove_prefix(negative || text.starts_with('+') ? 1 : 0);
    const auto maximum = static_cast<std::uint64_t>(INT64_MAX) + (negative ? 1 : 0);
    std::uint64_t total = 0;
    auto larger = UINT64_MAX; // Each unit must be smaller than the previous unit, as in 1m30s.
    do {
        auto fraction = takeFront(text, text.find_first_not_of(digits));
        const auto whole = takeFront(fraction, fraction.find('.'));
        takeFront(fraction, 1);
        takeFront(text, text.find_first_not_of(' '));
        const auto size = sizeOfUnit(takeFront(text, text.find_first_of(digits)));
        if (size == 0 || size >= larger || fraction.contains('.')
            || (whole.empty() && fraction.empty())) {
            return fail("expected a duration such as 20ms, 1.5s or 300us, found '" + shown + "'");
        }
        const auto count = nanosecondsIn(whole, fraction, size);
        if (!count || *count > maximum - total) {
            return fail("the duration '" + shown + "' is too long: the maximum is about 292 years");
        }
        total += *count;
        larger = size;
    } while (!text.empty());
    return Duration(static_cast<std::int64_t>(negative ? 0 - total : total));
}

} // namespace lightcone
