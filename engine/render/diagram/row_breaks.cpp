#include "engine/render/diagram/row_breaks.h"

#include <algorithm>
#include <compare>
#include <optional>

namespace lightcone::render {
namespace {

/// The cost of dividing some steps into rows. A later member decides only among equal earlier ones.
struct DivisionCost
{
    /// A row costs 3 and a cut arrow 2, so a figure takes a further row to keep two arrows whole.
    /// An overlong row costs 1 more, because it shrinks the figure's texts.
    std::size_t rowsAndArrows = 0;
    std::size_t cutRounds = 0;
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
        cost.rowsAndArrows += 3 + (begin > 0 ? 2 * steps[begin].cutArrows : 0);
        cost.cutRounds += begin > 0 ? steps[begin].cutRounds : 0;
        double width = 0;
        for (auto end = begin + 1; end <= steps.size(); ++end) {
            width = std::max(width, steps[end - 1].right - steps[begin].left);
            if (width > overlongWidth && end > begin + 1) {
                break;
            }
            auto total = cost;
            total.rowsAndArrows += width > maxWidth ? 1 : 0;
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
