#pragma once

#include "engine/core/ids.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

namespace lightcone::scenario::pacing {

/// The items that are highlighted while a text is read. Nothing is listed twice.
struct Focus
{
    std::vector<NodeId> nodes{};
    std::vector<std::pair<NodeId, NodeId>> links{};
    std::vector<EventId> messages{}; ///< the Send or Duplicate events of messages in flight

    /// Adds the items of `more` that are not listed yet.
    void add(const Focus& more);

    [[nodiscard]] bool empty() const { return nodes.empty() && links.empty() && messages.empty(); }
    friend bool operator==(const Focus&, const Focus&) = default;
};

/// The max number of events in the focus of a text.
constexpr std::size_t maxFocusEvents = 8;

/// Returns the focus for the given events, as of the event `now`. Each event contributes its
/// message if that is in flight, the link of a message that has arrived or was lost, the link that
/// was cut or healed, or else its node.
Focus focusOn(const trace::Trace&, std::span<const EventId> events, EventId now);

/// Returns the default focus of a text, used if the lesson specifies none: the nodes and messages
/// that the text names. If it names none, the focus is the nodes with a role that the text names,
/// or else the events right before the text. `after` is the previous text; unset for the first
/// text.
Focus focusOf(const trace::Trace&, EventId after, EventId text);

} // namespace lightcone::scenario::pacing
