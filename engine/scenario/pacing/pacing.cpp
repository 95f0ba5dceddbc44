#include "engine/scenario/pacing/pacing.h"

#include "engine/render/drawing/label.h"
#include "engine/trace/index.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <utility>

namespace lightcone::scenario::pacing {
namespace {

using std::chrono::milliseconds;
using trace::Kind;

constexpr double second = 1e9; ///< in nanoseconds, like all wall-clock times below
/// How long a message is shown in flight if the viewer has not seen its type before.
constexpr double newFlight = 1.0 * second;
/// The minimum for a new type of message that arrives long before concurrent messages.
constexpr double shortestNew = 0.3 * second;
constexpr double quickFlight = 0.15 * second; ///< for a message type that was seen often
constexpr double longestIdle = 0.8 * second;
constexpr double shortestIdle = 0.1 * second; ///< the minimum playback time of a long pause
/// The minimum length of a pause for which the viewer is shown how much time is skipped.
constexpr double shortestShown = 0.2 * second;
constexpr double maxTotalTime = 12 * second; ///< the limit for all playback between two texts
/// The part of `maxTotalTime` that pauses and a few repeated messages may take.
constexpr double maxPauseTime = 3 * second;
/// The part of `maxTotalTime` that a stream of messages may take.
constexpr double maxStreamTime = 8 * second;
/// Traffic counts fully as a stream if showing each of its messages would take this long.
constexpr double wholeStream = 60 * second;
/// Messages are followed, that is, shown slowly, only for this many sending steps of each type.
constexpr std::uint32_t followedSteps = 6;
constexpr std::size_t maxFollowed = 128; ///< the maximum number of followed messages
/// A message counts as held if it takes this many times as long as others.
constexpr double held = 50;

// The following constants apply to a run whose future events are not known yet.
constexpr double knownFlight = 0.5 * second; ///< for a message type that was seen before
constexpr double overdue = 4; ///< like `held`, for a message that has not arrived yet
constexpr std::uint64_t eventsLookedAt = 1000;
/// The minimum number of requests within `streamWindow` that counts as a stream.
constexpr std::size_t fewestInStream = 12;
constexpr Duration streamWindow = milliseconds(500);
constexpr double streamedPerSecond = 15; ///< requests shown per wall-clock second
constexpr double fastestStream = 0.25; ///< the maximum speed of a stream; 1 is real time

double count(Duration time)
{
    return static_cast<double>(time.count());
}

Duration rounded(double nanoseconds)
{
    return Duration(static_cast<std::int64_t>(nanoseconds));
}

/// Returns the playback speed for a stream of requests, at which the viewer can see queues grow and
/// shrink. Returns 0 if there is no stream at `now`.
double streamFactor(const trace::Trace& trace, EventId last, Instant now)
{
    std::size_t requests = 0;
    auto oldest = now;
    for (auto id = last.value;
         id > 0 && last.value - id < eventsLookedAt && now - trace[EventId(id)].at <= streamWindow;
         --id) {
        if (trace[EventId(id)].kind == Kind::Request) {
            ++requests;
            oldest = trace[EventId(id)].at;
        }
    }
    const double between =
        count(now - oldest) / second / static_cast<double>(std::max<std::size_t>(requests, 1));
    return requests < fewestInStream ? 0 : std::min(between * streamedPerSecond, fastestStream);
}

/// The interval during which a message is in flight.
struct FlightInterval
{
    Instant begin{};
    Instant end{};
    double slowness = 0; ///< wall-clock time for each nanosecond of the run
};

/// A summary of all messages between two events.
struct TrafficSummary
{
    /// The intervals in which any message is in flight, sorted and disjoint.
    std::vector<FlightInterval> busy{};
    std::vector<FlightInterval> followed{}; ///< the messages that the viewer follows, by start time
    double typical = 0; ///< the median flight time of a message
    Instant lastFollowed{}; ///< when the newest non-routine message was sent
    bool hasNew = false; ///< a message of a new type is in flight after the last event
};

/// Collects the messages that are in flight between two events.
class TrafficReader
{
public:
    /// For a run that is still going on, `next` is the time of its next event. Only the messages
    /// that are in flight until `next` are then followed.
    TrafficReader(const trace::Trace& trace, EventId from, EventId to,
                  std::optional<Instant> next = {})
        : m_trace(trace)
        , m_from(from)
        , m_to(to)
        , m_begin(from ? trace[from].at : Instant{})
        , m_end(trace[to].at)
        , m_next(next)
        , m_arrivals(to.value - from.value, notArrived)
    {
    }

    TrafficSummary read(const Pacing::IsVisible& isSeen = {})
    {
        const auto counts = [&isSeen](EventId message) { return !isSeen || isSeen(message); };
        trace::forEach(m_trace, EventId(m_from.value + 1), m_to,
                       [this](EventId, const trace::Event& event) {
                           if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
                               arrived(event);
                           }
                       });
        if (!m_times.empty()) {
            const auto middle = m_times.begin() + static_cast<std::ptrdiff_t>(m_times.size() / 2);
            std::nth_element(m_times.begin(), middle, m_times.end());
            m_traffic.typical = count(*middle);
        }
        // First add the messages that were sent before `m_from`. Their intervals all begin at
        // `m_begin`.
        for (const auto& [message, end] : m_carried) {
            if (const auto begin = m_trace[message].at; !isHeld(end - begin) && counts(message)) {
                add(m_begin, end);
                follow({m_begin, end, slownessOf(end - begin, newFlight)});
            }
        }
        trace::forEach(
            m_trace, EventId(m_from.value + 1), m_to, [&](EventId id, const trace::Event& event) {
                if (event.kind == Kind::Act && m_next && streamFactor(m_trace, id, event.at) == 0) {
                    m_seen.clear(); // after an act, all message types count as new again
                } else if ((event.kind == Kind::Send || event.kind == Kind::Duplicate)
                           && counts(id)) {
                    m_next ? leftBeforeNext(id, event) : left(id, event);
                }
            });
        return std::move(m_traffic);
    }

private:
    static constexpr Instant notArrived = Instant::min();

    /// Counts the steps that sent one type of message, so a broadcast counts once.
    struct KindCount
    {
        std::uint32_t steps = 0;
        EventId last{};
    };

    void arrived(const trace::Event& event)
    {
        if (!event.cause) {
            return;
        }
        m_times.push_back(event.at - m_trace[event.cause].at);
        if (event.cause > m_from) {
            m_arrivals[event.cause.value - m_from.value - 1] = event.at;
        } else if (m_carried.size() < maxFollowed) {
            m_carried.emplace_back(event.cause, event.at);
        }
    }

    void left(EventId id, const trace::Event& event)
    {
        auto end = m_arrivals[id.value - m_from.value - 1];
        if (end == notArrived) {
            // The message arrives later or never, so the viewer does not wait for it.
            end = std::min(m_end, event.at + rounded(m_traffic.typical));
        }
        if (isHeld(end - event.at)) {
            return;
        }
        add(event.at, end);
        if (const double times = timesSeen(event); times <= followedSteps) {
            const double expected = std::max(newFlight / (times * times), quickFlight);
            follow({event.at, end, slownessOf(end - event.at, expected)});
        }
    }

    /// Adds a sent message of a run that is still going on. If the message is still in flight, it
    /// is assumed to take the median flight time.
    void leftBeforeNext(EventId id, const trace::Event& event)
    {
        const bool isRoutine = render::voiceOf(m_trace, id) == node::Voice::Routine;
        const bool isNew = !isRoutine && timesSeen(event) == 1;
        m_traffic.lastFollowed = isRoutine ? m_traffic.lastFollowed : event.at;
        const auto end = m_arrivals[id.value - m_from.value - 1];
        const double time = std::max(count(*m_next - event.at), 1.0);
        m_traffic.typical = m_traffic.typical > 0 ? m_traffic.typical : time;
        if (end != notArrived) {
            add(event.at, end);
        } else if (time <= overdue * m_traffic.typical) {
            add(event.at, *m_next);
            const double expected = isNew ? newFlight : isRoutine ? quickFlight : knownFlight;
            follow({event.at, *m_next, expected / m_traffic.typical});
            m_traffic.hasNew = m_traffic.hasNew || isNew;
        }
    }

    std::uint32_t timesSeen(const trace::Event& event)
    {
        auto& seen = m_seen[{event.detail, event.tag}];
        seen.steps += seen.last != event.cause || seen.steps == 0 ? 1 : 0;
        seen.last = event.cause;
        return seen.steps;
    }

    [[nodiscard]] bool isHeld(Duration time) const
    {
        return count(time) > held * m_traffic.typical;
    }

    /// Returns the wall-clock time per nanosecond for a message with the flight time `time`. The
    /// messages of a broadcast share one playback speed, so that the viewer can see which of them
    /// are slower.
    [[nodiscard]] double slownessOf(Duration time, double expected) const
    {
        const double own = std::max(count(time), 1.0);
        return std::max(expected / std::max(own, m_traffic.typical),
                        std::min(expected, shortestNew) / own);
    }

    void add(Instant begin, Instant end)
    {
        if (end <= begin) {
            return;
        }
        auto& busy = m_traffic.busy;
        if (busy.empty() || busy.back().end < begin) {
            busy.push_back({begin, end});
        } else {
            busy.back().end = std::max(busy.back().end, end);
        }
    }

    void follow(const FlightInterval& flight)
    {
        if (flight.begin < flight.end && m_traffic.followed.size() < maxFollowed) {
            m_traffic.followed.push_back(flight);
        }
    }

    const trace::Trace& m_trace;
    EventId m_from;
    EventId m_to;
    Instant m_begin;
    Instant m_end;
    std::optional<Instant> m_next;
    std::vector<Instant> m_arrivals; ///< the arrival times, indexed by Send event from m_from on
    /// The messages that were sent before `m_from`, with their arrival times.
    std::vector<std::pair<EventId, Instant>> m_carried{};
    std::map<std::pair<std::uint8_t, std::uint16_t>, KindCount> m_seen{};
    std::vector<Duration> m_times{}; ///< the flight time of each message
    TrafficSummary m_traffic{};
};

/// An interval of the run with its playback length, before shorten() scales that length.
struct RawSegment
{
    enum class Kind : std::uint8_t { Followed, Busy, Idle };
    Kind kind = Kind::Idle;
    Instant from{};
    Instant to{};
    double length = 0; ///< in wall-clock nanoseconds
};

/// Splits the run's time into segments wherever the playback speed changes.
class Segmenter
{
public:
    explicit Segmenter(TrafficSummary traffic)
        : m_traffic(std::move(traffic))
        , m_quick(quickFlight / std::max(m_traffic.typical, 1.0))
    {
        for (const auto& flight : m_traffic.followed) {
            m_edges.push_back(flight.begin);
            m_edges.push_back(flight.end);
        }
        std::ranges::sort(m_edges);
    }

    std::vector<RawSegment> cut(Instant from, Instant to)
    {
        for (const auto& busy : m_traffic.busy) {
            idle(from, std::min(busy.begin, to));
            from = std::max(from, busy.begin);
            while (from < std::min(busy.end, to)) {
                const auto edge = std::ranges::upper_bound(m_edges, from);
                auto end = std::min(busy.end, to);
                end = edge == m_edges.end() ? end : std::min(end, *edge);
                moving(from, end);
                from = end;
            }
        }
        idle(from, to);
        return std::exchange(m_pieces, {});
    }

private:
    void idle(Instant from, Instant to)
    {
        if (from >= to) {
            return;
        }
        // A short pause between two messages plays at the speed of these messages. Long pauses are
        // fast-forwarded. The more long pauses there are, the faster each one passes.
        const double same = count(to - from) * m_quick;
        const bool isLong = same > shortestIdle;
        m_longIdles += isLong ? 1 : 0;
        const double allowed = isLong ? std::max(longestIdle / m_longIdles, shortestIdle) : same;
        m_pieces.push_back({RawSegment::Kind::Idle, from, to, std::min(same, allowed)});
    }

    void moving(Instant from, Instant to)
    {
        double slowness = 0;
        for (const auto& flight : m_traffic.followed) {
            if (flight.begin <= from && to <= flight.end) {
                slowness = std::max(slowness, flight.slowness);
            }
        }
        const auto what = slowness > 0 ? RawSegment::Kind::Followed : RawSegment::Kind::Busy;
        slowness = slowness > 0 ? slowness : m_quick;
        if (!m_pieces.empty() && m_pieces.back().kind == what && what == RawSegment::Kind::Busy
            && m_pieces.back().to == from) {
            m_pieces.back().to = to;
            m_pieces.back().length += slowness * count(to - from);
            return;
        }
        m_pieces.push_back({what, from, to, slowness * count(to - from)});
    }

    TrafficSummary m_traffic;
    double m_quick; ///< the slowness for messages that are not followed
    std::vector<Instant> m_edges{};
    std::vector<RawSegment> m_pieces{};
    double m_longIdles = 0;
};

/// Shortens all pieces to fit the viewing time. A stream of messages reduces the time that is left
/// for new messages.
void shorten(std::vector<RawSegment>& pieces)
{
    double forNew = 0;
    double forRest = 0;
    double streaming = 0;
    for (const auto& piece : pieces) {
        (piece.kind == RawSegment::Kind::Followed ? forNew : forRest) += piece.length;
        streaming += piece.kind == RawSegment::Kind::Busy ? piece.length : 0;
    }
    const double stream = std::min(streaming / wholeStream, 1.0);
    const double maxForRest = maxPauseTime + (maxStreamTime - maxPauseTime) * stream;
    const double rest = std::min(forRest, maxForRest);
    const double scaleNew = forNew > maxTotalTime - rest ? (maxTotalTime - rest) / forNew : 1;
    const double scaleRest = forRest > rest ? rest / forRest : 1;
    for (auto& piece : pieces) {
        piece.length *= piece.kind == RawSegment::Kind::Followed ? scaleNew : scaleRest;
    }
}

/// Returns the instant at the fraction `part` of the interval from `from` to `to`.
Instant between(Instant from, Instant to, double part)
{
    return std::clamp(from + rounded(count(to - from) * part), from, to);
}

} // namespace

Pacing::Pacing(trace::TracePtr trace, EventId from, EventId to)
    : Pacing(std::move(trace), from, to, {})
{
}

Pacing::Pacing(trace::TracePtr trace, EventId from, EventId to, const IsVisible& isSeen)
    : m_trace(std::move(trace))
    , m_from(from)
    , m_to(std::max(from, to))
    , m_start(from ? (*m_trace)[from].at : Instant{})
{
    if (m_to == m_from) {
        return;
    }
    auto pieces = Segmenter(TrafficReader(*m_trace, m_from, m_to).read(isSeen))
                      .cut(m_start, (*m_trace)[m_to].at);
    shorten(pieces);
    Duration elapsed{};
    Duration still{};
    for (const auto& piece : pieces) {
        const auto length = std::max(rounded(piece.length), Duration(1));
        const bool idle = piece.kind == RawSegment::Kind::Idle;
        m_segments.push_back({elapsed, length, piece.from, piece.to, idle});
        elapsed += length;
        still = idle ? still + length : Duration::zero();
        m_longestStill = std::max(m_longestStill, still);
    }
}

double speedFactorAt(const trace::Trace& trace, EventId last, Instant next)
{
    const auto begin = last ? trace[last].at : Instant{};
    next = std::max(next, begin + Duration(1));
    const EventId from(last.value - std::min(last.value, eventsLookedAt));
    auto traffic = last ? TrafficReader(trace, from, last, next).read() : TrafficSummary();
    const auto since = std::min(traffic.lastFollowed, begin);
    // A new kind of message is followed even within a stream.
    const double minimum = traffic.hasNew ? 0 : streamFactor(trace, last, next);
    Segmenter segmenter(std::move(traffic));
    segmenter.cut(since, begin); // counts the earlier pauses, which shorten the next pause
    double length = 0;
    for (const auto& piece : segmenter.cut(begin, next)) {
        length += piece.length;
    }
    return std::max(count(next - begin) / std::clamp(length, 1.0, 1.5 * newFlight), minimum);
}

Instant replayedUntil(const std::vector<trace::TracePtr>& traces, Instant now, Instant end,
                      Duration wall)
{
    constexpr int maxGaps = 200; // the maximum number of gaps between events in one frame
    double left = count(wall);
    for (int gap = 0; gap < maxGaps && now < end; ++gap) {
        auto until = end;
        double factor = std::numeric_limits<double>::max();
        for (const auto& trace : traces) {
            const auto last = trace::eventAt(*trace, now);
            const auto next =
                last.value < trace->size() ? (*trace)[EventId(last.value + 1)].at : end;
            // The clocks of real nodes differ, so an event may be older than the one before it.
            until = std::min(until, std::max(next, now + Duration(1)));
            factor = std::min(factor, speedFactorAt(*trace, last, next));
        }
        const double needed = count(until - now) / factor;
        if (needed > left) {
            return std::min(until, now + rounded(std::ceil(left * factor)));
        }
        left -= needed;
        now = until;
    }
    return now;
}

Duration Pacing::length() const
{
    return m_segments.empty() ? Duration::zero()
                              : m_segments.back().begin + m_segments.back().length;
}

const Pacing::Segment* Pacing::segmentAt(Duration elapsed) const
{
    if (m_segments.empty() || elapsed >= length()) {
        return nullptr;
    }
    const auto next = std::ranges::upper_bound(m_segments, elapsed, {}, &Segment::begin);
    return next == m_segments.begin() ? &*next : &*std::prev(next);
}

Instant Pacing::instantAt(Duration elapsed) const
{
    const auto* interval = segmentAt(elapsed);
    if (interval == nullptr) {
        return m_segments.empty() ? m_start : m_segments.back().to;
    }
    const auto inside = std::max(elapsed - interval->begin, Duration::zero());
    return between(interval->from, interval->to, count(inside) / count(interval->length));
}

EventId Pacing::eventAt(Duration elapsed) const
{
    if (elapsed >= length()) {
        return m_to;
    }
    if (elapsed <= Duration::zero()) {
        return m_from;
    }
    const auto now = instantAt(elapsed);
    auto first = m_from.value; // binary search for the last event that is not after `now`
    auto last = m_to.value;
    while (first < last) {
        const auto middle = first + (last - first + 1) / 2;
        if ((*m_trace)[EventId(middle)].at <= now) {
            first = middle;
        } else {
            last = middle - 1;
        }
    }
    return EventId(first);
}

std::optional<Duration> Pacing::skippedAt(Duration elapsed) const
{
    const auto* interval = segmentAt(elapsed);
    if (interval == nullptr || !interval->idle || interval->length < rounded(shortestShown)) {
        return std::nullopt;
    }
    return interval->to - interval->from;
}

Duration Pacing::longestStillTime() const
{
    return m_longestStill;
}

Duration Pacing::elapsedAt(Instant at) const
{
    const auto next = std::ranges::upper_bound(m_segments, at, {}, &Segment::from);
    if (next == m_segments.begin()) {
        return Duration::zero();
    }
    const auto& interval = *std::prev(next);
    const auto inside = std::min(at, interval.to) - interval.from;
    return interval.begin
        + rounded(count(inside) / std::max(count(interval.to - interval.from), 1.0)
                  * count(interval.length));
}

} // namespace lightcone::scenario::pacing
