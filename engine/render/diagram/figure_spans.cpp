#include "engine/render/diagram/figure_spans.h"

#include <algorithm>
#include <map>

namespace lightcone::render {

FigureSpans spansOf(const MessageDiagram& diagram)
{
    const auto& steps = diagram.steps;
    const auto countUpTo = [&](EventId event) {
        return static_cast<std::size_t>(
            std::ranges::upper_bound(steps, event, {}, &DiagramStep::event) - steps.begin());
    };
    // The faults of each lane. Those of the network have no lane.
    std::map<std::optional<std::size_t>, std::vector<std::size_t>> faults;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (steps[i].hitTarget.kind == HitTarget::Kind::Fault) {
            faults[steps[i].lane].push_back(i);
        }
    }
    FigureSpans spans;
    for (const auto& round : diagram.rounds) {
        spans.lastStepOfRound.push_back(round.step.value_or(0));
    }
    for (const auto& arrow : diagram.arrows) {
        auto last = arrow.target ? arrow.target : arrow.source;
        if (last && isLost(arrow.end)) {
            const auto& causes =
                faults[arrow.end == ArrowEnd::Lost ? std::nullopt : std::optional(arrow.toLane)];
            const auto later = std::ranges::lower_bound(causes, countUpTo(arrow.hitTarget.last));
            last = later != causes.begin() ? std::max(*last, *std::prev(later)) : *last;
        }
        spans.lastStepOfArrow.push_back(last);
        for (const auto index : arrow.rounds) {
            spans.lastStepOfRound[index] = std::max(spans.lastStepOfRound[index], last.value_or(0));
        }
    }
    for (std::size_t i = 0; i < diagram.rounds.size(); ++i) {
        const auto& round = diagram.rounds[i];
        if (round.end) {
            const auto decisive = std::max(countUpTo(round.end), round.step.value_or(0) + 1) - 1;
            spans.lastStepOfRound[i] = std::min(spans.lastStepOfRound[i], decisive);
        }
    }
    return spans;
}

} // namespace lightcone::render
