#pragma once

#include "engine/core/time.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace lightcone::real::logs {

/// A time as written in a log.
struct Timestamp
{
    /// The point in time that the timestamp counts from.
    enum class Origin : std::uint8_t { Anything, Midnight, NewYear, Epoch };

    Duration time{};
    /// The unit of the last digit; the true time may be up to this much later.
    Duration resolution{1};
    Origin since = Origin::Anything;
    /// The stated time zone, in QuarterHours; `time` is then in UTC.
    std::optional<std::int8_t> zone{};
};

/// Timestamps without a year (Origin::NewYear) use the calendar of this leap year.
constexpr int yearOfYearless = 2000;

/// The unit in which time zones differ.
using QuarterHours = std::chrono::duration<std::int64_t, std::ratio<900>>;

/// The max timestamp: a day in the year 2116.
constexpr Duration latestStamp(std::int64_t{1} << 62);

/// Parses a date and time at the start of the text, and removes it from the text. Accepted forms:
/// "2026-03-01T14:05:09.25+01:00", "2021/08/29 13:59:48", "2016-12-13 16:30:08,798", "10/13/2014
/// 04:23:20.113", "Apr 29 10:17:50", "0429 10:17:50.1" (glog), "260429 10:17:50",
/// "17:07:59.527067". A timestamp without a zone is taken as UTC.
std::optional<Timestamp> takeTimestamp(std::string_view& text);

/// Returns the first timestamp that starts a word near the beginning of a line. The line may have
/// any format; the timestamp has a form that takeTimestamp() accepts.
std::optional<Timestamp> findTimestamp(std::string_view text);

/// Returns the start of the timestamp that ends exactly at `end`, or npos if there is none.
std::size_t timestampEndingAt(std::string_view text, std::size_t end);

/// Parses the whole text as a timestamp (see takeTimestamp()), or as a decimal number of `unit`s,
/// without rounding. A number may state its own unit: "12.5ms".
///
/// If `unit` is zero, the unit is guessed. A number that is plausible as a time since 1970 in s,
/// ms, µs or ns is read as that time. Other whole numbers are ms (ns from 13 digits on), and other
/// numbers with a fraction are s.
std::optional<Timestamp> parseTimestamp(std::string_view text, Duration unit = {});

} // namespace lightcone::real::logs
