#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/render/diagram/round_rows.h"
#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/highlight.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/render/timeline/causal_cone.h"
#include "engine/render/timeline/linearization.h"
#include "engine/render/timeline/timeline_index.h"
#include "engine/trace/state_source.h"

#include <cstdint>
#include <limits>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::render {

/// A time interval that is folded into one narrow mark.
struct FoldedInterval
{
    Instant from{};
    Instant to{};
    static constexpr double width = 26; ///< the max width in pixels
    friend bool operator==(const FoldedInterval&, const FoldedInterval&) = default;
};

/// Returns the longest intervals up to `last` that have only routine messages: no fault, note,
/// request or change of role. The result is in time order.
std::vector<FoldedInterval> quietIntervals(const trace::Trace&, EventId last);

/// The part of the "Steps" axis around one picture; see drawStepTimeline().
struct StepAxis
{
    /// An event that has its own position. Other events are placed between these positions, by
    /// time.
    struct EventPosition
    {
        EventId event{};
        Instant at{};
        double x = 0;
    };
    /// Idle time between two positions.
    struct IdleInterval
    {
        EventPosition from{};
        EventPosition to{};
        double left = 0;
        double right = 0;
        bool hides = false; ///< true if routine messages are folded into the interval
    };
    /// The box or dot of a step.
    struct StepBox
    {
        EventId event{};
        Rect rect{};
    };
    std::vector<EventPosition> positions{}; ///< the left edges of the steps, in order; at least one
    std::vector<IdleInterval> idle{};
    bool showsBegin = false; ///< true if the axis includes the run's beginning
    bool showsEnd = false;
    std::vector<StepBox> boxes{}; ///< in order

    /// Returns the box that shows the event: its own, or that of its step. Returns nullptr if there
    /// is none.
    [[nodiscard]] const Rect* boxOf(const trace::Trace&, EventId) const;

    /// Returns the last position at or left of x, or else the first position.
    [[nodiscard]] const EventPosition& positionAt(double x) const;
    [[nodiscard]] bool hasOwnPosition(EventId) const;
};

/// Maps instants to x coordinates, in the drawing's own pixels.
struct TimeScale
{
    Instant first{}; ///< at the left edge of the plot
    double nanosecondsPerPixel = 100'000;
    double width = 800;
    double height = 400;
    double gutter = 54; ///< the width for the lanes' names, left of the plot
    std::vector<FoldedInterval> folds{}; ///< in order, without overlaps
    /// If set, this axis replaces linear time. Such a scale cannot be zoomed, panned or fitted.
    std::shared_ptr<const StepAxis> steps{};

    [[nodiscard]] double x(Instant) const;
    /// Returns the x coordinate of an event, or of an instant between that event and the next. Only
    /// the "Steps" axis separates the events of one instant.
    [[nodiscard]] double x(EventId, Instant) const;
    [[nodiscard]] Instant at(double x) const;
    [[nodiscard]] Instant last() const { return at(width); }
    [[nodiscard]] double plotWidth() const { return width > gutter ? width - gutter : 1; }

    /// Zooms around x; a factor below 1 shows a shorter time.
    [[nodiscard]] TimeScale zoomed(double x, double factor) const;
    [[nodiscard]] TimeScale panned(double pixels) const;

    /// Returns a scale that shows everything from `first` to `last`, with a small margin.
    [[nodiscard]] TimeScale fitted(Instant first, Instant last) const;

    static constexpr double finest = 0.01; ///< nanoseconds per pixel
    static constexpr double coarsest = 1e12;
    friend bool operator==(const TimeScale&, const TimeScale&) = default;
};

/// Returns the shortest duration of 1, 2 or 5 times a power of ten that is at least `pixels` wide.
Duration roundTickInterval(const TimeScale&, double pixels);

/// Whether many clients share one lane.
enum class ClientLaneMode : std::uint8_t { Together, Apart };

/// The id of the lane that many clients share; neither a member nor a client.
constexpr NodeId clientsLane(firstClient - 1);

/// Which clock stamps the events in which a node sends or receives.
enum class ClockKind : std::uint8_t {
    None,
    Physical, ///< the node's own clock, which may be skewed
    Lamport,
    Vector,
};

struct Perspective;

struct TimelineOptions // NOLINT(clang-analyzer-optin.performance.Padding): one for each picture
{
    std::vector<NodeId> lanes{}; ///< from top to bottom; see allLanes()
    ClientLaneMode clients = ClientLaneMode::Together; ///< applies if `lanes` leaves out clients
    EventId selected{};
    NodeId selectedNode{};
    Instant cursor{};
    bool showCursor = true;
    bool lightCone = false;
    bool pastOnly = false; ///< shows only the causal past of the selected event
    CausalCone cone{}; ///< the cone of the selected event
    /// The events that match the filter, in order; nullptr without a filter.
    const std::vector<std::uint32_t>* matches = nullptr;
    /// When clients' operations took effect; nullptr if unknown.
    std::shared_ptr<const Linearization> linearization{};
    double scroll = 0; ///< how many pixels the lanes are scrolled up
    Vocabulary vocabulary{};
    /// Groups of members that share a lane. `lanes` lists only the first member of each group.
    std::vector<std::vector<NodeId>> groups{};
    Highlight highlight{};
    /// True to leave out narration and other texts that come only from the scenario.
    bool lesson = false;
    bool steps = false; ///< true for the "Steps" axis, on which fewer clients get their own lane
    /// Clients share one lane if separate lanes would exceed this total.
    std::size_t readableLanes = std::numeric_limits<std::size_t>::max();
    /// Only on the "Steps" axis; None leaves the choice to a lesson.
    ClockKind clocks = ClockKind::None;
    /// If set, the boxes of steps name the log entries that change.
    std::shared_ptr<const trace::StateSource> states{};
    /// If set, all that is outside the observer's causal past is greyed out.
    std::shared_ptr<const Perspective> perspective{};
    bool fadesAfterCursor = false; ///< true if the steps after `selected` are faint
    bool showsNotes = true; ///< false to leave out the notes of nodes and of users
    /// Only on the "Steps" axis; nullopt chooses the rows that fit into the height.
    std::optional<RoundRows> roundRows{};
    /// True if the lanes share the whole height. They then keep minFilledSpacing, and scroll if
    /// they do not fit.
    bool fillsHeight = false;
    /// True to give the first client a lane before its first request, which then moves no lane.
    bool showsIdleClient = false;
    /// If false, the "Steps" axis shows no times and no idle intervals.
    bool showsTimes = true;

    /// Returns the node's group, or nullptr if it is in no group.
    [[nodiscard]] const std::vector<NodeId>* groupOf(NodeId) const;

    /// Returns the first member of the node's group, or else the node itself.
    [[nodiscard]] NodeId laneOf(NodeId) const;
};

/// Returns the lanes: the members in the plan's order, then the clients that have events. More than
/// `maxClientLanes` clients share clientsLane; ClientLaneMode::Apart also lists them below it.
std::vector<NodeId> allLanes(const TimelineIndex&, ClientLaneMode = ClientLaneMode::Together,
                             std::size_t maxClientLanes = 12);

/// Like the overload above, but with one lane for each group of the options.
std::vector<NodeId> allLanes(const TimelineIndex&, const TimelineOptions&);

/// Returns the width of the gutter for the lanes' names.
double gutterWidthFor(const TimelineIndex&, const TimelineOptions&, const TextMeasure&);

/// The height of each lane, and the scroll range.
struct LaneLayout
{
    double spacing = 0;
    double top = 0; ///< the position of the first lane, before scrolling
    double maxScroll = 0;
    RoundRows roundRows{}; ///< above the lanes
    [[nodiscard]] double y(std::size_t lane, double scroll) const
    {
        return top + spacing * static_cast<double>(lane) - scroll;
    }
};

constexpr double minFilledSpacing = 24;

/// Lays out the lanes of the options, on their axis.
LaneLayout layOutLanes(const trace::RunInfo&, const TimelineOptions&, double height);

/// Returns how many lanes fit into the height with space for their arrows' labels.
std::size_t readableLanes(double height);

/// Returns how many lanes fill the height without scrolling, on either axis.
std::size_t fittingLanes(double height);

/// Draws the space-time diagram: a lane for each node with its roles, an arrow for each message,
/// marks, notes, ruler and cursor. Arrows that are too dense are combined into bundles with a
/// count; nothing is left out. The cost depends on the size of the picture, not of the trace.
Drawing drawTimeline(const TimelineIndex&, const TimeScale&, const TimelineOptions&,
                     const TextMeasure&);

/// Draws only the cursor, so that it can move without a redraw of the timeline. `events` is the
/// number of events that may be read.
Drawing drawTimelineCursor(const trace::Trace&, std::uint64_t events, const TimeScale&,
                           const TimelineOptions&);

} // namespace lightcone::render
