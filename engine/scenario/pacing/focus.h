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
    std::vector<EventId> messages{}; ///< on their way: their Send or Duplicate events

    /// Adds what is not listed yet.
    void add(const Focus& more);

    [[nodiscard]] bool empty() const { return nodes.empty() && links.empty() && messages.empty(); }
    friend bool operator==(const Focus&, const Focus&) = default;
};

/// How many events a text can be about.
constexpr std::size_t maxFocusEvents = 8;

/// What these events are about, right after the event `now`: a message on its way; the link of a
/// message that has arrived or is lost; the link that was cut or healed; or else their node.
Focus focusOn(const trace::Trace&, std::span<const EventId> events, EventId now);

/// The default focus of a text, used if the lesson gives none. It is the nodes and messages that
/// the text names. If there are none, it is the nodes with a role that the text names, or else the
/// events right before the text. `after` is the previous text; none for the first.
Focus focusOf(const trace::Trace&, EventId after, EventId text);

} // namespace lightcone::scenario::pacing
