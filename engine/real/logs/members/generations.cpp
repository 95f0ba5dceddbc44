/// This file separates successive clusters that reuse the same member ids, as in a tutorial or a
/// test.

#include "engine/real/logs/members/clusters.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

/// The max number of starts without data to examine. Without a limit, hostile input would take
/// quadratic time.
constexpr std::size_t maxEmptyStarts = 200;

/// The max time between a process's first line and the line that shows it has no data. A process
/// logs its version and settings before it reads its data.
constexpr auto longestStartup = std::chrono::seconds(10);

struct TimedLine
{
    Duration time{};
    MemberLine* line = nullptr;

    [[nodiscard]] bool hasTerm() const
    {
        return line->meaning != nullptr && line->meaning->facts.term.value_or(0) > 0;
    }
};

using TimedLines = std::vector<TimedLine>;

/// Pairs each line with its time. A line without a timestamp gets the time of the previous line.
TimedLines withTimes(const std::vector<MemberLine*>& lines)
{
    TimedLines timed;
    auto time = Duration::min();
    for (auto* line : lines) {
        time = line->stamp ? line->stamp->time : time;
        timed.push_back({time, line});
    }
    return timed;
}

/// Returns the lines that report a start without stored data, each with the time at which its
/// process began.
TimedLines emptyStartsIn(const TimedLines& lines)
{
    TimedLines starts;
    const TimedLine* process = nullptr;
    for (const auto& each : lines) {
        process = each.line->starts ? &each : process;
        if (each.line->startsEmpty && each.line->stamp) {
            const bool isOwn = process != nullptr && process->time <= each.time
                && process->time >= each.time - longestStartup;
            const auto time = isOwn ? process->time : each.time;
            // Round down, because the Raft library's own timestamps may have only whole seconds.
            starts.push_back({std::chrono::floor<std::chrono::seconds>(time), each.line});
        }
    }
    return starts;
}

bool hasTimeWithin(const std::vector<Duration>& times, Duration from, Duration to)
{
    const auto first = std::ranges::lower_bound(times, from);
    return first != times.end() && *first < to;
}

struct MemberHistory
{
    std::vector<Duration> lines{}; ///< the sorted times of the member's own lines
    std::vector<Duration> terms{}; ///< the sorted times of the lines that state a term
    TimedLines starts{};
    TimedLines wins{}; ///< the lines in which the member leads a stated term

    /// Returns true if the member logs a line after `time` and before its next start without data.
    [[nodiscard]] bool keepsDataAt(Duration time) const
    {
        const auto start = std::ranges::lower_bound(starts, time, {}, &TimedLine::time);
        return hasTimeWithin(lines, time + std::chrono::seconds(1),
                             start != starts.end() ? start->time : Duration::max());
    }
};

/// Returns true if the member's first win after `start` has a term that was already reached by a
/// leader between `since` and `start`.
bool leadsOldTerm(const std::map<NodeId, MemberHistory>& histories, const TimedLine& start,
                  Duration since)
{
    const auto& wins = histories.at(start.line->node).wins;
    const auto own = std::ranges::find_if(wins, [&](auto& win) { return win.time >= start.time; });
    const auto isAhead = [&](const TimedLine& win) {
        return win.time >= since && win.time < start.time - longestStartup
            && win.line->meaning->facts.term >= own->line->meaning->facts.term;
    };
    return own != wins.end() && std::ranges::any_of(histories, [&](const auto& each) {
               return std::ranges::any_of(each.second.wins, isAhead);
           });
}

/// Returns the starts without data that begin a new cluster, sorted by time.
TimedLines newClustersIn(const LinesOfMembers& members)
{
    const auto hasEmptyStart = [](const auto& member) {
        return std::ranges::any_of(member.second, &MemberLine::startsEmpty);
    };
    if (std::ranges::none_of(members, hasEmptyStart)) {
        return {};
    }
    std::map<NodeId, MemberHistory> histories;
    TimedLines starts;
    for (const auto& [member, lines] : members) {
        auto& history = histories[member];
        const auto timed = withTimes(lines);
        for (const auto& each : timed) {
            if (!each.line->isForeign || each.line->meaning != nullptr) {
                history.lines.push_back(each.time);
            }
            if (each.hasTerm()) {
                history.terms.push_back(each.time);
            }
            const auto* sentence = each.line->meaning;
            if (sentence != nullptr && each.hasTerm() && sentence->facts.role == RaftRole::Leader) {
                history.wins.push_back(each);
            }
        }
        history.starts = emptyStartsIn(timed);
        std::ranges::sort(history.lines);
        std::ranges::sort(history.terms);
        std::ranges::stable_sort(history.starts, {}, &TimedLine::time);
        starts.insert(starts.end(), history.starts.begin(), history.starts.end());
    }
    std::ranges::stable_sort(starts, {}, &TimedLine::time);
    starts.resize(std::min(starts.size(), maxEmptyStarts));
    TimedLines found;
    for (const auto& start : starts) {
        const auto since = found.empty() ? Duration::min() : found.back().time;
        const auto keepsData = [&](const auto& each) {
            return each.second.keepsDataAt(start.time);
        };
        if ((hasTimeWithin(histories[start.line->node].terms, since, start.time)
             || leadsOldTerm(histories, start, since))
            && std::ranges::none_of(histories, keepsData)) {
            found.push_back(start);
        }
    }
    return found;
}

} // namespace

std::vector<LoggedCluster> generationsOf(LoggedCluster cluster)
{
    const auto starts = newClustersIn(cluster.members);
    std::vector<LoggedCluster> all;
    all.push_back(std::move(cluster));
    if (starts.empty()) {
        return all;
    }
    const auto members = std::exchange(all.front().members, {});
    for (const auto& start : starts) {
        auto next = all.front();
        const auto id = start.line->cluster;
        next.name = fmt::format("{}, started without data in line {}",
                                id.empty() ? next.name : "cluster " + std::string(id),
                                start.line->location.line);
        all.push_back(std::move(next));
    }
    for (const auto& [member, lines] : members) {
        for (const auto& each : withTimes(lines)) {
            const auto after = std::ranges::upper_bound(starts, each.time, {}, &TimedLine::time);
            all[static_cast<std::size_t>(after - starts.begin())].members[member].push_back(
                each.line);
        }
    }
    return all;
}

} // namespace lightcone::real::logs
