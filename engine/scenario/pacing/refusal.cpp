#include "engine/scenario/pacing/refusal.h"

#include "engine/render/drawing/label.h"

#include <algorithm>

namespace lightcone::scenario::pacing {

EventId refusalOf(const trace::Trace& trace, EventId after, EventId text, const Focus& focus)
{
    constexpr std::uint64_t furthest = 2000; // how many events before the text are searched
    const auto highlighted = [&](NodeId node) {
        return std::ranges::contains(focus.nodes, node)
            || std::ranges::any_of(focus.links, [&](const auto& link) {
                   return link.first == node || link.second == node;
               });
    };
    // Returns the type of the message that a step handles. For a Send event, uses the step that
    // sent it.
    const auto typeAsked = [&](EventId id) {
        const auto step = trace[id].kind == trace::Kind::Send ? trace[id].cause : id;
        return step && trace[step].payload ? std::string(trace[step].payload->name()) : "";
    };
    EventId best;
    int bestRank = 0;
    const auto first = std::max(after.value, text.value - std::min(text.value, furthest)) + 1;
    for (auto id = first; id <= text.value; ++id) {
        const auto& event = trace[EventId(id)];
        const bool sends = event.kind == trace::Kind::Send;
        // The node has since accepted the same type of request from the same peer. The text is then
        // about that acceptance, so forget the refusal.
        if (bestRank > 0 && bestRank < 3 && sends && event.node == trace[best].node
            && event.peer == trace[best].peer
            && render::voiceOf(trace, EventId(id)) == node::Voice::Consent
            && typeAsked(EventId(id)) == typeAsked(best)) {
            best = {};
            bestRank = 0;
        }
        const int rank = std::ranges::contains(focus.messages, EventId(id)) ? 3
            : highlighted(event.node)                                       ? 2
            : sends && highlighted(event.peer)                              ? 1
                                                                            : 0;
        const auto reason = rank > bestRank ? render::reasonOf(trace, EventId(id)) : std::nullopt;
        if (reason && reason->kind == node::Reason::Kind::Refuses) {
            best = EventId(id);
            bestRank = rank;
        }
    }
    return best;
}

} // namespace lightcone::scenario::pacing
