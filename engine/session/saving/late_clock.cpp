#include "engine/session/saving/late_clock.h"

#include "engine/trace/origins.h"
#include "engine/trace/time_of_day.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>

namespace lightcone::session {

namespace {

/// Returns how far each node's clock is behind the fastest clock. The result is empty if an
/// operator has set a clock.
std::map<NodeId, Duration> clockLags(const trace::Trace& trace, const trace::StateSource& states)
{
    constexpr Duration maximum = std::chrono::years(20);
    const EventId last(trace.size());
    bool usable = true;
    trace::forEach(trace, EventId(1), last, [&](EventId, const trace::Event& event) {
        usable = usable && event.kind != trace::Kind::Clock && event.at >= Instant{}
            && event.at < Instant(maximum);
    });
    std::map<NodeId, Duration> lags;
    auto fastest = -maximum;
    for (const auto& node : usable ? states.at(last).nodes : std::vector<trace::NodeState>()) {
        if (!isClient(node.id) && node.life != trace::Life::NotStarted) {
            lags[node.id] = std::clamp(node.clockOffset, -maximum, maximum);
            fastest = std::max(fastest, lags[node.id]);
        }
    }
    for (auto& each : lags) {
        each.second = fastest - each.second;
    }
    return lags;
}

} // namespace

std::string correctLateClocks(Recording& file)
{
    const auto& trace = *file.trace;
    if (trace.about().origin != trace::realNodesOrigin || !file.states || trace.size() == 0
        || trace::startTimeOf(trace)) {
        return {};
    }
    auto lags = clockLags(trace, *file.states);
    // From its boot until it receives its first message, a node's events carry the times of its own
    // clock. Find the first event whose time needs no correction.
    std::set<NodeId> booted;
    EventId right(1);
    for (; right.value < trace.size(); ++right.value) {
        const auto& event = trace[right];
        if (event.kind == trace::Kind::Start || event.kind == trace::Kind::Restart) {
            booted.insert(event.node);
        }
        if (!booted.contains(event.node) || lags[event.node] < trace::minClockError
            || event.kind == trace::Kind::Deliver) {
            break;
        }
    }
    const auto first = trace[EventId(1)];
    const auto limit = trace[right].at;
    const auto lag = lags[first.node];
    if (right.value == 1 || limit - trace[EventId(right.value - 1)].at < lag / 2) {
        return {};
    }
    const auto zero = std::min(first.at + lag, limit);
    auto newest = zero;
    trace::forEach(
        trace, EventId(1), EventId(trace.size()), [&](EventId id, const trace::Event& event) {
            newest = std::max(newest,
                              id < right ? std::min(event.at + lags[event.node], limit) : event.at);
            // Changing the event is safe, because nobody reads the trace yet. The file's states
            // derive their times from these events.
            const_cast<trace::Event&>(event).at = Instant(newest - zero);
        });
    file.savedHash.reset();
    auto note = fmt::format("The clock of {} was {} behind, so its first events were shifted",
                            trace.about().nameOf(first.node), toText(lag));
    trace.annotations().put(trace::Annotation{EventId(1), {}, note});
    return note;
}

} // namespace lightcone::session
