#include "engine/real/logs/input/stamp.h"

#include <algorithm>
#include <array>
#include <chrono>

namespace lightcone::real::logs {
namespace {

/// Parses the parts of a timestamp from left to right. A call that does not find its part consumes
/// no text.
class TimestampParser
{
public:
    explicit TimestampParser(std::string_view text)
        : rest(text)
    {
    }

    bool take(std::string_view word)
    {
        const bool found = rest.starts_with(word);
        rest.remove_prefix(found ? word.size() : 0);
        return found;
    }

    /// Consumes and returns the next character if it is one of `letters`. Returns 0 otherwise.
    char takeOneOf(std::string_view letters)
    {
        if (rest.empty() || !letters.contains(rest.front())) {
            return 0;
        }
        const char letter = rest.front();
        rest.remove_prefix(1);
        return letter;
    }

    [[nodiscard]] std::size_t digits(std::size_t from = 0) const
    {
        auto end = from;
        while (end < rest.size() && rest[end] >= '0' && rest[end] <= '9') {
            ++end;
        }
        return end - from;
    }

    bool number(std::size_t minimum, std::size_t maximum, int& value)
    {
        const auto count = std::min(digits(), maximum);
        if (count < minimum) {
            return false;
        }
        value = 0;
        for (const char digit : rest.substr(0, count)) {
            value = value * 10 + (digit - '0');
        }
        rest.remove_prefix(count);
        return true;
    }

    bool monthName(int& month)
    {
        constexpr std::array<std::string_view, 12> names{"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                                         "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
        const auto* found = std::ranges::find(names, rest.substr(0, 3));
        month = static_cast<int>(found - names.begin()) + 1;
        return found != names.end() && take(*found);
    }

    /// Parses the digits after a decimal point. Adds the fraction to the timestamp, and refines the
    /// timestamp's resolution to match.
    void fraction(Timestamp& stamp, std::string_view points)
    {
        if (digits(1) == 0 || takeOneOf(points) == 0) {
            return;
        }
        const auto count = digits();
        for (const char digit : rest.substr(0, count)) {
            if (stamp.resolution >= Duration(10)) {
                stamp.resolution /= 10;
                stamp.time += stamp.resolution * (digit - '0');
            }
        }
        rest.remove_prefix(count);
    }

    std::string_view rest;
};

struct StampDate
{
    int year = 0; ///< 0 if the timestamp has no year
    int month = 0;
    int day = 0;
};

bool takeNumericDate(TimestampParser& reader, StampDate& date)
{
    if (reader.digits() == 6 && reader.rest.substr(6).starts_with(' ')) { // CockroachDB: YYMMDD
        reader.number(2, 2, date.year);
        date.year += 2000;
        return reader.number(2, 2, date.month) && reader.number(2, 2, date.day);
    }
    if (reader.digits() == 4) {
        reader.number(4, 4, date.year);
        const char between = reader.takeOneOf("-/.");
        if (between == 0) { // MMDD, as glog writes it
            date = {0, date.year / 100, date.year % 100};
            return true;
        }
        return date.year != 0 && reader.number(1, 2, date.month) && reader.take({&between, 1})
            && reader.number(1, 2, date.day);
    }
    if (!reader.number(1, 2, date.day)) {
        return false;
    }
    const char between = reader.takeOneOf("-/. ");
    const bool named = between != 0 && reader.monthName(date.month);
    if (between == 0 || (!named && !reader.number(1, 2, date.month)) || !reader.take({&between, 1})
        || !reader.number(4, 4, date.year)) {
        return false;
    }
    if (!named && between == '/' && date.day <= 12) {
        std::swap(date.day, date.month); // assume MM/DD/YYYY
    }
    return date.year != 0;
}

bool takeDate(TimestampParser& reader, StampDate& date)
{
    if (!reader.monthName(date.month)) {
        return takeNumericDate(reader, date) && reader.takeOneOf("T _:-") != 0;
    }
    while (reader.take(" ")) { }
    if (!reader.number(1, 2, date.day)) {
        return false;
    }
    reader.take(",");
    if (reader.digits(1) == 4 && reader.take(" ")) {
        reader.number(4, 4, date.year);
    }
    return reader.take(" ");
}

std::optional<Timestamp> takeTimeOfDay(TimestampParser& reader)
{
    using namespace std::chrono;
    int hour = 0;
    int minute = 0;
    int second = 0;
    if (!reader.number(1, 2, hour) || !reader.take(":") || !reader.number(2, 2, minute)
        || !reader.take(":") || !reader.number(2, 2, second) || hour > 23 || minute > 59
        || second > 60) {
        return std::nullopt;
    }
    Timestamp stamp{hours(hour) + minutes(minute) + seconds(second), seconds(1),
                    Timestamp::Origin::Midnight};
    reader.fraction(stamp, ".,");
    const bool isWord = reader.rest.size() <= 3 || reader.rest[3] < 'A' || reader.rest[3] == ']';
    if (hour <= 12 && isWord && reader.take(" AM")) {
        stamp.time -= hours(hour == 12 ? 12 : 0);
    } else if (hour <= 12 && isWord && reader.take(" PM")) {
        stamp.time += hours(hour == 12 ? 0 : 12);
    }
    return stamp;
}

/// Parses a time zone, and returns its offset from UTC in quarter hours.
std::optional<std::int8_t> takeZone(TimestampParser& reader)
{
    if (reader.take("Z")) {
        return std::int8_t{0};
    }
    auto zone = reader;
    zone.take(" ");
    const char sign = zone.takeOneOf("+-");
    int hour = 0;
    int minute = 0;
    if (sign == 0 || !zone.number(2, 2, hour) || (zone.take(":"), !zone.number(2, 2, minute))
        || zone.digits() > 0 || hour > 14 || minute % 15 != 0) {
        return {};
    }
    reader = zone;
    return static_cast<std::int8_t>((hour * 4 + minute / 15) * (sign == '-' ? -1 : 1));
}

Duration guessedUnit(std::uint64_t whole, bool hasFraction)
{
    if (whole >= 1'000'000'000'000) {
        return Duration(1);
    }
    return hasFraction ? std::chrono::seconds(1) : std::chrono::milliseconds(1);
}

/// Returns the unit in which the number is a Unix time between 2001 and 2096, or zero if no unit
/// fits.
Duration epochUnit(std::uint64_t whole)
{
    for (std::uint64_t unit = 1; unit <= 1'000'000'000; unit *= 1000) {
        const auto seconds = whole / (1'000'000'000 / unit);
        if (seconds >= 1'000'000'000 && seconds < 4'000'000'000) {
            return Duration(unit);
        }
    }
    return {};
}

std::optional<Timestamp> readNumberStamp(TimestampParser reader, Duration unit)
{
    const auto count = reader.digits();
    if (count == 0 || count > 19) {
        return std::nullopt;
    }
    std::uint64_t whole = 0;
    for (const char digit : reader.rest.substr(0, count)) {
        whole = whole * 10 + static_cast<std::uint64_t>(digit - '0');
    }
    reader.rest.remove_prefix(count);
    const auto epoch = count >= 10 ? epochUnit(whole) : Duration{};
    if (unit <= Duration{}) {
        unit = epoch != Duration{} ? epoch : guessedUnit(whole, reader.rest.starts_with('.'));
    }
    if (whole >= static_cast<std::uint64_t>(latestStamp / unit)) {
        return std::nullopt;
    }
    Timestamp stamp{unit * static_cast<std::int64_t>(whole), unit,
                    unit == epoch ? Timestamp::Origin::Epoch : Timestamp::Origin::Anything};
    reader.fraction(stamp, ".");
    return reader.rest.empty() ? std::optional(stamp) : std::nullopt;
}

} // namespace

std::optional<Timestamp> takeTimestamp(std::string_view& text)
{
    using namespace std::chrono;
    TimestampParser reader(text);
    StampDate date;
    const bool dated = takeDate(reader, date);
    if (!dated) {
        reader.rest = text;
    }
    auto stamp = takeTimeOfDay(reader);
    if (!stamp) {
        return std::nullopt;
    }
    if (dated) {
        const year inYear(date.year != 0 ? date.year : yearOfYearless);
        const year_month_day calendar(inYear, month(static_cast<unsigned>(date.month)),
                                      day(static_cast<unsigned>(date.day)));
        if (!calendar.ok() || inYear < year(1970) || inYear > year(2099)) {
            return std::nullopt;
        }
        const auto from = date.year != 0 ? sys_days{} : sys_days(inYear / January / 1);
        stamp->time += sys_days(calendar) - from;
        stamp->zone = date.year != 0 ? takeZone(reader) : std::nullopt;
        stamp->time -= QuarterHours(stamp->zone.value_or(0));
        stamp->since = date.year != 0 ? Timestamp::Origin::Epoch : Timestamp::Origin::NewYear;
    }
    text = reader.rest;
    return stamp;
}

std::optional<Timestamp> findTimestamp(std::string_view text)
{
    constexpr std::size_t latestBeginning = 40;
    for (std::size_t at = 0; at < std::min(text.size(), latestBeginning); ++at) {
        auto rest = text.substr(at);
        const std::string_view before = at == 1 ? " [\"=IWEF" : " [\"=";
        const bool beginsWord = at == 0 || before.find(text[at - 1]) != before.npos;
        if (const auto stamp = beginsWord ? takeTimestamp(rest) : std::nullopt) {
            return stamp;
        }
    }
    return std::nullopt;
}

std::size_t timestampEndingAt(std::string_view text, std::size_t end)
{
    constexpr std::size_t longest = 40;
    constexpr std::size_t shortest = 7;
    const auto isDigit = [&](std::size_t at) { return text[at] >= '0' && text[at] <= '9'; };
    for (auto at = end - std::min(end, longest); at + shortest <= end; ++at) {
        auto rest = text.substr(at, end - at);
        if (isDigit(at) && (at == 0 || !isDigit(at - 1)) && takeTimestamp(rest) && rest.empty()) {
            return at;
        }
    }
    return std::string_view::npos;
}

std::optional<Timestamp> parseTimestamp(std::string_view text, Duration unit)
{
    if (const auto number = readNumberStamp(TimestampParser(text), unit)) {
        return number;
    }
    const auto stamp = takeTimestamp(text);
    if (stamp) {
        return text.empty() || text == " UTC" || text == " GMT" ? stamp : std::nullopt;
    }
    const auto duration = parseDuration(text); // for example "12.5ms"
    return duration && *duration >= Duration{} && *duration < latestStamp
        ? std::optional(Timestamp{*duration})
        : std::nullopt;
}

} // namespace lightcone::real::logs
