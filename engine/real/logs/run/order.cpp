#include "engine/real/logs/run/draft.h"

#include <queue>

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace lightcone::real::logs {
namespace {

using trace::Kind;

/// The time between successive events in a run without timestamps.
constexpr Duration importedStep = std::chrono::milliseconds(1);
constexpr Duration coarseGrain = std::chrono::milliseconds(100);
constexpr std::size_t maxShiftRounds = 64;
constexpr Duration largestShift = latestStamp / 4;

bool shareLine(const DraftEvent& one, const DraftEvent& other)
{
    return one.location.line != 0 && one.location.line == other.location.line
        && one.location.input == other.location.input;
}

/// Maps a pair of lanes (cause, effect) to a min clock shift. The effect's lane must be shifted at
/// least this much more than the cause's lane, so that no effect precedes its cause.
using RequiredShifts = std::map<std::pair<std::size_t, std::size_t>, Duration>;

RequiredShifts shiftNeedsOf(const RunDraft& runDraft)
{
    RequiredShifts needs;
    const auto add = [&](const DraftEvent& effect, const DraftEvent& cause) {
        if (effect.lane == cause.lane || effect.resolution == 0 || cause.resolution == 0) {
            return;
        }
        const auto need = cause.stamp - effect.stamp - Duration(effect.resolution - 1);
        const auto key =
            std::pair(runDraft.laneNumber(cause.lane), runDraft.laneNumber(effect.lane));
        auto& known = needs.try_emplace(key, need).first->second;
        known = std::max(known, need);
    };
    for (const auto& entry : runDraft.archive->entries) {
        if (entry.cause) {
            add(entry, runDraft[entry.cause]);
        }
    }
    for (const auto& [effect, cause] : runDraft.waits) {
        add(runDraft[effect], runDraft[cause]);
    }
    return needs;
}

/// Shifts each lane by the smallest constant such that no effect precedes its cause. If no such
/// constants exist, for example because a clock drifts or jumps, no lane is shifted.
void shiftLanes(RunDraft& runDraft)
{
    const auto needs = shiftNeedsOf(runDraft);
    std::vector<Duration> shifts(runDraft.laneCount());
    bool changed = true;
    for (std::size_t round = 0; changed; ++round) {
        changed = false;
        for (const auto& [lanes, need] : needs) {
            const auto minimum = shifts[lanes.first] + need;
            if (minimum > largestShift || round == maxShiftRounds) {
                return;
            }
            changed |= minimum > shifts[lanes.second];
            shifts[lanes.second] = std::max(shifts[lanes.second], minimum);
        }
    }
    std::set<std::size_t> linked;
    for (const auto& each : needs) {
        linked.insert({each.first.first, each.first.second});
    }
    // Assume that most clocks are correct, so subtract the median shift.
    std::vector<Duration> sorted;
    std::ranges::transform(linked, std::back_inserter(sorted),
                           [&](auto lane) { return shifts[lane]; });
    std::ranges::sort(sorted);
    for (const auto lane : linked) {
        runDraft.lane(lane).shift = shifts[lane] - sorted[(sorted.size() - 1) / 2];
    }
}

/// Merges the lanes into one order. A lane's next event is ready once all its causes are placed,
/// and the earliest ready event is placed next.
class LaneMerger
{
public:
    explicit LaneMerger(RunDraft& runDraft)
        : m_draft(runDraft)
        , m_delays(orderByTerms(runDraft))
        , m_heads(runDraft.laneCount())
        , m_placed(runDraft.size() + 1)
        , m_awaited(runDraft.size() + 1)
    {
        std::ranges::sort(runDraft.waits);
        runDraft.order.reserve(runDraft.size());
        for (std::size_t lane = 0; lane < m_heads.size(); ++lane) {
            m_heads[lane] = runDraft.lane(lane).first;
            offer(lane);
        }
    }

    bool merge(const Progress& progress)
    {
        const double all = m_draft.size();
        for (std::size_t done = 1; !m_draft.error && (!m_ready.empty() || !m_waiting.empty());
             ++done) {
            if (m_ready.empty()) {
                breakCircle();
                continue;
            }
            const auto [at, turn] = m_ready.top();
            m_ready.pop();
            appendEvent(EventRef(static_cast<std::uint32_t>(turn)), at);
            if (done % 16384 == 0) {
                progress.report(std::min(static_cast<double>(done) / all, 1.0));
                if (progress.cancelled()) {
                    return false;
                }
            }
        }
        return true;
    }

    [[nodiscard]] std::size_t brokenCircles() const { return m_brokenCircles; }

private:
    [[nodiscard]] std::span<std::pair<EventRef, EventRef>> waitsOf(EventRef eventRef) const
    {
        auto& waits = m_draft.waits;
        return {std::lower_bound(waits.begin(), waits.end(), std::pair(eventRef, EventRef())),
                std::lower_bound(waits.begin(), waits.end(),
                                 std::pair(EventRef(eventRef.value + 1), EventRef()))};
    }

    void offer(std::size_t lane)
    {
        const auto mark = m_heads[lane];
        if (!mark) {
            return;
        }
        const auto& entry = m_draft[mark];
        const bool timed = m_draft.archive->hasTimes;
        auto at = timed ? entry.stamp + m_draft.lane(lane).shift : Duration{};
        EventRef missing;
        const auto follow = [&](EventRef earlier) {
            if (earlier && !m_placed[earlier.value]) {
                missing = earlier;
            } else if (earlier && (timed || !m_draft.oneClock)) {
                const auto& other = m_draft[earlier];
                const bool steps = !timed && (other.lane != entry.lane || !shareLine(other, entry));
                at = std::max(at, other.at + (steps ? importedStep : Duration{}));
            }
        };
        follow(entry.previous);
        follow(entry.cause);
        for (const auto& wait : waitsOf(mark)) {
            follow(wait.second == mark ? EventRef() : wait.second);
        }
        if (missing) {
            m_awaited[missing.value] = true;
            m_waiting.emplace(missing, lane);
        } else {
            const std::uint64_t delay = m_delays.empty() ? 0 : m_delays[mark.value];
            m_ready.emplace(at, delay << 32 | mark.value);
        }
    }

    /// Breaks a cycle in which each lane waits for an event of another lane. Drops the dependency
    /// that contradicts the timestamps most.
    void breakCircle()
    {
        std::vector<EventRef> awaits(m_heads.size());
        for (const auto& [mark, lane] : m_waiting) {
            awaits[lane] = mark;
        }
        const auto nextLane = [&](std::size_t lane) {
            return m_draft.laneNumber(m_draft[awaits[lane]].lane);
        };
        auto inCircle = m_waiting.begin()->second;
        for (std::size_t i = 0; i < m_waiting.size(); ++i) {
            inCircle = nextLane(inCircle);
        }
        const auto against = [&](std::size_t lane) {
            return m_draft[awaits[lane]].stamp - m_draft[m_heads[lane]].stamp;
        };
        auto worst = inCircle;
        for (auto lane = nextLane(inCircle); lane != inCircle; lane = nextLane(lane)) {
            worst = against(lane) > against(worst) ? lane : worst;
        }
        const auto mark = m_heads[worst];
        if (auto& entry = m_draft[mark]; entry.cause == awaits[worst]) {
            m_draft[entry.cause].received &= entry.kind != Kind::Deliver;
            entry.cause = {};
        }
        for (auto& wait : waitsOf(mark)) {
            wait.second = wait.second == awaits[worst] ? mark : wait.second;
        }
        m_waiting.erase({awaits[worst], worst});
        ++m_brokenCircles;
        offer(worst);
    }

    /// Adds the send or receipt that has no log line, for a message whose other end is `known`.
    EventRef addInferredEnd(DraftEvent& known, Kind kind)
    {
        known.inferred = true;
        auto entry = known;
        entry.kind = kind;
        entry.node = entry.lane = known.peer;
        entry.peer = known.node;
        entry.cause = entry.previous = entry.next = {};
        entry.resolution = 0;
        entry.topic = 0;
        entry.text = {};
        return m_draft.add(entry);
    }

    void appendEvent(EventRef eventRef, Duration at)
    {
        auto& entry = m_draft[eventRef];
        if (!m_draft.archive->hasTimes && m_draft.oneClock && !m_draft.order.empty()) {
            const auto& last = m_draft[m_draft.order.back()];
            at = last.at + (shareLine(last, entry) ? Duration{} : importedStep);
        }
        m_now = entry.at = std::max(at, m_now);
        if (entry.kind == Kind::Deliver && !entry.cause && entry.peer) {
            entry.cause = addInferredEnd(entry, Kind::Send);
            m_draft.order.push_back(entry.cause);
        }
        m_draft.order.push_back(eventRef);
        if (entry.kind == Kind::Send && entry.arrives && !entry.received) {
            if (const auto receipt = addInferredEnd(entry, Kind::Deliver)) {
                m_draft[receipt].cause = eventRef;
                m_draft.order.push_back(receipt);
            }
        }
        m_placed[eventRef.value] = true;
        const auto lane = m_draft.laneNumber(entry.lane);
        m_heads[lane] = entry.next;
        offer(lane);
        while (m_awaited[eventRef.value]) {
            const auto waiting = m_waiting.lower_bound({eventRef, 0});
            if (waiting == m_waiting.end() || waiting->first != eventRef) {
                break;
            }
            offer(m_waiting.extract(waiting).value().second);
        }
    }

    /// An event's time, and a tie-breaker: its value from orderByTerms() in the upper 32 bits, and
    /// its EventRef in the lower 32 bits.
    using Ready = std::pair<Duration, std::uint64_t>;

    RunDraft& m_draft;
    std::vector<std::uint32_t> m_delays;
    std::vector<EventRef> m_heads;
    std::vector<bool> m_placed;
    std::vector<bool> m_awaited;
    std::priority_queue<Ready, std::vector<Ready>, std::greater<>> m_ready;
    std::set<std::pair<EventRef, std::size_t>> m_waiting; ///< pairs of an event and a waiting lane
    Duration m_now = Duration::min();
    std::size_t m_brokenCircles = 0;
};

/// Spreads events that share a coarse timestamp, such as a whole second, over that interval.
/// Returns false if no event was moved.
bool spreadCoarseTimes(RunDraft& runDraft)
{
    bool spread = false;
    auto nextTime = Duration::max();
    for (auto end = runDraft.order.size(); end > 0;) {
        const auto at = runDraft[runDraft.order[end - 1]].at;
        auto limit = Duration::max();
        auto begin = end;
        for (; begin > 0 && runDraft[runDraft.order[begin - 1]].at == at; --begin) {
            const auto& entry = runDraft[runDraft.order[begin - 1]];
            const auto latest =
                entry.stamp + runDraft.lane(entry.lane).shift + Duration(entry.resolution);
            if (entry.resolution != 0
                && (Duration(entry.resolution) < coarseGrain || latest <= at)) {
                break;
            }
            limit = entry.resolution != 0 ? std::min(limit, latest) : limit;
        }
        if (limit != Duration::max() && end - begin > 1) {
            const auto step =
                (std::min(limit, nextTime) - at) / static_cast<std::int64_t>(end - begin);
            for (auto i = begin; i < end; ++i) {
                runDraft[runDraft.order[i]].at += step * static_cast<std::int64_t>(i - begin);
            }
            spread = spread || step > Duration{};
        }
        nextTime = at;
        end = std::min(begin, end - 1);
    }
    return spread;
}

/// Reports how far each lane's times were corrected. An event that moved by less than its
/// timestamp's resolution does not count as corrected.
void reportCorrections(RunDraft& runDraft)
{
    std::vector<trace::ClockCorrection> lanes(runDraft.laneCount());
    for (const auto& entry : runDraft.archive->entries) {
        const auto moved = entry.at - entry.stamp - runDraft.lane(entry.lane).shift;
        if (entry.resolution != 0 && moved >= Duration(entry.resolution)) {
            auto& correction = lanes[runDraft.laneNumber(entry.lane)];
            ++correction.events;
            correction.most = std::max(correction.most, moved);
        }
    }
    for (std::size_t lane = 1; lane < lanes.size(); ++lane) {
        lanes[lane].node = runDraft.lane(lane).name;
        lanes[lane].shift = runDraft.lane(lane).shift + runDraft.lane(lane).zone;
        if (lanes[lane].events > 0 || lanes[lane].shift != Duration{}) {
            runDraft.report.corrections.push_back(std::move(lanes[lane]));
        }
    }
}

} // namespace

bool orderEvents(RunDraft& runDraft, const Progress& progress)
{
    if (runDraft.archive->hasTimes && !runDraft.oneClock) {
        shiftLanes(runDraft);
    }
    LaneMerger merger(runDraft);
    if (!merger.merge(progress)) {
        return false;
    }
    if (runDraft.error) {
        return true;
    }
    auto& remarks = runDraft.report.remarks;
    if (merger.brokenCircles() > 0) {
        remarks.push_back(
            fmt::format("Links that would make an event its own cause are left out: {}.",
                        merger.brokenCircles()));
    }
    if (runDraft.archive->hasTimes) {
        reportCorrections(runDraft);
        if (spreadCoarseTimes(runDraft)) {
            remarks.emplace_back(
                "Events with the same coarse time are spread over it, in their order.");
        }
    }
    // Make the first event time 0. A lane that was shifted back may begin before the earliest
    // timestamp.
    const auto first = runDraft.order.empty() ? Duration{} : runDraft[runDraft.order.front()].at;
    runDraft.beginning += first;
    runDraft.ranks.resize(runDraft.size() + 1);
    for (std::uint32_t rank = 0; rank < runDraft.order.size(); ++rank) {
        auto& entry = runDraft[runDraft.order[rank]];
        entry.at -= first;
        entry.stamp -= first + runDraft.lane(entry.lane).zone;
        runDraft.ranks[runDraft.order[rank].value] = rank;
    }
    return true;
}

} // namespace lightcone::real::logs
