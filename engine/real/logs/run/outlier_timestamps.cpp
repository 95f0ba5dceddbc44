/// Each lane keeps its order, so one timestamp that is hours ahead would move all later lines of
/// the lane. This file repairs such timestamps.

#include "engine/real/logs/input/zones.h"
#include "engine/real/logs/run/draft.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

/// Threads and buffering normally reorder lines by less than this time.
constexpr Duration usualDisorder = std::chrono::minutes(1);
constexpr Duration slackOfZones = std::chrono::minutes(5);
constexpr std::size_t maxOddInARow = 3;

/// The timestamped events of one lane from one file.
using StampedEntries = std::vector<DraftEvent*>;

/// Returns the first backward jump in time that matches a time zone difference, or zero if there is
/// none.
QuarterHours zoneStepIn(const StampedEntries& all)
{
    for (std::size_t i = 1; i < all.size(); ++i) {
        const auto step = all[i - 1]->stamp - all[i]->stamp;
        const auto zone = std::chrono::round<QuarterHours>(step);
        if (zone >= std::chrono::hours(1) && zone <= std::chrono::hours(26)
            && step < zone + usualDisorder && step > zone - slackOfZones) {
            return zone;
        }
    }
    return {};
}

/// Handles a file in which two loggers with different time zones alternate. Moves the lines of the
/// rarer logger to the other logger's zone, and returns those lines.
StampedEntries joinZones(const StampedEntries& all)
{
    const auto zone = zoneStepIn(all);
    std::array<StampedEntries, 2> sides{StampedEntries{all.front()}, StampedEntries()};
    std::size_t turns = 0;
    QuarterHours apart{}; // how far sides[1] is ahead of sides[0]
    for (std::size_t i = 1; zone != QuarterHours() && i < all.size(); ++i) {
        const auto step = all[i]->stamp - all[i - 1]->stamp;
        if (abs(abs(step) - zone) < slackOfZones) {
            const auto ahead = (step > Duration()) == (turns % 2 == 0) ? zone : -zone;
            if (turns++ > 0 && ahead != apart) {
                return {};
            }
            apart = ahead;
        }
        sides.at(turns % 2).push_back(all[i]);
    }
    if (turns < 2) {
        return {};
    }
    const bool movesFirst = sides[0].size() < sides[1].size();
    const auto& rarer = movesFirst ? sides[0] : sides[1];
    for (auto* entry : rarer) {
        entry->moved = static_cast<std::int8_t>((movesFirst ? apart : -apart).count());
        entry->stamp += QuarterHours(entry->moved);
    }
    return rarer;
}

/// Returns the few timestamps that are out of order, such that the others are in order without
/// them.
StampedEntries outliersIn(const StampedEntries& all)
{
    const auto falls = [&](std::size_t from, std::size_t to) {
        return to < all.size() && all[from]->stamp - all[to]->stamp > usualDisorder;
    };
    StampedEntries odd;
    for (std::size_t i = 1; i < all.size(); ++i) {
        if (!falls(i - 1, i) || falls(i, i + 1)) {
            continue;
        }
        auto first = i - 1;
        while (first > 0 && i - first <= maxOddInARow && falls(first - 1, i)) {
            --first;
        }
        const auto count = i - first;
        if (i + 1 < all.size() && !falls(i - 1, i + 1)) {
            odd.push_back(all[i]);
        } else if (count <= maxOddInARow
                   && (falls(i - 1, i + count) || (count == 1 && first > 0))) {
            std::ranges::copy(std::span(all).subspan(first, count), std::back_inserter(odd));
        }
    }
    return odd;
}

void reportOddStamps(RunDraft& runDraft, const StampedEntries& odd, std::string_view what)
{
    if (!odd.empty() && odd.front()->location.input < runDraft.archive->files.size()) {
        const auto place = odd.front()->location;
        runDraft.report.remarks.push_back(
            fmt::format("{}: {}:{}{}.", what, runDraft.archive->files[place.input], place.line,
                        odd.size() > 1 ? fmt::format(" and {} more", odd.size() - 1) : ""));
    }
}

} // namespace

void repairOutlierTimestamps(RunDraft& runDraft)
{
    std::map<std::uint32_t, StampedEntries> files;
    for (auto& entry : runDraft.archive->entries) {
        if (entry.resolution != 0) {
            files[entry.location.input].push_back(&entry);
        }
    }
    reconcileTimeZones(files, &DraftEvent::stamp);
    // With vector clocks, the lines of a file need not be in time order, so there are no outliers.
    if (!runDraft.clocks.empty()) {
        return;
    }
    StampedEntries moved;
    StampedEntries odd;
    for (const auto& file : files) {
        std::map<NodeId, StampedEntries> lanes;
        for (auto* entry : file.second) {
            lanes[entry->lane].push_back(entry);
        }
        for (const auto& lane : lanes) {
            std::ranges::copy(joinZones(lane.second), std::back_inserter(moved));
            std::ranges::copy(outliersIn(lane.second), std::back_inserter(odd));
        }
    }
    for (auto* entry : odd) {
        entry->stamp = {};
        entry->resolution = 0;
    }
    reportOddStamps(runDraft, moved, "Lines of another time zone than those around them are moved");
    reportOddStamps(runDraft, odd, "Stamps that do not fit the lines around them are not used");
}

} // namespace lightcone::real::logs
