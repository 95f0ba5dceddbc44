#pragma once

#include "engine/render/timeline/timeline.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::render {

/// A possible next event, which manual stepping draws to the right of the cursor.
struct PendingMark
{
    std::size_t index = 0; ///< becomes HitTarget::count
    NodeId node{}; ///< where the event would happen
    EventId message{}; ///< set for a message in flight, which gets an arrow from its Send
    std::string label{};
    std::optional<IconKind> icon{}; ///< replaces the label, as the clock of a timer does
    ColorRole color = ColorRole::Calm;
    bool isFaint = false; ///< true for a heartbeat, or a message that would not arrive
    bool isSelected = false;
    std::size_t number = 0; ///< the digit that takes the choice; 0 if there is none
};

/// Which steps a picture shows.
struct StepAxisView
{
    EventId last = trace::newestEvent; ///< later events are not shown
    Instant now{}; ///< how far time has passed after `last`
    EventId anchor{}; ///< none: the end of the run is at the right edge
    double x = 0; ///< the anchor's position, unless that would leave an edge of the picture empty
    double spacingFactor = 1; ///< stretches the arrows
    /// Ranges of events (first, last) in which routine messages are not folded.
    std::vector<std::pair<EventId, EventId>> unfolded{};
    /// If set, these events are drawn after the end of the run, the first ones leftmost.
    std::optional<std::vector<PendingMark>> pending{};
    double maxPendingShare = 1; ///< the share of the picture's width that `pending` may take
    bool showsLastHeartbeats = true; ///< false to fold also the heartbeats with which a run ends
};

struct StepAxisPicture
{
    TimeScale scale; ///< has `steps` set, unless the run has no events
    Drawing drawing;
    double extent = 0; ///< where the last label or arrow ends, if the picture shows the run's end
};

/// Draws the message diagram on the "Steps" axis. Steps keep their order and get the space that
/// their boxes need. Idle time, including its heartbeats, shrinks to a narrow band. Under load only
/// some requests have labels. `size` supplies the width, height and gutter.
StepAxisPicture drawStepTimeline(const TimelineIndex&, const TimeScale& size, const StepAxisView&,
                                 const TimelineOptions&, const TextMeasure&);

/// The events and the size of an exported message diagram.
struct StepFigure
{
    EventId first{}; ///< none: after the messages with which the nodes start up
    EventId last{};
    double width = 1150; ///< the rows are at most about this wide
    std::size_t maxRows = 10;
    std::size_t maxEvents = 1'500; ///< not counting those that are folded
};

/// Draws the steps of a range of events for print, wrapped into rows as a text is wrapped into
/// lines, above a key. Clients without a step in the range get no lane. Returns nullopt if the
/// range exceeds the figure's limits.
std::optional<Drawing> drawStepFigure(const TimelineIndex&, const StepFigure&,
                                      const TimelineOptions&, const TextMeasure&);

/// A part of a run by which a user selects the range of a figure.
struct FigurePart
{
    EventId first{};
    EventId last{};
    std::string title{};
};

/// Returns the rounds that a figure shows, up to its limit of events. A round's events begin with
/// the request that started the round, and end when the round is won or its last message has ended.
std::vector<FigurePart> roundsOfFigure(const TimelineIndex&, const StepFigure&,
                                       const TimelineOptions&, const TextMeasure&);

/// Returns true if a user has chosen most deliveries and timers among the events. The times of such
/// events mean nothing.
bool isSteppedManually(const trace::Trace&, EventId first, EventId last);

} // namespace lightcone::render
