#include "views/panels/charts/fault_labels.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace lightcone::panels::charts {

std::vector<std::optional<double>> placeLabels(const std::vector<FaultLabel>& marks, double left,
                                               double right)
{
    constexpr double gap = 3;
    // Place the most severe faults first. Among equally severe faults, place the latest first.
    std::vector<std::size_t> order(marks.size());
    std::iota(order.rbegin(), order.rend(), 0);
    std::ranges::stable_sort(order, {}, [&](std::size_t i) { return -marks[i].weight; });
    std::vector<std::optional<double>> places(marks.size());
    std::vector<std::pair<double, double>> taken;
    for (const auto i : order) {
        const auto& mark = marks[i];
        for (const double from : {mark.x + gap, mark.x - gap - mark.width}) {
            const double to = from + mark.width;
            const auto overlaps = [&](const auto& other) {
                return from < other.second + gap && other.first < to + gap;
            };
            const auto isAsGrave = [&](const FaultLabel& other) {
                return other.weight >= mark.weight;
            };
            if (from >= left && to <= right && std::ranges::none_of(taken, overlaps)
                && std::none_of(std::ranges::lower_bound(marks, from, {}, &FaultLabel::x),
                                std::ranges::upper_bound(marks, to, {}, &FaultLabel::x),
                                isAsGrave)) {
                places[i] = from;
                taken.emplace_back(from, to);
                break;
            }
        }
    }
    return places;
}

} // namespace lightcone::panels::charts
