#pragma once

#include "engine/render/drawing/drawing.h"

#include <optional>
#include <span>
#include <vector>

namespace lightcone::render {

/// The vertical geometry of a message diagram.
struct LaneGeometry
{
    std::size_t count = 0;
    double top = 0; ///< the y of the first lane
    double spacing = 0;
    double boxHeight = 0;

    [[nodiscard]] double y(std::size_t lane) const
    {
        return top + spacing * static_cast<double>(lane);
    }
};

/// The corners of an arrow, from its tail to its head. x never decreases.
using ArrowPath = std::vector<Point>;

/// Returns true if the segment between the two points touches the rectangle.
bool crossesRect(Point from, Point to, const Rect&);

/// Returns true if two segments lie on one line for a visible length.
bool lieOnOneLine(Point from, Point to, Point otherFrom, Point otherTo);

/// Finds paths for arrows that pass no step and lie on no other arrow. Steps stand only on the
/// lanes, so the *channel* between two lanes is always free.
///
/// The search for a path compares it with all arrows that are in flight at the same time, and among
/// hundreds of them no free path exists. So each arrow brings a fixed allowance of comparisons, and
/// unused ones are saved up to a limit. The total work is thus proportional to the number of
/// arrows.
class ArrowRouter
{
public:
    explicit ArrowRouter(const LaneGeometry&);

    /// Adds a step that later arrows must avoid. The steps of a lane must come from left to right.
    void addStep(std::size_t lane, const Rect&, bool isDot);

    /// Adds an arrow that later arrows must not lie on.
    void addPath(const ArrowPath&);

    /// Adds the cross of a lost message, which later arrows avoid if they can.
    void addCross(Point);

    /// Returns whether a cross at this point would touch an arrow or another cross.
    [[nodiscard]] bool isOccupied(Point) const;

    /// Adds the allowance of one arrow. Call this before searching for the arrow's path.
    void beginArrow();

    /// Returns true if the allowance is used up. No obstacles are found until the next
    /// beginArrow().
    [[nodiscard]] bool isExhausted() const { return m_comparisons >= m_comparisonLimit; }

    /// Returns how often a segment has been compared with a lane or with another segment.
    [[nodiscard]] std::uint64_t comparisons() const { return m_comparisons; }

    /// An arrow. The point `from` is on `fromLane`, or in the channel after that lane. The point
    /// `to` is on `toLane`, or in the channel before that lane.
    struct Request
    {
        Point from{};
        std::size_t fromLane = 0;
        Point to{};
        std::size_t toLane = 0;
    };

    [[nodiscard]] bool isStraightFree(const Request&) const;

    /// Returns a path with few bends; nullopt if the steps on some lane leave no gap between the
    /// arrow's ends.
    [[nodiscard]] std::optional<ArrowPath> bentPath(const Request&) const;

    /// Returns whether the path lies on an earlier arrow, or runs through a cross.
    [[nodiscard]] bool overlaps(const ArrowPath&) const;

private:
    struct StepShape
    {
        Rect rect;
        bool isDot = false;
    };
    struct Segment
    {
        Point from;
        Point to;
        double maxRight = 0; ///< of this segment and all earlier ones
        bool isCross = false; ///< if true, `from` and `to` are the cross's centre
    };

    /// Counts a comparison. Returns false if the allowance is used up.
    [[nodiscard]] bool mayCompare() const;
    [[nodiscard]] bool passesStep(const Request&, Point from, Point to) const;
    [[nodiscard]] bool liesOnArrow(Point from, Point to) const;
    [[nodiscard]] double nextGap(std::size_t lane, double x) const;
    [[nodiscard]] double previousGap(std::size_t lane, double x) const;
    [[nodiscard]] std::optional<ArrowPath> pathThrough(const Request&, std::size_t channel,
                                                       double track) const;
    [[nodiscard]] ArrowPath straightened(const Request&, const ArrowPath&) const;
    [[nodiscard]] ArrowPath loop(const Request&) const;

    LaneGeometry m_lanes;
    std::vector<std::vector<StepShape>> m_steps; ///< by lane, from left to right
    std::vector<Segment> m_segments;
    mutable std::uint64_t m_comparisons = 0;
    std::uint64_t m_comparisonLimit;
};

} // namespace lightcone::render
