#include "engine/analysis/metrics/latency_breakdown.h"

#include "engine/trace/late_record.h"
#include "engine/trace/request_index.h"

#include <algorithm>

namespace lightcone::analysis::metrics {
namespace {

using requests::PathSegment;
using LatencyPart = Duration LatencyBreakdown::*;

bool isAfterLoss(const PathSegment& segment)
{
    using Is = requests::RootCause::Kind;
    return segment.cause && std::ranges::any_of(segment.cause->rootCauses, [](const auto& each) {
               return each.kind == Is::Down || each.kind == Is::Cut || each.kind == Is::Lost;
           });
}

/// Assigns each segment of a critical path to a part of the latency breakdown.
struct SegmentClassifier
{
    const trace::Trace& trace;
    RequestId request;
    const requests::CriticalPath& path;

    [[nodiscard]] std::vector<LatencyPart> parts() const
    {
        std::vector<LatencyPart> all(path.segments.size());
        // True within a failed attempt of the node that received the request. Walking backwards,
        // that is from the node's Retry segment to its previous segment.
        bool hasFailed = false;
        for (auto i = all.size(); i-- > 0;) {
            const auto& segment = path.segments[i];
            const auto part = partOf(i);
            const bool isLost =
                segment.isOfFailedTry || (hasFailed && part == &LatencyBreakdown::others);
            all[i] = isLost ? &LatencyBreakdown::lost : part;
            hasFailed = segment.node == path.lastTarget ? segment.kind == PathSegment::Kind::Retry
                                                        : hasFailed;
        }
        return all;
    }

    [[nodiscard]] LatencyPart partOf(std::size_t place) const
    {
        const auto& segment = path.segments[place];
        const auto atHome = [&](LatencyPart part) {
            return segment.node == path.lastTarget ? part : &LatencyBreakdown::others;
        };
        if (segment.kind == PathSegment::Kind::ClientQueue) {
            return &LatencyBreakdown::queue;
        }
        if (segment.kind == PathSegment::Kind::Travel
            && (isClient(segment.node) || isClient(segment.peer))) {
            return &LatencyBreakdown::network;
        }
        if (isClient(segment.node)) {
            return &LatencyBreakdown::lost;
        }
        switch (segment.kind) {
        case PathSegment::Kind::Travel:
            return segment.peer == segment.node ? atHome(&LatencyBreakdown::queue)
                                                : &LatencyBreakdown::others;
        case PathSegment::Kind::Disk:
            return atHome(&LatencyBreakdown::disk);
        case PathSegment::Kind::Retry:
            return atHome(&LatencyBreakdown::lost);
        case PathSegment::Kind::Stopped:
            return isAfterLoss(segment) ? &LatencyBreakdown::lost
                                        : atHome(&LatencyBreakdown::queue);
        case PathSegment::Kind::Silence:
            return isAfterLoss(segment) || endsInTimeOut(place) ? &LatencyBreakdown::lost
                                                                : &LatencyBreakdown::others;
        case PathSegment::Kind::Unknown:
            return atHome(partOfUnmarked(place));
        default:
            return atHome(&LatencyBreakdown::queue);
        }
    }

    /// Returns whether the path's next message is sent by a timer of the node that received the
    /// request.
    [[nodiscard]] bool endsInTimeOut(std::size_t place) const
    {
        const auto later = std::span(path.segments).subspan(place);
        const auto next = std::ranges::find(later, PathSegment::Kind::Travel, &PathSegment::kind);
        const auto step = next != later.end() && next->node == path.lastTarget && next->event
            ? trace[next->event].cause
            : EventId{};
        return step && trace[step].kind == trace::Kind::Timer;
    }

    /// Classifies a wait that the protocol has not annotated. The first messages during the wait
    /// show whether the node was waiting for other nodes.
    [[nodiscard]] LatencyPart partOfUnmarked(std::size_t place) const
    {
        constexpr std::uint64_t near = 256;
        const auto& segment = path.segments[place];
        const auto before = trace::eventAt(trace, segment.from - Duration(1));
        const EventId last(std::min<std::uint64_t>(before.value + near, trace.size()));
        bool hasAsked = false;
        for (EventId id(before.value + 1); id <= last && trace[id].at < segment.to; ++id.value) {
            const auto& event = trace[id];
            const bool isDrop = trace::isLostMessage(event) && !isClient(event.node);
            const bool asks = !hasAsked && event.kind == trace::Kind::Send
                && event.node == path.lastTarget && event.peer != path.lastTarget;
            if ((isDrop || asks) && !isClient(event.peer) && belongsToRequest(trace, id, request)) {
                if (isDrop || endsInTimeOut(place)) {
                    return &LatencyBreakdown::lost;
                }
                hasAsked = true;
            }
        }
        return hasAsked ? &LatencyBreakdown::others : &LatencyBreakdown::queue;
    }
};

} // namespace

void LostTime::add(Instant from, Instant to)
{
    from = m_intervals.empty() ? from : std::max(from, m_intervals.back().to);
    if (from < to) {
        m_intervals.push_back({from, to, upTo(from)});
    }
}

Duration LostTime::upTo(Instant at) const
{
    const auto after = std::ranges::upper_bound(m_intervals, at, {}, &LostInterval::from);
    if (after == m_intervals.begin()) {
        return {};
    }
    const auto& last = *std::prev(after);
    return last.before + (std::min(at, last.to) - last.from);
}

LatencyBreakdown latencyBreakdownOf(const trace::Trace& trace, const requests::Request& request,
                                    const requests::CriticalPath& path, LostTime& ofClient)
{
    const auto lostInLine = ofClient.upTo(request.begun) - ofClient.upTo(request.submittedAt);
    LatencyBreakdown spent{.queue = -lostInLine, .lost = lostInLine};
    const auto parts = SegmentClassifier{trace, request.id, path}.parts();
    for (std::size_t i = 0; i < parts.size(); ++i) {
        spent.*parts[i] += path.segments[i].length();
        if (parts[i] == &LatencyBreakdown::lost && !request.isOpen()) {
            ofClient.add(path.segments[i].from, path.segments[i].to);
        }
    }
    return spent;
}

} // namespace lightcone::analysis::metrics
