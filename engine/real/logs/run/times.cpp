#include "engine/real/logs/run/draft.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

/// Completes a timestamp that lacks the date or the year. Returns the possible time that is closest
/// to `near`.
Duration completedStamp(const DraftEvent& entry, Duration near)
{
    using namespace std::chrono;
    if (entry.since == Timestamp::Origin::Midnight) {
        const auto time = entry.stamp % days(1);
        return time + round<days>(near - time);
    }
    const auto time = entry.stamp % days(366);
    const year_month_day written(sys_days(year(yearOfYearless) / January / 1) + floor<days>(time));
    const auto around = year_month_day(sys_days(floor<days>(near))).year();
    Duration best = Duration::max() / 2;
    for (const auto each : {around - years(1), around, around + years(1)}) {
        const Duration meant =
            sys_days(each / written.month() / written.day()).time_since_epoch() + time % days(1);
        best = abs(meant - near) < abs(best - near) ? meant : best;
    }
    return best;
}

/// Fills in missing dates and years from the previous timestamp of the same lane. A lane's first
/// timestamp uses `fullest`, the run's most complete timestamp. Returns true if the timestamps of
/// any lane jump.
bool completeStamps(RunDraft& runDraft, const DraftEvent& fullest)
{
    using namespace std::chrono;
    constexpr Duration middle = sys_days(year(yearOfYearless) / July / 1).time_since_epoch();
    const bool counts = fullest.since == Timestamp::Origin::Anything;
    const auto anchor = counts || fullest.since == Timestamp::Origin::Epoch
        ? fullest.stamp
        : completedStamp(fullest, middle);
    std::vector<Duration> near(runDraft.laneCount(), anchor);
    std::optional<Duration> firstCount;
    bool jumps = false;
    for (auto& entry : runDraft.archive->entries) {
        if (entry.resolution == 0 || counts) {
            continue;
        }
        auto& before = near[runDraft.laneNumber(entry.lane)];
        if (entry.since == Timestamp::Origin::Anything) {
            firstCount = firstCount.value_or(entry.stamp);
            entry.stamp = anchor + (entry.stamp - *firstCount);
        } else if (entry.since != Timestamp::Origin::Epoch) {
            entry.stamp = completedStamp(entry, before);
        }
        jumps |= entry.stamp < before - minutes(1) || entry.stamp > before + minutes(10);
        before = entry.stamp = std::clamp(entry.stamp, Duration{}, latestStamp - days(400));
    }
    return jumps;
}

/// Gives times to events without a timestamp. Such an event gets the previous timestamp of its
/// file, if the file's order is meaningful for it. Without a shared clock, the leading events of a
/// lane get the lane's first timestamp.
void fillMissingStamps(RunDraft& runDraft)
{
    const DraftEvent* before = nullptr;
    for (auto& entry : runDraft.archive->entries) {
        if (entry.resolution != 0) {
            before = &entry;
        } else if (before != nullptr && before->location.input == entry.location.input
                   && (runDraft.oneClock || !entry.lane || !entry.previous)) {
            entry.stamp = before->stamp;
        }
    }
    for (std::size_t lane = 1; lane < runDraft.laneCount() && !runDraft.oneClock; ++lane) {
        auto first = runDraft.lane(lane).first;
        while (first && runDraft[first].resolution == 0) {
            first = runDraft[first].next;
        }
        for (auto mark = first ? runDraft[first].previous : EventRef(); mark;
             mark = runDraft[mark].previous) {
            runDraft[mark].stamp = runDraft[first].stamp;
        }
    }
}

/// Sorts each member's lane by time, to merge the events from several files. The events of a file
/// without timestamps come last.
void sortLanes(RunDraft& runDraft)
{
    const auto end = std::ranges::max(runDraft.archive->entries, {}, &DraftEvent::stamp).stamp;
    for (std::size_t number = 1; number < runDraft.members.size(); ++number) {
        auto& lane = runDraft.members[number];
        std::map<std::uint32_t, Duration> newest; // the latest timestamp so far of each file
        std::vector<std::pair<Duration, EventRef>> order;
        for (auto mark = lane.first; mark; mark = runDraft[mark].next) {
            if (runDraft[mark].resolution != 0) {
                newest.try_emplace(runDraft[mark].location.input, runDraft[mark].stamp);
            }
        }
        for (auto mark = lane.first; mark; mark = runDraft[mark].next) {
            auto& entry = runDraft[mark];
            auto& time = newest.try_emplace(entry.location.input, end).first->second;
            time = entry.resolution != 0 ? std::max(time, entry.stamp) : time;
            entry.stamp = entry.resolution != 0 ? entry.stamp : time;
            order.emplace_back(time, mark);
        }
        std::sort(order.begin(), order.end());
        lane.first = lane.last = {};
        for (const auto& each : order) {
            runDraft[each.second].previous = runDraft[each.second].next = {};
            runDraft.link(each.second, lane.last);
        }
    }
}

} // namespace

void normaliseTimestamps(RunDraft& runDraft)
{
    auto& entries = runDraft.archive->entries;
    const DraftEvent* fullest = nullptr;
    for (const auto& entry : entries) {
        if (entry.resolution != 0 && (fullest == nullptr || entry.since > fullest->since)) {
            fullest = &entry;
        }
    }
    if (fullest == nullptr) {
        return;
    }
    runDraft.archive->hasTimes = true;
    if (completeStamps(runDraft, DraftEvent(*fullest))) {
        repairOutlierTimestamps(runDraft);
    }
    auto first = Duration::max();
    for (const auto& entry : entries) {
        first = entry.resolution != 0 ? std::min(first, entry.stamp) : first;
    }
    bool missing = false;
    for (auto& entry : entries) {
        entry.stamp -= entry.resolution != 0 ? first : Duration{};
        missing |= entry.resolution == 0;
    }
    runDraft.beginning = first;
    runDraft.since = fullest->since;
    if (missing) {
        fillMissingStamps(runDraft);
    }
    if (runDraft.mergesFiles) {
        sortLanes(runDraft);
    }
}

std::string RunBuilder::timeOf(EventRef eventRef, bool withDate) const
{
    using namespace std::chrono;
    auto& draft = *m_draft;
    const auto& entry = draft[eventRef];
    if (entry.resolution == 0) {
        return {};
    }
    const auto time = entry.stamp + draft.lane(entry.lane).zone - QuarterHours(entry.moved);
    if (draft.since == Timestamp::Origin::Anything) {
        return toText(time);
    }
    const auto day = floor<days>(draft.beginning + time);
    const year_month_day date{sys_days(day)};
    const hh_mm_ss clock(floor<milliseconds>(draft.beginning + time - day));
    std::string text;
    if (withDate && draft.since >= Timestamp::Origin::NewYear) {
        const bool hasYear = draft.since == Timestamp::Origin::Epoch;
        text = fmt::format("{}{:02}-{:02} ",
                           hasYear ? fmt::format("{}-", static_cast<int>(date.year())) : "",
                           static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
    }
    text += fmt::format("{:02}:{:02}:{:02}.{:03}", clock.hours().count(), clock.minutes().count(),
                        clock.seconds().count(), clock.subseconds().count());
    for (Duration digit = milliseconds(1); digit < Duration(entry.resolution); digit *= 10) {
        text.pop_back();
    }
    text.resize(text.size() - (text.ends_with('.') ? 1 : 0));
    return text + (entry.zone.value_or(0) != 0 ? " UTC" : "");
}

} // namespace lightcone::real::logs
