#pragma once

#include "engine/render/diagram/diagram_builder.h"
#include "engine/render/diagram/diagram_layout.h"
#include "engine/render/timeline/steps.h"
#include "engine/render/timeline/timeline_frame.h"

#include <map>
#include <string>
#include <vector>

/// The parts from which a timeline builds its message diagram.
namespace lightcone::render {

/// Labels events with the timestamps of the clock that the user or a lesson has chosen.
class ClockLabeller
{
public:
    explicit ClockLabeller(const TimelineFrame&);

    /// Returns the event's timestamp, or an empty text. Call it for the events in order. If several
    /// events share a timestamp, only the first gets it.
    std::string next(EventId);

private:
    const TimelineFrame& m_frame;
    ClockKind m_kind;
    bool m_lacksCounters = false; ///< true if there are too many lanes to show all counters
    std::map<NodeId, EventId> m_newest;
};

/// Shades the causal past and future of the message that a lesson's text is about, if the lesson
/// asks for that.
void drawLightCone(TimelineFrame&);

/// The events around an anchor that the "Steps" axis shows.
struct AxisEvents
{
    std::vector<EventId> events{}; ///< in order
    bool fromBegin = false;
    bool toEnd = false;
    EventId lastHeartbeats{}; ///< the step that sent them, if the run ends with heartbeats
};

/// Chooses about `before` events up to the anchor, and about `after` events after it. With `before`
/// at 0, no event precedes the anchor.
AxisEvents chooseAxisEvents(const TimelineFrame&, const StepAxisView&, std::size_t before,
                            std::size_t after);

/// Decides which events are background traffic. Under load, a label on every message would be
/// noise, so only every eighth request and all rare events are labelled in full. The rest is drawn
/// as thin lines that take little space. A request that the user sent is no load, and is always
/// drawn in full.
class BackgroundTraffic
{
public:
    explicit BackgroundTraffic(const TimelineFrame& frame)
        : m_frame(frame)
    {
    }

    [[nodiscard]] bool isUnderLoad(EventId) const;
    [[nodiscard]] bool isForUsersRequest(EventId) const;
    [[nodiscard]] bool contains(EventId) const;

private:
    /// Returns true if many recent steps sent this type of message or, for a note, wrote notes on
    /// this node.
    [[nodiscard]] bool isCommon(EventId) const;
    [[nodiscard]] bool isForSampledRequest(EventId) const;

    const TimelineFrame& m_frame;
    mutable std::map<EventId, bool> m_known;
};

/// Builds the steps, arrows and rounds of the events, with the frame's selection, highlights and
/// clocks. The messages in flight before the first event get arrows too.
MessageDiagram diagramOfEvents(const TimelineFrame&, std::span<const EventId> events,
                               bool hasRoundRows);

/// Folds idle time and the messages that the diagram does not draw. If the events reach the end of
/// the run, that includes the time up to `now`.
void addFolds(MessageDiagram&, const TimelineFrame&, const AxisEvents&, Instant now);

/// Adds the possible next events, and decides which messages in flight are drawn in full.
void addChoices(MessageDiagram&, const TimelineFrame&, const StepAxisView&);

} // namespace lightcone::render
