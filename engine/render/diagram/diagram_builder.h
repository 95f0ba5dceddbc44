#pragma once

#include "engine/render/diagram/diagram.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/render/timeline/log_changes.h"
#include "engine/trace/trace.h"

#include <functional>
#include <map>
#include <span>

namespace lightcone::render {

/// Says which events a message diagram shows, and how.
struct DiagramSelection
{
    /// In order. Each Send gets an arrow, which ends if its Deliver or Drop is listed too. The step
    /// of a Send, a Write or a Note must be listed for that event to belong to the step's box.
    std::span<const EventId> events{};
    /// Messages that were sent before the events, in order. Their arrows come from the left.
    std::span<const EventId> earlierMessages{};
    EventId last{}; ///< the trace is read up to this event
    EventId
        cursor{}; ///< if set, later steps are faint, and rounds have their results at this event

    /// Returns the index of a node's lane; nullopt if the node is not shown.
    std::function<std::optional<std::size_t>(NodeId)> laneOf{};
    /// Optional. Returns the end of a message whose Deliver or Drop is not among the events.
    std::function<EventId(EventId)> laterEndOf{};
    /// Optional. Returns false for an event that a lesson or the user has hidden.
    std::function<bool(EventId)> shows{};
    /// Optional. Returns true for an event that gets no label, because the run is under load.
    std::function<bool(EventId)> isBackground{};
    /// Optional. Returns the clock reading for an event, or an empty text. Called in order.
    std::function<std::string(EventId)> stampOf{};
    const LogChangeCache* logChanges = nullptr;

    /// The number of messages for which a Send stands, if there are several.
    std::map<EventId, std::uint64_t> repeats{};
    /// Steps to add, in order. Each replaces the diagram's own step for the same event and lane.
    std::vector<DiagramStep> extraSteps{};
    bool hasRoundRows = true; ///< false to name a round's request in the box of its step
    /// True if the run does not record the clients' messages, so that their requests and responses
    /// get the arrows.
    bool drawsOperationsAsArrows = false;
};

/// Builds the steps, arrows and rounds. Adding later events changes no earlier step, except that
/// the newest step may get a text.
MessageDiagram buildDiagram(const trace::Trace&, const DiagramSelection&, const Vocabulary&);

/// Returns true if the event has a Send as the start of its arrow.
constexpr bool beginsMessage(const trace::Event& event)
{
    return event.kind == trace::Kind::Send || event.kind == trace::Kind::Duplicate;
}

} // namespace lightcone::render
