#pragma once

#include "engine/core/time.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace lightcone::real::logs {

/// A time as a log writes it.
struct Timestamp
{
    /// What the stamp counts from.
    enum class Origin : std::uint8_t { Anything, Midnight, NewYear, Epoch };

    Duration time{};
    Duration resolution{1}; ///< its last digit: the true time may be up to this much later
    Origin since = Origin::Anything;
    std::optional<std::int8_t> zone{}; ///< that it states, in Quarters; `time` is then in UTC
};

/// Stamps that count from NewYear have this leap year's calendar.
constexpr int yearOfYearless = 2000;

/// Time zones differ by these.
using QuarterHours = std::chrono::duration<std::int64_t, std::ratio<900>>;

/// No stamp is later: a day of the year 2116.
constexpr Duration latestStamp(std::int64_t{1} << 62);

/// Reads a date and time at the start of the text, and removes it: "2026-03-01T14:05:09.25+01:00",
/// "2021/08/29 13:59:48", "2016-12-13 16:30:08,798", "10/13/2014 04:23:20.113", "Apr 29 10:17:50",
/// "0429 10:17:50.1" (glog), "260429 10:17:50", "17:07:59.527067". Without a zone it is taken as
/// UTC.
std::optional<Timestamp> takeTimestamp(std::string_view& text);

/// The first such stamp that begins a word near the beginning of a line of any form.
std::optional<Timestamp> findTimestamp(std::string_view text);

/// Where a stamp begins that ends exactly at `end`; npos if there is none.
std::size_t timestampEndingAt(std::string_view text, std::size_t end);

/// The whole text as such a time, or as a decimal number of `unit`s, without rounding. With a unit
/// of zero, a number that can be a time since 1970 in s, ms, µs or ns is one; others are ms if they
/// are whole (ns from 13 digits on), and s if not. A number may bring its unit: "12.5ms".
std::optional<Timestamp> parseTimestamp(std::string_view text, Duration unit = {});

} // namespace lightcone::real::logs
