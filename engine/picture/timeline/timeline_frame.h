#pragma once

#include "engine/picture/timeline/timeline.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::picture {

/// Places labels without overlaps: the first one keeps its place.
class LabelSpace
{
public:
    /// Returns whether the place was free.
    bool take(const Rect& rect);
    [[nodiscard]] bool isFree(const Rect& rect) const;
    void block(const Rect& rect);

private:
    /// the occupied rectangles of each row
    std::vector<std::vector<Rect>> m_rows;
};

/// Shared data of the functions that draw one timeline.
struct Frame
{
    Frame(const TimelineIndex&, const Scale&, const TimelineOptions&, const TextMeasure&);

    const TimelineIndex& index;
    const trace::Trace& trace;
    const Scale& scale;
    const TimelineOptions& options;
    const TextMeasure& measure;
    Drawing drawing{};
    LabelSpace labels{};
    LanePlaces places{};
    std::map<NodeId, double> laneY{};
    std::map<NodeId, NodeId> groupLanes{}; ///< of the members of groups
    struct Range
    {
        EventId begin;
        EventId end; ///< after the last
    };
    std::vector<Range> unfolded{}; ///< the visible events outside of folds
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
    [[nodiscard]] double laneAt(NodeId node) const { return laneY.at(laneOf(node)); }

    [[nodiscard]] double xOf(EventId id) const { return scale.x(trace[id].at); }

    /// Whether the event is highlighted: in the cone and among the matches.
    [[nodiscard]] bool lit(EventId) const;
    [[nodiscard]] bool dims() const { return options.lightCone || options.matches != nullptr; }
    [[nodiscard]] bool among(EventId) const;

    /// Draws a text if it fits into the plot without overlapping another one.
    bool label(Point at, const std::string& text, Ink, double size, Typeface, Subject = {},
               bool dimmed = false);

    /// Draws a line, clipped to the plot. Returns whether any of it is visible.
    bool line(Point from, Point to, const Stroke&, bool arrow, Subject, bool dimmed);
};

void drawGrid(Frame&);
void drawRuler(Frame&);
void drawLanes(Frame&);
void drawOperations(Frame&);
void drawMessages(Frame&); ///< includes the dots or density of events on the lanes
void drawMarks(Frame&); ///< faults, narration, notes
void drawGutter(Frame&);
void drawFolds(Frame&);
void drawAnnotations(Frame&);

/// The colour of a message, request or reply.
Ink messageInk(const trace::Event&);

/// The left edges of columns with that width, from `first` to before `end`.
std::vector<double> columnEdges(double first, double end, double column);

/// If more events than this are visible, arrows are drawn as bundles.
constexpr double rulerHeight = 34;
constexpr std::uint64_t mostEventsSingly = 20'000;
constexpr std::size_t mostArrows = 500; ///< long antialiased lines take about 20 µs each
constexpr std::size_t mostBundles = 1'800;
constexpr std::size_t mostTicks = 3'000;

} // namespace lightcone::picture
