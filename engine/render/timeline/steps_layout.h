#pragma once

#include "engine/render/timeline/steps.h"
#include "engine/render/timeline/timeline_frame.h"

#include <map>
#include <string>
#include <vector>

namespace lightcone::render {

/// Words beside an event.
struct EventCaption
{
    std::string text;
    ColorRole color = ColorRole::Muted;
    Typeface face = Typeface::UiBold;
    HitTarget hitTarget{};
    NodeId node{}; ///< none: in the row above all lanes
    bool up = false; ///< whether its arrows leave upwards
    bool down = false;
    Point at{};
};

/// What a clock shows at an event. It stands on the lane, right of the event.
struct ClockLabel
{
    EventId event{}; ///< none: there is no stamp
    std::string text{};
    double width = 0; ///< from the event on
};

/// Gives events the stamps of the clock that the person or a lesson has chosen.
class ClockLabeller
{
public:
    explicit ClockLabeller(const TimelineFrame&);

    [[nodiscard]] bool isEnabled() const { return m_kind != ClockKind::None; }

    /// For events in their order. Of those that share a stamp, only the first one gets it.
    ClockLabel next(EventId);

private:
    const TimelineFrame& m_frame;
    ClockKind m_kind;
    bool m_lacksCounters = false; ///< there are too many lanes
    std::map<NodeId, EventId> m_newest;
};

void drawClockLabels(TimelineFrame&, const std::vector<ClockLabel>&);

/// Shades the past and the future of the message that a lesson's text is about, if it asks for it.
void drawLightCone(TimelineFrame&);

/// Where the events of a stretch stand, before it is moved into the picture.
struct AxisLayout
{
    StepAxis axis{};
    std::vector<EventCaption> captions{};
    std::map<EventId, ArrowStyle> arrows{}; ///< of the messages among the knots
    std::vector<ClockLabel> stamps{};
    std::vector<EventId> timers{}; ///< that get a dot
    double size = 11.5; ///< of the captions
    double extent = 0; ///< where the last caption or arrow ends

    void move(double by);
};

/// The events that get room, around one event.
struct AxisEvents
{
    std::vector<EventId> events{}; ///< in order
    bool fromBegin = false;
    bool toEnd = false;
    EventId lastRound{}; ///< where the heartbeats begin with which the run ends, if it does
};

/// About `before` events up to the anchor, and `after` behind it.
AxisEvents chooseAxisEvents(const TimelineFrame&, const StepAxisView&, std::size_t before,
                            std::size_t after);

/// Under load, words for every message would be noise. Every eighth request is told in full, and so
/// is whatever is rare. The rest is the crowd: thin lines that take little room.
class BackgroundTraffic
{
public:
    explicit BackgroundTraffic(const TimelineFrame& frame)
        : m_frame(frame)
    {
    }

    [[nodiscard]] bool isUnderLoad(EventId) const;
    [[nodiscard]] bool contains(EventId) const;

    /// Whether many steps shortly before sent this type of message, or wrote notes on this node.
    [[nodiscard]] bool isCommon(EventId) const;

private:
    [[nodiscard]] bool isForSampledRequest(EventId) const;

    const TimelineFrame& m_frame;
    mutable std::map<EventId, bool> m_known;
};

/// Gives an event its captions. It remembers the messages so far, because repeated ones say less.
class CaptionBuilder
{
public:
    CaptionBuilder(const TimelineFrame& frame, const BackgroundTraffic& crowd, double size)
        : m_frame(frame)
        , m_crowd(crowd)
        , m_size(size)
    {
    }

    /// `look`: set for a message.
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
    std::vector<PastCaption> m_reasons; ///< the last of each node
};

/// The frame gives lanes and words; its scale is not used.
AxisLayout layOutAxis(const TimelineFrame&, const StepAxisView&, const AxisEvents&);

/// How many landmarks of one kind happen at once from this one on, as the cuts of a partition do.
/// 0 if it is not the first of them.
std::size_t countSimultaneous(const TimelineFrame&, EventId);

/// Whether a landmark happens to one node, and so is marked on its lane.
bool isOfOneNode(const trace::Event&);

} // namespace lightcone::render
