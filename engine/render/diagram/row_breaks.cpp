#include "engine/render/diagram/row_breaks.h"

#include <algorithm>
#include <compare>
#include <optional>

namespace lightcone::render {
namespace {

// A cut arrow is worse than a cut round, and either is worse than a further row. An overlong row
// shrinks the figure's texts a little.
constexpr std::size_t costOfCutArrow = 8;
constexpr std::size_t costOfCutRounds = 7;
constexpr std::size_t costOfRow = 6;
constexpr std::size_t costOfOverlongRow = 2;

/// The cost of dividing some steps into rows. Unevenness decides only among equal sums.
struct DivisionCost
{
    std::size_t sum = 0;
    double unevenness = 0; ///< the sum of the squares of the rows' unused widths

    friend auto operator<=>(const DivisionCost&, const DivisionCost&) = default;
};

} // namespace

std::vector<std::size_t> chooseRowBreaks(std::span<const BreakCandidate> steps, double maxWidth,
                                         double overlongWidth)
{
    // For each number of steps: the lowest cost of their division, and where its last row begins.
    std::vector<std::optional<std::pair<DivisionCost, std::size_t>>> best(steps.size() + 1);
    best.front().emplace();
    for (std::size_t begin = 0; begin < steps.size(); ++begin) {
        auto cost = best[begin]->first;
        cost.sum += costOfRow;
        if (begin > 0) {
            cost.sum += costOfCutArrow * steps[begin].cutArrows
                + (steps[begin].cutRounds > 0 ? costOfCutRounds : 0);
        }
        double width = 0;
        for (auto end = begin + 1; end <= steps.size(); ++end) {
            width = std::max(width, steps[end - 1].right - steps[begin].left);
            if (width > overlongWidth && end > begin + 1) {
                break;
            }
            auto total = cost;
            total.sum += width > maxWidth ? costOfOverlongRow : 0;
            total.unevenness += (maxWidth - width) * (maxWidth - width);
            if (!best[end] || total < best[end]->first) {
                best[end] = {total, begin};
            }
        }
    }
    std::vector<std::size_t> breaks;
    for (auto begin = best.back()->second; begin > 0; begin = best[begin]->second) {
        breaks.push_back(begin);
    }
    std::ranges::reverse(breaks);
    return breaks;
}

} // namespace lightcone::render
