#pragma once

#include "engine/render/timeline/steps.h"
#include "engine/render/timeline/timeline_frame.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::render {

/// A label beside an event.
struct EventCaption
{
    std::string text;
    ColorRole color = ColorRole::Muted;
    Typeface face = Typeface::UiBold;
    HitTarget hitTarget{};
    NodeId node{}; ///< none: in the row above all lanes
    bool up = false; ///< true if an arrow leaves the event upwards
    bool down = false;
    Point at{};
    /// Set for a log entry or a milestone, which has a frame: dashed until it is settled.
    std::optional<Dash> frame{};
    bool isStruck = false;
};

/// A clock's timestamp for an event, drawn on the lane to the right of the event.
struct ClockLabel
{
    EventId event{}; ///< none: there is no stamp
    std::string text{};
    double width = 0; ///< measured from the event
};

/// Labels events with the timestamps of the clock that the user or a lesson has chosen.
class ClockLabeller
{
public:
    explicit ClockLabeller(const TimelineFrame&);

    [[nodiscard]] bool isEnabled() const { return m_kind != ClockKind::None; }

    /// Returns the event's label. Call it for the events in order. If several events share a stamp,
    /// only the first gets the label.
    ClockLabel next(EventId);

private:
    const TimelineFrame& m_frame;
    ClockKind m_kind;
    bool m_lacksCounters = false; ///< true if there are too many lanes to show all counters
    std::map<NodeId, EventId> m_newest;
};

void drawClockLabels(TimelineFrame&, const std::vector<ClockLabel>&);

/// Shades the causal past and future of the message that a lesson's text is about, if the lesson
/// asks for that.
void drawLightCone(TimelineFrame&);

/// The positions of a range of events on the "Steps" axis, before they are shifted into the
/// picture.
struct AxisLayout
{
    StepAxis axis{};
    std::vector<EventCaption> captions{};
    std::map<EventId, ArrowStyle> arrows{}; ///< for the messages in axis.positions
    std::vector<ClockLabel> stamps{};
    std::vector<EventId> timers{}; ///< the timer events that get a dot
    double size = 11.5; ///< the font size of the captions
    double extent = 0; ///< where the last caption or arrow ends
    double pendingLeft = 0; ///< where the marks of pending events begin

    void move(double by);
};

/// The events around an anchor that get their own positions on the axis.
struct AxisEvents
{
    std::vector<EventId> events{}; ///< in order
    bool fromBegin = false;
    bool toEnd = false;
    EventId lastRound{}; ///< the start of the final heartbeats, if the run ends with heartbeats
};

/// Chooses about `before` events up to the anchor, and about `after` events after it.
AxisEvents chooseAxisEvents(const TimelineFrame&, const StepAxisView&, std::size_t before,
                            std::size_t after);

/// Decides which events are background traffic. Under load, a label on every message would be
/// noise, so only every eighth request and all rare events are labelled in full. The rest is drawn
/// as thin lines that take little space.
class BackgroundTraffic
{
public:
    explicit BackgroundTraffic(const TimelineFrame& frame)
        : m_frame(frame)
    {
    }

    [[nodiscard]] bool isUnderLoad(EventId) const;
    [[nodiscard]] bool contains(EventId) const;

    /// Returns true if many recent steps sent this type of message or, for a note, wrote notes on
    /// this node.
    [[nodiscard]] bool isCommon(EventId) const;

private:
    [[nodiscard]] bool isForSampledRequest(EventId) const;

    const TimelineFrame& m_frame;
    mutable std::map<EventId, bool> m_known;
};

/// Builds the captions of events. Remembers earlier messages, so that repeated messages get shorter
/// captions.
class CaptionBuilder
{
public:
    CaptionBuilder(const TimelineFrame& frame, const BackgroundTraffic& crowd, double size)
        : m_frame(frame)
        , m_crowd(crowd)
        , m_size(size)
    {
    }

    /// Returns the event's captions. For a message, also sets `look` to the style of its arrow.
    std::vector<EventCaption> captionsFor(EventId, ArrowStyle& look);

private:
    [[nodiscard]] EventCaption messageCaption(EventId, ArrowStyle& look);
    [[nodiscard]] EventCaption roleCaption(EventId) const;
    [[nodiscard]] EventCaption reasonCaption(EventId);
    [[nodiscard]] EventCaption landmarkCaption(EventId) const;
    [[nodiscard]] EventCaption noteCaption(EventId) const;
    [[nodiscard]] std::string fitLabel(const MessageLabel&, std::string_view type,
                                       double width) const;

    struct PastCaption
    {
        EventId step;
        NodeId node;
        std::string text;
        Instant at;
    };
    const TimelineFrame& m_frame;
    const BackgroundTraffic& m_crowd;
    double m_size;
    std::vector<PastCaption> m_pastCaptions;
    std::vector<PastCaption> m_reasons; ///< the last reason of each node
};

/// Positions the events on the axis. Takes the lanes and the vocabulary from the frame, but not the
/// scale.
AxisLayout layOutAxis(const TimelineFrame&, const StepAxisView&, const AxisEvents&);

/// Returns true if the picture marks log entries and milestones at this event.
bool showsLaneMarks(const TimelineFrame&, const BackgroundTraffic&, EventId);

/// Reads the changes of logs at the chosen steps, and chooses the routine steps that commit
/// entries.
void addLogChanges(const TimelineFrame&, AxisEvents&);

/// Returns a step's framed captions: the entries that it appends, commits or overwrites, and its
/// milestones.
std::vector<EventCaption> laneMarksOf(const TimelineFrame&, EventId step);

/// Draws one of laneMarksOf().
void drawLaneMark(TimelineFrame&, const EventCaption&, double size, bool dimmed);

/// Returns the width that the picture keeps free for StepAxisView::pending.
double pendingWidthOf(const TimeScale&);

/// Shades the area after the end of the run.
void drawPendingArea(TimelineFrame&);

/// Draws the pending events from `left` on.
void drawPendingMarks(TimelineFrame&, const std::vector<PendingMark>&, double left);

/// Returns how many landmarks of the same kind happen at once, such as the cuts of a partition.
/// Returns 0 unless this event is the first of them.
std::size_t countSimultaneous(const TimelineFrame&, EventId);

/// Returns true if a landmark concerns a single node, and so is marked on that node's lane.
bool isOfOneNode(const trace::Event&);

} // namespace lightcone::render
