#include "engine/explain/episodes/figure/needed_rounds.h"

#include "engine/analysis/requests/disruptions.h"
#include "engine/analysis/rounds/round_messages.h"
#include "engine/trace/request_index.h"

#include <algorithm>
#include <optional>
#include <set>

namespace lightcone::explain::episodes {
namespace {

using analysis::rounds::Round;

/// Returns the round that the step has won. One reply may win the rounds of several log entries.
/// The request's own round is then preferred, and otherwise the newest.
std::optional<Round> roundWonAt(const trace::Trace& trace, EventId step, RequestId request)
{
    std::optional<Round> won;
    for (auto& round : analysis::rounds::markedRoundsBetween(trace, step, step)) {
        if (round.end == step && round.outcome == analysis::rounds::RoundOutcome::Won
            && round.begin < step) {
            won = std::move(round);
            if (trace::belongsToRequest(trace, won->begin, request)) {
                break;
            }
        }
    }
    return won;
}

/// Adds a Send and the other messages of its broadcast, whose Send events are consecutive.
void addWholeBroadcast(const trace::Trace& trace, EventId send, EventId last,
                       std::set<EventId>& messages)
{
    const auto isSibling = [&](EventId id) {
        return id && id <= last && trace[id].kind == trace::Kind::Send
            && trace[id].cause == trace[send].cause && trace[id].tag == trace[send].tag
            && !isClient(trace[id].peer);
    };
    auto id = send;
    while (isSibling(EventId(id.value - 1))) {
        --id.value;
    }
    for (; isSibling(id); ++id.value) {
        messages.insert(id);
    }
}

/// Adds the replies that the round has counted, and the requests that they answer.
void addMessagesOfRound(const trace::Trace& trace, const Round& round, EventId last,
                        std::set<EventId>& messages)
{
    for (const auto& reply : round.replies) {
        const auto& step = trace[reply.step];
        const bool isFromPeer = step.kind == trace::Kind::Deliver && step.peer == reply.peer;
        if (const auto send =
                isFromPeer ? analysis::requests::sendOf(trace, reply.step) : EventId{}) {
            messages.insert(send);
            if (const auto asked = analysis::rounds::requestOfReply(trace, send)) {
                addWholeBroadcast(trace, asked, last, messages);
            }
        }
    }
}

} // namespace

render::SequenceEvents withNeededRounds(render::SequenceEvents diagram, const trace::Trace& trace,
                                        EventId request)
{
    auto& events = diagram.events;
    const auto response = std::find_if(events.rbegin(), events.rend(), [&](EventId id) {
        return trace[id].kind == trace::Kind::Send && trace[id].peer == trace[request].node;
    });
    if (response == events.rend()) {
        return diagram;
    }
    // Follow the causes back to a client. A step that won a round depends on that whole round.
    std::set<EventId> messages;
    for (auto id = trace[*response].cause; id > request && !isClient(trace[id].node);) {
        const auto round =
            trace::isStep(trace[id]) ? roundWonAt(trace, id, trace[request].request) : std::nullopt;
        if (round) {
            addMessagesOfRound(trace, *round, diagram.last, messages);
        }
        id = round ? round->begin : trace[id].cause;
    }
    events.insert(events.end(), messages.upper_bound(request), messages.end());
    std::ranges::sort(events);
    events.erase(std::unique(events.begin(), events.end()), events.end());
    return diagram;
}

} // namespace lightcone::explain::episodes
