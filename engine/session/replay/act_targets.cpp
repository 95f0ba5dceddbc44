#include "engine/session/replay/act_targets.h"

#include "engine/scenario/parser/named_nodes.h"
#include "engine/trace/region.h"

#include <algorithm>
#include <vector>

namespace lightcone::session {
namespace {

bool isRoleOrQuery(const faults::actions::NodeReference& who, const trace::RunInfo& about)
{
    const auto& word = who.source.text;
    return who.query || (!about.names().find(word) && findRegion(about.regions, word) == nullptr);
}

/// Returns the node that the act would hit. The verb determines which nodes are eligible. For
/// example, `restart follower` selects a crashed node.
Result<NodeId> targetOfNodeAction(const faults::actions::Act& act,
                                  const scenario::parser::BindingContext& context)
{
    const auto action = scenario::parser::actionOf(act, context);
    if (!action) {
        return action.error();
    }
    return std::visit(
        []([[maybe_unused]] const auto& form) {
            if constexpr (requires { NodeId{form.node}; }) {
                return NodeId{form.node};
            } else {
                return NodeId{};
            }
        },
        *action);
}

} // namespace

bool selectsByState(faults::actions::Act act, const trace::RunInfo& about)
{
    return std::ranges::any_of(scenario::parser::referencesIn(act),
                               [&](const auto* who) { return isRoleOrQuery(*who, about); });
}

faults::actions::Act withNodeNames(faults::actions::Act act,
                                   const scenario::parser::BindingContext& context)
{
    const auto& about = context.plan->about;
    for (auto* who : scenario::parser::referencesIn(act)) {
        if (!isRoleOrQuery(*who, about)) {
            continue;
        }
        const auto node = std::holds_alternative<faults::actions::NodeAction>(act)
            ? targetOfNodeAction(act, context)
            : scenario::parser::nodeOf(*who, context);
        if (node && *node) {
            *who = {{about.nameOf(*node)}};
        }
    }
    return act;
}

std::optional<faults::actions::MessageName> messageNameOf(EventId message,
                                                          const sim::Simulation& world)
{
    const auto packets = world.packets();
    const auto found = std::ranges::find(packets, message, &sim::Packet::id);
    if (found == packets.end()) {
        return std::nullopt;
    }
    const auto older = std::count_if(packets.begin(), found, [&](const sim::Packet& each) {
        return each.from == found->from && each.to == found->to
            && each.payload->name() == found->payload->name();
    });
    const auto nodes = world.membersAndClients();
    return faults::actions::MessageName{std::string(found->payload->name()),
                                        {{world.nameOf(nodes[found->from])}},
                                        {{world.nameOf(nodes[found->to])}},
                                        static_cast<std::uint32_t>(older + 1)};
}

bool needsMessageName(const faults::actions::Act& act)
{
    const auto* onMessage = std::get_if<faults::actions::MessageAction>(&act);
    return onMessage != nullptr && !onMessage->name;
}

faults::actions::Act withMessageName(faults::actions::Act act, const sim::Simulation& world)
{
    if (needsMessageName(act)) {
        auto& onMessage = std::get<faults::actions::MessageAction>(act);
        onMessage.name = messageNameOf(onMessage.message, world);
        onMessage.message = onMessage.name ? EventId{} : onMessage.message;
    }
    return act;
}

EventId messageHitBy(const sim::Action& action)
{
    return std::visit(
        []([[maybe_unused]] const auto& form) {
            if constexpr (requires { EventId{form.message}; }) {
                return EventId{form.message};
            } else {
                return EventId{};
            }
        },
        action);
}

EventId nearestEventLike(const EventAnchor& anchor, std::span<const EventId> candidates,
                         const trace::Trace& trace)
{
    EventId best;
    auto distance = Duration::max();
    for (const auto id : candidates) {
        const auto& event = trace[id];
        if (abs(event.at - anchor.at) < distance && signatureOf(event) == anchor.signature) {
            best = id;
            distance = abs(event.at - anchor.at);
        }
    }
    return best;
}

EventId messageLike(const EventAnchor& sent, const sim::Simulation& world,
                    const trace::Trace& trace)
{
    std::vector<EventId> inFlight;
    for (const auto& flight : world.networkState().flights) {
        inFlight.push_back(flight.message);
    }
    return nearestEventLike(sent, inFlight, trace);
}

} // namespace lightcone::session
