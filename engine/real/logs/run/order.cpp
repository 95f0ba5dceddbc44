#include "engine/real/logs/run/draft.h"

#include <queue>

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace lightcone::real::logs {
namespace {

using trace::Kind;

constexpr Duration importedStep = std::chrono::milliseconds(1); ///< in a run without times
constexpr Duration coarseGrain = std::chrono::milliseconds(100);
constexpr std::size_t maxShiftRounds = 64;
constexpr Duration largestShift = latestStamp / 4;

bool shareLine(const Entry& one, const Entry& other)
{
    return one.location.line != 0 && one.location.line == other.location.line
        && one.location.input == other.location.input;
}

/// By the lanes of cause and effect: how much later the effect's clock must at least be set.
using ShiftNeeds = std::map<std::pair<std::size_t, std::size_t>, Duration>;

ShiftNeeds shiftNeedsOf(const Draft& draft)
{
    ShiftNeeds needs;
    const auto add = [&](const Entry& effect, const Entry& cause) {
        if (effect.lane == cause.lane || effect.grain == 0 || cause.grain == 0) {
            return;
        }
        const auto need = cause.stamp - effect.stamp - Duration(effect.grain - 1);
        const auto key = std::pair(draft.laneNumber(cause.lane), draft.laneNumber(effect.lane));
        auto& known = needs.try_emplace(key, need).first->second;
        known = std::max(known, need);
    };
    for (const auto& entry : draft.archive->entries) {
        if (entry.cause) {
            add(entry, draft[entry.cause]);
        }
    }
    for (const auto& [effect, cause] : draft.waits) {
        add(draft[effect], draft[cause]);
    }
    return needs;
}

/// Finds the least constant shifts with which no effect precedes its cause. If there are none, as
/// with a clock that drifts or jumps, no lane is shifted.
void shiftLanes(Draft& draft)
{
    const auto needs = shiftNeedsOf(draft);
    std::vector<Duration> shifts(draft.laneCount());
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
    // Most clocks are taken to be right.
    std::vector<Duration> sorted;
    std::ranges::transform(linked, std::back_inserter(sorted),
                           [&](auto lane) { return shifts[lane]; });
    std::ranges::sort(sorted);
    for (const auto lane : linked) {
        draft.lane(lane).shift = shifts[lane] - sorted[(sorted.size() - 1) / 2];
    }
}

/// Merges the lanes. Of the lanes whose next event has all its causes, the earliest goes on.
class LaneMerger
{
public:
    explicit LaneMerger(Draft& draft)
        : m_draft(draft)
        , m_delays(orderByTerms(draft))
        , m_heads(draft.laneCount())
        , m_placed(draft.size() + 1)
        , m_awaited(draft.size() + 1)
    {
        std::ranges::sort(draft.waits);
        draft.order.reserve(draft.size());
        for (std::size_t lane = 0; lane < m_heads.size(); ++lane) {
            m_heads[lane] = draft.lane(lane).first;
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
            appendEvent(Mark(static_cast<std::uint32_t>(turn)), at);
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
    [[nodiscard]] std::span<std::pair<Mark, Mark>> waitsOf(Mark mark) const
    {
        auto& waits = m_draft.waits;
        return {
            std::lower_bound(waits.begin(), waits.end(), std::pair(mark, Mark())),
            std::lower_bound(waits.begin(), waits.end(), std::pair(Mark(mark.value + 1), Mark()))};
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
        Mark missing;
        const auto follow = [&](Mark earlier) {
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
            follow(wait.second == mark ? Mark() : wait.second);
        }
        if (missing) {
            m_awaited[missing.value] = true;
            m_waiting.emplace(missing, lane);
        } else {
            const std::uint64_t delay = m_delays.empty() ? 0 : m_delays[mark.value];
            m_ready.emplace(at, delay << 32 | mark.value);
        }
    }

    /// Every lane waits for another. The link that is most against the clocks is given up.
    void breakCircle()
    {
        std::vector<Mark> awaits(m_heads.size());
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

    /// The other end of a message, for which there is no line.
    Mark addInferredEnd(Entry& known, Kind kind)
    {
        known.inferred = true;
        auto entry = known;
        entry.kind = kind;
        entry.node = entry.lane = known.peer;
        entry.peer = known.node;
        entry.cause = entry.previous = entry.next = {};
        entry.grain = 0;
        entry.topic = 0;
        entry.text = {};
        return m_draft.add(entry);
    }

    void appendEvent(Mark mark, Duration at)
    {
        auto& entry = m_draft[mark];
        if (!m_draft.archive->hasTimes && m_draft.oneClock && !m_draft.order.empty()) {
            const auto& last = m_draft[m_draft.order.back()];
            at = last.at + (shareLine(last, entry) ? Duration{} : importedStep);
        }
        m_now = entry.at = std::max(at, m_now);
        if (entry.kind == Kind::Deliver && !entry.cause && entry.peer) {
            entry.cause = addInferredEnd(entry, Kind::Send);
            m_draft.order.push_back(entry.cause);
        }
        m_draft.order.push_back(mark);
        if (entry.kind == Kind::Send && entry.arrives && !entry.received) {
            if (const auto receipt = addInferredEnd(entry, Kind::Deliver)) {
                m_draft[receipt].cause = mark;
                m_draft.order.push_back(receipt);
            }
        }
        m_placed[mark.value] = true;
        const auto lane = m_draft.laneNumber(entry.lane);
        m_heads[lane] = entry.next;
        offer(lane);
        while (m_awaited[mark.value]) {
            const auto waiting = m_waiting.lower_bound({mark, 0});
            if (waiting == m_waiting.end() || waiting->first != mark) {
                break;
            }
            offer(m_waiting.extract(waiting).value().second);
        }
    }

    using Ready = std::pair<Duration, std::uint64_t>; ///< the delay, and below it the mark

    Draft& m_draft;
    std::vector<std::uint32_t> m_delays;
    std::vector<Mark> m_heads;
    std::vector<bool> m_placed;
    std::vector<bool> m_awaited;
    std::priority_queue<Ready, std::vector<Ready>, std::greater<>> m_ready;
    std::set<std::pair<Mark, std::size_t>> m_waiting; ///< an event, and a lane that waits for it
    Duration m_now = Duration::min();
    std::size_t m_brokenCircles = 0;
};

/// Spreads events that have one time only because their stamps are coarse. False if there are none.
bool spreadCoarseTimes(Draft& draft)
{
    bool spread = false;
    auto nextTime = Duration::max();
    for (auto end = draft.order.size(); end > 0;) {
        const auto at = draft[draft.order[end - 1]].at;
        auto limit = Duration::max();
        auto begin = end;
        for (; begin > 0 && draft[draft.order[begin - 1]].at == at; --begin) {
            const auto& entry = draft[draft.order[begin - 1]];
            const auto latest = entry.stamp + draft.lane(entry.lane).shift + Duration(entry.grain);
            if (entry.grain != 0 && (Duration(entry.grain) < coarseGrain || latest <= at)) {
                break;
            }
            limit = entry.grain != 0 ? std::min(limit, latest) : limit;
        }
        if (limit != Duration::max() && end - begin > 1) {
            const auto step =
                (std::min(limit, nextTime) - at) / static_cast<std::int64_t>(end - begin);
            for (auto i = begin; i < end; ++i) {
                draft[draft.order[i]].at += step * static_cast<std::int64_t>(i - begin);
            }
            spread = spread || step > Duration{};
        }
        nextTime = at;
        end = std::min(begin, end - 1);
    }
    return spread;
}

/// A move within the grain of a stamp is no correction.
void reportCorrections(Draft& draft)
{
    std::vector<trace::ClockCorrection> lanes(draft.laneCount());
    for (const auto& entry : draft.archive->entries) {
        const auto moved = entry.at - entry.stamp - draft.lane(entry.lane).shift;
        if (entry.grain != 0 && moved >= Duration(entry.grain)) {
            auto& correction = lanes[draft.laneNumber(entry.lane)];
            ++correction.events;
            correction.most = std::max(correction.most, moved);
        }
    }
    for (std::size_t lane = 1; lane < lanes.size(); ++lane) {
        lanes[lane].node = draft.lane(lane).name;
        lanes[lane].shift = draft.lane(lane).shift + draft.lane(lane).zone;
        if (lanes[lane].events > 0 || lanes[lane].shift != Duration{}) {
            draft.report.corrections.push_back(std::move(lanes[lane]));
        }
    }
}

} // namespace

bool orderEvents(Draft& draft, const Progress& progress)
{
    if (draft.archive->hasTimes && !draft.oneClock) {
        shiftLanes(draft);
    }
    LaneMerger merger(draft);
    if (!merger.merge(progress)) {
        return false;
    }
    if (draft.error) {
        return true;
    }
    auto& remarks = draft.report.remarks;
    if (merger.brokenCircles() > 0) {
        remarks.push_back(
            fmt::format("Links that would make an event its own cause are left out: {}.",
                        merger.brokenCircles()));
    }
    if (draft.archive->hasTimes) {
        reportCorrections(draft);
        if (spreadCoarseTimes(draft)) {
            remarks.emplace_back(
                "Events with the same coarse time are spread over it, in their order.");
        }
    }
    // A lane that was shifted back may begin before all stamps.
    const auto first = draft.order.empty() ? Duration{} : draft[draft.order.front()].at;
    draft.beginning += first;
    draft.ranks.resize(draft.size() + 1);
    for (std::uint32_t rank = 0; rank < draft.order.size(); ++rank) {
        auto& entry = draft[draft.order[rank]];
        entry.at -= first;
        entry.stamp -= first + draft.lane(entry.lane).zone;
        draft.ranks[draft.order[rank].value] = rank;
    }
    return true;
}

} // namespace lightcone::real::logs
