#include "engine/analysis/metrics/spent.h"

#include "engine/trace/late_record.h"
#include "engine/trace/request_index.h"

#include <algorithm>

namespace lightcone::analysis::metrics {
namespace {

using requests::Leg;
using LatencyPart = Duration LatencyBreakdown::*;

bool isAfterLoss(const Leg& leg)
{
    using Is = requests::Obstacle::Kind;
    return leg.cause && std::ranges::any_of(leg.cause->obstacles, [](const auto& each) {
               return each.kind == Is::Down || each.kind == Is::Cut || each.kind == Is::Lost;
           });
}

/// Says to which part each leg of one path belongs.
struct LegSorter
{
    const trace::Trace& trace;
    RequestId request;
    const requests::Path& path;

    [[nodiscard]] std::vector<LatencyPart> parts() const
    {
        std::vector<LatencyPart> all(path.legs.size());
        bool hasFailed = false; // a try of the receiving node, back to where it left that node
        for (auto i = all.size(); i-- > 0;) {
            const auto& leg = path.legs[i];
            const auto part = partOf(i);
            const bool isLost =
                leg.isOfFailedTry || (hasFailed && part == &LatencyBreakdown::others);
            all[i] = isLost ? &LatencyBreakdown::lost : part;
            hasFailed = leg.node == path.home ? leg.kind == Leg::Kind::Retry : hasFailed;
        }
        return all;
    }

    [[nodiscard]] LatencyPart partOf(std::size_t place) const
    {
        const auto& leg = path.legs[place];
        const auto atHome = [&](LatencyPart part) {
            return leg.node == path.home ? part : &LatencyBreakdown::others;
        };
        if (leg.kind == Leg::Kind::Line) {
            return &LatencyBreakdown::queue;
        }
        if (leg.kind == Leg::Kind::Travel && (isClient(leg.node) || isClient(leg.peer))) {
            return &LatencyBreakdown::network;
        }
        if (isClient(leg.node)) {
            return &LatencyBreakdown::lost;
        }
        switch (leg.kind) {
        case Leg::Kind::Travel:
            return leg.peer == leg.node ? atHome(&LatencyBreakdown::queue)
                                        : &LatencyBreakdown::others;
        case Leg::Kind::Disk:
            return atHome(&LatencyBreakdown::disk);
        case Leg::Kind::Retry:
            return atHome(&LatencyBreakdown::lost);
        case Leg::Kind::Stopped:
            return isAfterLoss(leg) ? &LatencyBreakdown::lost : atHome(&LatencyBreakdown::queue);
        case Leg::Kind::Silence:
            return isAfterLoss(leg) || endsInTimeOut(place) ? &LatencyBreakdown::lost
                                                            : &LatencyBreakdown::others;
        case Leg::Kind::Unknown:
            return atHome(partOfUnmarked(place));
        default:
            return atHome(&LatencyBreakdown::queue);
        }
    }

    /// Whether a timer of the receiving node sends the next message of the path.
    [[nodiscard]] bool endsInTimeOut(std::size_t place) const
    {
        const auto later = std::span(path.legs).subspan(place);
        const auto next = std::ranges::find(later, Leg::Kind::Travel, &Leg::kind);
        const auto step = next != later.end() && next->node == path.home && next->event
            ? trace[next->event].cause
            : EventId{};
        return step && trace[step].kind == trace::Kind::Timer;
    }

    /// The node has not said what it waited for. Its first messages tell whether it asked others.
    [[nodiscard]] LatencyPart partOfUnmarked(std::size_t place) const
    {
        constexpr std::uint64_t near = 256;
        const auto& leg = path.legs[place];
        const auto before = trace::eventAt(trace, leg.from - Duration(1));
        const EventId last(std::min<std::uint64_t>(before.value + near, trace.size()));
        bool hasAsked = false;
        for (EventId id(before.value + 1); id <= last && trace[id].at < leg.to; ++id.value) {
            const auto& event = trace[id];
            const bool isDrop = trace::isLostMessage(event) && !isClient(event.node);
            const bool asks = !hasAsked && event.kind == trace::Kind::Send
                && event.node == path.home && event.peer != path.home;
            if ((isDrop || asks) && !isClient(event.peer) && wasMadeFor(trace, id, request)) {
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
    from = m_stretches.empty() ? from : std::max(from, m_stretches.back().to);
    if (from < to) {
        m_stretches.push_back({from, to, upTo(from)});
    }
}

Duration LostTime::upTo(Instant at) const
{
    const auto after = std::ranges::upper_bound(m_stretches, at, {}, &Stretch::from);
    if (after == m_stretches.begin()) {
        return {};
    }
    const auto& last = *std::prev(after);
    return last.before + (std::min(at, last.to) - last.from);
}

LatencyBreakdown spentOf(const trace::Trace& trace, const requests::Request& request,
                         const requests::Path& path, LostTime& ofClient)
{
    const auto lostInLine = ofClient.upTo(request.begun) - ofClient.upTo(request.wanted);
    LatencyBreakdown spent{.queue = -lostInLine, .lost = lostInLine};
    const auto parts = LegSorter{trace, request.id, path}.parts();
    for (std::size_t i = 0; i < parts.size(); ++i) {
        spent.*parts[i] += path.legs[i].length();
        if (parts[i] == &LatencyBreakdown::lost && !request.isOpen()) {
            ofClient.add(path.legs[i].from, path.legs[i].to);
        }
    }
    return spent;
}

} // namespace lightcone::analysis::metrics
