#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/highlight.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/render/timeline/causal_cone.h"
#include "engine/render/timeline/linearization.h"
#include "engine/render/timeline/timeline_index.h"

#include <cstdint>
#include <limits>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::render {

/// A stretch of time that is drawn as one narrow mark.
struct FoldedInterval
{
    Instant from{};
    Instant to{};
    static constexpr double width = 26; ///< pixels, at most
    friend bool operator==(const FoldedInterval&, const FoldedInterval&) = default;
};

/// The longest stretches up to `last` that have only routine messages: no fault, note, request or
/// change of role. In order.
std::vector<FoldedInterval> quietIntervals(const trace::Trace&, EventId last);

/// The axis "Steps" around one picture: see drawStepTimeline().
struct StepAxis
{
    /// An event that has room of its own. Other events stand between the knots, by their time.
    struct EventPosition
    {
        EventId event{};
        Instant at{};
        double x = 0;
    };
    /// Idle time between two knots.
    struct IdleInterval
    {
        EventPosition from{};
        EventPosition to{};
        double left = 0;
        double right = 0;
        bool hides = false; ///< whether routine messages are folded into it
    };
    std::vector<EventPosition> positions{}; ///< in order; at least one
    std::vector<IdleInterval> idle{};
    bool showsBegin = false; ///< of the run
    bool showsEnd = false;

    /// The last knot at or left of x; else the first.
    [[nodiscard]] const EventPosition& positionAt(double x) const;
    [[nodiscard]] bool hasOwnPosition(EventId) const;
    [[nodiscard]] bool isFolded(EventId) const;
};

/// Maps instants to x coordinates, in the drawing's own pixels.
struct TimeScale
{
    Instant first{}; ///< at the left edge of the plot
    double nanosecondsPerPixel = 100'000;
    double width = 800;
    double height = 400;
    double gutter = 54; ///< room for the lanes' names, left of the plot
    std::vector<FoldedInterval> folds{}; ///< in order, without overlaps
    /// Replaces the steady flow of time; such a scale cannot be zoomed, panned or fitted.
    std::shared_ptr<const StepAxis> steps{};

    [[nodiscard]] double x(Instant) const;
    /// Of an event, or of an instant between it and the next. Only steps tell apart the events of
    /// one instant.
    [[nodiscard]] double x(EventId, Instant) const;
    [[nodiscard]] Instant at(double x) const;
    [[nodiscard]] Instant last() const { return at(width); }
    [[nodiscard]] double plotWidth() const { return width > gutter ? width - gutter : 1; }

    /// Zooms around x; a factor below 1 shows a shorter time.
    [[nodiscard]] TimeScale zoomed(double x, double factor) const;
    [[nodiscard]] TimeScale panned(double pixels) const;

    /// Shows everything from first to last with a small margin.
    [[nodiscard]] TimeScale fitted(Instant first, Instant last) const;

    static constexpr double finest = 0.01; ///< nanoseconds per pixel
    static constexpr double coarsest = 1e12;
    friend bool operator==(const TimeScale&, const TimeScale&) = default;
};

/// The shortest time of 1, 2 or 5 times a power of ten that is `pixels` wide.
Duration roundTickInterval(const TimeScale&, double pixels);

/// Whether many clients share one lane.
enum class ClientLaneMode : std::uint8_t { Together, Apart };

/// The id of the lane that many clients share; neither a member nor a client.
constexpr NodeId clientsLane(firstClient - 1);

/// Which clock stamps the events in which a node sends or receives.
enum class ClockKind : std::uint8_t {
    None,
    Physical, ///< the node's own, which may be wrong
    Lamport,
    Vector,
};

struct TimelineOptions
{
    std::vector<NodeId> lanes{}; ///< from top to bottom; see allLanes()
    ClientLaneMode clients = ClientLaneMode::Together; ///< for `lanes` that leave out clients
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
    /// Members that share the lane of the first of them; `lanes` has only that one.
    std::vector<std::vector<NodeId>> groups{};
    Highlight highlight{};
    bool lesson = false; ///< leaves out narration, and what only the scenario says
    bool steps = false; ///< which axis is wanted; fewer clients have a lane of their own in steps
    /// Clients share a lane if their own ones would be more than these.
    std::size_t readableLanes = std::numeric_limits<std::size_t>::max();
    ClockKind clocks = ClockKind::None; ///< on the axis "Steps"; None leaves the choice to a lesson

    /// nullptr if the node is in no group.
    [[nodiscard]] const std::vector<NodeId>* groupOf(NodeId) const;

    /// The node, or the first of its group.
    [[nodiscard]] NodeId laneOf(NodeId) const;
};

/// Members in the plan's order, then clients with events. If there are more clients than lanes for
/// them, they share clientsLane or are listed below it.
std::vector<NodeId> allLanes(const TimelineIndex&, ClientLaneMode = ClientLaneMode::Together,
                             std::size_t maxClientLanes = 12);

/// The same, with one lane for each group.
std::vector<NodeId> allLanes(const TimelineIndex&, const TimelineOptions&);

/// The width of the gutter for the lanes' names.
double gutterWidthFor(const TimelineIndex&, const TimelineOptions&, const TextMeasure&);

/// The height of each lane, and the scroll range.
struct LaneLayout
{
    double spacing = 0;
    double top = 0; ///< of the first lane, before scrolling
    double maxScroll = 0;
    [[nodiscard]] double y(std::size_t lane, double scroll) const
    {
        return top + spacing * static_cast<double>(lane) - scroll;
    }
};
LaneLayout layOutLanes(std::size_t count, double height);

/// How many lanes have room for their arrows' words in that height; at least seven.
std::size_t readableLanes(double height);

/// The space-time diagram: a lane for each node with its roles, an arrow for each message, marks,
/// notes, ruler and cursor. Arrows that are too dense are combined into bundles with a count;
/// nothing is left out. The cost depends on the picture's size, not on the trace's.
Drawing drawTimeline(const TimelineIndex&, const TimeScale&, const TimelineOptions&,
                     const TextMeasure&);

/// Only the cursor, which moves while everything else stays. `events`: how much of the trace may be
/// read.
Drawing drawTimelineCursor(const trace::Trace&, std::uint64_t events, const TimeScale&,
                           const TimelineOptions&);

} // namespace lightcone::render
