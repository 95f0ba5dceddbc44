#pragma once

#include "engine/render/drawing/label.h"
#include "engine/render/drawing/staging.h"
#include "engine/render/timeline/timeline.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::render {

/// Places labels without overlaps: the first one keeps its place.
class LabelSpace
{
public:
    /// Returns whether the place was free.
    bool tryReserve(const Rect& rect);
    [[nodiscard]] bool isFree(const Rect& rect) const;
    void reserve(const Rect& rect);

private:
    /// the occupied rectangles of each row
    std::vector<std::vector<Rect>> m_rows;
};

/// Shared data of the functions that draw one timeline.
struct TimelineFrame
{
    TimelineFrame(const TimelineIndex&, const TimeScale&, const TimelineOptions&,
                  const TextMeasure&, EventId upTo = trace::newestEvent);

    const TimelineIndex& index;
    const trace::Trace& trace;
    const TimeScale& scale;
    const TimelineOptions& options;
    const TextMeasure& measure;
    const Staging& staging;
    EventId lastKnown{}; ///< later events are not shown
    Drawing drawing{};
    LabelSpace labels{};
    LaneLayout laneLayout{};
    std::map<NodeId, double> laneY{};
    std::map<NodeId, NodeId> groupLanes{}; ///< of the members of groups
    struct EventRange
    {
        EventId begin;
        EventId end; ///< after the last
    };
    std::vector<EventRange> unfolded{}; ///< the visible events outside of folds
    EventId first{}; ///< the first visible event
    EventId last{}; ///< none if no event is visible
    Instant end{}; ///< the current end of the trace
    double right = 0; ///< the x coordinate of the trace's end, at most the picture's edge

    [[nodiscard]] std::uint64_t eventsInView() const
    {
        std::uint64_t count = 0;
        for (const auto& range : unfolded) {
            count += range.end.value - range.begin.value;
        }
        return count;
    }
    /// The lane of a node: its own, that of its group, or clientsLane.
    [[nodiscard]] NodeId laneOf(NodeId) const;

    [[nodiscard]] std::optional<double> yOf(NodeId) const;

    /// The node must have a lane: see yOf().
    [[nodiscard]] double laneYOf(NodeId node) const { return laneY.at(laneOf(node)); }

    [[nodiscard]] double xOf(EventId id) const { return scale.x(id, trace[id].at); }

    /// Where a message arrived or was lost; none while it is under way.
    [[nodiscard]] EventId endOf(EventId message) const
    {
        const auto ended = index.index().endOf(message);
        return ended <= lastKnown ? ended : EventId{};
    }

    /// With the names that the picture shows.
    [[nodiscard]] const trace::RunInfo& about() const
    {
        return m_renamed ? *m_renamed : index.about();
    }

    /// Whether a lesson shows the event; true outside of lessons.
    [[nodiscard]] bool shows(EventId) const;

    /// Whether the person or a lesson has hidden the message.
    [[nodiscard]] bool hides(EventId id) const { return index.hides(trace[id]) || !shows(id); }

    /// The last message on the route that is shown; none if there is none.
    [[nodiscard]] EventId newestShown(Route) const;

    /// The same in either direction.
    [[nodiscard]] EventId newestShownBetween(NodeId one, NodeId other) const
    {
        return std::max(newestShown({one, other}), newestShown({other, one}));
    }

    /// Whether a lesson shows only clients. Then their bars have the words.
    [[nodiscard]] bool showsHistory() const;

    /// Whether the event is highlighted: in the cone and among the matches.
    [[nodiscard]] bool isHighlighted(EventId) const;
    [[nodiscard]] bool isDimmingActive() const
    {
        return options.lightCone || options.matches != nullptr;
    }
    [[nodiscard]] bool matchesFilter(EventId) const;

    /// Draws a text if it fits into the plot without overlapping another one.
    bool tryDrawLabel(Point at, const std::string& text, ColorRole, double size, Typeface,
                      HitTarget = {}, bool dimmed = false);

    /// Draws a line, clipped to the plot. Returns whether any of it is visible.
    bool drawClippedLine(Point from, Point to, const Stroke&, bool arrow, HitTarget, bool dimmed);

private:
    void findEventsInTime();
    void findEventsInSteps();

    std::optional<trace::RunInfo> m_renamed;
};

/// Whether the timeline has the whole stage of a lesson.
bool hasWholeStage(const TimelineOptions&);

/// "read x → 2": the words on the bar of an operation, with its answer once it is known.
std::string operationLabel(const TimelineFrame&, EventId request);

void drawGrid(Drawing&, const TimeScale&);
void drawRuler(Drawing&, const TimeScale&, const trace::RunInfo&, const Vocabulary&,
               const TextMeasure&);
void drawLanes(TimelineFrame&);
void labelRoles(TimelineFrame&); ///< those that have no label yet, wherever their bands have room
void drawOperations(TimelineFrame&);
void drawMessages(TimelineFrame&); ///< includes the dots or density of events on the lanes
void drawLandmarks(TimelineFrame&); ///< faults, narration, notes
void drawGutter(TimelineFrame&);
void drawFolds(TimelineFrame&);
void drawAnnotations(TimelineFrame&);

void drawEvents(TimelineFrame&);
void drawMatches(TimelineFrame&); ///< a strip below the ruler, and ticks on the lanes
void drawDot(TimelineFrame&, EventId, double y,
             double& free); ///< `free`: where the lane's last dot ends

struct ArrowStyle
{
    ColorRole color = ColorRole::Calm;
    double width = 1.3;
    double opacity = 0.7;
};

/// The arrow of a message, whose ends must have lanes.
void drawMessage(TimelineFrame&, EventId message, ArrowStyle);
bool isDimmed(const TimelineFrame&, EventId message);

/// How a fault or another landmark is marked.
struct LandmarkStyle
{
    IconKind icon = IconKind::Star;
    ColorRole color = ColorRole::Muted;
    int weight = 0; ///< the mark with the largest weight is visible
};
LandmarkStyle landmarkStyleOf(const trace::Event&);

/// A landmark in a few words that are no query: "crashes", "3 links cut". `count`: how many of its
/// kind happened at once.
std::string landmarkLabel(const trace::RunInfo&, const trace::Event&, std::size_t count,
                          const Vocabulary&);

/// Why a step refused or ignored something, also in a run that has only notes for that.
std::optional<node::Reason> reasonAt(const TimelineIndex&, EventId step, EventId known);

/// Whether a role is worth a band and a label: those of followers are not.
bool isNotableRole(const trace::LaneChange&);
bool showsRole(const trace::RunInfo&, const trace::LaneChange&, const Vocabulary&);
ColorRole roleColor(const trace::RunInfo&, const trace::LaneChange&, const Vocabulary&);

/// The name of a LaneChange's role in the protocol's source; empty if there is none.
std::string roleEnumerator(const trace::RunInfo&, std::uint16_t role);

/// "leader, term 3"; empty if the role has no name.
std::string roleLabel(const trace::RunInfo&, const trace::LaneChange&, const Vocabulary&);

/// A message's label, as much of it as has at most that width. It cuts no word.
std::string labelWithinWidth(const TextMeasure&, const MessageLabel&, std::string_view type,
                             double size, double width);

/// The colour of the type of a message, request or reply.
ColorRole messageColor(const trace::Event&);

/// The left edges of columns with that width, from `first` to before `end`.
std::vector<double> columnEdges(double first, double end, double column);

constexpr double rulerHeight = 34;
constexpr double landmarkRowY = 27; ///< the row for events without a lane

/// If more events than this are visible, arrows are drawn as bundles.
constexpr std::uint64_t maxUnbundledEvents = 20'000;
constexpr std::size_t maxArrows = 500; ///< long antialiased lines take about 20 µs each
constexpr std::size_t maxBundles = 1'800;
constexpr std::size_t maxTicks = 3'000;

} // namespace lightcone::render
