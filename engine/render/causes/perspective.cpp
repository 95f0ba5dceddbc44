#include "engine/render/causes/perspective.h"

#include "engine/trace/capabilities.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/vector_clocks.h"

#include <algorithm>

namespace lightcone::render {
namespace {

EventId latestLocalEventOf(const TimelineIndex& index, NodeId node, EventId upTo)
{
    auto event = index.index().previousOf(node, EventId(upTo.value + 1));
    while (event && !trace::isLocal(index.trace()[event])) {
        event = index.index().previousOf(node, event);
    }
    return event;
}

void replaceOtherMembers(Perspective& seen, const trace::Trace& trace,
                         const trace::StateSource& states)
{
    std::map<EventId, trace::NodeState*> byEvent;
    for (auto& node : seen.state.nodes) {
        if (node.id == seen.observer || isClient(node.id)) {
            continue;
        }
        const auto latest = seen.past.endOfPast(node.id);
        seen.asOf[node.id] = latest ? std::optional(trace[latest].at) : std::nullopt;
        const auto member = std::ranges::find(trace.about().members, node.id, &node::Member::id);
        const bool isSpare = member != trace.about().members.end() && member->spare;
        node = {.id = node.id, .life = isSpare ? trace::Life::NotStarted : trace::Life::Up};
        if (latest) {
            byEvent.emplace(latest, &node);
        }
    }
    std::vector<EventId> events;
    events.reserve(byEvent.size());
    for (const auto& each : byEvent) {
        events.push_back(each.first);
    }
    states.visit(events, [&](EventId event, const trace::ClusterState& state) {
        auto& node = *byEvent.at(event);
        if (const auto* then = state.node(node.id)) {
            node = *then;
            node.timers.clear(); // otherwise the picture would show them still running
            node.unsyncedWrites = 0;
        }
        return true;
    });
}

} // namespace

bool Perspective::contains(const trace::Trace& trace, EventId id) const
{
    return !trace::isLocal(trace[id]) || past.inPast(trace[id].node, id);
}

bool supportsPerspectives(const trace::RunInfo& about)
{
    return trace::capabilitiesOf(about).seesRequests;
}

Perspective perspectiveOf(const TimelineIndex& index, const trace::StateSource& states,
                          NodeId observer, const trace::ClusterState& actual)
{
    const auto& trace = index.trace();
    Perspective seen{observer,
                     CausalCone::pastOf(index, latestLocalEventOf(index, observer, actual.event)),
                     actual};
    replaceOtherMembers(seen, trace, states);
    std::erase_if(seen.state.flights, [&](const trace::InFlightMessage& flight) {
        return !seen.past.contains(trace, flight.message);
    });
    const auto sees = trace::capabilitiesOf(trace.about());
    seen.hasGuessedCauses = !sees.seesCauses || trace::guessesCauses(trace.about());
    seen.lacksEvents = !sees.seesStart || sees.readsLines
        || std::ranges::any_of(index.landmarks(), [&](std::uint32_t number) {
               return number <= actual.event.value
                   && trace[EventId(number)].kind == trace::Kind::Gap;
           });
    return seen;
}

} // namespace lightcone::render
