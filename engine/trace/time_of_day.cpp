#include "engine/trace/time_of_day.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace lightcone::trace {

namespace {

constexpr std::string_view beginsAt = "the run begins at ";

/// The number of events to search for the note with the start time. Only notes about unreachable
/// nodes and early acts can precede that note.
constexpr std::uint64_t latestBeginning = 256;

std::optional<TimeOfDay> fromIso(std::string_view text)
{
    if (text.size() != toIso({}).size()) {
        return std::nullopt;
    }
    const auto number = [&](std::size_t at, std::size_t digits) {
        unsigned value = 0;
        std::from_chars(text.data() + at, text.data() + at + digits, value);
        return value;
    };
    using namespace std::chrono;
    const year_month_day date(year(static_cast<int>(number(0, 4))), month(number(5, 2)),
                              day(number(8, 2)));
    if (!date.ok() || date.year() < year(1900) || date.year() > year(2200)) {
        return std::nullopt;
    }
    const TimeOfDay time = sys_days(date) + hours(number(11, 2)) + minutes(number(14, 2))
        + seconds(number(17, 2)) + microseconds(number(20, 6));
    return toIso(time) == text ? std::optional(time) : std::nullopt;
}

} // namespace

std::string toIso(TimeOfDay time)
{
    using namespace std::chrono;
    const auto rounded = floor<microseconds>(time);
    const auto midnight = floor<days>(rounded);
    const year_month_day date(midnight);
    const hh_mm_ss clock(rounded - midnight);
    return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:06}Z", static_cast<int>(date.year()),
                       static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                       clock.hours().count(), clock.minutes().count(), clock.seconds().count(),
                       clock.subseconds().count());
}

std::string startTimeNote(TimeOfDay time)
{
    return std::string(beginsAt) + toIso(time);
}

std::optional<TimeOfDay> startTimeOf(const Trace& trace)
{
    for (std::uint64_t number = 1; number <= std::min(trace.size(), latestBeginning); ++number) {
        const auto& event = trace[EventId(number)];
        if (isStep(event)) {
            break;
        }
        if (event.kind != Kind::Note || event.node || !event.payload) {
            continue;
        }
        const auto payload = event.payload->describe();
        const auto* text = payload.exists() ? payload.find("text") : nullptr;
        if (text != nullptr && text->kind() == describe::ShapeKind::Text
            && text->asText().starts_with(beginsAt)) {
            return fromIso(std::string_view(text->asText()).substr(beginsAt.size()));
        }
    }
    return std::nullopt;
}

std::optional<TimeOfDay> timeOfDay(std::optional<TimeOfDay> beginning, Instant at)
{
    // Reject extreme instants, because a file can contain any value. Negative instants are valid:
    // episodes inherited from an earlier part of a recording have them.
    if (!beginning || at < Instant(-std::chrono::years(10))
        || at > Instant(std::chrono::years(50))) {
        return std::nullopt;
    }
    return *beginning + at.time_since_epoch();
}

} // namespace lightcone::trace
