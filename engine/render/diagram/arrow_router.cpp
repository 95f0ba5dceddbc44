#include "engine/render/diagram/arrow_router.h"

#include <algorithm>
#include <cmath>

namespace lightcone::render {
namespace {

constexpr double stepClearance = 2.5; ///< between an arrow and a step that the arrow passes
/// The minimum distance between a step and the point where a path crosses the step's lane.
constexpr double gapMargin = stepClearance + 1;

constexpr std::uint64_t comparisonsPerArrow = 6'000;
constexpr std::uint64_t maxSavedComparisons = 3'000'000;

Rect crossAt(Point centre)
{
    constexpr double radius = 5;
    return {centre.x - radius, centre.y - radius, 2 * radius, 2 * radius};
}

std::size_t laneDistance(const ArrowRouter::Request& request)
{
    return std::max(request.fromLane, request.toLane) - std::min(request.fromLane, request.toLane);
}

} // namespace

bool crossesRect(Point from, Point to, const Rect& rect)
{
    double enter = 0;
    double leave = 1;
    const auto clip = [&](double start, double change, double low, double high) {
        if (change == 0) {
            return start >= low && start <= high;
        }
        const double one = (low - start) / change;
        const double other = (high - start) / change;
        enter = std::max(enter, std::min(one, other));
        leave = std::min(leave, std::max(one, other));
        return enter <= leave;
    };
    return clip(from.x, to.x - from.x, rect.x, rect.x + rect.width)
        && clip(from.y, to.y - from.y, rect.y, rect.y + rect.height);
}

bool lieOnOneLine(Point from, Point to, Point otherFrom, Point otherTo)
{
    constexpr double minLength = 18;
    constexpr double maxDistance = 2.4;
    const double length =
        std::sqrt((to.x - from.x) * (to.x - from.x) + (to.y - from.y) * (to.y - from.y));
    if (length < minLength) {
        return false;
    }
    const Point unit{(to.x - from.x) / length, (to.y - from.y) / length};
    const auto local = [&](Point point) {
        const Point offset{point.x - from.x, point.y - from.y};
        return Point{offset.x * unit.x + offset.y * unit.y, offset.y * unit.x - offset.x * unit.y};
    };
    const auto one = local(otherFrom);
    const auto other = local(otherTo);
    const double low = std::max(0.0, std::min(one.x, other.x));
    const double high = std::min(length, std::max(one.x, other.x));
    const auto isNear = [&](double along) {
        return std::abs(one.y + (other.y - one.y) * (along - one.x) / (other.x - one.x))
            < maxDistance;
    };
    return high - low >= minLength && isNear(low) && isNear(high);
}

ArrowRouter::ArrowRouter(const LaneGeometry& lanes)
    : m_lanes(lanes)
    , m_steps(lanes.count)
    , m_comparisonLimit(maxSavedComparisons)
{
}

void ArrowRouter::beginArrow()
{
    m_comparisonLimit =
        std::min(m_comparisonLimit + comparisonsPerArrow, m_comparisons + maxSavedComparisons);
}

bool ArrowRouter::mayCompare() const
{
    if (isExhausted()) {
        return false;
    }
    ++m_comparisons;
    return true;
}

void ArrowRouter::addStep(std::size_t lane, const Rect& rect, bool isDot)
{
    m_steps[lane].push_back({rect, isDot});
}

void ArrowRouter::addPath(const ArrowPath& path)
{
    for (std::size_t i = 1; i < path.size(); ++i) {
        const double right = m_segments.empty() ? path[i].x : m_segments.back().maxRight;
        m_segments.push_back({path[i - 1], path[i], std::max(right, path[i].x)});
    }
}

void ArrowRouter::addCross(Point centre)
{
    const double right = m_segments.empty() ? centre.x : m_segments.back().maxRight;
    m_segments.push_back({centre, centre, std::max(right, centre.x), true});
}

bool ArrowRouter::isOccupied(Point point) const
{
    const auto area = crossAt(point);
    for (auto each = m_segments.rbegin();
         each != m_segments.rend() && each->maxRight >= area.x - area.width && mayCompare();
         ++each) {
        if (crossesRect(each->from, each->to, each->isCross ? area.grown(4) : area)) {
            return true;
        }
    }
    return false;
}

bool ArrowRouter::overlaps(const ArrowPath& path) const
{
    return std::ranges::adjacent_find(
               path, [this](Point from, Point to) { return liesOnArrow(from, to); })
        != path.end();
}

/// Returns true if the segment touches a step other than the arrow's own ends. Dots on the sender's
/// and the receiver's lanes are ignored, because the arrow must touch those lanes anyway.
bool ArrowRouter::passesStep(const Request& request, Point from, Point to) const
{
    const auto [low, high] = std::minmax(request.fromLane, request.toLane);
    for (auto lane = low; lane <= high && mayCompare(); ++lane) {
        const double reach = m_lanes.boxHeight / 2 + stepClearance;
        const double y = m_lanes.y(lane);
        if (std::max(from.y, to.y) < y - reach || std::min(from.y, to.y) > y + reach) {
            continue;
        }
        // Only the part of the segment that is level with the lane's boxes can touch one.
        const auto xAt = [&](double level) {
            return std::lerp(from.x, to.x,
                             std::clamp((level - from.y) / (to.y - from.y), 0.0, 1.0));
        };
        const bool isLevel = from.y == to.y;
        const double left = isLevel ? from.x : std::min(xAt(y - reach), xAt(y + reach));
        const double right = isLevel ? to.x : std::max(xAt(y - reach), xAt(y + reach));
        const auto& steps = m_steps[lane];
        auto each =
            std::ranges::lower_bound(steps, left - stepClearance, {}, [](const StepShape& step) {
                return step.rect.x + step.rect.width;
            });
        for (; each != steps.end() && each->rect.x <= right + stepClearance; ++each) {
            const bool isOwnStep = (lane == request.fromLane && each->rect.x <= request.from.x)
                || (lane == request.toLane && each->rect.x >= request.to.x);
            const bool isOnOwnLane = lane == low || lane == high;
            if (!isOwnStep && !(each->isDot && isOnOwnLane)
                && crossesRect(from, to, each->rect.grown(stepClearance))) {
                return true;
            }
        }
    }
    return false;
}

bool ArrowRouter::liesOnArrow(Point from, Point to) const
{
    const auto [top, bottom] = std::minmax(from.y, to.y);
    for (auto each = m_segments.rbegin();
         each != m_segments.rend() && each->maxRight >= from.x - 2 && mayCompare(); ++each) {
        if (!each->isCross && (each->to.x < from.x - 3 || each->from.x > to.x + 3)) {
            continue;
        }
        if (each->isCross ? crossesRect(from, to, crossAt(each->from))
                          : std::max(each->from.y, each->to.y) >= top - 2
                    && std::min(each->from.y, each->to.y) <= bottom + 2
                    && lieOnOneLine(from, to, each->from, each->to)) {
            return true;
        }
    }
    return false;
}

bool ArrowRouter::isStraightFree(const Request& request) const
{
    return request.fromLane != request.toLane && !passesStep(request, request.from, request.to)
        && !liesOnArrow(request.from, request.to);
}

/// Returns the smallest position at or after `x` where a path can cross the lane.
double ArrowRouter::nextGap(std::size_t lane, double x) const
{
    const auto& steps = m_steps[lane];
    auto each = std::ranges::lower_bound(steps, x - gapMargin, {}, [](const StepShape& step) {
        return step.rect.x + step.rect.width;
    });
    for (; each != steps.end() && each->rect.x - gapMargin < x; ++each) {
        x = each->rect.x + each->rect.width + gapMargin;
    }
    return x;
}

double ArrowRouter::previousGap(std::size_t lane, double x) const
{
    const auto& steps = m_steps[lane];
    auto each = std::ranges::lower_bound(steps, x + gapMargin, {},
                                         [](const StepShape& step) { return step.rect.x; });
    while (each != steps.begin()
           && std::prev(each)->rect.x + std::prev(each)->rect.width + gapMargin > x) {
        x = (--each)->rect.x - gapMargin;
    }
    return x;
}

/// Returns a path through a channel, which is the space between two adjacent lanes. The path
/// crosses the lanes before the channel as early as possible, follows the channel, and crosses the
/// other lanes as late as possible. `track`, from -1 to 1, shifts the path vertically within the
/// channel.
std::optional<ArrowPath> ArrowRouter::pathThrough(const Request& request, std::size_t channel,
                                                  double track) const
{
    const bool descends = request.toLane > request.fromLane;
    const double down = descends ? 1 : -1;
    const double half = m_lanes.boxHeight / 2 + gapMargin;
    const double slant = 6 + 4 * track; // how far a path advances between two lanes
    const auto laneAt = [&](std::size_t i) {
        return descends ? request.fromLane + i : request.fromLane - i;
    };
    const double room = std::max(0.0, m_lanes.spacing / 2 - half);
    const auto trackY = [&](std::size_t i) {
        return m_lanes.y(laneAt(i)) + down * (m_lanes.spacing / 2 + track * room);
    };
    const auto distance = laneDistance(request);

    double early = request.from.x + 5;
    ArrowPath path{request.from};
    if (request.from.y == m_lanes.y(request.fromLane)) {
        path.push_back({early, request.from.y + down * half});
    }
    for (std::size_t i = 1; i <= channel; ++i) {
        const double gap = nextGap(laneAt(i), early + slant);
        if (gap > early + 3 * slant) { // The arrows of a broadcast pass a wide box side by side.
            path.push_back({early + slant, trackY(i - 1)});
            path.push_back({gap - slant, trackY(i - 1)});
        }
        early = gap;
        path.push_back({early, m_lanes.y(laneAt(i)) - down * half});
        path.push_back({early, m_lanes.y(laneAt(i)) + down * half});
    }
    double late = request.to.x;
    ArrowPath rest{request.to};
    if (std::abs(request.to.y - m_lanes.y(request.toLane)) < half) {
        late -= 5;
        rest.push_back({late, m_lanes.y(request.toLane) - down * half});
    }
    for (auto i = distance - 1; i > channel; --i) {
        late = previousGap(laneAt(i), late - slant);
        rest.push_back({late, m_lanes.y(laneAt(i)) + down * half});
        rest.push_back({late, m_lanes.y(laneAt(i)) - down * half});
    }
    if (early > late) {
        return std::nullopt;
    }
    const double y = trackY(channel);
    const double inset = std::min(slant, (late - early) / 2);
    path.push_back({early + inset, y});
    path.push_back({late - inset, y});
    path.insert(path.end(), rest.rbegin(), rest.rend());
    return path;
}

/// Returns the path without the corners that it does not need to avoid steps and other arrows.
ArrowPath ArrowRouter::straightened(const Request& request, const ArrowPath& path) const
{
    ArrowPath result{path.front()};
    for (std::size_t i = 0; i + 1 < path.size();) {
        auto next = path.size() - 1;
        while (next > i + 1
               && (passesStep(request, path[i], path[next]) || liesOnArrow(path[i], path[next]))) {
            --next;
        }
        result.push_back(path[next]);
        i = next;
    }
    return result;
}

/// Returns the path of a message that a node sends to itself.
ArrowPath ArrowRouter::loop(const Request& request) const
{
    const double rise = std::min(m_lanes.boxHeight / 2 + 2 * gapMargin, m_lanes.spacing / 2);
    ArrowPath path;
    for (const double shift : {0.0, 3.0, -3.0, 6.0, 9.0}) {
        const double y =
            m_lanes.y(request.fromLane) + (request.fromLane == 0 ? 1 : -1) * (rise + shift);
        path = {request.from,
                {request.from.x + 4, y},
                {std::max(request.to.x - 6, request.from.x + 4), y},
                request.to};
        if (!overlaps(path)) {
            break;
        }
    }
    return path;
}

std::optional<ArrowPath> ArrowRouter::bentPath(const Request& request) const
{
    if (request.fromLane == request.toLane) {
        return loop(request);
    }
    constexpr std::size_t maxChannels = 4;
    constexpr std::size_t overlapCost = 10;
    const auto distance = laneDistance(request);
    std::optional<ArrowPath> best;
    std::size_t bestCost = 0;
    for (const double track : {0.0, -0.6, 0.6, -1.0, 1.0, -0.3, 0.3}) {
        // Try the channels next to the receiver and the sender first.
        for (std::size_t i = 0; i < std::min(distance, maxChannels); ++i) {
            const auto corners =
                pathThrough(request, i % 2 == 0 ? distance - 1 - i / 2 : i / 2, track);
            if (!corners) {
                continue;
            }
            auto path = straightened(request, *corners);
            auto cost = path.size();
            for (std::size_t k = 1; k < path.size(); ++k) {
                cost += liesOnArrow(path[k - 1], path[k]) ? overlapCost : 0;
            }
            if (isExhausted()) { // This path has not been checked completely.
                return best;
            }
            if (!best || cost < bestCost) {
                best = std::move(path);
                bestCost = cost;
            }
        }
        if (best && bestCost < overlapCost) {
            break;
        }
    }
    return best;
}

} // namespace lightcone::render
